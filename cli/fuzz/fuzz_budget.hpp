// fuzz_budget.hpp: how long `faultline fuzz` runs, and how it says so.
//
// --runs and --for are upper limits. Without them, a fast system gets a number of runs. A slow one gets a minute, and
// as much more as it needs for a useful number of runs.
#pragma once
#include "faults/search/campaign.hpp"
#include "faults/shrinking/shrink.hpp"
#include "faults/target.hpp"

namespace faultline::cli {

/// The ShrinkOptions::time with which shrink_and_explain() takes about `all`: the baseline takes half as long again.
inline std::chrono::milliseconds time_for_shrinking(std::chrono::milliseconds all) { return all * 2 / 3; }

class FuzzBudget {
 public:
  FuzzBudget(std::optional<std::uint64_t> runs, std::optional<Duration> time, const RunCost&, bool shrinks);

  void apply(FuzzOptions&) const;
  /// The failures share what the search has left of the user's time.
  static void apply(ShrinkOptions&, std::size_t failures_left);
  /// Such as "10,000 runs".
  std::string in_words() const;
  /// A sentence on the duration of a default campaign, judging by its first run. Empty if the minute is enough.
  std::string estimate(const FuzzReport&) const;
  /// Such as ", 20 s left". Empty if that is unknown.
  std::string time_left(const FuzzReport&) const;
  /// About the longest that one failure of a slow system takes to shrink and save.
  static std::string shrinking_time(const FuzzReport&);

 private:
  double seconds() const { return std::chrono::duration<double>(time_.value_or(Duration{})).count(); }

  std::optional<std::uint64_t> runs_;  // set unless `time_` is
  std::optional<Duration> time_;
  std::uint64_t least_runs_ = 0;
  bool storms_are_extra_ = false;
  bool limits_shrinking_;
};

}  // namespace faultline::cli
