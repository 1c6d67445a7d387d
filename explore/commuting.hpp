// commuting.hpp: finds the messages that can wait, because they make no difference to the next action of a process.
//
// An example is a vote that comes after the quorum. partial_order.cpp says how the search uses this.
#pragma once
#include "explore/steps.hpp"

namespace faultline {

/// Everything that can happen at one process while the other processes do nothing.
struct Inbox {
  std::vector<std::uint32_t> messages;
  bool has_lies = false, has_timers = false, has_crash = false;  ///< the budgets allow them
};

class Commuting {
 public:
  explicit Commuting(Steps& steps) : steps_(steps) {}

  /// Returns whether the arrival of `message` is invisible, and commutes with all steps of the process up to and
  /// including its next step that is not invisible. `others` has the other inputs. It is the same afterwards.
  bool can_wait(std::uint32_t state, const Input& message, Inbox& others);

 private:
  bool calculate(std::uint32_t state, const Input& message, Inbox& others);
  std::optional<std::uint32_t> after_invisible(std::uint32_t state, const Input&);
  bool commute(std::uint32_t state, const Input& message, const Input& other);

  Steps& steps_;
  // The last answers. Each entry is the hash of a question, with the answer in its lowest bit.
  std::vector<std::uint64_t> cache_ = std::vector<std::uint64_t>(1 << 17);
};

}  // namespace faultline
