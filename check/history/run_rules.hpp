// run_rules.hpp: by which model, level and initial value the history of a run of machines is judged.
#pragma once
#include <optional>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace faultline::history {

/// The model that the group names, or else that of its workload. Empty if it has neither.
std::string model_of_group(const MachineGroup&);

/// The rules of the one history of the run. A model that a group names comes before that of a workload. The model is
/// empty if there is no history.
HistoryRules rules_of_run(const Scenario&);

/// The same value in EDN, as ReadingOptions::initial takes it. Nothing if the text is no JSON.
std::optional<std::string> edn_of_json_text(const std::string& json);

}  // namespace faultline::history
