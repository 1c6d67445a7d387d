// system_profile.hpp: the constants that both syscalls and /proc report.
#pragma once
#include "kernel/basics.hpp"

namespace faultline::kernel {

constexpr const char* kernel_release = "6.1.0";
constexpr const char* kernel_version = "#1 SMP";
constexpr Duration user_tick = 10ms;       ///< 1 / USER_HZ
constexpr std::size_t threads_max = 4096;  ///< so that a program cannot exhaust the host

// Memory use is constant, because the real figures depend on the host. The values suit a small server.
constexpr long total_memory_kb = 4L << 20, free_memory_kb = 3L << 20;
constexpr long process_size_kb = 256 << 10, process_resident_kb = 32 << 10;
constexpr long page_kb = 4;

}  // namespace faultline::kernel
