// algorithm_info.hpp: descriptions of ports and algorithms, which are found by name. They are used to choose
// algorithms, to check scenarios, to judge runs and to write documentation.
#pragma once
#include <memory>
#include <span>
#include <string>

#include "sim/core/distribution.hpp"
#include "sim/process/formula.hpp"
#include "sim/process/processes_in.hpp"
#include "sim/process/traits.hpp"
#include "sim/process/type.hpp"

namespace faultline {

/// The assumptions that a run must keep before a liveness property can be violated and not only inconclusive. A value
/// is a set of bits.
enum class Needs : std::uint32_t {
  None = 0,
  Fair = 1,              ///< no link between correct processes loses every message
  Synchrony = 2,         ///< no delay and no stall is longer than the bound that the failure detector was set for
  Gst = 4,               ///< `Synchrony` holds from some time before the end on
  Majority = 8,          ///< fewer than half of the processes are faulty
  OneCorrect = 16,       ///< at least one process is correct
  Recovery = 32,         ///< a process that recovers stays up in the end, and disks lose nothing
  Lossless = 64,         ///< no message between correct processes is lost (links that do not repeat messages)
  Stop = 128,            ///< a crashed process never restarts; the judge needs it in every model but fail-recovery
  Luck = 256,            ///< no event was left at the end, so a random choice had all the time that it may need
  Tolerated = 512,       ///< no more processes are faulty than `tolerates` says, where this is not simply half of them
  Honest = 1024,         ///< no more processes lie than `liars` says; the judge needs it in every model
  BlindSchedule = 2048,  ///< the order of the messages does not depend on what a common coin has shown
  FewDown = 4096,        ///< no more processes are down or recovering at a time than `down_at_once` says; always needed
};
constexpr Needs operator|(Needs a, Needs b) { return Needs(std::uint32_t(a) | std::uint32_t(b)); }
constexpr Needs operator&(Needs a, Needs b) { return Needs(std::uint32_t(a) & std::uint32_t(b)); }
constexpr bool has(Needs set, Needs one) { return (set & one) == one; }

/// The system models of CGR.
enum class Model : std::uint8_t {
  FailStop,
  FailNoisy,
  FailSilent,
  FailRecovery,
  CrashStop,
  Synchronous,
  FailArbitrary
};
std::string_view name_of(Model);

/// The assumptions of a system model that a scenario can break on purpose.
enum class Assumption : std::uint8_t {
  Faults,     ///< one process more crashes than the algorithm tolerates: mostly half of the processes
  Synchrony,  ///< processes stall, and messages take longer than the failure detectors were set for
  Gst,        ///< the network is cut in two, and the cut is never healed
  Links,      ///< some links lose every message until the end
  Lossless,   ///< links lose and repeat messages, and no algorithm sends them again
  Stop,       ///< processes restart after a crash, and have lost their state
  Storage,    ///< processes restart after a crash with an old disk, or with an empty one
  Honesty,    ///< one process more lies than the algorithm tolerates
};

/// What happens to an algorithm when an assumption of its model is broken. An algorithm lists only those cases that the
/// general rules (check/judge/broken_properties.cpp) predict wrongly.
struct BrokenModel {
  ShortList<Assumption, 3> without{};  ///< the cases are alike for these assumptions
  std::string_view breaks{};           ///< the safety property that is violated, such as "CAGR"; empty: none is
  std::string_view why{};              ///< empty: the reason that the general rules give
  std::string_view scenario{};         ///< in scenarios/: shows the violation, which random scenarios hardly ever do
  constexpr bool operator==(const BrokenModel&) const = default;
};
using BrokenModels = ShortList<BrokenModel, 3>;

/// An algorithm's entry in the catalogue, written beside its code.
struct About {
  std::string_view title FAULTLINE_EMPTY;   ///< "Eager Reliable Broadcast"
  std::string_view source FAULTLINE_EMPTY;  ///< "CGR Algorithm 3.3"
  Model model{};
  Formula tolerates FAULTLINE_EMPTY;  ///< the largest number of faulty processes
  Formula liars FAULTLINE_EMPTY;      ///< how many of them may lie; empty: none
  /// The number of messages of a run without failures: for each request; if each process makes one request, for all of
  /// them together; if the port has no requests, for each process in each period. Each link counts as one message.
  /// Messages of shared services are not counted. Empty: not given.
  Cost messages FAULTLINE_EMPTY;
  Cost steps FAULTLINE_EMPTY;                ///< message delays until the last indication; empty: not given
  Needs needs{};                             ///< for its liveness properties
  BrokenModels outside FAULTLINE_EMPTY;      ///< what happens outside its system model
  std::string_view summary FAULTLINE_EMPTY;  ///< what it does and guarantees, in a sentence or two
  /// It sends a window of messages at once, and takes another order of their arrival for losses. The network then keeps
  /// the order of the messages of a link that arrive at the same time.
  bool sends_windows = false;
  /// Values worth trying, and what they mean. They are drawn in this order.
  ShortList<ParameterTraits, 12> parameters FAULTLINE_EMPTY;
  AlgorithmHooks hooks{};         ///< it does not compile if one of these is missing or misspelt
  bool relies_on_clocks = false;  ///< it is safe only if no clock runs much faster than another
  /// It is a perfect failure detector that exchanges heartbeats in each period. `explore` then delivers these at once,
  /// and counts the periods.
  bool detects_by_heartbeats = false;
  /// Internal, and may go away: only the strategy `aimed` attacks its leader(), so the others keep their runs.
  bool has_leader_only_if_aimed = false;
  /// No random stack has it below a fail-arbitrary algorithm that tolerates so many liars.
  Formula unfit_for_liars FAULTLINE_EMPTY;
  /// Other names of the field for it or for its parts, with commas between them: "ABD, Attiya-Bar-Noy-Dolev".
  /// `describe` and `list` answer to them.
  std::string_view known_as FAULTLINE_EMPTY;
  /// It recovers from any values in its plain fields. Only such an algorithm is affected by the fault "corrupt", and
  /// random scenarios contain that fault if it is the outermost one.
  bool is_self_stabilizing = false;
  /// Random stacks never use it as a part of another algorithm. Set it for a reduction whose parts need its own port.
  bool is_only_outermost = false;
  /// The largest number of processes that may be down or recovering at a time. The hook `is_recovering` says when a
  /// recovery has ended; without it, a restart ends it. Empty: any number.
  Formula down_at_once FAULTLINE_EMPTY;
  /// The name of another algorithm of its port, whose own properties and checker apply to this one too.
  std::string_view adopts_properties_of FAULTLINE_EMPTY;
};

enum class PropertyKind : std::uint8_t { Safety, Liveness };

/// Which requests a port allows. Workloads keep to this, so that no scenario has to repeat it.
enum class Usage : std::uint8_t {
  Free,        ///< any process makes any number of requests, at any time
  Once,        ///< each process makes exactly one request (consensus, commit, a coin)
  Sequential,  ///< a process waits for the answer before its next request (registers, replicated services)
  Inner,       ///< only other algorithms make requests, because the rules are their concern (epochs, logs)
};

/// One named property of a port; `check` is its name in reports and files.
struct Property {
  std::string_view label;  ///< "RB4"
  std::string_view check;  ///< "AGREE"
  PropertyKind kind;
  std::string_view text;  ///< in one sentence
};

/// The values of the fields of a request. Fields that have no value here are drawn at random.
struct RequestValues {
  Payload item{};                               ///< for fields of type Payload
  ProcessId to{};                               ///< for fields of type ProcessId
  bool flag = true;                             ///< for fields of type bool
  std::map<std::string, json::Value> fields{};  ///< by name; they come before the values above
  std::uint64_t draw = 0;                       ///< the seed of the fields that are drawn
  std::uint32_t processes = ~0u;                ///< in the system; a field may name no others
};
namespace detail {
/// The message for a value whose field the request does not have.
std::string no_such_field(std::string_view request, std::span<const std::string_view> has, const RequestValues&);
}  // namespace detail
/// A request of a port, handled without naming its type.
struct RequestInfo {
  const Type* type;
  std::string (*make)(const RequestValues&);                    ///< returns its canonical bytes
  std::optional<std::string> (*problem)(const RequestValues&);  ///< what is wrong with the values, if anything
  bool by_first;                                 ///< only process 0 makes this request (the writer, the sender)
  std::string_view flag;                         ///< its first field of type bool; empty: it has none
  bool has_payload;                              ///< it has a field of type Payload
  std::vector<std::string_view> process_fields;  ///< its fields of type ProcessId
  std::string_view payload_field{};              ///< its first field of type Payload; empty: it has none
  std::string_view command_field{};              ///< see EventTraits
};

/// A kind of command that a state machine takes, or a log.
struct CommandInfo {
  const Type* type;
  /// Returns a random command. Its EventTraits say which texts are keys or empty, and other texts are `unique`. Numbers
  /// are 0 to 4, so that two commands often have the same.
  Payload (*draw)(Draws&, const Keys&, std::string_view unique);
  std::optional<Payload> (*from_json)(const json::Value& fields, std::string& allowed);
  bool by_hand;                   ///< never drawn, only asked for by name (a change of the members)
  bool has_key, has_text;         ///< it has a key, a text that is drawn
  RenameInJson rename = nullptr;  ///< changes the processes that it names
  EventMeaning means = EventMeaning::None;
  std::string_view first_field{};  ///< the name of the field that `means` is about
};

struct DeclaredEvent {
  const Type* type;
  EventMeaning means;
  ShortList<std::string_view, 4> metrics{};
  bool (*is_duration)(std::string_view field) = nullptr;
};

struct PortInfo {
  std::string_view name;
  std::uint32_t id;
  std::string_view source, summary;
  std::span<const Property> properties;
  std::span<const Type* const> requests, indications;
  std::string_view by_default;                 ///< the algorithm that is chosen if a scenario names none; may be empty
  std::span<const RequestInfo> request_infos;  ///< one for each of `requests`
  Usage usage = Usage::Free;
  /// Its checker compares what each process has seen, but not the order of events at different processes.
  bool is_judged_by_process = false;
  /// The indications that end the wait of a client, if the port lists its `Answers`. Empty: each indication does.
  std::span<const Type* const> answers{};
  PortTraits traits{};
  bool is_built_in = false;

