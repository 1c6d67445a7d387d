// forgetful.hpp: checkers that forget old messages, so that their memory does not grow with the length of a run.
//
// They forget what a correct protocol does not bring up again, such as a message that was delivered as often as it was
// sent. If it comes again, they cannot tell a duplicate from a created message. They then say that they went too far,
// and judged_run() repeats the run with checkers that forget nothing. A run is deterministic, so its verdicts are
// always those of such checkers.
#pragma once
#include <algorithm>
#include <set>

#include "check/goals.hpp"

namespace faultline {

/// Tells a checker when and what it may forget, and remembers whether that was too much.
class Forgetting {
 public:
  /// Without this call, nothing is forgotten. `crashes_are_final` says that the system model has no restarts.
  void allow(bool crashes_are_final) {
    limit_ = least_limit;
    crashes_are_final_ = crashes_are_final;
  }
  /// Should a checker that keeps so many messages forget now? In a short run it never does.
  bool is_due(std::size_t messages) const { return messages >= limit_; }
  /// Has the process crashed for good? Then no property demands that it delivers anything.
  bool is_gone(ProcessId p) const { return gone_.contains(p); }
  /// The checker has kept `after` of `before` messages. The next time is due when their number has doubled, so that
  /// forgetting takes a constant time for each message.
  void note_kept(std::size_t before, std::size_t after) {
    limit_ = std::max(least_limit, 2 * after);
    if (after == before) return;
    has_forgotten_ = true;
    counted_as_gone_ = gone_;
  }
  /// The checker has seen a delivery that it cannot explain. Returns whether a forgotten message may explain it.
  bool note_surprise() {
    went_too_far_ = went_too_far_ || has_forgotten_;
    return has_forgotten_;
  }
  bool went_too_far() const { return went_too_far_; }

  void note_crash(ProcessId p) {
    if (crashes_are_final_) gone_.insert(p);
  }
  void note_restart(ProcessId p) {
    gone_.erase(p);
    went_too_far_ = went_too_far_ || counted_as_gone_.contains(p);
  }

 private:
  static constexpr std::size_t least_limit = 2048;
  std::size_t limit_ = ~std::size_t{0};
  bool crashes_are_final_ = false, has_forgotten_ = false, went_too_far_ = false;
  std::set<ProcessId> gone_, counted_as_gone_;
};

/// Goals that were reached, and whose events are forgotten. All but the last one count as being as old as the first
/// one. That may raise Finding::judged, but changes no verdict.
class ForgottenGoals {
 public:
  void add(Time since) {
    ++count_;
    first_ = std::min(first_, since);
    last_ = std::max(last_, since);
  }
  /// Adds each of them `times` times to `goals`.
  void add_to(Goals& goals, std::uint64_t times) const {
    if (count_ == 0 || times == 0) return;
    goals.reached(first_, (count_ - 1) * times);
    goals.reached(last_, times);
  }

 private:
  std::uint64_t count_ = 0;
  Time first_ = Time::max(), last_{};
};

/// A derived class that overrides crash() or restart() must also call the function of this class.
class ForgetfulChecker : public Checker {
 public:
  void crash(ProcessId p, Time /*at*/) override { forgetting.note_crash(p); }
  void restart(ProcessId p, Time /*at*/) override { forgetting.note_restart(p); }

  Forgetting forgetting;
};

}  // namespace faultline
