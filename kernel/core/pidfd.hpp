// pidfd.hpp: a descriptor that refers to a process. A machine reuses no PID within a boot, so the PID identifies it.
#pragma once
#include "kernel/core/lifetime.hpp"

namespace faultline::kernel {

class Pidfd final : public Description {
 public:
  Pidfd(Kernel& kernel, int id) : pid(id), kernel_(kernel) {}

  /// Null once the process has been reaped.
  Process* process() const { return find_process_or_init(kernel_, pid); }
  bool has_exited() const {
    const Process* const found = process();
    return !found || found->is_zombie;
  }

  unsigned events() const override { return has_exited() ? POLLIN | POLLRDNORM : 0; }
  Edges edges(unsigned /*wanted*/) const override { return {.count = has_exited() ? 1U : 0U}; }
  std::string name() const override { return "anon_inode:[pidfd]"; }

  const int pid;

 private:
  Kernel& kernel_;
};

}  // namespace faultline::kernel