  /// Does an indication of the type with this id answer a request?
  bool is_answer(std::uint32_t indication) const {
    for (const Type* answer : answers)
      if (answer->id == indication) return true;
    return answers.empty();
  }
};

namespace detail {
/// The description of port P; algorithm_describe.hpp defines it.
template <class P> const PortInfo& port_info();
}  // namespace detail

/// The address of a field of an algorithm in paths, which stand in messages and on disks: two bytes, made from the name
/// of the field. So it stays the same when other fields come, go or move.
class FieldAddress {
 public:
  static constexpr std::size_t size = 2;
  constexpr explicit FieldAddress(std::string_view name) {
    std::uint32_t hash = 0x811c9dc5u;  // FNV-1a
    for (char c : name) hash = (hash ^ static_cast<unsigned char>(c)) * 0x01000193u;
    bytes_[0] = static_cast<char>(hash >> 24 & 0x7f);  // never Module::service_hop
    bytes_[1] = static_cast<char>(hash >> 16);
  }
  constexpr operator std::string_view() const { return {bytes_, size}; }
  constexpr bool operator==(const FieldAddress&) const = default;

 private:
  char bytes_[size];
};

enum class PartKind : std::uint8_t { Use, Instances, Shared };
struct PartInfo {
  std::string_view field;
  std::uint8_t index;
  PartKind kind;
  const PortInfo* port;
  std::string (*key)(const void*) = nullptr;  ///< of Instances: a key as JSON
};
struct ParameterInfo {
  std::string_view field;
  std::uint8_t index;
  std::string_view text;  ///< what it means to a user, with its unit
  const void* value;      ///< the default
  json::Writer::Put put;
  bool (*takes)(const void* value, const json::Value&, std::string& allowed);
  RenameInJson rename = nullptr;  ///< changes the processes that it names; null: it names none

