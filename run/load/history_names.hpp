// history_names.hpp: finds what is wrong with the models that groups of machines choose for their history.
#pragma once
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

struct HistoryRulesProblem {
  std::string pointer{}, message{};
};

/// Finds unknown models and levels, a model that does not fit its workload, and groups that disagree. The reader must
/// have found no problem in "machines".
std::vector<HistoryRulesProblem> find_wrong_history_rules(const Scenario&);

}  // namespace faultline
