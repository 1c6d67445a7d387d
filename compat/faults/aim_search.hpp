// aim_search.hpp: the released interface of faults/search/planner.hpp for the strategy `aimed`.
#pragma once
#include "faults/planner.hpp"

namespace faultline {

class AimedSearch final : public RunPlanner {
 public:
  explicit AimedSearch(const FuzzOptions& options)
      : planner_(planner_for({.seed = options.seed, .second_seed = options.second_seed})) {}

  bool may_plan(std::uint64_t run) const override { return planner_->may_plan(run); }
  Recipe recipe(std::uint64_t run) const override { return planner_->recipe(run); }
  bool needs_coverage(std::uint64_t /*run*/) const override { return false; }
  void learn(std::span<const std::uint32_t> /*coverage*/, const RunSurvey& survey) override {
    planner_->learn({}, survey);
  }
  std::uint64_t count_features() const override { return planner_->count_features(); }

 private:
  std::unique_ptr<RunPlanner> planner_;
};

}  // namespace faultline
