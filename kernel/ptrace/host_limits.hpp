// host_limits.hpp: the hard resource limits that programs inherit from Faultline, although a machine shows none.
#pragma once
#include <string>
#include <vector>

namespace faultline::kernel {

struct HostLimits {
  std::vector<std::string> names{};  ///< of those that restrict a machine, such as "ulimit -v 600000"
  std::string on_memory{};           ///< the name of one that can make an allocation fail, or empty
};

HostLimits host_limits();

}  // namespace faultline::kernel
