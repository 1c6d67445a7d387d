// cannot_start.hpp: the error of a machine or a command that cannot start. It is bad input, and no violation.
#pragma once
#include <stdexcept>

#include "sim/engine/failure_code.hpp"

namespace faultline {

struct MachineCannotStart : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Has a run ended with this error?
inline bool is_failed_start(const FailureCode& code) { return code == code_of(MachineCannotStart("")); }

/// Returns what `start` returns. A std::runtime_error becomes a MachineCannotStart.
template <class Start> decltype(auto) starting_machine(const Start& start) {
  try {
    return start();
  } catch (const std::runtime_error& error) {
    throw MachineCannotStart(error.what());
  }
}

}  // namespace faultline