  std::string by_default() const;  ///< as JSON
  bool fits(const json::Value& given, std::string& allowed) const { return takes(value, given, allowed); }
};

class Module;
struct Layer;
struct InvariantsInfo;

struct Algorithm {
  std::string_view name;
  std::uint32_t id;
  const PortInfo* port;
  About about;
  std::span<const PartInfo> parts;
  std::span<const ParameterInfo> parameters;
  std::span<const Type* const> messages, timers;
  bool has_stable, handles_joined;
  std::unique_ptr<Module> (*make)(const Layer&);
  /// Its own properties, besides those of its port. The checker with its name judges them, by what it reports.
  std::span<const Property> properties = {};
  std::span<const Type* const> reports = {};
  std::span<const CommandInfo> commands = {};  ///< of a state machine or a log
  /// The algorithm that it is a remote client of. It then takes no part in the protocol, and provides the same port
  /// over the network. Empty for all other algorithms.
  std::string_view client_of = {};
  AlgorithmHooks hooks = {};  ///< those that it has, whether About::hooks names them or not
  bool runs_program = false;  ///< one of its fields runs a program, whose file only a scenario can name
  std::span<const DeclaredEvent> events =
      {};  ///< its requests, indications, commands and reports that declare something
  bool is_built_in = false;
  const InvariantsInfo* invariants = nullptr;
};

/// The description of algorithm M. algorithm.hpp defines it, and each algorithm's .cpp instantiates it.
template <class M> const Algorithm& algorithm();

/// All algorithms and ports, by name. It is filled before the first run, and only read afterwards.
class Catalog {
 public:
  /// Does nothing if the algorithm is there already. A program's names hide built-in ones (sim/process/built_in.hpp).
  void add(const Algorithm&);
  /// Whether the program itself defines a port, or an algorithm with properties, of this name.
  bool has_own_properties(std::string_view name) const;
  const Algorithm* algorithm(std::string_view name) const;
  const PortInfo* port(std::string_view name) const;
  std::vector<const Algorithm*> algorithms() const;  ///< in order of name, without remote clients
  std::vector<const PortInfo*> ports() const;
  std::vector<const Algorithm*> providing(const PortInfo&) const;  ///< without remote clients
  std::vector<const Algorithm*> remote_clients() const;
  /// The algorithm of the remote clients of `server`. Returns null if it serves none.
  const Algorithm* client_of(const Algorithm& server) const;
  /// In order of name, with remote clients and with the algorithms that run a program.
  std::vector<const Algorithm*> all_algorithms() const;
  /// What the type with this id has declared, if a known algorithm has it.
  EventMeaning meaning_of(std::uint32_t type) const;

  /// In an algorithm without About::parameters, a time with this name relies on clocks if a scenario sets it.
  std::string_view usual_lease{};

 private:
  void insert(const Algorithm&);
  void insert_unless_hidden(const Algorithm& built_in);

  std::map<std::string_view, const Algorithm*> algorithms_;
  std::map<std::string_view, const PortInfo*> ports_;
  std::vector<DeclaredEvent> events_;
};
Catalog& catalog();
/// The algorithm whose own properties apply to `a`: the known one that About::adopts_properties_of names, or else `a`.
const Algorithm& source_of_properties(const Algorithm& a);
/// Makes algorithms known: know<MyBroadcast, MyDetector>().
template <class... M> void know() { (catalog().add(algorithm<M>()), ...); }

}  // namespace faultline
