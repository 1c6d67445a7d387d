// machine_group.hpp: the key "machines" of a scenario, whose processes run programs of Linux (docs/guide/machines.md).
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

/// A program and its arguments, which may have placeholders such as "{name}".
using MachineCommand = std::vector<std::string>;

/// A file or a folder that a machine has at its first start.
struct MachineFile {
  std::string from{};  ///< the path of the original; empty: the file has `text`
  std::string text{};  ///< may have placeholders
  bool operator==(const MachineFile&) const = default;
};

/// Requests that Faultline chooses for the machines of a group. Each machine is one client.
struct MachineWorkload {
  enum class Kind : std::uint8_t { Register, KeyValue, Set, Counter, Queue, ListAppend, Log, Bank, Lock };
  /// A request that is written out. It is made at its time, or as soon as its client is free.
  struct Request {
    Time at{};
    std::uint32_t client = 0;  ///< the index of its machine in the group
    std::string function{};    ///< as in a history, such as "write"
    std::string key{};         ///< empty if the workload has one object
    std::string value{};       ///< the argument as JSON text; empty if there is none
    std::string node{};        ///< the machine of `to` that gets it; empty: the one that the client uses
    bool operator==(const Request&) const = default;
  };
  Kind kind{};
  std::vector<std::string> to{};               ///< each is a group or a machine with a port, such as "db:6379"
  std::string resp{}, http{};                  ///< at most one, as JSON text (request_templates.hpp)
  std::map<std::string, std::uint32_t> mix{};  ///< function -> weight; empty: all that have a template, alike
  std::uint32_t keys = 3;
  Duration think = std::chrono::milliseconds(50);  ///< the mean time between an answer and the next request
  Duration timeout = std::chrono::seconds(1);
  std::optional<std::uint64_t> most_requests{};    ///< of each client, without the final reads
  std::optional<std::vector<Request>> requests{};  ///< in place of random ones
  std::uint32_t active_keys = 0;                   ///< the width of a window that slides over the keys; 0: no window
  std::uint32_t retries =
      0;  ///< how often a request that has not succeeded is sent again, as part of the same operation
  std::uint32_t value_bytes = 0;   ///< values are padded to random sizes of up to this; 0: they are not
  bool is_adapter_remote = false;  ///< the servers run the adapter (MachineGroup::adapter_port)
  bool operator==(const MachineWorkload&) const = default;
};

/// How the history of the clients is judged.
struct HistoryRules {
  std::string model{};    ///< as for `history check`; empty: that of the workload, or else there is no history
  std::string level{};    ///< of isolation; empty: the strictest
  std::string initial{};  ///< as JSON text; empty: as the model says
  std::optional<Duration> recovers_within{};  ///< after the last fault, the system must answer again so soon
  bool operator==(const HistoryRules&) const = default;
};

/// From `at` on, the machines of a group take other commands, one after the other.
struct MachineUpgrade {
  Time at{};
  Duration every = std::chrono::seconds(2);  ///< between two machines
  std::vector<MachineCommand> commands{};
  bool operator==(const MachineUpgrade&) const = default;
};

/// Threads that stand still for a while, as on a busy computer.
struct ThreadStalls {
  std::uint32_t one_in = 0;  ///< of the calls and the looks at the clock; 0: none
  Duration longest{};
  Time from{}, to = Time::max();
  bool preempts = false;           ///< threads also stall between syscalls
  std::uint32_t steps = 16'000;    ///< each machine's budget of single steps for that; about half a CPU second
  bool between_processes = false;  ///< `preempts` also a thread whose only rivals are processes that share its memory
  bool any() const { return one_in > 0 || preempts; }
  bool operator==(const ThreadStalls&) const = default;
};

/// Makes each machine of a group a rank of the scenario's MPI job (docs/guide/mpi_programs.md).
struct MpiSettings {
  std::uint32_t eager_limit = 4096;  ///< in bytes; Open MPI's default for shared memory
  bool allows_unreceived = false;    ///< messages and receives may be left at MPI_Finalize
  bool operator==(const MpiSettings&) const = default;
};

/// The log strings with which a machine takes a role and gives it up.
struct MachineRole {
  std::string begins{}, ends{};
  bool operator==(const MachineRole&) const = default;
};

/// A command that runs on a machine until it succeeds. The machine is ready from then on.
struct HealthCheck {
  MachineCommand command{};
  Duration every = std::chrono::milliseconds(500);  ///< between the end of one attempt and the next
  Duration timeout = std::chrono::seconds(30);      ///< of one attempt
  bool operator==(const HealthCheck&) const = default;
};

/// The identity of a machine's programs.
struct MachineUser {
  std::uint32_t uid = 0, gid = 0;
  bool operator==(const MachineUser&) const = default;
};

/// A command of an operator, which an ActionFault runs beside the other commands of a machine.
struct MachineAction {
  MachineCommand command{};
  bool restarts = false;  ///< after its success, the other commands restart gracefully
  bool operator==(const MachineAction&) const = default;
};

/// Settings with which the system must be correct too.
struct MachineAlternative {
  std::map<std::string, std::string> environment{};  ///< overrides that of the group
  std::vector<std::string> arguments{};              ///< follow those of the first command
  bool operator==(const MachineAlternative&) const = default;
};

/// Makes the command of a client a test suite, which runs again and again (docs/reference/suites.md).
struct TestSuite {
  std::vector<std::string> ignored{};  ///< the names of tests that may fail
  std::string only{};                  ///< the name of the one test to run; empty: all
  bool allows_degraded = false;        ///< a fault excuses a failure even if no call has returned an error
  bool operator==(const TestSuite&) const = default;
};

