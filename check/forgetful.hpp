// forgetful.hpp: checkers that forget old messages, so that their memory does not grow with the length of a run.
//
// A correct protocol never needs what they forget: a message that was delivered as often as it was sent, or one that
// waits for a process that has crashed for good. If such a message comes again, the checker knows that it is wrong, but
// cannot tell a duplicate from a created message. It then sets `went_too_far`, and judged_run() repeats the run with
// checkers that forget nothing. A run is deterministic, so the verdicts are always those of such checkers.
#pragma once
#include <algorithm>

#include "check/check.hpp"

namespace faultline {

/// Says when a checker should forget, and what came of it.
struct Forgetting {
  bool is_allowed = false;
  bool crashes_are_final = false;  ///< the system model has no restarts, so a process that crashed is never correct
  bool has_forgotten = false;
  bool went_too_far = false;  ///< the checker needed something that it may have forgotten

  /// Should a checker that keeps so many messages forget now? A short run never forgets.
  bool is_due(std::size_t messages) const { return is_allowed && messages >= limit_; }
  /// The checker has kept `after` of `before` messages. The next time is due when their number has doubled, so that
  /// forgetting takes a constant time for each message.
  void note_kept(std::size_t before, std::size_t after) {
    has_forgotten = has_forgotten || after < before;
    limit_ = std::max(least_limit, 2 * after);
  }

 private:
  static constexpr std::size_t least_limit = 4096;
  std::size_t limit_ = least_limit;
};

class ForgetfulChecker : public Checker {
 public:
  Forgetting forgetting;
};

}  // namespace faultline
