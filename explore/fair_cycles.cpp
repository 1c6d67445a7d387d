#include "explore/fair_cycles.hpp"

#include <algorithm>
#include <unordered_map>

#include "sim/core/hash.hpp"
#include "sim/core/strong_components.hpp"

namespace faultline {

// ---- the graph ----------------------------------------------------------------------------------

/// Gives numbers to the states in the order in which it finds them.
class FairCycles::Builder final : public StateVisitor {
 public:
  explicit Builder(FairCycles& graph) : graph_(graph) { graph.first_byte_.push_back(0); }

  bool run() {
    graph_.states_.begin(*this);
    for (parent_ = 0; parent_ < graph_.parent_.size(); ++parent_) {
      graph_.first_edge_.push_back(graph_.edges_.size());
      const std::string state(graph_.bytes(parent_));
      is_open_ = graph_.states_.broken_for_ever(state) != nullptr;
      graph_.states_.next(state, *this);
      if (is_open_) add_waiting_duties();
      if (parent_ % 4096 != 0) continue;
      const SearchOptions& options = graph_.options_;
      if (memory() + graph_.states_.memory() > options.most_memory) return false;
      if (options.go_on && !options.go_on({.states = parent_})) return false;
    }
    graph_.first_edge_.push_back(graph_.edges_.size());
    return true;
  }

  void visit(std::string_view state) override {
    const auto [known, is_new] = numbers_.try_emplace(hash_of(state), static_cast<Node>(graph_.parent_.size()));
    if (is_new) {
      graph_.bytes_ += state;
      graph_.first_byte_.push_back(graph_.bytes_.size());
      graph_.parent_.push_back(parent_);
    }
    if (!is_open_) return;
    const SystemEvent& e = graph_.states_.last_event();
    graph_.edges_.push_back({known->second, graph_.states_.duty_of_last_event(), e.draw});
  }
  void wrong() override {}

