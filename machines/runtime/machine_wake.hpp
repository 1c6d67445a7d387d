// machine_wake.hpp: the timer that lets a machine go on.
#pragma once
#include "sim/core/types.hpp"

namespace faultline {

struct MachineWake {
  Time at;
  std::uint64_t calls;  ///< Machine::digest(), so that the digest of the run depends on each system call
};

}  // namespace faultline
