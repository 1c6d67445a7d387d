// file_models.hpp: the consistency models that a history file or a scenario can name.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "check/history/model.hpp"

namespace faultline::history {

/// The names of models(), and those of the workloads.
std::vector<std::string> names_of_file_models();
/// The model with which a file is read; nothing if there is none of this name. Beside its own functions, a set has
/// Maelstrom's `broadcast` and a bank has Jepsen's `read`. So ask judge_workload() before linearizable().
std::optional<Model> file_model(std::string_view name);
/// Whether the name is that of a workload (workloads.hpp), and not of a sequential object.
bool is_workload_model(std::string_view name);

}  // namespace faultline::history