 private:
  /// A duty that has to wait is an edge that no run can take.
  void add_waiting_duties() {
    for (Duty duty : graph_.states_.duties()) {
      const auto edges = std::span(graph_.edges_).subspan(graph_.first_edge_.back());
      if (std::ranges::find(edges, duty, &Edge::duty) == edges.end()) graph_.edges_.push_back({parent_, duty, 0, true});
    }
  }
  std::uint64_t memory() const {
    constexpr std::uint64_t of_entry = 40;  // in numbers_
    return graph_.bytes_.capacity() + graph_.edges_.capacity() * sizeof(Edge) +
           graph_.parent_.size() * (of_entry + 2 * sizeof(std::uint64_t) + sizeof(Node));
  }
  FairCycles& graph_;
  std::unordered_map<std::uint64_t, Node> numbers_;  // by fingerprint
  Node parent_ = none;
  bool is_open_ = false;
};

bool FairCycles::build() { return Builder(*this).run(); }

// ---- cycles -------------------------------------------------------------------------------------

/// The strongly connected components of a part of the graph. Single states without an edge to themselves are left out.
std::vector<std::vector<FairCycles::Node>> FairCycles::components(const std::vector<Node>& among) {
  const auto size = static_cast<std::uint32_t>(among.size());
  std::unordered_map<Node, std::uint32_t> positions;  // in `among`
  for (std::uint32_t at = 0; at < size; ++at) positions.emplace(among[at], at);
  const auto count_edges = [&](std::uint32_t at) { return edges(among[at]).size(); };
  const auto follow = [&](std::uint32_t at, std::size_t edge) {
    const Edge& e = edges(among[at])[edge];
    const auto to = positions.find(e.to);
    return e.is_left_out || to == positions.end() ? std::nullopt : std::optional(to->second);
  };
  std::vector<std::vector<Node>> found;
  each_strong_component(size, count_edges, follow, [&](std::span<const std::uint32_t> members) {
    const Node first = among[members.front()];
    const auto leads_back = [&](const Edge& e) { return !e.is_left_out && e.to == first; };
    if (members.size() == 1 && std::ranges::none_of(edges(first), leads_back)) return;
    std::vector<Node>& component = found.emplace_back();
    for (const std::uint32_t at : members) component.push_back(among[at]);
  });
  return found;
}

/// Leaves out the edges of draws that can also lead out of the component. Returns false if there is none.
bool FairCycles::leave_out_luck(const std::vector<Node>& component) {
  const std::uint32_t part = ++components_;
  for (Node n : component) component_[n] = part;
  bool is_changed = false;
  for (Node n : component)
    for (Edge& e : edges(n)) {
      if (e.is_left_out || component_[e.to] != part) continue;
      const auto leads_out = [&](const Edge& other) { return other.draw == e.draw && component_[other.to] != part; };
      if (!std::ranges::any_of(edges(n), leads_out)) continue;
      e.is_left_out = is_changed = true;
    }
  return is_changed;
}

std::set<FairCycles::Duty> FairCycles::duties(Node n) {
  std::set<Duty> all;
  for (const Edge& e : edges(n))
    if (e.duty != SystemStates::no_duty) all.insert(e.duty);
  return all;
}

/// Is there a run in the component in which everything happens that is possible for ever? `component_` must have the
/// number of the component for its states.
bool FairCycles::is_fair(const std::vector<Node>& component) {
  const std::uint32_t part = component_[component.front()];
  std::set<Duty> demanded = duties(component.front());
  for (Node n : component) {
    const std::set<Duty> possible = duties(n);
    std::erase_if(demanded, [&](Duty a) { return !possible.contains(a); });
  }
  for (Node n : component)
    for (const Edge& e : edges(n))
      if (!e.is_left_out && component_[e.to] == part) demanded.erase(e.duty);
  return demanded.empty();
}

std::optional<EndlessRun> FairCycles::find() {
  component_.assign(parent_.size(), 0);
  std::vector<Node> open;
  for (Node n = 0; n < parent_.size(); ++n)
    if (!edges(n).empty()) open.push_back(n);
  std::vector<std::vector<Node>> parts{std::move(open)};
  std::vector<Node> best;  // the fair component that is nearest to the first state
  while (!parts.empty()) {
    const std::vector<Node> part = std::move(parts.back());
    parts.pop_back();
    for (std::vector<Node>& component : components(part)) {
      std::ranges::sort(component);
      if (leave_out_luck(component)) parts.push_back(std::move(component));
      else if (is_fair(component) && (best.empty() || component.front() < best.front())) best = std::move(component);
    }
  }
  if (best.empty()) return {};
  return endless_run(best);
}

// ---- the run ------------------------------------------------------------------------------------

/// Lengthens the path by the shortest way, inside the component, to a state that is wanted.
void FairCycles::go_on(std::vector<Node>& path, const std::function<bool(Node)>& is_wanted) {
  const std::uint32_t part = component_[path.back()];
  std::unordered_map<Node, Node> from{{path.back(), none}};
  std::vector<Node> open{path.back()};
  for (std::size_t i = 0; i < open.size(); ++i) {
    if (is_wanted(open[i])) {
      const auto end = static_cast<std::ptrdiff_t>(path.size());
      for (Node n = open[i]; n != path[static_cast<std::size_t>(end) - 1]; n = from[n])
        path.insert(path.begin() + end, n);
      return;
    }
    for (const Edge& e : edges(open[i]))
      if (!e.is_left_out && component_[e.to] == part && from.try_emplace(e.to, open[i]).second) open.push_back(e.to);
  }
}

EndlessRun FairCycles::endless_run(const std::vector<Node>& component) {
  const std::uint32_t part = ++components_;
  for (Node n : component) component_[n] = part;
  const Node first = component.front();
  std::vector<Node> cycle{first};
  const auto inner_edge = [&](Node n, Duty a) -> const Edge* {
    for (const Edge& e : edges(n))
      if (e.duty == a && !e.is_left_out && component_[e.to] == part) return &e;
    return nullptr;
  };
  // Everything that is possible in the first state must happen, or become impossible, before the run comes back.
  for (Duty a : duties(first)) {
    go_on(cycle, [&](Node n) { return inner_edge(n, a) || !duties(n).contains(a); });
    if (const Edge* e = inner_edge(cycle.back(), a)) cycle.push_back(e->to);
  }
  if (cycle.size() == 1) {  // nothing is demanded, and any edge will do
    for (const Edge& e : edges(first))
      if (!e.is_left_out && component_[e.to] == part && cycle.size() == 1) cycle.push_back(e.to);
  }
  go_on(cycle, [&](Node n) { return n == first; });
  EndlessRun run;
  for (Node n = first; n != none; n = parent_[n]) run.way.emplace(run.way.begin(), bytes(n));
  for (Node n : cycle) run.cycle.emplace_back(bytes(n));
  run.violation = *states_.broken_for_ever(run.way.back());
  return run;
}

}  // namespace faultline
