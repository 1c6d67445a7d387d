// facts.hpp: the results of a run: whether it kept the assumptions of the system model, and how often things happened.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/core/types.hpp"

namespace faultline {

/// An event after which a violation proves nothing about real programs (check/judge/excuses.hpp).
struct RunExcuse {
  enum class Cause : std::uint8_t {
    Gap,   ///< one of RunFacts::gaps
    Disk,  ///< a fault made the disk of a machine fail, or lose what was synced
  };
  Cause cause{};
  Time at{};                 ///< the time of the run, not that of a clock
  std::uint64_t record = 0;  ///< position in the trace of the event; it also orders events of the same time
  std::string text{};        ///< follows "because"
};

/// Something that a real program asked for and the simulated kernel lacks. A failure report lists those before it.
struct MissingFeature {
  std::string machine{};
  std::string name{};        ///< a syscall, such as "io_uring_setup", or a path, such as "/proc/kallsyms"
  std::uint64_t record = 0;  ///< position in the trace of the first request
};

/// A port that was open during a fault, and that is closed or leaves its connections waiting at the end of the run.
struct ClosedPort {
  ProcessId process{};
  std::string name{};  ///< such as "TCP port 80"
  Time since{};
};

/// A loop without syscalls, for which the simulated kernel has killed a program.
struct KilledLoop {
  std::string machine{}, program{};
  std::uint64_t address = 0;  ///< of one of its instructions
};

/// A power loss in which the disk of a machine lost something.
struct DiskLoss {
  std::uint64_t record = 0;      ///< position in the trace of the last record before the note about the loss
  std::string ext4_objection{};  ///< see Machine::ext4_objection()
};

/// A time in which programs ran on a machine that is no client.
struct ServerSpan {
  Time from{};
  std::optional<Time> to{};  ///< nothing: they still ran at the end
  bool was_stopped = false;  ///< they did not end by themselves, but by a kill, a crash or a gap
  ProcessId process{};
};

/// A thread of a command that must finish, and that has not finished at the end of the run.
struct UnfinishedThread {
  ProcessId process{};
  std::string activity{};  ///< such as "MPI_Recv(source 2, tag 7) at race.c:11"; empty if it is not blocked
};

/// The times that divide a run of machines.
struct RunPhases {
  Time stalls_end{};   ///< of all groups; 0 if none has stalls
  Time final_phase{};  ///< its actual start
  Time until{};        ///< of the scenario
};

/// The start of a final-read phase that Scenario::finish_from has advanced.
struct EarlyFinish {
  Time at{};
  std::uint64_t record = 0;  ///< position in the trace
  bool is_complete = false;  ///< the phase has ended the run
};

/// The facts by which the judge decides whether an assumption of the system model held.
///
/// A *disturbance* is the beginning or the end of a fault, and every crash and restart.
struct RunFacts {
  std::uint32_t processes = 0;
  std::vector<bool> correct;  ///< the process never lies, and never crashed, or (fail-recovery) is up at the end
  std::vector<bool> crashed;  ///< the process crashed at least once
  Time end{};
  bool quiescent = false;  ///< no event was left
  Time last_disturbance{};
  Duration worst_delay{};                    ///< longest time between the sending and the handling of a message
  Duration worst_delay_since_disturbance{};  ///< the same, of messages sent since `last_disturbance`
  Duration worst_stall{};                    ///< longest time that an event had to wait at its process
  bool fair = true;      ///< no cut, no pause, and no link that loses or holds everything outlives the run
  bool lossless = true;  ///< no message between correct processes was lost or corrupted
  bool lossless_since_disturbance = true;  ///< the same, of messages sent since `last_disturbance`
  bool mostly_lost = false;                ///< more than half of all messages were lost, to the end
  /// No message was lost. Not counted: messages to a crashed process, and messages that a process sent less than
  /// `bound` before it crashed.
  bool all_arrived = true;
  bool crashes_final = true;      ///< no process restarted
  bool clocks_true = true;        ///< no clock was off, drifted, jumped or stood still
  bool disks_honest = true;       ///< no store failed, and no disk was damaged
  std::optional<Duration> bound;  ///< the shortest delay bound that a detector of the stack relies on
  /// The same, as the detectors knew it before the last slice of the run. The judge fills it in.
  std::optional<Duration> settled_bound;
  /// The longest and the shortest timer that any process set. Timers of 0 do not count. A timer that was set in the
  /// extension of the run (RunOptions::extension) counts only if messages were lost, because a loss may have caused it.
  Duration longest_timer{}, shortest_timer{};
  Probability worst_loss = 0;  ///< probability of a loss on the worst link between correct processes, at the end
  Duration worst_burst{};      ///< mean length of the bursts of losses, on the link where it is longest
  Duration extension{};        ///< the run went on for so long after the scenario's end
  /// Groups of processes, such as the members of a replicated log. A majority of each group must be correct. If there
  /// is no group, a majority of all processes must be correct.
  std::vector<std::vector<ProcessId>> voters;
  std::uint32_t tolerated =
      0;                    ///< the largest number of faulty processes that the stack tolerates; the judge fills it in
  std::uint32_t liars = 0;  ///< the number of processes that lie
  std::uint32_t tolerated_liars = 0;       ///< the largest number that the stack tolerates; the judge fills it in
  std::uint64_t most_search = 20'000'000;  ///< steps of the search for an order of operations; the judge fills it in
  std::uint64_t unreadable = 0;            ///< messages that no module could read
  std::uint64_t corrupted = 0;             ///< messages that the network changed

