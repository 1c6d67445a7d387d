#include "check/history/isolation/version_search.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "check/history/isolation/cycle_story.hpp"
#include "check/history/isolation/topological_order.hpp"

namespace faultline::history {
namespace version_search {

using Node = DependencyGraph::Node;
using Tag = TopologicalOrder::Tag;
using Index = std::uint32_t;  // of a chain among those of all keys

std::size_t count_chains(const Dependencies& d) {
  std::size_t count = 0;
  for (const OpenOrder& open : d.open) count += open.chains.size();
  return count;
}

class Solver {
 public:
  Solver(const History& history, const Dependencies& d, LevelRules rules)
      : history_(history),
        d_(d),
        width_(rules.is_snapshot() ? 2 : 1),
        first_end_(d.graph.size() * width_),
        order_(first_end_ + count_chains(d)),
        begun_by_(history.operations.size()),
        ended_by_(history.operations.size()),
        sequences_(d.open.size()) {
    estimate_commits();
    link_dependencies(rules.kinds());
    link_chains();
    order_.start(writers_by_commit());
    for (Index c = 0; c < chains_.size(); ++c) file(c);
  }

  VersionOrders run(const SearchLimits& limits) {
    for (std::uint64_t next_stop = 0; !unchecked_.empty();) {
      const Index chain = unchecked_.begin()->second;
      const std::optional<Index> next = successor(chain);
      ++steps_;
      if (!next || is_before(chain, *next)) {
        unchecked_.erase(unchecked_.begin());
        continue;
      }
      if (steps() > limits.steps) return {.steps = steps()};
      if (limits.stop && steps() >= next_stop) {
        next_stop = steps() + 10'000;
        if (limits.stop()) return {.steps = steps(), .stopped = true};
      }
      if (const auto refuted = separate(seems_older(chain, *next) ? Pair{chain, *next} : Pair{*next, chain}))
        return {.exists = false, .dilemma = dilemma_of(*refuted), .steps = steps()};
      refile_moved();
    }
    return {.exists = true, .steps = steps()};
  }

 private:
  struct Chain {
    const VersionChain* versions;
    std::size_t key;                // in Dependencies::open
    std::uint64_t last_invocation;  // of its last writer and its readers
    std::uint32_t filed_at = 0;     // in the sequence of its key
  };
  struct Pair {
    Index older, newer;
    Pair reversed() const { return {newer, older}; }
  };
  /// An order of two chains that the graph has for now. Its tag is its place in `assumed_`.
  struct Assumption {
    Pair pair;
    std::vector<Tag> forced_by;  // empty: it is a free choice
  };

  // ---- the graph

  Node snapshot(Node n) const { return n * width_; }
  Node commit(Node n) const { return n * width_ + width_ - 1; }
  /// The node after the last write and all reads of a chain.
  Node end(Index c) const { return first_end_ + c; }
  Node first_writer(Index c) const { return chains_[c].versions->first_writer; }
  Node last_writer(Index c) const { return chains_[c].versions->last_writer; }
  std::uint64_t invocation(Node n) const { return history_.operations[n].invoked.order; }

  /// A transaction has probably committed when it, or one that saw its writes, has returned.
  void estimate_commits() {
    for (Node n = 0; n < history_.operations.size(); ++n) {
      std::uint64_t time = history_.operations[n].returned.order;
      for (const auto* e = d_.graph.begin(n); e != d_.graph.end(n); ++e)
        if ((e->why & (WriteRead | WriteWrite)) && !e->ordered_by && !d_.graph.is_relay(e->to))
          time = std::min(time, history_.operations[e->to].returned.order);
      committed_by_.push_back(time);
    }
  }
  std::vector<Node> writers_by_commit() const {
    const auto writes = [](const Value& step) { return step.as<Value::List>()->front() != Value("r"); };
    std::vector<Node> writers, nodes;
    for (Node n = 0; n < history_.operations.size(); ++n)
      if (std::ranges::any_of(*history_.operations[n].argument.as<Value::List>(), writes)) writers.push_back(n);
    std::ranges::stable_sort(writers, {}, [&](Node n) { return committed_by_[n]; });
    for (const Node n : writers) nodes.insert(nodes.end(), {snapshot(n), commit(n)});
    return nodes;
  }

