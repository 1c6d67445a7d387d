// machine_cannot_start.hpp: a machine or a command cannot start. That is bad input, and no violation.
#pragma once
#include <stdexcept>

#include "sim/engine/failure_code.hpp"

namespace faultline {

struct MachineCannotStart : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Has a run ended with this error?
inline bool is_failed_start(const FailureCode& code) { return code == code_of(MachineCannotStart("")); }

}  // namespace faultline
