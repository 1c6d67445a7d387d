#include "explore/samples.hpp"

#include <algorithm>

#include "explore/step_choices.hpp"
#include "sim/process/declared.hpp"

namespace faultline {

void SampledNumbers::see(const Type& type, const void* event) {
  const EventMeaning means = catalog().meaning_of(type.id);
  if (means != EventMeaning::ReleasesCoin && means != EventMeaning::ShowsCoin) return;
  const std::string bytes = type.bytes_of(event);
  const auto number = first_field_of<std::uint64_t>(bytes);
  if (means == EventMeaning::ShowsCoin) coin_values.insert(number);
  else coin_domain = std::max({coin_domain, number, std::uint64_t{1}});
}

std::uint64_t SampledNumbers::uncovered() const {
  if (!of_process.empty()) return *of_process.rbegin();
  const bool is_coin_covered = coin_domain > 0 && (coin_values.empty() || coin_values.size() >= coin_domain);
  return common.empty() || is_coin_covered ? 0 : *common.rbegin();
}

bool SampledNumbers::has_countable() const {
  const auto has_one = [](const std::set<std::uint64_t>& all) { return !all.empty() && *all.begin() <= countable; };
  return has_one(of_process) || has_one(common);
}

/// `after` has the timers that the last step has set.
void Steps::note_timers(const LocalState& before, const Input& input, const LocalState& after) {
  if (after.timers.size() < 2) return;
  sampled_.has_two_timers = true;
  const auto sets_timer = [](const Effect& e) { return e.kind == Effect::Kind::SetTimer; };
  if (input.kind != Input::Kind::Timer && !before.timers.empty() && std::ranges::any_of(step_.effects, sets_timer))
    sampled_.has_added_timer = true;
}

/// Notes the time-outs of the last outcome. A duration that changes a message or an indication is no mere time-out.
void Steps::note_time_outs(const Choices& choices, const std::vector<Outcome>& so_far) {
  const Outcome& last = so_far.back();
  for (const auto& [draw, shortest, values] : choices.time_outs) {
    if (last.draws[draw] == 0) continue;
    std::vector<std::uint64_t> with_shortest = last.draws;
    with_shortest[draw] = 0;
    const auto other = std::ranges::find(so_far, with_shortest, &Outcome::draws);
    if (other == so_far.end() || other->sent != last.sent || other->seen != last.seen)
      sampled_.of_process.insert(values);
    const Duration span(static_cast<std::int64_t>(values - 1));
    sampled_.time_outs.insert({last.state, shortest, shortest + span});
    for (const LocalState::Timer& timer : states_[last.state].timers)  // the algorithm may have added to it
      if (timer.left > shortest + span && !std::ranges::contains(states_[so_far.front().state].timers, timer))
        sampled_.time_outs.insert({last.state, timer.left - span, timer.left});
  }
}

/// Follows the known steps of a process from each time-out on. The clock moves when a timer fires.
bool Steps::has_untried_timer_order() const {
  if (!has_fired_timer_ || sampled_.time_outs.empty()) return false;
  struct Edge {
    Duration passed;
    std::uint32_t to;
  };
  std::vector<std::vector<Edge>> edges(states_.size());
  steps_.each([&](std::uint64_t key, std::uint32_t number) {
    const auto [state, input] = step_of(key);
    const Duration passed = input.kind == Input::Kind::Timer ? states_[state].timers[input.number].left : Duration{};
    for (const Outcome& outcome : outcomes_[number])
      if (input.kind != Input::Kind::Crash && !outcome.is_late) edges[state].push_back({passed, outcome.state});
  });
  std::set<SampledNumbers::TimeOut> seen = sampled_.time_outs;
  std::vector waiting(seen.begin(), seen.end());
  while (!waiting.empty()) {
    const auto [state, earliest, latest] = waiting.back();
    waiting.pop_back();
    for (const auto& [passed, to] : edges[state]) {
      if (passed >= latest) continue;
      if (passed > Duration{} && earliest < Duration{}) return true;  // the second timer after `earliest`
      const SampledNumbers::TimeOut next{to, earliest - passed, latest - passed};
      if (seen.insert(next).second) waiting.push_back(next);
    }
  }
  return false;
}

/// Up to the next timer, because that fires first.
Duration Steps::longest_wait(const LocalState& s, const Input& input) const {
  if (is_synchronous_ || input.kind == Input::Kind::Start || input.kind == Input::Kind::Timer) return {};
  return s.timers.empty() ? run_time_ : std::min(run_time_, s.timers.front().left - Duration(1));
}

std::vector<Outcome> Steps::late_outcomes(std::uint32_t state, const Input& input, const std::vector<Outcome>& early) {
  const Duration wait = longest_wait(states_[state], input);
  if (wait <= Duration{} || std::ranges::none_of(early, &Outcome::has_read_clock)) return {};
  std::vector<Outcome> late = take_all(state, input, wait);
  std::erase_if(late, [&](const Outcome& a) {
    return std::ranges::any_of(early, [&](const Outcome& b) { return a.sent == b.sent && a.seen == b.seen; });
  });
  return late;
}

bool Steps::can_try_more() {
  if (tries_more_) return false;
  bool is_found = sampled_.has_countable();
  steps_.each([&](std::uint64_t key, std::uint32_t number) {
    const auto [state, input] = step_of(key);
    is_found = is_found || !late_outcomes(state, input, outcomes_[number]).empty();
  });
  return is_found;
}

}  // namespace faultline
