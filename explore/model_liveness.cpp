// model_liveness.cpp: finds a fair run of a plain model that never meets a condition.
//
// Fairness is weak, for each action by itself, as WF in TLA+. A step that changes nothing does not count, and a run may
// stay in a state in which no fair action is possible. So a run can stay for ever in a strongly connected set of states
// if each fair action has a step inside the set, or is impossible in one of its states.
#include <algorithm>
#include <deque>
#include <map>
#include <span>
#include <tuple>
#include <unordered_map>

#include "explore/encoded_model.hpp"
#include "sim/core/strong_components.hpp"

namespace faultline {
namespace {

/// All states of a model, in the order of their distance from the first ones.
class ModelGraph {
 public:
  using Node = std::uint32_t;
  static constexpr std::uint32_t none = 0xffff'ffff;
  struct Edge {
    Node from = none, to = none;
    std::uint32_t action = 0;
  };

  /// Returns why it could not visit all states, or an empty text.
  std::string build(const detail::EncodedModel& model, const SearchOptions& options, SearchResult progress) {
    Node from = none;
    const detail::EncodedModel::Visit add = [&](const ModelAction& action, std::string_view state) {
      const Edge edge{from, node_of(state), number_of(action)};
      if (edge.to == arrivals.size()) arrivals.push_back(edge);
      if (from != none && edge.to != from) edges_.push_back(edge);
    };
    model.begin(add);
    first_states = size();
    for (from = 0; from < size(); ++from) {
      first_edge_.push_back(edges_.size());
      model.next(states[from], add);
      progress.states = size();
      if (size() > options.most_states) return "liveness needs more than most_states";
      if (bytes_ + 2 * edges_.size() * sizeof(Edge) > options.most_memory)
        return "liveness needs more than most_memory";
      if (from % 4096 == 0 && options.go_on && !options.go_on(progress)) return "go_on stopped model checking";
    }
    first_edge_.push_back(edges_.size());
    return {};
  }

  Node size() const { return static_cast<Node>(states.size()); }
  std::span<const Edge> edges(Node n) const {
    return std::span(edges_).subspan(first_edge_[n], first_edge_[n + 1] - first_edge_[n]);
  }
  bool allows(Node n, std::uint32_t action) const { return std::ranges::contains(edges(n), action, &Edge::action); }

  std::deque<std::string> states;
  std::vector<Edge> arrivals;  // by state: the last step of a shortest way to it
  std::vector<ModelAction> actions;
  Node first_states = 0;

 private:
  Node node_of(std::string_view state) {
    constexpr std::size_t overhead = 192;  // the tables of the graph, and those of the search for cycles
    if (const auto known = nodes_.find(state); known != nodes_.end()) return known->second;
    bytes_ += state.size() + overhead;
    const Node node = size();
    nodes_.emplace(states.emplace_back(state), node);
    return node;
  }
  std::uint32_t number_of(const ModelAction& action) {
    const auto [at, is_new] = numbers_.try_emplace({std::string(action.name), action.actor, action.is_fair},
                                                   static_cast<std::uint32_t>(actions.size()));
    if (is_new) actions.push_back({std::get<0>(at->first), action.actor, action.is_fair});
    return at->second;
  }

  std::unordered_map<std::string_view, Node> nodes_;
  std::map<std::tuple<std::string, std::optional<std::size_t>, bool>, std::uint32_t> numbers_;
  std::vector<Edge> edges_;
  std::vector<std::size_t> first_edge_;  // by state
  std::uint64_t bytes_ = 0;
};

/// The runs that stay among the states in which a condition is not met.
class WaitingRuns {
 public:
  using Node = ModelGraph::Node;
  using Edge = ModelGraph::Edge;
  static constexpr Node none = ModelGraph::none;
  struct Way {
    Node end = none;
    std::vector<Edge> edges{};
  };

  WaitingRuns(const ModelGraph& graph, std::vector<bool> waits)
      : graph_(graph),
        waits_(std::move(waits)),
        component_(graph.size(), none),
        can_stay_(graph.size()) {
    find_components();
  }

  /// A shortest way from one of these states to one around which a fair run can wait for ever.
  Way way_to_stay(const std::vector<Node>& from) const {
    return shortest_way(from, [&](Node n) { return waits_[n]; }, [&](Node n) { return can_stay_[n]; });
  }

  /// A fair cycle through this state. It is empty if no fair action is possible there.
  std::vector<Edge> cycle(Node start) const {
    std::vector<Edge> all;
    Node here = start;
    const auto is_inside = [&](Node n) { return component_[n] == component_[start]; };
    const auto go_to = [&](const std::function<bool(Node)>& is_wanted) {
      const Way way = shortest_way({here}, is_inside, is_wanted);
      all.insert(all.end(), way.edges.begin(), way.edges.end());
      here = way.end;
    };
    for (const std::uint32_t action : fair_actions(start)) {
      const auto settles = [&](const Edge& e) { return e.action == action || !graph_.allows(e.to, action); };
      if (std::ranges::any_of(all, settles)) continue;
      const auto is_step = [&](const Edge& e) { return e.action == action && is_inside(e.to); };
      go_to([&](Node n) { return !graph_.allows(n, action) || std::ranges::any_of(graph_.edges(n), is_step); });
      if (!graph_.allows(here, action)) continue;
      const auto edges = graph_.edges(here);
      all.push_back(*std::ranges::find_if(edges, is_step));
      here = all.back().to;
    }
    go_to([&](Node n) { return n == start; });
    return all;
  }

