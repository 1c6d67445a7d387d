// scenario.hpp: a scenario file as plain values. What the fields mean to a user is said in
// scenarios/scenario.schema.json; read_scenario (read.hpp) makes one of these from JSON text.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/core/types.hpp"
#include "sim/fault/link_model.hpp"
#include "sim/process/signature_scheme.hpp"
#include "sim/scenario/limits.hpp"
#include "sim/scenario/machine_group.hpp"
#include "sim/scenario/machine_options.hpp"
#include "sim/scenario/verdict.hpp"

namespace faultline {

// ---- processes and protocol ---------------------------------------------------------------------

struct Processes {
  std::uint32_t count = 0;                               ///< 1 to 10,000,000, with the twins and the remote clients
  std::uint32_t clients = 0;                             ///< how many of them, the last ones, are remote clients
  std::vector<ProcessId> twins;                          ///< these exist twice; the copies come before the clients
  std::map<std::string, std::vector<ProcessId>> groups;  ///< names for targets: racks, roles, regions
  Duration step{};                                       ///< time that handling one event takes
  /// Those that are neither copies nor remote clients. They have the first ids.
  std::uint32_t members() const { return count - clients - static_cast<std::uint32_t>(twins.size()); }
  bool operator==(const Processes&) const = default;
};

/// Some processes run another protocol than the others. An empty field has the value that it has for all processes.
struct ProtocolException {
  std::vector<ProcessId> processes;               ///< at least one
  std::string algorithm;                          ///< empty: the same
  std::map<std::string, std::string> uses;        ///< as in Protocol
  std::map<std::string, std::string> parameters;  ///< as in Protocol
  bool lies = false;                              ///< these processes are Byzantine
  bool operator==(const ProtocolException&) const = default;
};

struct Protocol {
  std::string algorithm;                          ///< the outermost one, by name
  std::map<std::string, std::string> uses;        ///< "Port" or "Algorithm.field" -> algorithm
  std::map<std::string, std::string> parameters;  ///< "Algorithm.parameter" -> value as JSON text
  std::vector<ProtocolException> except;          ///< later ones win
  SignatureKind signatures = SignatureKind::Ideal;
  std::optional<bool> invariants{};  ///< whether they are checked; default: all but those with `on_request`
  bool operator==(const Protocol&) const = default;
};

// ---- network ------------------------------------------------------------------------------------

struct LinkOverride {
  std::vector<ProcessId> from, to;  ///< empty: every process
  LinkModel model;
  bool both = false;  ///< also for the links from `to` to `from`
  bool operator==(const LinkOverride&) const = default;
};

struct RegionLink {
  std::string from, to;  ///< names of regions; both directions
  LinkModel model;
  bool operator==(const RegionLink&) const = default;
};

struct Network {
  LinkModel base;                                         ///< latency constant 1 ms unless said otherwise
  std::optional<Bandwidth> uplink;                        ///< of each process, for its messages to all others
  Distribution loopback{Constant{}, {}, {}};              ///< from a process to itself; never lost
  std::map<std::string, std::vector<ProcessId>> regions;  ///< disjoint
  std::vector<RegionLink> between;                        ///< from == to: inside that region
  std::vector<LinkOverride> links;                        ///< later ones win
  bool operator==(const Network&) const = default;
};

// ---- clocks and storage -------------------------------------------------------------------------

struct Clock {
  std::vector<ProcessId> processes;
  Duration offset{};
  std::int64_t drift_ppb = 0;  ///< parts per billion, -500,000,000 to 1,000,000,000
  bool operator==(const Clock&) const = default;
};

struct Storage {
  Distribution write{Constant{}, {}, {}};  ///< per store
  Distribution flush{Constant{}, {}, {}};  ///< per store, after the write
  Probability torn = 0;                    ///< of a store cut by a crash that is half written
  bool checksums = true;                   ///< a torn or rotten record is noticed on restart
  bool operator==(const Storage&) const = default;
};

// ---- workload -----------------------------------------------------------------------------------

/// Which commands of a state machine a workload draws.
struct Commands {
  std::map<std::string, std::uint32_t> mix;  ///< command -> weight; empty: all alike
  KeySpace space;                            ///< of the keys that they are about
  bool operator==(const Commands&) const = default;
};

/// Requests to the outermost module. Payload fields are filled with unique items, or with commands where there is a
/// state machine. Process fields get their values from `to`, bool fields are random, and all others are in `fields`. If
/// a port takes one request at a time, the next request waits for the answer to the one before.
struct Work {
  std::string request;                     ///< a request of the outermost port; empty: its only one
  std::vector<ProcessId> by;               ///< empty: every process
  std::vector<ProcessId> to;               ///< process fields take these in turn; empty: all in turn
  std::optional<Time> at;                  ///< one request each, at this time
  Time start{};                            ///< or `count` each, from here
  Distribution every{Constant{}, {}, {}};  ///< time between two requests
  std::optional<Distribution> think;       ///< or the time between an answer and the next request
  std::uint64_t count = 1;
  std::uint32_t size = 0;                     ///< bytes of padding in each item, at most 64 MiB
  std::string text;                           ///< what the items say, if anything
  std::map<std::string, std::string> fields;  ///< field -> value as JSON text
  Commands commands;
  /// As many as fit in the run if a time between requests is given; else 1.
  std::uint64_t default_count() const { return think || every != Distribution{Constant{}, {}, {}} ? 1'000'000'000 : 1; }
  Time first() const { return at ? *at : start; }  ///< the time of the first request
  Time& first() { return at ? *at : start; }
  bool operator==(const Work&) const = default;
};

// ---- schedule -----------------------------------------------------------------------------------

/// A message that arrives late or is lost. The messages of one link count from 1, copies too.
struct LateMessage {
  ProcessId from{};
  std::uint64_t number = 1;
  std::optional<Time> arrives;  ///< handled in the first batch at or after this time; empty: lost
  bool operator==(const LateMessage&) const = default;
};
/// The batches of one process: when it handles the events that are due. After the last one, it handles each event when
/// it is due.
struct ProcessSchedule {
  std::vector<Time> at;  ///< the time of each batch
  std::vector<LateMessage> late;
  std::map<std::uint64_t, Time> targets_known;  ///< by fault: the time at which the process learns the targets
  bool killed = false;                          ///< the rank was killed after its last batch
  bool operator==(const ProcessSchedule&) const = default;
};
/// The targets of a fault whose line of the plan does not name them, such as "leader".
struct ScheduledFault {
  std::uint64_t fault = 0;                      ///< its line in the plan
  std::vector<std::vector<ProcessId>> targets;  ///< empty: nobody was a target, and the fault has no effect
  bool operator==(const ScheduledFault&) const = default;
};
/// One event of a schedule that gives the order of the events.
struct ScheduledEvent {
  enum class Kind : std::uint8_t {
    Start,    ///< only to say that the first step of a process ends in a crash; all processes start first anyway
    Request,  ///< the client of `process` makes its next request
    Message,  ///< `process` gets message `number` from process `from`
    Lost,     ///< that message is lost, or its sender lies and keeps it back
    Lie,      ///< `process` gets that message with other values (Says::Other)
    Timer,    ///< timer `number` of `process` fires; they count from 1, in the order in which they are due
    Fault,    ///< line `number` of the plan begins
  };
  Kind kind{};
  ProcessId process{}, from{};
  std::uint64_t number = 1;  ///< the messages of one link count from 1, in the order of their sending
  /// The step ends when it has sent so many messages, because the process crashes. Nothing: the step is complete.
  std::optional<std::uint64_t> sends{};
  /// The line of the workload that a request comes from, counted from 0. Nothing: the line that is due first.
  std::optional<std::uint32_t> line{};
  bool operator==(const ScheduledEvent&) const = default;
};
/// The schedule of a recorded run (`processes`), or of a run that a search has found (`events`). It is empty for an
/// ordinary simulation.
struct Schedule {
  std::vector<ScheduledFault> faults;
  std::vector<ProcessSchedule> processes;
  std::vector<ScheduledEvent> events;              ///< they happen in this order; all others happen after them
  std::vector<std::vector<std::uint64_t>> random;  ///< the random numbers that each process draws first
  std::vector<ProcessId> liars;                    ///< the processes that may lie in `events`
  bool empty() const { return processes.empty() && events.empty(); }
  bool operator==(const Schedule&) const = default;
};

// ---- the whole ----------------------------------------------------------------------------------

struct Expect {
  Verdict verdict = Verdict::Ok;
  std::map<std::string, Verdict> properties{};  ///< by check name; those not named follow `verdict`
  Limits limits{};
  std::vector<std::string>
      signatures{};  ///< of the accepted violations (check/judge/signature.hpp); the first must occur
  bool operator==(const Expect&) const = default;
};

/// From `at` on, the run draws other random numbers (reseed.hpp).
struct ScenarioReseed {
  Time at{};
  std::uint64_t seed = 1;
  bool operator==(const ScenarioReseed&) const = default;
};

struct Fault;

/// Only code that looks at the faults includes sim/fault/fault.hpp, and with it every fault type.
struct Scenario {
  Scenario();
  Scenario(const Scenario&);
  Scenario(Scenario&&) noexcept;
  Scenario& operator=(const Scenario&);
  Scenario& operator=(Scenario&&) noexcept;
  ~Scenario();
  bool operator==(const Scenario&) const;

