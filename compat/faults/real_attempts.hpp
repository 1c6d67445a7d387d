// real_attempts.hpp: runs changed scenarios of real programs, and keeps the last one that has the same failure.
#pragma once
#include <memory>

#include "faults/real_shrink.hpp"
#include "faults/workers/real_trial.hpp"

namespace faultline {

class ShrinkDriver;

class RealAttempts {
 public:
  using Change = std::function<void(Scenario&)>;
  /// The options must outlive it.
  RealAttempts(const Scenario&, const Failure&, const RealShrinkOptions&);
  RealAttempts(const RealAttempts&);
  ~RealAttempts();

  /// Runs the best scenario again, whatever the limits say. Returns whether it has the failure.
  bool repeat();
  /// Tries the best scenario with a change, first with its own seed. Returns whether that is the best one now.
  bool attempt(const Change&, std::uint64_t other_seeds = 0);
  bool is_over() const;
  /// Later attempts are made whatever the limits say.
  void ignore_limits();

  /// The least time between the last fault and the finale. It is 0 unless a system that is only slow would fail too.
  Duration needed_calm() const;

  const Shrunk& best() const { return best_; }
  // These are of the run of the best scenario.
  const RealTrial& trial() const;
  Time failed_at() const;

 private:
  friend void shrink_random_requests(RealAttempts&, std::uint64_t);
  friend void shrink_written_requests(RealAttempts&, std::uint64_t);

  std::unique_ptr<ShrinkDriver> driver_;
  Shrunk best_;
};

}  // namespace faultline
