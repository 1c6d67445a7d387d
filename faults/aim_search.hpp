// aim_search.hpp: chooses the runs of the strategy `aimed`.
//
// It keeps one moment of one run for each feature that runs have shown. Most runs go on from the moment of a rare
// feature: they equal the earlier run until then, and have new faults and requests from then on.
#pragma once
#include <deque>
#include <memory>

#include "faults/planner.hpp"

namespace faultline {

class AimedSearch final : public RunPlanner {
 public:
  /// The options must live longer than the search.
  explicit AimedSearch(const FuzzOptions&);

  bool may_plan(std::uint64_t run) const override { return run < learned_ + chosen_.size(); }
  Recipe recipe(std::uint64_t run) const override { return chosen_.at(run - learned_); }
  bool needs_coverage(std::uint64_t /*run*/) const override { return false; }
  void learn(std::span<const std::uint32_t> coverage, const RunSurvey&) override;
  std::uint64_t count_features() const override;

 private:
  struct Parent {
    Recipe recipe;
    std::vector<EventClass> events;
    TimeScale scale;
  };
  struct Feature {
    std::shared_ptr<const Parent> parent;
    RunMoment moment;
    std::uint64_t runs = 1, children = 0;  // that had it; that went on from it
  };

  void add(const Sighting&, const std::shared_ptr<const Parent>&, Draws&);
  std::uint64_t percent_of_swarm(std::uint64_t run) const;
  std::uint64_t percent_that_go_on(std::uint64_t run) const;
  Recipe choose(std::uint64_t run);
  Recipe child(Feature&, Draws&) const;
  Feature* rare_feature(Draws&);

  const FuzzOptions& options_;
  std::uint64_t learned_ = 0;      // runs
  std::uint64_t for_liars_ = 0;    // of these: the runs whose stack tolerates liars
  std::optional<Recipe> stalled_;  // of a run that is to be made again, with clients that insist
  std::uint64_t insisting_ = 0;    // runs
  bool has_program_ = false;
  std::deque<Recipe> chosen_;  // from run `learned_` on
  std::array<std::vector<Feature>, aspect_count> features_;
  std::array<std::unordered_map<std::uint32_t, std::size_t>, aspect_count> places_;  // in features_
  std::vector<EventClass> events_;                                                   // of all runs
  TimeScale scale_;                                                                  // of the first run
};

}  // namespace faultline
