// reader.hpp: the inside of read_scenario, with which the value kinds (values.hpp) read. The table of an object
// (keys.hpp) says which keys it has; whatever is wrong becomes a problem with a place, and reading goes on.
#pragma once
#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/units.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/trigger.hpp"
#include "sim/scenario/file/keys.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

inline constexpr std::uint64_t most_repeated_faults = 10'000;
inline constexpr std::uint32_t most_processes = 10'000'000;
inline constexpr std::uint32_t most_clients = 1'000'000;
/// Ids that checks may look at before a file is called too large: about half a second's work.
inline constexpr std::uint64_t most_marked = 400'000'000;

class ScenarioReader {
 public:
  ScenarioReader(std::string_view text, std::string_view file) : text_(text), file_(file) {}

  void scenario(json_text::Value root);
  void syntax(const std::vector<json_text::Trouble>& troubles);

  Scenario take() { return std::move(out_); }
  std::vector<Problem> problems() const;

  using Value = json_text::Value;
  using Read = std::function<void(Value)>;  ///< reads one value to where it belongs
  struct Member {
    std::string_view key;
    Read read;
    bool required = false;
  };
  using Members = std::vector<Member>;
  static constexpr bool required = true;

  /// The scenario with the keys that have been read.
  const Scenario& so_far() const { return out_; }

  // ---- read.cpp: what the file is about
  bool lists_machines() const;  ///< under "machines"
  bool has_machines() const { return lists_machines() || has_command_as_protocol(*root_); }
  /// Does a program need one process more, for the services of Maelstrom?
  bool adds_services() const;

  // ---- reader.cpp: problems, objects, scalars
  void problem(Value at, std::string message);
  /// "found X, " and what is wrong with it
  void wrong(Value at, std::string_view expected);
  static bool is_zero(Value v);  ///< the number 0, which needs no unit
  bool full() const { return problems_.size() >= most_problems; }
  std::size_t problem_count() const { return problems_.size() + more_; }
  /// Reads an object's members in the order of the table, which is the order of dependence. A misspelt key
  /// is a problem. It is still read as the key that was probably meant, so that later problems are found too.
  void object(Value v, std::string_view what, const Members& members);
  void object_of(Value v, std::string_view what, const ScenarioKeys& keys) { object(v, what, members(keys)); }
  Member member(const ScenarioKey&);
  Members members(const ScenarioKeys&);  ///< those that are allowed
  void list(Value v, std::string_view what, const Read& item);
  /// A list with one value for each column. `expected` is as in wrong().
  void row(Value v, std::string_view expected, const std::vector<Read>& columns);

  template <class T> Read as(const ValueOf<T>& kind, T& out, const KeyRule& rule = {}) {
    return [this, &kind, &out, rule](Value v) { kind.read(*this, v, out, rule); };
  }
  Read text(std::string& out);
  Read flag(bool& out);
  template <class Int> Read whole(Int& out, std::uint64_t low, std::uint64_t high);
  Read number(double& out, double low, double high, std::string_view range);
  Read probability(Probability& out);
  Read duration(Duration& out);  ///< zero or more
  Read positive(Duration& out);
  Read at_least(Duration least, Duration& out);
  Read offset(Duration& out);  ///< of either sign
  Read moment(Time& out);
  Read moment_before_end(Time& out);
  Read drift(std::int64_t& out);
  template <class Int>
  Read quantity(Int& out, Parsed<std::int64_t> (*parse)(std::string_view), std::string_view expected);
  template <class E> Read word(E& out);  ///< one of the words of an enum
  bool whole_number(Value v, std::uint64_t low, std::uint64_t high, std::uint64_t& out);

  // ---- read_processes.cpp: who
  void all_processes(Value v);  ///< the value of "processes"
  /// The number of processes without the remote clients, which have been read before.
  void count_of_processes(Value v, Processes& out);
  /// Checks the processes that exist twice, which have been read before the number of processes.
  void check_twins(Value v);
  void named_lists(Value v, std::map<std::string, std::vector<ProcessId>>& out);
  Read some(std::vector<ProcessId>& out);     ///< "all" leaves the list empty
  Read exactly(std::vector<ProcessId>& out);  ///< "all" is written out
  Read target(Target& out);
  void ids(Value v, std::vector<ProcessId>& out);
  bool append_range(Value v, std::uint64_t first, std::uint64_t last, std::vector<ProcessId>& out);
  void append(Value v, std::vector<ProcessId>& out);
  const std::vector<ProcessId>* named(std::string_view name) const;
  std::vector<std::string> names() const;
  void target_by_key(Value v, Target& out);
  /// Marks the processes as seen; gives the first that was seen before in this round.
  void new_round() { ++round_; }
  std::optional<ProcessId> seen_before(const std::vector<ProcessId>& list);

  // ---- read_machines.cpp
  static bool has_command_as_protocol(Value root);
  void machines(Value v);
  void machines_of_protocol(Value processes, Value protocol);
  void processes_beside_machines(Value v);
  Read not_with_machines(std::string_view why);
  void refuse_lies_of_machines(Value root);
  void place_machines(Value v);
  // read_machine_jobs.cpp
  void read_as_batch_job(Value machines);
  void finish_mpi_group(Value, MachineGroup& out);

  void named_group(Value v, MachineGroup& out);
  /// `is_named` is false for a "protocol" with a command.
  void machine_group(Value v, std::string_view what, MachineGroup& out, bool is_named);
  void line_of_log(Value v, std::string& out);
  std::string machine_text(Value v);
  void note_machine_text(Value v, const std::string& value);
  void check_placeholders_later(Value v, const std::string& value) { machine_texts_.push_back({v, value, {}}); }
  MachineCommand machine_command(Value v);
  void machine_commands(Value v, std::vector<MachineCommand>& out);
  void machine_setup(Value v, std::vector<MachineCommand>& out);
  void machine_environment(Value v, std::map<std::string, std::string>& out);
  void machine_files(Value v, std::map<std::string, MachineFile>& out);
  void machine_file(Value v, MachineFile& out);

