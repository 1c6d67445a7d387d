// precedences.hpp: finds an order of operations, given which of them must come before which. Each operation takes
// effect as early as its invocation and its predecessors allow. There is an order if that is before each return.
#pragma once
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "check/history/linearizability/linearizable.hpp"

namespace faultline::history {

class Precedences {
 public:
  /// A place in `operations`, or a relay.
  using Node = std::uint32_t;

  /// The order has the operations that returned, and those without answer that are a predecessor of something.
  Precedences(const History& history, const std::vector<std::size_t>& operations)
      : history_(history),
        operations_(operations),
        nodes_(static_cast<Node>(operations.size())) {}
  /// A node that is no operation. It stands between many nodes and many others.
  Node add_relay() { return nodes_++; }
  void add(Node before, Node after) { edges_.emplace_back(before, after); }

  struct Result {
    std::optional<std::vector<Placed>> order{};  ///< nothing: there is none
    /// Of History::operations: the first must come before the second, which had returned before the first was invoked.
    std::optional<std::pair<std::size_t, std::size_t>> conflict{};
  };
  /// Has neither an order nor a conflict if the precedences have a cycle.
  Result solve();

 private:
  const History& history_;
  const std::vector<std::size_t>& operations_;
  Node nodes_;
  std::vector<std::pair<Node, Node>> edges_;
};

}  // namespace faultline::history
