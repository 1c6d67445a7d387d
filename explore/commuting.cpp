#include "explore/commuting.hpp"

#include <algorithm>

namespace faultline {

/// can_wait() tries every subset of the invisible messages. If there are too many, it returns false. That is safe,
/// because the search then only visits more states.
static bool has_too_many_subsets(Steps& steps, std::uint32_t state, const Inbox& inbox) {
  constexpr std::ptrdiff_t most = 10;
  const auto changes_state_invisibly = [&](std::uint32_t message) {
    const Outcome& outcome = steps.outcomes(state, {Input::Kind::Message, message}).front();
    return outcome.is_invisible() && outcome.state != state;
  };
  return std::ssize(inbox.messages) > most && std::ranges::count_if(inbox.messages, changes_state_invisibly) > most;
}

bool Commuting::can_wait(std::uint32_t state, const Input& message, Inbox& others) {
  std::uint64_t sum = others.has_lies + 2u * others.has_timers + 4u * others.has_crash;
  for (std::uint32_t m : others.messages) sum += mix(std::uint64_t{m} + 1);
  const std::uint64_t question = mix(mix(sum) ^ Steps::key_of(state, message)) >> 1;
  std::uint64_t& entry = cache_[question & (cache_.size() - 1)];
  if (entry >> 1 != question) entry = question << 1 | calculate(state, message, others);
  return entry & 1;
}

bool Commuting::calculate(std::uint32_t state, const Input& message, Inbox& others) {
  const LocalState& s = steps_.state(state);
  const auto after = after_invisible(state, message);
  if (!after || steps_.state(*after).timers != s.timers) return false;
  if (has_too_many_subsets(steps_, state, others)) return false;
  if (steps_.has_request(s) && !commute(state, message, {Input::Kind::Request})) return false;
  if (others.has_crash && !commute(state, message, {Input::Kind::Crash})) return false;
  for (std::uint32_t i = 0; others.has_timers && i < s.due_timers(); ++i) {
    const Input timer{Input::Kind::Timer, i};  // an invisible timer could fire for ever, so this does not follow it
    if (std::ranges::any_of(steps_.outcomes(state, timer), &Outcome::is_invisible) || !commute(state, message, timer))
      return false;
  }
  for (std::ptrdiff_t i = 0; i < std::ssize(others.messages); ++i)
    for (const Input::Kind kind : {Input::Kind::Message, Input::Kind::Lie}) {
      const Input other{kind, others.messages.begin()[i]};
      if (kind == Input::Kind::Lie && (!others.has_lies || steps_.message(other.number).lie.empty())) continue;
      if (!commute(state, message, other)) return false;
      for (const Outcome& outcome : steps_.outcomes(state, other)) {
        if (!outcome.is_invisible() || outcome.state == state) continue;
        others.messages.erase(others.messages.begin() + i);
        const bool can_still_wait = can_wait(outcome.state, message, others);
        others.messages.insert(others.messages.begin() + i, other.number);
        if (!can_still_wait) return false;
      }
    }
  return true;
}

/// The state after a message. Nothing if the step is not invisible, or if it draws a random number.
std::optional<std::uint32_t> Commuting::after_invisible(std::uint32_t state, const Input& message) {
  if (!steps_.state(state).is_up) return state;
  const std::vector<Outcome>& all = steps_.outcomes(state, message);
  const Outcome& outcome = all.front();
  if (!outcome.is_invisible() || !outcome.draws.empty() || all.size() > 1) return {};
  return outcome.state;
}

/// Do both orders have the same effects, and lead to the same state? The message must be invisible in `state`.
bool Commuting::commute(std::uint32_t state, const Input& message, const Input& other) {
  const std::vector<Outcome>& early = steps_.outcomes(state, other);
  const std::vector<Outcome>& late = steps_.outcomes(after_invisible(state, message).value(), other);
  return std::ranges::equal(early, late, [&](const Outcome& a, const Outcome& b) {
    return std::tie(a.sent, a.seen, a.coins, a.draws) == std::tie(b.sent, b.seen, b.coins, b.draws) &&
           after_invisible(a.state, message) == b.state;
  });
}

}  // namespace faultline
