// topological_order.hpp: an order of the nodes of a graph in which each edge points forward, while edges come and go
// (Pearce and Kelly, "A Dynamic Topological Sort Algorithm for Directed Acyclic Graphs", 2006). A new edge moves only
// nodes that lie between its ends.
#pragma once
#include <cstdint>
#include <optional>
#include <vector>

namespace faultline::history {

class TopologicalOrder {
 public:
  using Node = std::uint32_t;
  /// Says on which assumption an edge depends.
  using Tag = std::uint32_t;
  static constexpr Tag certain = ~Tag{0};

  explicit TopologicalOrder(std::size_t nodes);

  /// Adds an edge before `start`. These edges must have no cycle.
  void link(Node from, Node to, Tag = certain);
  /// Makes the first order. The nodes of `wished` keep their order as far as the edges allow. Each other node comes as
  /// early as it can.
  void start(const std::vector<Node>& wished);

  /// Adds an edge, unless it closes a cycle. Then returns the tags of the other edges of a cycle, without `certain`.
  /// It prefers a cycle with low tags.
  std::optional<std::vector<Tag>> add(Node from, Node to, Tag);
  /// Removes an edge that `add` has added. The order stays.
  void remove(Node from, Node to, Tag);

  std::uint32_t position(Node n) const { return position_[n]; }
  /// The nodes that `add` has moved since the last call.
  std::vector<Node> take_moved();
  /// Counts the nodes and edges that `add` and `remove` have looked at.
  std::uint64_t steps() const { return steps_; }

 private:
  struct Arc {
    Node other;
    Tag tag;
    bool operator==(const Arc&) const = default;
  };
  bool reaches(Node first, Node last, std::vector<Node>& reached);
  std::vector<Node> ancestors(Node last, Node first);
  void reorder(std::vector<Node> earlier, std::vector<Node> later);

  std::vector<std::vector<Arc>> out_, in_;
  std::vector<std::uint32_t> position_;
  std::vector<std::uint64_t> seen_;  // by node: the last search that reached it
  std::vector<Arc> reached_by_;
  std::vector<Node> moved_;
  std::uint64_t search_ = 0, steps_ = 0;
};

}  // namespace faultline::history
