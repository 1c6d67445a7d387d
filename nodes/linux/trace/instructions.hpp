// instructions.hpp: answers the instructions whose results would come from the host. They raise SIGSEGV.
#pragma once
#include "nodes/linux/trace/tracee.hpp"

namespace faultline::nodes::os {

/// For a program before its first instruction. Returns false if the processor or the kernel cannot do it.
bool trap_cpuid(Tracee&);

/// At a stop with SIGSEGV. Returns false if the cause is not rdtsc, rdtscp or cpuid. `ticks` is the result of rdtsc.
bool answer_instruction(Tracee&, std::uint64_t ticks);

}  // namespace faultline::nodes::os