  /// Leaves out the orders of versions that follow from real time. The search finds those that it needs, and their
  /// relays have so many edges that each move of a node would be slow.
  void link_dependencies(unsigned kinds) {
    std::vector<Node> relays;  // that an edge has reached, and whose edges are missing
    std::vector<bool> is_reached(first_end_);
    const auto link = [&](Node from, Node to) {
      order_.link(from, to);
      if (!d_.graph.is_relay(to / width_) || is_reached[to]) return;
      is_reached[to] = true;
      relays.push_back(to);
    };
    for (Node n = 0; n < history_.operations.size(); ++n) {
      if (width_ == 2) link(snapshot(n), commit(n));
      for (const auto* e = d_.graph.begin(n); e != d_.graph.end(n); ++e) {
        if (!(e->why & kinds) || (e->ordered_by & (~kinds | RealTime))) continue;
        if (e->why == ReadWrite) link(snapshot(n), commit(e->to));
        else link(commit(n), snapshot(e->to));
      }
    }
    while (!relays.empty()) {
      const Node relay = relays.back();
      relays.pop_back();
      for (const auto* e = d_.graph.begin(relay / width_); e != d_.graph.end(relay / width_); ++e)
        link(relay, e->to * width_ + relay % width_);
    }
  }
  void link_chains() {
    for (std::size_t key = 0; key < d_.open.size(); ++key)
      for (const VersionChain& versions : d_.open[key].chains) {
        const auto c = static_cast<Index>(chains_.size());
        std::uint64_t last_invocation = invocation(versions.last_writer);
        order_.link(commit(versions.last_writer), end(c));
        for (const Node reader : versions.readers) {
          order_.link(snapshot(reader), end(c));
          last_invocation = std::max(last_invocation, invocation(reader));
        }
        chains_.push_back({&versions, key, last_invocation});
        begun_by_[versions.first_writer].push_back(c);
        ended_by_[versions.last_writer].push_back(c);
      }
  }

  // ---- which chains overlap

  bool is_before(Index older, Index newer) const {
    return order_.position(end(older)) < order_.position(commit(first_writer(newer))) &&
           order_.position(commit(last_writer(older))) < order_.position(snapshot(first_writer(newer)));
  }
  std::optional<Index> successor(Index c) const {
    const auto& sequence = sequences_[chains_[c].key];
    const auto next = sequence.upper_bound(chains_[c].filed_at);
    return next == sequence.end() ? std::nullopt : std::optional(next->second);
  }
  void check_again(Index c) { unchecked_.emplace(committed_by_[first_writer(c)], c), steps_ += 4; }
  void check_predecessor_again(Index c) {
    const auto& sequence = sequences_[chains_[c].key];
    const auto at = sequence.lower_bound(chains_[c].filed_at);
    if (at != sequence.begin()) check_again(std::prev(at)->second);
  }
  void file(Index c) {
    chains_[c].filed_at = order_.position(commit(first_writer(c)));
    sequences_[chains_[c].key].emplace(chains_[c].filed_at, c);
    check_again(c);
    check_predecessor_again(c);
  }
  void refile_moved() {
    std::vector<Index> moved;
    for (const Node n : order_.take_moved()) {
      if (n >= first_end_) check_again(n - first_end_);
      if (n / width_ >= history_.operations.size()) continue;
      moved.insert(moved.end(), begun_by_[n / width_].begin(), begun_by_[n / width_].end());
      for (const Index c : ended_by_[n / width_]) check_again(c);
    }
    std::ranges::sort(moved);
    moved.erase(std::unique(moved.begin(), moved.end()), moved.end());
    for (const Index c : moved) {
      check_predecessor_again(c);
      sequences_[chains_[c].key].erase(chains_[c].filed_at);
    }
    for (const Index c : moved) file(c);
  }

  // ---- choices

  /// The order that real time suggests, also for levels that do not promise it.
  bool seems_older(Index a, Index b) const {
    if (committed_by_[first_writer(a)] < invocation(last_writer(b))) return true;
    if (committed_by_[first_writer(b)] < invocation(last_writer(a))) return false;
    return chains_[a].last_invocation <= chains_[b].last_invocation;
  }

  /// Adds the edges of an order, unless they close a cycle. Then returns the other assumptions that this cycle needs.
  std::optional<std::set<Tag>> add(Pair p, Tag tag) {
    auto cycle = order_.add(end(p.older), commit(first_writer(p.newer)), tag);
    if (!cycle && width_ == 2) {
      cycle = order_.add(commit(last_writer(p.older)), snapshot(first_writer(p.newer)), tag);
      if (cycle) order_.remove(end(p.older), commit(first_writer(p.newer)), tag);
    }
    if (!cycle) return std::nullopt;
    std::set<Tag> tags(cycle->begin(), cycle->end());
    tags.erase(tag);
    return tags;
  }
  Tag next_tag() const { return static_cast<Tag>(assumed_.size()); }
  void take_back_from(Tag first) {
    while (assumed_.size() > first) {
      const Pair p = assumed_.back().pair;
      assumed_.pop_back();
      order_.remove(end(p.older), commit(first_writer(p.newer)), next_tag());
      if (width_ == 2) order_.remove(commit(last_writer(p.older)), snapshot(first_writer(p.newer)), next_tag());
    }
  }