 private:
  std::vector<std::uint32_t> fair_actions(Node n) const {
    std::vector<std::uint32_t> all;
    for (const Edge& e : graph_.edges(n))
      if (graph_.actions[e.action].is_fair) all.push_back(e.action);
    return all;
  }

  Way shortest_way(const std::vector<Node>& from, const std::function<bool(Node)>& is_allowed,
                   const std::function<bool(Node)>& is_wanted) const {
    std::vector<const Edge*> arrival(graph_.size());
    std::vector<bool> is_seen(graph_.size());
    std::deque<Node> waiting(from.begin(), from.end());
    for (const Node n : from) is_seen[n] = true;
    for (; !waiting.empty() && !is_wanted(waiting.front()); waiting.pop_front()) {
      for (const Edge& e : graph_.edges(waiting.front())) {
        if (is_seen[e.to] || !is_allowed(e.to)) continue;
        is_seen[e.to] = true;
        arrival[e.to] = &e;
        waiting.push_back(e.to);
      }
    }
    if (waiting.empty()) return {};
    Way way{waiting.front()};
    for (const Edge* e = arrival[way.end]; e; e = arrival[e->from]) way.edges.push_back(*e);
    std::ranges::reverse(way.edges);
    return way;
  }

  void find_components() {
    const auto count_edges = [&](Node n) { return waits_[n] ? graph_.edges(n).size() : 0; };
    const auto follow = [&](Node n, std::size_t edge) { return graph_.edges(n)[edge].to; };
    each_strong_component(graph_.size(), count_edges, follow, [&](std::span<const Node> members) {
      if (waits_[members.front()]) add_component(members);
    });
  }

  void add_component(std::span<const Node> members) {
    const Node root = members.front();
    for (const Node n : members) component_[n] = root;
    std::vector<std::uint32_t> starving = fair_actions(root);
    for (const Node n : members) {
      std::erase_if(starving, [&](std::uint32_t action) { return !graph_.allows(n, action); });
      for (const Edge& e : graph_.edges(n))
        if (component_[e.to] == root) std::erase(starving, e.action);
    }
    for (const Node n : members) can_stay_[n] = starving.empty();
  }

  const ModelGraph& graph_;
  std::vector<bool> waits_;
  std::vector<Node> component_;  // by state: the first state of its component
  std::vector<bool> can_stay_;
};

void tell_endless_run(const detail::EncodedModel& model, const ModelGraph& graph, const WaitingRuns& runs,
                      const WaitingRuns::Way& way, ModelOutcome& outcome) {
  std::vector<ModelGraph::Edge> edges;
  for (auto n = way.edges.empty() ? way.end : way.edges.front().from; n != ModelGraph::none; n = edges.back().from)
    edges.push_back(graph.arrivals[n]);
  std::ranges::reverse(edges);
  edges.insert(edges.end(), way.edges.begin(), way.edges.end());
  outcome.repeats_from = edges.size() - 1;
  for (const ModelGraph::Edge& e : runs.cycle(way.end)) edges.push_back(e);
  for (const ModelGraph::Edge& e : edges)
    outcome.steps.push_back(model.step(graph.actions[e.action], graph.states[e.to]));
}

ModelVerdict judge_liveness(const detail::EncodedModel& model, const ModelGraph& graph, std::size_t property,
                            ModelOutcome& outcome) {
  const bool is_from_first = model.properties[property].kind == ModelPropertyKind::Eventually;
  std::vector<bool> waits(graph.size());
  std::vector<ModelGraph::Node> asking;
  for (ModelGraph::Node n = 0; n < graph.size(); ++n) {
    const auto truth = model.judge(graph.states[n])[property];
    waits[n] = !truth.is_met;
    if (waits[n] && (is_from_first ? n < graph.first_states : truth.is_asked)) asking.push_back(n);
  }
  if (asking.empty()) return ModelVerdict::NotExercised;
  const WaitingRuns runs(graph, std::move(waits));
  const WaitingRuns::Way way = runs.way_to_stay(asking);
  if (way.end == ModelGraph::none) return ModelVerdict::Ok;
  tell_endless_run(model, graph, runs, way, outcome);
  return ModelVerdict::Violated;
}

}  // namespace

void detail::check_liveness(const EncodedModel& model, const SearchOptions& options, ModelOutcome& outcome) {
  ModelGraph graph;
  outcome.why_open = graph.build(model, options, outcome.search);
  if (!outcome.why_open.empty()) return;
  for (std::size_t i = 0; i < model.properties.size(); ++i) {
    if (model.properties[i].kind == ModelPropertyKind::Always) continue;
    const ModelVerdict verdict = judge_liveness(model, graph, i, outcome);
    outcome.findings[i].verdict = verdict;
    if (verdict == ModelVerdict::NotExercised) outcome.why_open = "no state waits for " + model.properties[i].name;
    if (verdict != ModelVerdict::Violated) continue;
    outcome.why_open = "model checking stopped at the first violation";
    return;
  }
}

}  // namespace faultline
