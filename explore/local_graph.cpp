#include "explore/local_graph.hpp"

#include <algorithm>

#include "sim/fault/fault.hpp"

namespace faultline {

constexpr std::uint32_t unknown = 0xffff'ffff;

LocalGraph::LocalGraph(Steps& steps, std::uint32_t processes, const ExploreOptions& options)
    : steps_(steps),
      processes_(processes),
      faults_(options.faults),
      has_timers_(options.most_timers != 0 || steps.has_detector()),
      most_memory_(options.graph_memory) {
  explore();
  if (!options.use_local_graph) return;
  steps.replace_states(find_equivalent_states());
  explore();
  find_idle_messages();
}

void LocalGraph::add_state(std::uint32_t state) {
  if (state >= nodes_.size()) nodes_.resize(state + 1);
  if (std::exchange(nodes_[state].is_known, true)) return;
  states_[index(steps_.state(state).id)].push_back(state);
}

void LocalGraph::add_message(std::uint32_t message) {
  if (message >= place_.size()) place_.resize(message + 1, unknown);
  if (place_[message] != unknown) return;
  auto& messages = messages_[index(steps_.message(message).to)];
  constexpr std::size_t most = 200;
  if (messages.size() == most) throw std::length_error("a process receives too many distinct messages");
  place_[message] = static_cast<std::uint32_t>(messages.size());
  messages.push_back(message);
}

std::vector<Input> LocalGraph::inputs(std::uint32_t state) const {
  const LocalState& s = steps_.state(state);
  if (!s.has_started) return {{Input::Kind::Start}};
  if (!s.is_up) return faults_.restarts > 0 ? std::vector<Input>{{Input::Kind::Restart}} : std::vector<Input>{};
  std::vector<Input> all;
  if (steps_.has_request(s)) all.push_back({Input::Kind::Request});
  for (std::uint32_t i = 0; has_timers_ && i < s.due_timers(); ++i) all.push_back({Input::Kind::Timer, i});
  if (faults_.crashes > 0) all.push_back({Input::Kind::Crash});
  return all;
}

/// The ways in which a message can arrive.
std::vector<Input> LocalGraph::arrivals(std::uint32_t state, std::uint32_t message) const {
  if (!steps_.state(state).is_up || !steps_.state(state).has_started) return {};
  std::vector<Input> all{{Input::Kind::Message, message}};
  if (faults_.lies > 0 && !steps_.message(message).lie.empty()) all.push_back({Input::Kind::Lie, message});
  return all;
}

/// Returns true if 32 copies of the message all change the state. The graph is then probably infinite.
bool LocalGraph::changes_with_each_copy(std::uint32_t state, const Input& message) {
  std::vector<std::uint32_t> seen;
  for (; seen.size() < 32; state = steps_.outcomes(state, message).front().state) {
    if (std::ranges::count(seen, state) > 0) return false;
    seen.push_back(state);
  }
  return true;
}

void LocalGraph::take(std::uint32_t state, const Input& input) {
  if (steps_.memory() > most_memory_ || (input.kind == Input::Kind::Message && changes_with_each_copy(state, input)))
    throw std::length_error("a single process has too many states");
  for (const Outcome& outcome : steps_.outcomes(state, input)) {
    add_state(outcome.state);
    std::vector<std::uint32_t>& next = nodes_[state].next;
    if (outcome.state != state && std::ranges::find(next, outcome.state) == next.end()) next.push_back(outcome.state);
    for (std::uint32_t message : outcome.sent) add_message(message);
  }
}

/// Lets each process get each message in each of its states, until there is nothing new.
void LocalGraph::explore() {
  nodes_.clear();
  place_.clear();
  states_.assign(processes_, {});
  messages_.assign(processes_, {});
  for (std::uint32_t p = 0; p < processes_; ++p) add_state(steps_.first_state(ProcessId{p}));
  std::vector<std::size_t> handled;  // by state: 1 for its other inputs, and 1 for each message
  for (bool is_new = true; is_new;) {
    is_new = false;
    for (std::uint32_t p = 0; p < processes_; ++p)
      for (std::size_t i = 0; i < states_[p].size(); ++i) {
        const std::uint32_t state = states_[p][i];
        handled.resize(nodes_.size());
        for (std::size_t& done = handled[state]; done <= messages_[p].size(); ++done) {
          is_new = true;
          for (const Input& input : done == 0 ? inputs(state) : arrivals(state, messages_[p][done - 1]))
            take(state, input);
        }
      }
  }
}

/// Everything that the search can see of a state and of its steps, as bytes.
std::string LocalGraph::behaviour(std::uint32_t state, const std::vector<std::uint32_t>& representative) {
  LocalState s = steps_.state(state);
  s.process.clear();
  std::string bytes = codec::encode(s);
  const auto add = [&](const Input& input) {
    for (const Outcome& o : steps_.outcomes(state, input)) {
      bytes += codec::encode(std::tuple(representative[o.state], o.sent, o.seen, o.coins, o.draws));
    }
  };
  std::ranges::for_each(inputs(state), add);
  for (std::uint32_t message : messages_[index(s.id)]) std::ranges::for_each(arrivals(state, message), add);
  return bytes;
}

/// Returns the first equivalent state of each state. At first all are in one class. Then classes are split until all
/// states of a class behave alike (Moore, 1956).
std::vector<std::uint32_t> LocalGraph::find_equivalent_states() {
  std::vector<std::uint32_t> representative(nodes_.size()), before;
  while (before != representative) {
    before = representative;
    std::unordered_map<std::string, std::uint32_t> first;
    for (const auto& states : states_)
      for (std::uint32_t state : states)
        representative[state] = first.try_emplace(behaviour(state, before), state).first->second;
  }
  return representative;
}

/// A message is idle in a state if its delivery changes nothing there, and if it is idle in all later states.
void LocalGraph::find_idle_messages() {
  for (std::uint32_t p = 0; p < states_.size(); ++p) {
    for (std::uint32_t state : states_[p]) {
      Node& node = nodes_[state];
      node.idle.assign(messages_[p].size() / 64 + 1, ~std::uint64_t{0});
      for (std::size_t i = 0; i < messages_[p].size(); ++i)
        for (const Input& input : arrivals(state, messages_[p][i]))
          if (!steps_.ignores(state, input)) node.idle[i / 64] &= ~(std::uint64_t{1} << i % 64);
    }
    for (bool is_changed = true; is_changed;) {
      is_changed = false;
      for (auto state = states_[p].rbegin(); state != states_[p].rend(); ++state)
        for (std::uint32_t next : nodes_[*state].next)
          for (std::size_t i = 0; i < nodes_[*state].idle.size(); ++i) {
            const std::uint64_t both = nodes_[*state].idle[i] & nodes_[next].idle[i];
            is_changed = is_changed || both != nodes_[*state].idle[i];
            nodes_[*state].idle[i] = both;
          }
    }
  }
}

}  // namespace faultline
