// random_device.hpp: keeps std::random_device from rdrand and rdseed while cpuid is not trapped.
//
// The bytes of these instructions also occur inside others, so they cannot be replaced safely. But a table of symbols
// tells exactly where the function of libstdc++ begins, and the whole function can be replaced.
#pragma once
#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

struct RandomDeviceInFile {
  std::optional<std::uint64_t> offset{};  ///< of the function, in the file
  bool is_without_symbol = false;         ///< the file has the class, but does not tell where
};

RandomDeviceInFile find_random_device(const std::string& path);
/// Replaces the function at this address of a private mapping by one that calls getrandom. Returns false if that fails.
bool replace_random_device(const Tracee&, Address);

}  // namespace faultline::kernel
