// process_image.hpp: the state of a real process that fork() does not copy: its other threads, and some mappings.
#pragma once
#include "kernel/core/kernel.hpp"
#include "kernel/snapshot/mappings.hpp"

namespace faultline::kernel {

/// An image is valid until its process runs again. All functions throw std::runtime_error or Errno.
class ProcessImage {
 public:
  ProcessImage(Kernel&, Process&);

  /// In the snapshot: forks the real process, and returns the id of the untraced copy.
  pid_t fork_parked() const;
  /// In the branch: completes the copy, and makes it the real process behind the simulated one.
  void restore(pid_t copy, Remapper&) const;

 private:
  struct ThreadImage {
    explicit ThreadImage(Thread&);
    void restore(Injector& copy, bool copy_traps_cpuid) const;
    bool traps_cpuid() const { return thread.tracee.calls_with_trapped_cpuid != 0; }

    Thread& thread;
    StopState stop;
    std::string xsave_area;
    stack_t signal_stack{};
  };

  Process& process_;
  std::vector<ThreadImage> threads_;  // the first one forks. It is the main thread, unless that has exited
  std::vector<MemoryRegion> regions_;
};

}  // namespace faultline::kernel
