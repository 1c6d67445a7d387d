// A quick proof that a system has no cycle. It saves the graph of all states, which FairCycles would need.
//
// In a cycle, each process comes back to its state, each message that arrives is also sent, and the history does not
// grow. So this removes all steps that cannot be a part of a cycle, until no more can be removed.
//
// The steps of the reduced search are enough. The partial order only moves steps, so an endless run stays endless
// there, and among finitely many states it has a cycle. That cycle may be unfair, so FairCycles visits all orders.
#include "explore/steps.hpp"

namespace faultline {

bool Steps::may_repeat(bool has_timers) const {
  struct Edge {
    std::uint32_t from;
    std::optional<std::uint32_t> message;
    const Outcome* outcome;
  };
  std::vector<Edge> edges;
  steps_.each([&](std::uint64_t key, std::uint32_t number) {
    const auto [state, input] = step_of(key);
    const bool is_message = input.kind == Input::Kind::Message || input.kind == Input::Kind::Lie;
    const bool is_timer = input.kind == Input::Kind::Timer && has_timers && !has_only_detector_timer(states_[state]);
    if (!is_message && !is_timer) return;
    for (const Outcome& outcome : outcomes_[number])
      if (outcome.seen.empty())
        edges.push_back({state, is_message ? std::optional(input.number) : std::nullopt, &outcome});
  });
  for (std::size_t removed = 1; removed > 0;) {
    std::vector<bool> is_left(states_.size()), is_entered(states_.size()), is_sent(messages_.size());
    for (const Edge& e : edges) {
      if (e.from != e.outcome->state) is_left[e.from] = is_entered[e.outcome->state] = true;
      for (std::uint32_t message : e.outcome->sent) is_sent[message] = true;
    }
    removed = std::erase_if(edges, [&](const Edge& e) {
      const bool may_come_back = e.from == e.outcome->state || (is_entered[e.from] && is_left[e.outcome->state]);
      return !may_come_back || (e.message && !is_sent[*e.message]);
    });
  }
  return !edges.empty();
}

}  // namespace faultline
