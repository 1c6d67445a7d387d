// forgetful.hpp: checkers that forget old messages, so that their memory does not grow with the length of a run.
//
// They forget what a correct protocol does not bring up again, such as a message that was delivered as often as it was
// sent. If it comes again, they cannot tell a duplicate from a created message. They then say that they went too far,
// and judged_run() repeats the run with checkers that forget nothing. A run is deterministic, so its verdicts are
// always those of such checkers.
#pragma once
#include <algorithm>

#include "check/forgetting.hpp"
#include "check/goals.hpp"

namespace faultline {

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