  bool services_correct = true;  ///< all processes that only serve the others are correct; the judge fills it in

  /// Where the simulation of a real program may differ from Linux, such as "redis0 made the call ptrace, which
  /// Faultline lacks".
  std::vector<std::string> gaps{};
  std::vector<std::string> host_files{};  ///< the files of this computer that real programs have read, sorted
  std::vector<RunExcuse> excuses{};       ///< in the order in which they happened
  /// The system calls that failed with ENOSYS as on an older kernel, such as "io_uring_setup", sorted. They are no
  /// gaps.
  std::vector<std::string> absent_calls{};
  std::vector<ServerSpan> server_spans{};
  bool has_lasting_fault{};  ///< a fault that lasts, such as a loss or a full disk, has begun and has not ended
  std::vector<MissingFeature> missing_features{};
  std::vector<ClosedPort> closed_ports{};
  std::set<std::pair<ProcessId, std::string>> serving_ports{};  ///< at the end, by ClosedPort::name
  /// The facts of the control run (check/judge/control_run.hpp). It is set only while the checkers finish.
  std::function<const RunFacts&()> without_faults{};
  /// Each binary or script that a machine executed: its path on the machine, and the host file behind it.
  std::set<std::pair<std::string, std::string>> programs{};
  std::vector<DiskLoss> disk_losses{};  ///< in the order in which they happened
  std::optional<RunPhases> phases{};    ///< only for machines
  std::optional<EarlyFinish> early_finish{};
  std::vector<UnfinishedThread> unfinished{};
  /// By role, including "leader", and by each machine whose group declares the role: when the machine took it.
  std::map<std::string, std::map<ProcessId, std::vector<Time>>> roles{};
  /// Pairs of machines, in both orders, with a link between them that is cut or loses everything at the end.
  std::set<std::pair<ProcessId, ProcessId>> disconnected{};
  /// The most processes that were down or recovering at a time, and the stack's bound. The judge fills them in if the
  /// stack has a bound.
  std::uint32_t most_down = 0, tolerated_down = 0;
  std::optional<std::uint64_t> too_many_down_from{};  ///< position in the trace of the first crash beyond the bound
  Duration slowest_start{};  ///< the longest that a server took to become ready for the first time
  std::vector<KilledLoop> killed_loops{};
  bool ends_at_preemption_point = false;      ///< a thread is still in a loop that "preempt_at" names
  std::set<std::string> effective_actions{};  ///< that succeeded, or that a kill or a power loss interrupted
};

/// How often things happened.
struct RunCounts {
  std::uint64_t events = 0;  ///< taken from the queue
  std::uint64_t records = 0;
  std::uint64_t requests = 0, skipped = 0, indications = 0;
  std::uint64_t abandoned = 0;  ///< requests without an answer, because their process crashed
  std::uint64_t overdue = 0;    ///< requests that were due, but whose clients waited for earlier answers
  std::uint64_t sent = 0, delivered = 0, duplicated = 0, corrupted = 0;
  std::uint64_t lost = 0, cut = 0, to_down = 0, queue_full = 0;
  std::uint64_t withheld = 0;  ///< messages that processes that lie did not send
  std::uint64_t refused = 0;   ///< false signatures that processes have found
  std::uint64_t timers = 0, stores = 0;
  void add(const RunCounts& other);  ///< of another part of the same run
};

/// What became of a FaultTrigger.
struct TriggerReport {
  std::uint64_t needed = 0;                   ///< FaultTrigger::nth; 0 if the fault has no such trigger
  std::uint64_t seen = 0;                     ///< the events that counted
  Time at{};                                  ///< of the last one
  ProcessId process = nobody, peer = nobody;  ///< of the last one
  bool has_fired() const { return needed > 0 && seen == needed; }
  bool is_missed() const { return seen < needed; }
};

/// The effect of one line of the plan.
struct FaultReport {
  std::string fault;  ///< the fault as JSON, with the processes that its targets were
  bool began = false;
  std::uint64_t effects = 0;  ///< how often it changed something
  std::string what;           ///< the unit of `effects`, such as "messages cut" or "processes crashed"
  std::optional<Time> began_at{}, ended_at{};
  TriggerReport when{}, until{};  ///< of Fault::when and Fault::until
};

}  // namespace faultline
