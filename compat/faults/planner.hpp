// planner.hpp: the released interface of faults/search/planner.hpp.
#pragma once
#include <memory>
#include <span>

#include "faults/campaign.hpp"
#include "faults/search/aim_survey.hpp"

namespace faultline {

/// A run depends only on the results of certain earlier runs. So the runs do not depend on the number of workers.
class RunPlanner {
 public:
  virtual ~RunPlanner() = default;
  /// Has the planner learned from all runs on which this one depends?
  virtual bool may_plan(std::uint64_t run) const = 0;
  /// Only if it may plan the run, and has not learned from it yet.
  virtual Recipe recipe(std::uint64_t run) const = 0;
  virtual bool needs_coverage(std::uint64_t run) const = 0;
  /// Learns from the next run: from the features of its Coverage, or from its survey.
  virtual void learn(std::span<const std::uint32_t> coverage, const RunSurvey&) = 0;
  /// Is called before learn(), with what the machines of the run have done.
  virtual void see_machines(const MachineActivity& /*activity*/) {}
  virtual std::uint64_t count_features() const = 0;
};

/// The planner of the strategy. The options must live longer than it.
std::unique_ptr<RunPlanner> planner_for(const FuzzOptions&);

}  // namespace faultline
