#include "explore/symmetry.hpp"

#include <algorithm>
#include <numeric>

namespace faultline {
namespace {

constexpr std::uint32_t unknown = 0xffff'ffff;

/// A map between numbers that never sends two of them to the same one.
class Pairs {
 public:
  /// Returns false if that contradicts an earlier pair.
  bool add(std::uint32_t from, std::uint32_t to) {
    if (from >= there_.size()) there_.resize(from + 1, unknown);
    if (to >= back_.size()) back_.resize(to + 1, unknown);
    if (there_[from] == to && back_[to] == from) return true;
    if (there_[from] != unknown || back_[to] != unknown) return false;
    there_[from] = to;
    back_[to] = from;
    return true;
  }
  std::uint32_t operator[](std::uint32_t from) const { return from < there_.size() ? there_[from] : unknown; }
  std::vector<std::uint32_t> take() { return std::move(there_); }

 private:
  std::vector<std::uint32_t> there_, back_;
};

/// Follows one exchange through the graph.
class Follower {
 public:
  Follower(Steps& steps, const LocalGraph& graph, const std::vector<std::uint32_t>& processes)
      : steps_(steps),
        graph_(graph),
        processes_(processes) {}

  std::optional<Exchange> follow() {
    const auto n = static_cast<std::uint32_t>(processes_.size());
    for (std::uint32_t p = 0; p < n; ++p)
      if (!states_.add(steps_.first_state(ProcessId{p}), steps_.first_state(ProcessId{processes_[p]}))) return {};
    std::vector<std::size_t> handled;  // by state: how many messages it has got
    for (bool is_new = true; is_new;) {
      is_new = false;
      for (std::uint32_t p = 0; p < n; ++p)
        for (std::uint32_t state : graph_.states_of(p)) {
          const std::uint32_t other = states_[state];
          if (other == unknown) continue;
          if (state >= handled.size()) handled.resize(state + 1, 0);
          std::size_t& done = handled[state];
          if (done == 0) {
            if (!compare_inputs(state, other)) return {};
            done = 1;  // the messages count from 1
            is_new = true;
          }
          const LocalState& s = steps_.state(state);
          const std::vector<std::uint32_t>& messages = graph_.messages_to(p);
          for (; s.is_up && s.has_started && done <= messages.size(); ++done) {
            const std::uint32_t message = messages[done - 1];
            if (messages_[message] == unknown) break;  // it will be known later
            is_new = true;
            if (!compare(state, {Input::Kind::Message, message}, other, {Input::Kind::Message, messages_[message]}))
              return {};
          }
        }
    }
    return Exchange{0, processes_, states_.take(), messages_.take(), events_.take()};
  }

 private:
  bool compare_inputs(std::uint32_t state, std::uint32_t other) {
    const std::vector<Input> inputs = graph_.inputs(state), others = graph_.inputs(other);
    const auto is_same = [](const Input& a, const Input& b) { return a.kind == b.kind && a.number == b.number; };
    if (!std::ranges::equal(inputs, others, is_same)) return false;
    return std::ranges::all_of(inputs, [&](const Input& input) { return compare(state, input, other, input); });
  }

  /// Do both steps have the same results, except for the exchange?
  bool compare(std::uint32_t state, const Input& input, std::uint32_t other, const Input& other_input) {
    const std::vector<Outcome>&a = steps_.outcomes(state, input), &b = steps_.outcomes(other, other_input);
    return std::ranges::equal(a, b, [this](const Outcome& x, const Outcome& y) { return compare(x, y); });
  }
  bool compare(const Outcome& a, const Outcome& b) {
    if (a.sent.size() != b.sent.size() || a.seen.size() != b.seen.size() || a.coins != b.coins || a.draws != b.draws)
      return false;
    if (!states_.add(a.state, b.state)) return false;
    for (std::size_t i = 0; i < a.seen.size(); ++i)
      if (!events_.add(a.seen[i], b.seen[i])) return false;
    // A broadcast sends to the processes in their order, so the order of the messages may differ.
    std::vector<std::uint32_t> left = b.sent;
    for (std::uint32_t message : a.sent) {
      const std::uint32_t to = processes_[index(steps_.message(message).to)];
      const auto partner = std::ranges::find(left, to, [this](std::uint32_t m) { return index(steps_.message(m).to); });
      if (partner == left.end() || !messages_.add(message, *partner)) return false;
      left.erase(partner);
    }
    return true;
  }

  Steps& steps_;
  const LocalGraph& graph_;
  const std::vector<std::uint32_t>& processes_;
  Pairs states_, messages_, events_;
};

}  // namespace

std::vector<Exchange> find_symmetries(Steps& steps, const LocalGraph& graph, std::uint32_t processes) {
  constexpr std::uint32_t most_processes = 5;  // there are 120 orders of five processes
  std::vector<Exchange> found;
  if (processes > most_processes) return found;
  std::vector<std::uint32_t> order(processes);
  std::iota(order.begin(), order.end(), 0);
  while (std::ranges::next_permutation(order).found)
    if (auto exchange = Follower(steps, graph, order).follow()) found.push_back(std::move(*exchange));
  for (std::uint32_t i = 0; i < found.size(); ++i) found[i].number = i;
  return found;
}

}  // namespace faultline
