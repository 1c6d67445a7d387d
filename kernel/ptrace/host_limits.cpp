#include "kernel/ptrace/host_limits.hpp"

#include <sys/resource.h>

#include <array>

#include "kernel/ptrace/spawn.hpp"

namespace faultline::kernel {

HostLimits host_limits() {
  struct Resource {
    int number;
    const char* command;
    rlim_t unit;  // as in bash
    rlim_t needed = RLIM_INFINITY;
  };
  constexpr std::array<Resource, 5> resources{{{RLIMIT_DATA, "ulimit -d ", 1024},
                                               {RLIMIT_AS, "ulimit -v ", 1024},
                                               {RLIMIT_STACK, "ulimit -s ", 1024, initial_stack_limit},
                                               {RLIMIT_FSIZE, "ulimit -f ", 1024},
                                               {RLIMIT_CPU, "ulimit -t ", 1}}};
  HostLimits limits;
  for (const Resource& resource : resources) {
    rlimit limit{};
    if (getrlimit(resource.number, &limit) != 0 || limit.rlim_max >= resource.needed) continue;
    limits.names.push_back(resource.command + std::to_string(limit.rlim_max / resource.unit));
    if (resource.number == RLIMIT_DATA || resource.number == RLIMIT_AS) limits.on_memory = limits.names.back();
  }
  return limits;
}

}  // namespace faultline::kernel
