// tracer.hpp: starts the real processes of a machine, and runs their threads from one stop to the next.
//
// The tracer hides all that depends on the host: the watchdog, the vDSO, and instructions such as rdtsc and rdrand.
#pragma once
#include <vector>

#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

struct PreparedResults;  // vdso/layout.hpp
struct Probe;            // ptrace/probe.hpp
struct Segments;         // calls/segments.cpp

/// How the turn of a thread has ended.
struct Turn {
  enum class Kind : std::uint8_t {
    Call,         ///< it wants to make a system call
    Signal,       ///< it is about to get a signal
    Instruction,  ///< the tracer has answered an instruction such as rdtsc
    Spins,        ///< it waits for another thread in a loop without calls; let it go on a little later
    Preempted,    ///< it has reached one of MachineSetup::preemption_points
    Arrived,      ///< it has reached the goal of its probe
    Endless,      ///< it computes without end, in a loop that has no cycle
    Ended,        ///< something outside the simulation has ended it
  };
  Kind kind;
  int signal = 0;
  std::int64_t clock_reads = 0;  ///< before a Call
  Address loop = 0;  ///< of Endless: an instruction that the thread keeps executing, or 0. It depends on real time
};

class Tracer {
 public:
  /// Of the arguments and the environment of a program together. As in Linux, it is a quarter of the usual stack.
  static constexpr std::size_t most_argument_bytes = 2 << 20;

  static std::optional<std::string> why_impossible();
  explicit Tracer(Kernel&);
  ~Tracer();
  /// Call this in a new branch, after Store::continue_in_branch(). Throws std::runtime_error.
  void continue_in_branch();

  /// The watchdog may interrupt system calls of this thread only between these two.
  void begin_work();
  void end_work();

  /// Makes an isolated process without descriptors, whose real current folder is FileSystem::store(). It is stopped at
  /// a call, and execute() must follow. Throws std::runtime_error.
  Tracee spawn();
  /// Replaces the program of a process, whose only thread is stopped at a call. Returns 0, and the thread is then
  /// before its first instruction, or a negative error number. `real_path` is that of FileSystem::find_program().
  long execute(Thread&, const std::string& real_path, const std::vector<std::string>& arguments,
               const std::vector<std::string>& environment);
  /// Lets the thread run, with this signal unless it is 0. Its reads of the clock advance Clocks::now. After
  /// `free_clock_reads` of them, the next one is a call. A probe requires can_probe().
  Turn run(Thread&, int signal, std::int64_t free_clock_reads, Probe* = nullptr);

  /// Call this when the host has denied memory. That is a gap if a host limit such as `ulimit -v` may be the cause.
  void note_denied_memory(const Process&);
  /// Call this after a private mapping of code from a file, at this address. `path` is that on the machine.
  void prepare_code(Thread&, Address, const std::string& path);
  /// If coverage is measured, that includes the thread's program from now on, and all that it loads or starts.
  void trap_functions(Thread&);

  /// Puts bytes where the real kernel can read them during the current call of any process, and returns the address.
  Address copy_to_scratch(std::string_view bytes);
  PreparedResults& prepared_results();  ///< programs can overwrite them

  std::shared_ptr<Segments> segments;  ///< the shared memory of System V; null until its first use

 private:
  struct State;
  std::unique_ptr<State> state_;
};

// trace/debugging.cpp defines these, for the functions of Machine with the same names.
std::vector<Machine::StoppedProcess> write_cores(Kernel&, const std::string& folder);
std::vector<Machine::StoppedProcess> detach(Kernel&);

}  // namespace faultline::kernel
