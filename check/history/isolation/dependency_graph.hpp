// dependency_graph.hpp: which transaction comes before which, and why (Adya's direct serialization graph, 1999).
//
// The nodes are transactions and relays. A relay stands between many transactions and many others, so that n * m
// dependencies take n + m edges. An edge that leaves a relay continues the one that entered it.
#pragma once
#include <cstdint>
#include <optional>
#include <vector>

#include "check/history/value.hpp"

namespace faultline::history {

/// Why one transaction comes before another. Each is a bit, so that a set of them is a number.
enum Dependency : std::uint8_t {
  WriteWrite = 1,  ///< the other one wrote the next version
  WriteRead = 2,   ///< the other one read what it wrote
  ReadWrite = 4,   ///< the other one wrote the version after the one that it read
  Session = 8,     ///< both are of one client, in this order
  RealTime = 16,   ///< it had returned before the other one was invoked
  Relayed = 32,    ///< the reason is that of the edge before
  Observed = 64,   ///< only in Edge::ordered_by
  Forced = 128,    ///< only in Edge::ordered_by: the other order of the two versions leads to a cycle
};

class DependencyGraph {
 public:
  using Node = std::uint32_t;
  struct Edge {
    Node from, to;
    Dependency why;
    const Value* key = nullptr;     ///< of which the versions are
    const Value* before = nullptr;  ///< the value that `from` wrote or read; null: none
    const Value* after = nullptr;   ///< the value that `to` wrote or read
    std::uint8_t ordered_by = 0;    ///< Session or RealTime, if only that order tells which version is newer;
                                    ///< with Observed if it takes reads of both versions to tell
  };

  explicit DependencyGraph(std::size_t transactions) : nodes_(static_cast<Node>(transactions)), transactions_(nodes_) {}
  Node add_relay() { return nodes_++; }
  void add(const Edge& edge) {
    if (edge.from != edge.to) edges_.push_back(edge);
  }
  /// Call it after the last edge and before the questions below.
  void finish();

  Node size() const { return nodes_; }
  bool is_relay(Node n) const { return n >= transactions_; }
  const Edge* begin(Node n) const { return edges_.data() + first_[n]; }  ///< of the edges that leave a node
  const Edge* end(Node n) const { return edges_.data() + first_[n + 1]; }

 private:
  Node nodes_, transactions_;
  std::vector<Edge> edges_;           // by `from`, once finished
  std::vector<std::uint32_t> first_;  // of each node in edges_
};

/// The dependencies of a circle, in its order. Relays are left out.
using Cycle = std::vector<DependencyGraph::Edge>;

/// A cycle of dependencies of these kinds; nothing if there is none, which takes linear time. The cycle is the shortest
/// one as far as a bounded search can tell. `apart`: no two ReadWrite follow each other in it.
std::optional<Cycle> find_cycle(const DependencyGraph&, unsigned kinds, bool apart = false);

}  // namespace faultline::history
