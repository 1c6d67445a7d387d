#include "check/history/linearizability/precedences.hpp"

#include <algorithm>

namespace faultline::history {

Precedences::Result Precedences::solve() {
  std::ranges::sort(edges_);
  struct Earliest {
    std::uint64_t point = 0;
    std::size_t invocation_of = 0;  // the operation whose invocation this point is
  };
  std::vector<Earliest> earliest(nodes_);
  for (Node n = 0; n < operations_.size(); ++n)
    earliest[n] = {history_.operations[operations_[n]].invoked.order, operations_[n]};
  std::vector<std::uint32_t> waiting(nodes_);
  for (const auto& [_, after] : edges_) ++waiting[after];
  std::vector<Node> sorted;
  for (Node n = 0; n < nodes_; ++n)
    if (waiting[n] == 0) sorted.push_back(n);

  std::vector<Placed> order;
  for (std::size_t done = 0; done < sorted.size(); ++done) {
    const Node n = sorted[done];
    const auto leaving = std::ranges::equal_range(edges_, n, {}, &std::pair<Node, Node>::first);
    for (const auto& [_, after] : leaving) {
      if (earliest[after].point < earliest[n].point) earliest[after] = earliest[n];
      if (--waiting[after] == 0) sorted.push_back(after);
    }
    if (n >= operations_.size()) continue;
    const Operation& o = history_.operations[operations_[n]];
    if (o.returned.order < earliest[n].point) return {.conflict = std::pair(earliest[n].invocation_of, operations_[n])};
    if (o.outcome == Outcome::Returned || !leaving.empty()) order.push_back({operations_[n], earliest[n].point});
  }
  if (sorted.size() < nodes_) return {};
  std::ranges::stable_sort(order, {}, &Placed::point);
  return {.order = std::move(order)};
}

}  // namespace faultline::history
