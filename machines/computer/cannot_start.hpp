// cannot_start.hpp: turns the errors of a machine that starts into MachineCannotStart.
#pragma once
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline {

/// Returns what `start` returns. A std::runtime_error becomes a MachineCannotStart.
template <class Start> decltype(auto) starting_machine(const Start& start) {
  try {
    return start();
  } catch (const std::runtime_error& error) {
    throw MachineCannotStart(error.what());
  }
}

}  // namespace faultline