  /// Orders two chains, as `p` says if that is possible. If neither order is, reverses an earlier choice instead.
  /// Returns a pair that has no order at all, if it finds one.
  std::optional<Pair> separate(Pair p) {
    auto cycle = add(p, next_tag());
    if (!cycle) {
      assumed_.push_back({p, {}});
      return std::nullopt;
    }
    std::set<Tag> causes = std::move(*cycle);  // these assumptions together exclude `p`
    while (true) {
      steps_ += 4 * causes.size();
      cycle = add(p.reversed(), causes.empty() ? TopologicalOrder::certain : next_tag());
      if (!cycle) break;
      causes.merge(*cycle);
      if (causes.empty()) return p;
      const Tag choice = take_latest_choice(causes);
      p = assumed_[choice].pair;
      take_back_from(choice);
    }
    if (causes.empty()) forced_.push_back(p.reversed());
    else assumed_.push_back({p.reversed(), {causes.begin(), causes.end()}});
    return std::nullopt;
  }
  /// Replaces forced assumptions by their causes until the latest one is a free choice, and takes this one out.
  Tag take_latest_choice(std::set<Tag>& causes) {
    while (true) {
      const Tag latest = causes.extract(std::prev(causes.end())).value();
      const std::vector<Tag>& forced_by = assumed_[latest].forced_by;
      if (forced_by.empty()) return latest;
      causes.insert(forced_by.begin(), forced_by.end());
      steps_ += 4 * forced_by.size();
    }
  }

  Dilemma dilemma_of(Pair refuted) const {
    const auto order_of = [&](Pair p) {
      return ChainOrder{d_.open[chains_[p.older].key].key, chains_[p.older].versions, chains_[p.newer].versions};
    };
    Dilemma dilemma{order_of(refuted), std::vector<ChainOrder>(forced_.size())};
    std::ranges::transform(forced_, dilemma.forced.begin(), order_of);
    return dilemma;
  }
  std::uint64_t steps() const { return steps_ + order_.steps(); }

  const History& history_;
  const Dependencies& d_;
  Node width_;      // nodes for each node of the dependency graph
  Node first_end_;  // the ends of the chains follow those nodes
  TopologicalOrder order_;
  std::vector<std::uint64_t> committed_by_;  // by transaction
  std::vector<Chain> chains_;
  std::vector<std::vector<Index>> begun_by_, ended_by_;    // by transaction
  std::vector<std::map<std::uint32_t, Index>> sequences_;  // by key: its chains, by the position of their first commit
  std::set<std::pair<std::uint64_t, Index>> unchecked_;    // chains that may overlap their successors, by time
  std::vector<Assumption> assumed_;
  std::vector<Pair> forced_;  // orders that depend on no choice
  std::uint64_t steps_ = 0;
};

void add_edges(DependencyGraph& graph, const ChainOrder& order, std::uint8_t ordered_by) {
  const VersionChain &older = *order.older, &newer = *order.newer;
  const auto add = [&](Node from, Dependency why) {
    graph.add({from, newer.first_writer, why, order.key, older.last_value, newer.first_value, ordered_by});
  };
  add(older.last_writer, WriteWrite);
  for (const Node reader : older.readers) add(reader, ReadWrite);
}

}  // namespace version_search

VersionOrders search_version_orders(const History& history, const Dependencies& d, LevelRules rules,
                                    const SearchLimits& limits) {
  return version_search::Solver(history, d, rules).run(limits);
}

Anomaly anomaly_of(const History& history, const Dependencies& d, Isolation level, const Dilemma& dilemma) {
  const LevelRules rules = rules_of(level);
  const auto [key, one, other] = dilemma.pair;
  Anomaly anomaly{"", level, "", {}};
  std::ptrdiff_t most_read_writes = -1;  // the milder cycle names the anomaly
  for (const ChainOrder& order : {ChainOrder{key, one, other}, ChainOrder{key, other, one}}) {
    DependencyGraph graph = d.graph;
    version_search::add_edges(graph, order, 0);
    graph.finish();
    auto cycle = find_cycle(graph, rules.kinds(), rules.is_snapshot());
    if (!cycle) {
      for (const ChainOrder& forced : dilemma.forced) version_search::add_edges(graph, forced, Forced);
      graph.finish();
      cycle = find_cycle(graph, rules.kinds() | Forced, rules.is_snapshot());
    }
    anomaly.story += "If " + to_text(*order.older->last_value) + " was written to " + to_text(*key) + " before " +
                     to_text(*order.newer->first_value);
    anomaly.transactions.push_back(order.newer->first_writer);
    anomaly.conclusion = cycle ? conclusion_of(*cycle) : "";
    if (!cycle) {
      anomaly.story += ", each order of the other writes leads to a cycle.\n";
      continue;
    }
    anomaly.story += ":\n" + story_of(history, *cycle);
    for (const auto& edge : *cycle) anomaly.transactions.push_back(edge.from);
    const auto read_writes = std::ranges::count(*cycle, ReadWrite, &DependencyGraph::Edge::why);
    if (read_writes > most_read_writes) most_read_writes = read_writes, anomaly.name = cycle_name(*cycle);
  }
  std::ranges::sort(anomaly.transactions);
  anomaly.transactions.erase(std::unique(anomaly.transactions.begin(), anomaly.transactions.end()),
                             anomaly.transactions.end());
  return anomaly;
}

}  // namespace faultline::history