/// Machines that run the same commands. Each is one process of the scenario. The groups take the ids in their order.
struct MachineGroup {
  enum class Restart : std::uint8_t { No, OnFailure, Always };
  std::string name{};
  std::uint32_t count = 1;
  bool is_numbered = false;                ///< the names of the machines end in 0, 1, 2, ...
  std::vector<MachineCommand> setup{};     ///< run one after the other before `commands`, until they have all succeeded
  std::vector<MachineCommand> commands{};  ///< run at the same time, after each start of the machine
  std::map<std::string, std::string> environment{};
  std::map<std::string, MachineFile> files{};    ///< by their path on the machine
  Duration start{};                              ///< the first start of the commands waits for so long
  Restart restart = Restart::No;                 ///< of a command that has ended by itself
  std::string leader{}, follower{};              ///< a line of the log with this text begins, or ends, the leadership
  bool is_client = false;                        ///< random faults spare it
  std::uint32_t cpus = 2;                        ///< that programs see
  std::string here{};                            ///< the absolute path for "{here}" and for relative paths
  std::string ready{};                           ///< a machine is ready when a line of its log has this text
  std::vector<std::string> after{};              ///< the first start waits until these groups are ready
  std::vector<std::string> forbidden{};          ///< no line of the log may have one of these texts
  std::vector<MachineCommand> final_commands{};  ///< run at finale_of() the scenario, and must succeed
  std::vector<MachineUpgrade> upgrades{};        ///< in the order of their times
  std::vector<std::string> tolerated{};          ///< these faults of its disks excuse nothing, such as "rot"
  ThreadStalls stalls{};
  std::optional<MachineWorkload> workload{};  ///< the group is then a client, and its command is the adapter
  HistoryRules history{};
  std::vector<std::string> accepted_syscalls{};  ///< unsupported uses of these do not make a violation inconclusive
  std::map<std::string, std::vector<std::uint64_t>> preemption_points{};  ///< code addresses, by program name
  std::string root{};  ///< the directory that is the root file system, with placeholders; empty: that of the host
  std::optional<MpiSettings> mpi{};
  bool must_finish = false;                    ///< a command that can never exit is a violation
  std::vector<std::string> agreed{};           ///< all log lines that contain one of these texts must continue alike
  std::map<std::string, MachineRole> roles{};  ///< other than the leader
  bool is_trusted = false;                     ///< a dependency: random faults hit only the calls and links to it
  std::vector<std::string> aliases{};          ///< DNS names that resolve to all of its machines
  std::string directory{};                     ///< the working directory of its commands; empty: the default
  std::optional<MachineUser> user{};
  std::optional<HealthCheck> health{};
  std::vector<std::string> accepted_crashes{};  ///< a crash whose report has one of these texts is an ordinary exit
  std::vector<std::string> tmpfs{};             ///< directories that are empty whenever the commands start
  std::optional<MachineRole> exclusive{};       ///< at most one machine may have this role, for each "{key}"
  std::map<std::string, MachineAction> actions{};
  std::map<std::string, MachineAlternative> alternatives{};
  std::vector<std::string> used_alternatives{};
  std::uint32_t adapter_port = 0;    ///< the first command is an adapter, which gets the requests to this port
  bool is_managed = false;           ///< it implies `is_trusted`, but random faults include outages
  std::vector<std::string> ports{};  ///< such as "8080:80": clients reach its port 80 at localhost:8080
  std::optional<TestSuite> suite{};
  std::string input{};  ///< the stdin of the first command; in an MPI job only rank 0 reads it
  bool operator==(const MachineGroup&) const = default;
};

/// Whether random faults may hit the machines of the group.
inline bool is_under_test(const MachineGroup& group) { return !group.is_client && !group.is_trusted; }

/// Whether the command of the group performs the requests, instead of a built-in client.
inline bool uses_adapter(const MachineWorkload& workload) { return workload.resp.empty() && workload.http.empty(); }

/// Whether it sends random requests until the final-read phase.
inline bool is_endless(const MachineWorkload& workload) { return !workload.requests && !workload.most_requests; }

inline bool is_suite(const MachineGroup& group) { return group.suite.has_value(); }
inline bool has_history(const MachineGroup& group) { return group.workload || !group.history.model.empty(); }
/// Whether the group makes final reads or runs final commands.
inline bool has_final_phase(const MachineGroup& group) { return group.workload || !group.final_commands.empty(); }
/// Whether a command of the group may check the work of the clients.
inline bool may_run_final_check(const MachineGroup& group) {
  return !group.final_commands.empty() || (group.is_client && !group.workload);
}

/// What a saved run of real programs depends on, beside its scenario.
struct HostFacts {
  std::string processor{};                         ///< its model
  std::vector<std::string> features{};             ///< of the processor, such as "avx2"
  std::map<std::string, std::string> files{};      ///< the hash of each file of the host that a program has read
  std::map<std::string, std::string> variables{};  ///< the hash of each variable of the shell that the scenario uses
  std::string path{};                              ///< the PATH of the machines whose "environment" has none
  std::string configuration{};                     ///< the hash of the scenario's commands and settings
  /// How many variations of the run were tried when it was saved, and how many of them failed too.
  std::uint32_t nearby_runs = 0, nearby_failures = 0;
  std::string directory{};  ///< where "here" of the first group was, so that `files` and `path` can follow a move
  // `faultline pack` sets the rest.
  std::string snapshot{};  ///< the directory that replaces the host's file system, relative to that "here"
  std::map<std::string, std::string> environment{};  ///< values for {env NAME}, which override those of the shell
  std::string digest{};                              ///< of the packed run
  bool operator==(const HostFacts&) const = default;
};

}  // namespace faultline
