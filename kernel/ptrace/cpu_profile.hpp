// cpu_profile.hpp: the CPU that programs see, a Haswell with the x86-64-v3 instruction set.
//
// Runtimes select code, buffer sizes and stack layouts by cpuid, so a run would otherwise depend on the host's model.
// The profile omits the instructions that cannot be trapped and differ between runs, such as rdrand, rdpid and xbegin.
#pragma once
#include <cstdint>
#include <string>

namespace faultline::kernel {

struct CpuidResult {
  std::uint32_t eax = 0, ebx = 0, ecx = 0, edx = 0;
};

/// The profile's response to cpuid, without the features that the host cannot execute.
CpuidResult cpuid_of_profile(std::uint32_t leaf, std::uint32_t subleaf);
/// Whether the host can trap cpuid, and has all features of the profile.
bool can_present_cpu_profile();

// The profile as /proc/cpuinfo shows it.
std::string cpu_vendor();
std::string cpu_model_name();
std::string cpu_flags();

}  // namespace faultline::kernel
