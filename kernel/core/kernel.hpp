// kernel.hpp: the parts of one machine. A part reaches the others through the Kernel that it belongs to.
#pragma once
#include <csignal>
#include <list>
#include <set>

#include "kernel/core/process.hpp"

namespace faultline::kernel {

class FileSystem;  // files/file_system.hpp
class Network;     // net/network.hpp
class Scheduler;   // kernel/scheduler.hpp
class Tracer;      // trace/tracer.hpp

struct Kernel {
  explicit Kernel(MachineSetup);
  ~Kernel();

  /// Notes that the simulation differs from Linux here. The sentence has no end, and it is noted once.
  /// `advice` is appended in reports but not in the trace, so it may depend on the host.
  void note_gap(const std::string& sentence, const std::string& advice = {});
  /// Notes that a program asked in vain for a syscall, or for a path in /proc, /sys or /dev.
  void note_missing(const std::string& name);
  /// Adds bytes that a program has handed over to the digest.
  void add_to_digest(std::string_view bytes);
  /// The alarm rings as long as it exists.
  void add_alarm(std::weak_ptr<Alarm>);

  /// The random numbers for one purpose, which reseed() restarts. Call it while the machine is being constructed.
  Draws& draws(Stream);
  void reseed(std::uint64_t seed);

  Process* find_process(int id);
  Thread* find_thread(int id);
  /// The first thread of a process keeps its id until the process ends, even if the thread has ended before.
  Process* find_process_of_thread(int id);
  /// `info` has the number of the signal, and what its handler will see. The signal takes effect after the current
  /// call.
  void send_signal(Process&, const siginfo_t& info);
  void send_signal(Thread&, const siginfo_t& info);

  MachineSetup setup;  ///< only Machine::amend() changes it
  std::map<Stream, Draws> streams;
  Clocks clocks;
  Draws& random;  ///< for programs
  MachineOutput output;
  bool is_fast = false;  ///< see Machine::set_fast_mode()
  std::uint64_t digest = 0;
  std::uint64_t recorded_stops = 0;
  std::vector<std::string> gaps;
  std::set<std::string> gaps_without_advice;
  std::set<std::string> absent_calls;                 ///< see Machine::absent_calls()
  std::map<std::string, std::uint64_t> killed_loops;  ///< see Machine::killed_loops()
  std::set<std::string> missing_features;
  /// For stop_causes.hpp.
  struct StopCauses {
    struct Named {
      std::string feature;
      Time at;
    };
    std::map<int, Named> named;             ///< by command: the missing feature that it has last logged
    std::map<int, Time> stopped_for_error;  ///< by command
    std::string last_absent_syscall;
  } stop_causes;
  bool has_read_uptime = false;        ///< the current syscall has, from /proc
  std::string why_inexact;             ///< see Machine::why_inexact()
  std::set<int> signalled_commands;    ///< by Machine::signal_command(), which may cut their last lines
  std::string channel_input;           ///< that no program has received yet
  std::uint64_t channel_received = 0;  ///< all bytes of Machine::write_to_channel()
  std::vector<std::weak_ptr<Alarm>> alarms;
  int last_id = setup.first_pid - 1;  ///< of a process or a thread
  std::uint64_t last_ticket = 0;
  /// The parent of commands and orphans. It never runs, and is not among `processes`. Its user owns the initial files.
  Process init{.id = 1,
               .parent = 0,
               .group = 1,
               .session = 1,
               .name = "init",
               .program = "/sbin/init",
               .arguments = {"/sbin/init"},
               .credentials = Credentials({setup.uid.value_or(user_id), setup.gid.value_or(user_id)})};

  // A part may use those above it in its constructor and its destructor.
  const std::unique_ptr<FileSystem> files;
  const std::unique_ptr<Tracer> tracer;
  const std::unique_ptr<Network> network;
  std::list<Process> processes;
  std::list<Thread> threads;
  const std::unique_ptr<Scheduler> scheduler;
};

}  // namespace faultline::kernel
