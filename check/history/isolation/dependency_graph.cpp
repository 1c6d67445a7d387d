#include "check/history/isolation/dependency_graph.hpp"

#include <algorithm>
#include <deque>

#include "sim/core/strong_components.hpp"

namespace faultline::history {

void DependencyGraph::finish() {
  first_.assign(nodes_ + 1, 0);
  for (const Edge& e : edges_) ++first_[e.from + 1];
  for (Node n = 0; n < nodes_; ++n) first_[n + 1] += first_[n];
  std::vector<Edge> sorted(edges_.size());
  std::vector<std::uint32_t> next = first_;
  for (const Edge& e : edges_) sorted[next[e.from]++] = e;
  edges_ = std::move(sorted);
}

namespace {

using Edge = DependencyGraph::Edge;
using Node = DependencyGraph::Node;

/// A place on a path: a node and, if ReadWrite dependencies must be apart, whether one of them led there.
using Place = std::uint32_t;

/// The part of the graph that has only some kinds of edges.
class Part {
 public:
  Part(const DependencyGraph& graph, unsigned kinds, bool apart)
      : graph_(graph),
        kinds_(kinds | Relayed),
        apart_(apart) {}

  Place size() const { return graph_.size() * (apart_ ? 2 : 1); }
  Node node_of(Place p) const { return apart_ ? p / 2 : p; }
  std::vector<Place> places_of(Node n) const { return apart_ ? std::vector{2 * n, 2 * n + 1} : std::vector{n}; }
  const Edge* begin(Place p) const { return graph_.begin(node_of(p)); }
  const Edge* end(Place p) const { return graph_.end(node_of(p)); }
  /// Where an edge leads from there; nothing if the path may not take it.
  std::optional<Place> follow(Place from, const Edge& edge) const {
    if (!(edge.why & kinds_) || (edge.ordered_by & ~kinds_)) return std::nullopt;
    if (!apart_) return edge.to;
    const bool after_read = from % 2;
    if (edge.why == Relayed) return 2 * edge.to + after_read;
    if (edge.why == ReadWrite && after_read) return std::nullopt;
    return 2 * edge.to + (edge.why == ReadWrite);
  }
  bool is_transaction(Place p) const { return !graph_.is_relay(node_of(p)); }

 private:
  const DependencyGraph& graph_;
  unsigned kinds_;
  bool apart_;
};

/// The places that can reach each other, in groups of two and more.
class Components {
 public:
  explicit Components(const Part& part) : group_of_(part.size(), alone) {
    const auto count_edges = [&](Place p) { return static_cast<std::size_t>(part.end(p) - part.begin(p)); };
    const auto follow = [&](Place p, std::size_t edge) { return part.follow(p, part.begin(p)[edge]); };
    each_strong_component(part.size(), count_edges, follow, [&](std::span<const Place> members) {
      if (members.size() == 1) return;
      for (const Place p : members) group_of_[p] = static_cast<std::uint32_t>(groups.size());
      groups.emplace_back(members.begin(), members.end());
    });
  }
  std::vector<std::vector<Place>> groups;
  std::uint32_t group_of(Place p) const { return group_of_[p]; }
  bool is_grouped(Place p) const { return group_of_[p] != alone; }

 private:
  static constexpr std::uint32_t alone = ~std::uint32_t{0};
  std::vector<std::uint32_t> group_of_;
};

/// Looks for the shortest way from a transaction back to itself, inside its group.
class ShortestCycle {
 public:
  ShortestCycle(const Part& part, const Components& components)
      : part_(part),
        components_(components),
        reached_by_(part.size()),
        origin_(part.size()),
        seen_(part.size()) {}

  /// Searches for a shorter cycle through `start`. Edges that leave a relay do not count for its length.
  void try_from(Place start) {
    if (!components_.is_grouped(start)) return;
    std::deque<std::pair<Place, std::size_t>> open{{start, 0}};
    ++round_;
    while (!open.empty()) {
      const auto [p, length] = open.front();
      open.pop_front();
      if (!best_.empty() && length + 1 > best_.size()) return;
      for (const Edge* e = part_.begin(p); e != part_.end(p); ++e, ++work_) {
        const auto to = part_.follow(p, *e);
        if (!to || components_.group_of(*to) != components_.group_of(start)) continue;
        if (*to != start && seen_[*to] == round_) continue;
        seen_[*to] = round_, reached_by_[*to] = e, origin_[*to] = p;
        if (*to == start) return keep(start);
        if (e->why == Relayed) open.emplace_front(*to, length);
        else open.emplace_back(*to, length + 1);
      }
    }
  }
  /// Looks for a shorter way through the transactions of the best one.
  void improve() {
    for (std::size_t length = 0; length != best_.size();) {
      length = best_.size();
      for (const Edge& edge : Cycle(best_))
        for (const Place p : part_.places_of(edge.from)) try_from(p);
    }
  }
  std::uint64_t work() const { return work_; }
  const Cycle& best() const { return best_; }

 private:
  void keep(Place start) {
    Cycle cycle;
    Place p = start;
    do {
      Edge edge = *reached_by_[p];
      for (p = origin_[p]; edge.why == Relayed; p = origin_[p]) {
        const Edge& entered = *reached_by_[p];  // its `to` and `after` are those of the last edge
        edge = {entered.from,   edge.to,    entered.why,       edge.key ? edge.key : entered.key,
                entered.before, edge.after, entered.ordered_by};
      }
      cycle.push_back(edge);
    } while (p != start);
    std::ranges::reverse(cycle);
    if (best_.empty() || cycle.size() < best_.size()) best_ = std::move(cycle);
  }

  const Part& part_;
  const Components& components_;
  std::vector<const Edge*> reached_by_;  // by place, of this round
  std::vector<Place> origin_;
  std::vector<std::uint32_t> seen_;  // the last round that reached a place
  std::uint32_t round_ = 0;
  std::uint64_t work_ = 0;
  Cycle best_;
};

constexpr std::uint64_t most_work = 20'000'000;  // edges looked at for a shorter cycle

}  // namespace

std::optional<Cycle> find_cycle(const DependencyGraph& graph, unsigned kinds, bool apart) {
  const Part part(graph, kinds, apart);
  Components components(part);
  if (components.groups.empty()) return std::nullopt;
  std::ranges::stable_sort(components.groups, {}, [](auto& group) { return group.size(); });
  ShortestCycle search(part, components);
  for (const auto& group : components.groups)
    for (const Place start : group) {
      if (!part.is_transaction(start)) continue;
      search.try_from(start);
      if (search.best().size() > 2 && search.work() <= most_work) continue;
      search.improve();
      return search.best();
    }
  return search.best();
}

}  // namespace faultline::history
