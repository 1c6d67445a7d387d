// feedback.hpp: what the planner sends to a worker, and what it learns from the run.
#pragma once
#include "faults/campaign.hpp"
#include "faults/search/aim_survey.hpp"
#include "faults/search/weights.hpp"

namespace faultline {

struct PlannedRun {
  Recipe recipe;
  Guidance guidance = Guidance::None;

  /// Chooses among the moments of a feature. It differs between a run and its mutations.
  std::uint64_t sampling_seed() const {
    return recipe.aimed && !recipe.aimed->aims.empty() ? recipe.aimed->aims.back().seed : recipe.seed;
  }
};

struct RunFeedback {
  RunSurvey survey{};                         ///< coverage features, time scale, and trigger events by type
  std::optional<MachineActivity> activity{};  ///< trigger events by text, such as log lines and synced paths
};

struct ObservedRun {
  Trial trial;
  RunFeedback feedback{};
};

}  // namespace faultline
