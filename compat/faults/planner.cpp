#include "faults/planner.hpp"

#include "faults/search/planner.hpp"

namespace faultline {
namespace {

class ReleasedPlanner final : public RunPlanner {
 public:
  explicit ReleasedPlanner(FuzzOptions options) : options_(std::move(options)), planner_(options_) {}

  bool may_plan(std::uint64_t run) const override { return planner_.may_plan(run); }
  Recipe recipe(std::uint64_t run) const override { return planner_.plan(run).recipe; }
  bool needs_coverage(std::uint64_t run) const override { return planner_.guidance_of(run) == Guidance::Coverage; }
  void see_machines(const MachineActivity& activity) override { activity_ = activity; }
  void learn(std::span<const std::uint32_t> coverage, const RunSurvey& survey) override {
    RunFeedback feedback{survey, std::exchange(activity_, {})};
    for (const std::uint32_t feature : coverage) feedback.survey.sightings.push_back({Aspect::Step, feature});
    planner_.learn(feedback);
  }
  std::uint64_t count_features() const override { return planner_.count_features(); }

 private:
  const FuzzOptions options_;
  SearchPlanner planner_;
  std::optional<MachineActivity> activity_;
};

}  // namespace

std::unique_ptr<RunPlanner> planner_for(const FuzzOptions& options) {
  return std::make_unique<ReleasedPlanner>(options);
}

}  // namespace faultline
