// real_attempts.hpp: runs changed scenarios of real programs, and keeps the last one that has the same failure.
#pragma once
#include "faults/real_shrink.hpp"
#include "faults/workers/real_trial.hpp"

namespace faultline {

class RealAttempts {
 public:
  using Change = std::function<void(Scenario&)>;
  /// The options must outlive it.
  RealAttempts(const Scenario&, const Failure&, const RealShrinkOptions&);

  /// Runs the best scenario again, whatever the limits say. Returns whether it has the failure.
  bool repeat();
  /// Tries the best scenario with a change, first with its own seed. Returns whether that is the best one now.
  bool attempt(const Change&, std::uint64_t other_seeds = 0);
  bool is_over() const;
  /// Later attempts are made whatever the limits say.
  void ignore_limits() { is_ending_ = true; }

  /// The least time between the last fault and the finale. It is 0 unless a system that is only slow would fail too.
  Duration needed_calm() const { return needed_calm_; }

  const Shrunk& best() const { return best_; }
  // These are of the run of the best scenario.
  const RealTrial& trial() const { return trial_; }
  Time failed_at() const { return failed_at_; }

 private:
  using Clock = std::chrono::steady_clock;

  bool is_stopped() const { return options_.limits.stop && *options_.limits.stop; }
  bool is_late() const { return !is_ending_ && Clock::now() - began_ > options_.limits.time; }
  std::optional<RealTrial> run_once(const Scenario&, bool may_be_late);
  std::optional<std::size_t> find_failure(const RealTrial&) const;
  bool has_other_cause(const Scenario&, const RealTrial&, Time failed_at) const;
  void take(const Scenario&, const RealTrial&, std::size_t failure);

  const RealShrinkOptions& options_;
  const Clock::time_point began_ = Clock::now();
  bool is_ending_ = false;
  Shrunk best_;
  RealTrial trial_;
  Time failed_at_{};
  bool needs_time_ = false;                 // a failure in the finale may only say that the system is slow
  Duration needed_calm_{}, needed_rest_{};  // as in the first run; the rest is the time after the last request
  std::vector<Scenario> refused_;
};

}  // namespace faultline
