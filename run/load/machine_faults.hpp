// machine_faults.hpp: checks the faults that only machines can have.
#pragma once
#include <optional>

#include "sim/scenario/file/check_triggers.hpp"

namespace faultline {

/// Returns why this line of the scenario's faults could not act as written, if so.
std::optional<TriggerProblem> check_machine_fault(const Scenario&, std::size_t line);

}  // namespace faultline
