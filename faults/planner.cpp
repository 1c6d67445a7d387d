#include "faults/planner.hpp"

#include <algorithm>
#include <set>

#include "faults/aim_search.hpp"
#include "faults/machine_activity.hpp"

namespace faultline {
namespace {

/// For all strategies but `aimed`. Batch n uses the coverage of batches 0 to n-2, so workers never wait for batch n-1.
class CoveragePlanner final : public RunPlanner {
 public:
  explicit CoveragePlanner(const FuzzOptions& options) : options_(options) {}

  bool needs_coverage(std::uint64_t run) const override { return strategy_of(run) == Strategy::Guided; }
  Recipe recipe(std::uint64_t run) const override {
    const std::uint64_t seed = seed_of_run(options_, run);
    Recipe fresh{seed, strategy_of(run) == Strategy::Priorities, {}};
    if (strategy_of(run) != Strategy::Guided) return fresh;
    const auto known = known_to(run);
    Draws draws(Key(seed, stream("guided")));
    if (known == 0 || draws.below(4) == 0) return fresh;
    Recipe parent = corpus_[std::max(draws.below(known), draws.below(known))];  // newer ones are more likely
    for (auto n = 1 + draws.below(3); n > 0; --n) parent.changes.push_back(draws.next());
    return parent;
  }
  bool may_plan(std::uint64_t run) const override {
    const bool learns = options_.strategy == Strategy::Guided || options_.strategy == Strategy::Mixed;
    return learns ? run / batch < 2 + seen_ / batch : run < seen_ + most_waiting;
  }

  void learn(std::span<const std::uint32_t> coverage, const RunSurvey& /*survey*/) override {
    bool is_new = false;
    for (auto f : coverage) is_new = features_.insert(f).second || is_new;
    const Recipe made = is_new ? recipe(seen_) : Recipe{};
    if (is_new && made.changes.size() < longest_lineage) corpus_.push_back(made);
    if (++seen_ % batch == 0) sizes_.push_back(corpus_.size());
  }
  std::uint64_t count_features() const override { return features_.size(); }

 private:
  static constexpr std::uint64_t batch = 64, longest_lineage = 64;
  static constexpr std::uint64_t most_waiting = 1 << 16;  // answers that wait for an earlier run

  Strategy strategy_of(std::uint64_t run) const {
    return options_.strategy != Strategy::Mixed ? options_.strategy : all_strategies[run % 3];
  }
  std::uint64_t known_to(std::uint64_t run) const { return run < 2 * batch ? 0 : sizes_[run / batch - 2]; }

  const FuzzOptions& options_;
  std::vector<Recipe> corpus_;        // recipes with new features, in the order of runs
  std::vector<std::uint64_t> sizes_;  // of the corpus, after each batch
  std::set<std::uint32_t> features_;
  std::uint64_t seen_ = 0;
};

/// The first run has no random faults. All others aim their faults at its activity, and at the kinds of moment that
/// earlier runs with faults had. A run learns from at most half of the runs before it, so workers rarely wait.
class MachinePlanner final : public RunPlanner {
 public:
  explicit MachinePlanner(const FuzzOptions& options) : options_(options) {}

  bool may_plan(std::uint64_t run) const override { return runs_known_to(run) <= kinds_after_run_.size(); }
  Recipe recipe(std::uint64_t run) const override {
    Recipe recipe{.seed = seed_of_run(options_, run), .changes = {}};
    if (run > 0) recipe.activity.emplace(activity_).kinds.resize(kinds_after_run_.at(runs_known_to(run) - 1));
    return recipe;
  }
  bool needs_coverage(std::uint64_t /*run*/) const override { return false; }
  void learn(std::span<const std::uint32_t> /*coverage*/, const RunSurvey& /*survey*/) override {}
  void see_machines(const MachineActivity& activity) override {
    if (kinds_after_run_.empty()) activity_ = activity;
    else add_new_kinds_of_moment(activity_, activity);
    kinds_after_run_.push_back(activity_.kinds.size());
  }
  std::uint64_t count_features() const override { return 0; }

 private:
  static std::uint64_t runs_known_to(std::uint64_t run) { return run < 16 ? std::min<std::uint64_t>(run, 1) : run / 2; }

  const FuzzOptions& options_;
  MachineActivity activity_;
  std::vector<std::size_t> kinds_after_run_;
};

}  // namespace

std::unique_ptr<RunPlanner> planner_for(const FuzzOptions& options) {
  if (options.has_machines) return std::make_unique<MachinePlanner>(options);
  if (options.strategy == Strategy::Aimed) return std::make_unique<AimedSearch>(options);
  return std::make_unique<CoveragePlanner>(options);
}

}  // namespace faultline
