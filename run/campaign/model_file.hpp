// model_file.hpp: the file of `fuzz --model`, such as {"crashes": 2, "late": true}.
#pragma once
#include <string>
#include <variant>
#include <vector>

#include "faults/generate/generate.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns the model, or the problems of the file. Its syntax is that of a scenario. But a file without
/// "version" may have a key twice, as earlier releases allowed. Then the last one counts, and `warnings` says so.
/// "spared" may name the machines and groups of the scenario.
std::variant<CustomModel, std::vector<Problem>> read_model_file(const std::string& file, std::vector<Problem>& warnings,
                                                                const Scenario& = {});

}  // namespace faultline