  // ---- read_machine_rules.cpp: when the programs of a group run, and what they must not do
  /// A list, or one item in its place.
  void one_or_list(Value v, const Read& item);
  /// Strings that differ. `check` gets each of them after it is known to be a string.
  void distinct_texts(Value v, std::vector<std::string>& out, std::string_view expected, const Read& check = {});
  void machine_upgrade(Value v, MachineGroup& group);
  void machine_stalls(Value v, ThreadStalls& out);
  /// Checks "after" and "to" of all groups. `v` is the value of "machines".
  void check_names_of_groups(Value v);
  void check_awaited_group(Value name);
  void check_server_of_workload(Value to);
  void refuse_cycle_of_groups(Value v);

  // ---- read_machine_roles.cpp
  /// Needs all machines. `v` is the value of "machines".
  void check_names_of_roles(Value v);
  /// Reads a list such as ["leader", "client0"]. Returns false if `v` is no list with a role of machines.
  bool role_with_companions(Value v, Target& out);

  // ---- read_machine_clients.cpp: workloads and histories
  /// These get a group whose keys have been read without a problem.
  void check_client(Value v, const MachineGroup&);
  void check_workload(Value v, const MachineGroup&);
  bool check_templates(Value v, const MachineWorkload&);
  /// `offered` are the functions that have a template. Returns false if there is a problem.
  bool check_function(Value name, const MachineWorkload&, const std::vector<std::string>& offered);
  void check_request(Value v, const MachineWorkload::Request&, const MachineGroup&);
  /// Needs all machines.
  void check_nodes_of_requests(Value requests, const MachineWorkload&);

  // ---- read_faults.cpp
  void fault(Value v, Fault& out);

 private:
  struct FaultKind;
  static const std::vector<FaultKind>& fault_kinds();
  struct Repetition {
    std::size_t fault;  ///< its place in `out_.faults`
    Duration every;
    std::uint64_t more;              ///< how often it comes after the first time
    std::vector<ProcessId> turns{};  ///< each time it hits the next one of these; empty: its whole target
  };
  void repeat(Value v, const Fault&, std::optional<Duration> every, std::optional<std::uint64_t> times);
  void repeat_in_turn(Value v, const Fault&, const Target&, std::optional<Duration> every,
                      std::optional<std::uint64_t> times);
  /// Adds the repetitions behind all lines of the file, so that the lines keep their places.
  void add_repetitions();
  template <class F, bool as_kill = false> void fault_of_kind(Value v, Fault& out);
  void check_known(Value v, const Target&, std::string_view kind);
  template <class T> Read fault_field(T& out, const FieldRule&);
  void check_one_process(Value v, const Target&, std::string_view kind);
  void check_groups(Value v, const std::vector<Target>& groups, std::string_view kind);
  /// Checks what needs the whole plan and the schedule. Call it before add_repetitions().
  void check_triggers_of(Value root);

  std::string_view text_;
  std::string file_;
  std::optional<Value> root_;
  Scenario out_;
  std::vector<ProcessId> remote_clients_;  ///< "clients" names them
  struct Noted {
    std::size_t offset;
    std::string pointer, message;
    std::optional<ProcessIdRange> ids_out_of_range{};
  };
  std::vector<Noted> problems_;
  std::size_t more_ = 0;  ///< problems beyond the first 20
  std::vector<Repetition> repetitions_;
  std::uint64_t repeated_ = 0;       ///< faults that `repetitions_` adds
  std::uint64_t named_ids_ = 0;      ///< in all lists of the file
  std::uint64_t marked_ = 0;         ///< ids that checks have looked at
  std::vector<std::uint32_t> seen_;  ///< process -> round
  std::uint32_t round_ = 0;
  struct MachineText {
    Value at;
    std::string text, group;
  };
  std::vector<MachineText> machine_texts_;  ///< their placeholders are checked when all machines are known
};

template <class E> ScenarioReader::Read ScenarioReader::word(E& out) {
  return [this, &out](Value v) {
    const auto words = words_of<E>();
    const auto at = v.is(json_text::JsonType::String) ? std::find(words.begin(), words.end(), v.string()) : words.end();
    if (at == words.end()) wrong(v, ", where one of these words is expected: " + enumerate(words, "or"));
    else out = static_cast<E>(at - words.begin());
  };
}

template <class Int> ScenarioReader::Read ScenarioReader::whole(Int& out, std::uint64_t low, std::uint64_t high) {
  return [this, &out, low, high](Value v) {
    std::uint64_t n = 0;
    if (whole_number(v, low, high, n)) out = static_cast<Int>(n);
  };
}

/// A string with a unit; a bare 0 needs none.
template <class Int>
ScenarioReader::Read ScenarioReader::quantity(Int& out, Parsed<std::int64_t> (*parse)(std::string_view),
                                              std::string_view expected) {
  return [this, &out, parse, expected](Value v) {
    const bool zero = is_zero(v);
    if (!zero && !v.is(json_text::JsonType::String))
      return wrong(v, ", where " + std::string(expected) + " is expected");
    const auto parsed = parse(zero ? "0B" : v.string());
    if (const auto* bad = std::get_if<std::string>(&parsed)) wrong(v, *bad);
    else out = static_cast<Int>(std::get<std::int64_t>(parsed));
  };
}

}  // namespace faultline