  std::string name, about;
  std::uint64_t seed = 1;
  Processes processes;
  Protocol protocol;
  Network network;
  std::vector<Clock> clocks;
  Storage storage;
  std::vector<Work> workload;
  std::vector<Fault> faults;
  Time until{};
  Expect expect;
  Schedule schedule;
  std::vector<MachineGroup> machines{};   ///< empty: the processes are no machines
  HostFacts host{};                       ///< of the run that was saved; empty if it had no real programs
  bool unconfirmed = false;               ///< `explore` saved it as a counterexample, but its run shows no violation
  std::vector<ScenarioReseed> reseeds{};  ///< in any order
  std::set<BootVariation> randomize{};
  DiskModel disk_model = DiskModel::Journal;
  bool sync_when_ready = false;  ///< all disks are synced whenever a server becomes ready for the first time
  /// From this time on, a run of machines finishes once it has recovered (machines/group/early_finish.hpp).
  std::optional<Time> finish_from{};
  std::optional<Time> fast_from{};     ///< from then on, machines are in fast mode (docs/reference/linux.md)
  bool must_recover = true;            ///< a service that never serves or is never healthy again is a violation
  bool is_application = false;         ///< "must_recover" is written as true, as for Compose, which adds random faults
  std::optional<std::int32_t> date{};  ///< on which machines boot, in days since 1970
};

}  // namespace faultline
