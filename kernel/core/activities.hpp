// activities.hpp: says where threads are blocked, for the report of a deadlock.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

/// See Machine::activities_of_threads().
std::vector<std::string> activities_of_threads(Kernel&);

}  // namespace faultline::kernel
