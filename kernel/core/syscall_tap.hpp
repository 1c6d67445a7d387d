// syscall_tap.hpp: shows syscalls to Machine::watch_syscalls(), and injects faults into those that it holds.
#pragma once
#include "kernel/core/syscall_sites.hpp"

namespace faultline::kernel {

class SyscallTap {
 public:
  explicit SyscallTap(Kernel& kernel) : kernel_(kernel) {}

  std::function<bool(SyscallEvent&)> watch;
  void add_command(int command) { commands_.insert(command); }

  /// Replaces Call::dispatch() in the first try of a syscall.
  long dispatch(Call&);
  /// Call this when a DiskFault has made the syscall fail.
  void report_disk_error(const Call&, int error) const;
  /// Call this before a thread is destroyed.
  void forget(const Thread&);
  /// Call this before a power loss, which drops the pages of failed syncs itself and says so.
  void forget_failed_syncs() { with_failed_sync_.clear(); }

  // As the functions of Machine.
  bool disturb(const SyscallFault&, Duration delay);
  void release();

 private:
  struct Held {
    SyscallSite site;
    bool is_released = false;
    std::optional<SyscallFault> fault{};
    Duration delay{};
  };
  /// The rest of a short write fails.
  struct FailingWrite {
    std::string path;
    int error;
  };

  long resume(Call&, const Held&);
  long fail_sync(Call&, int error);

  Kernel& kernel_;
  std::set<int> commands_;
  std::map<int, Held> held_;                    ///< by thread
  std::map<int, FailingWrite> failing_writes_;  ///< by process
  std::set<int> with_failed_sync_;              ///< processes
};

}  // namespace faultline::kernel
