// process.hpp: the processes and threads of a machine. Programs see only the simulated ids.
#pragma once
#include <functional>
#include <vector>

#include "kernel/core/clocks.hpp"
#include "kernel/core/credentials.hpp"
#include "kernel/core/description.hpp"
#include "kernel/core/polling.hpp"
#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

struct AddressSpace;     // calls/memory.hpp
struct Inode;            // files/inode.hpp
struct ProcessSignals;   // kernel/signals.hpp
struct ThreadSignals;    // kernel/signals.hpp
struct ProcessSettings;  // calls/settings.hpp
struct AioContext;       // calls/aio.cpp
struct ProcessTimers;    // calls/timers.cpp
struct Terminal;         // terminal/terminal.hpp

struct Process {
  int id = 0, parent = 1;
  int group = 0, session = 0;
  int command = 0;  ///< of Machine::start(), which has started it or one of its ancestors
  pid_t real_id = 0;
  std::string name{};                    ///< the last part of `program`
  std::string program{};                 ///< its absolute path on the machine, without symbolic links
  std::vector<std::string> arguments{};  ///< of its last execve
  std::shared_ptr<Inode> folder{};       ///< the current one. It may have been removed
  mode_t umask = 022;
  Credentials credentials = Credentials();
  Descriptors descriptors{};
  Duration cpu_time{};          ///< of all its threads, also of those that have ended
  std::optional<int> status{};  ///< as for wait4. Once it is set, no thread runs again

  // Each of these may be null until its first use.
  std::shared_ptr<AddressSpace> memory{};
  std::shared_ptr<ProcessSignals> signals{};
  std::shared_ptr<const ProcessSettings> settings{};  ///< limits and the like; a child inherits the pointer
  std::shared_ptr<ProcessTimers> timers{};            ///< a child does not inherit them
  std::map<std::uint64_t, std::shared_ptr<AioContext>> aio_contexts{};  ///< by ID; likewise

  // ---- for kernel/lifetime.cpp and the calls that wait for children
  bool is_first = false;      ///< Machine::start() has made it
  bool is_zombie = false;     ///< the real process is gone, and it has no threads
  bool is_stopped = false;    ///< by a signal
  bool has_executed = false;  ///< since the fork that has made it
  bool adopts_orphans = false;
  int parent_thread = 0;
  int signal_at_end = SIGCHLD;  ///< for its parent
  int signal_at_end_of_parent = 0;
  std::optional<int> change{};  ///< a stop or a continuation that the parent has not yet seen, as for wait4

  std::vector<std::string> environment{};  ///< of its last execve
  Duration started{};                      ///< since boot
  Duration children_cpu_time{};            ///< of the descendants that were waited for
  std::weak_ptr<Terminal> terminal{};      ///< the controlling terminal
  int group_at_hangup = 0;                 ///< of a session leader: the foreground group when its terminal hung up

  // ---- the latest ones, for stop_causes.hpp
  struct InjectedError {
    StopCause cause;
    Time at;
  };
  struct AbsentSyscall {
    std::string name;
    Duration cpu_time;
    Time at;
  };
  std::optional<InjectedError> injected_error{};
  std::optional<AbsentSyscall> absent_syscall{};
};

/// A thread in a call that cannot finish yet. Nobody wakes it: the scheduler asks whether it can go on.
struct Wait {
  std::function<bool()> is_over{};
  std::optional<Deadline> deadline{};
  std::function<long(Call&)> then{};  ///< of Call::delay()
  bool is_interrupted = false;        ///< by a signal that has a handler
  bool fails_after_stop = false;      ///< with EINTR, when a signal has stopped the process and SIGCONT comes
  /// By descriptor: those of the first try. The call keeps them, even if another thread closes the descriptor.
  std::map<int, std::shared_ptr<Description>> descriptions{};
  std::optional<std::string> activity{};  ///< of a wait on the channel, as ChannelCall describes it
  Address caller = 0;
};

/// The place of a thread in the queue of a futex.
struct FutexWait {
  Address address;
  bool is_private;
  std::uint32_t bits;
  std::uint64_t ticket;  ///< the lowest is woken first
};

struct Thread {
  int id;
  Process& process;
  Tracee tracee;
  std::string name{};
  std::optional<Wait> wait{};
  std::uint64_t progress = 0;  ///< for a handler that waits, such as the bytes that it has written; 0 in a new call
  Duration cpu_time{};         ///< the simulated time that has passed in its turns
  bool has_ended = false;
  std::shared_ptr<ThreadSignals> signals{};
  std::optional<FutexWait> futex{};
  Address cleared_at_end = 0, robust_list = 0;
  bool is_at_preemption_point = false;
  bool is_spinning = false;  ///< then `wait` is only a pause, and the thread is not in a call
  bool is_stalled = false;   ///< the same, but no signal ends this pause
  PollingBackoff polling{};
  int last_polled = -1, last_read = -1;  ///< descriptors, for FastSyscalls
  int traced_by = 0;                     ///< the process that has suspended it with PTRACE_ATTACH
  bool has_unreported_stop = false;      ///< that process has not waited for it yet
  Duration started{};                    ///< since boot
};

}  // namespace faultline::kernel
