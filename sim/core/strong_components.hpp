// strong_components.hpp: the strongly connected components of a graph (Tarjan 1972), without recursion.
#pragma once
#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace faultline {

/// The nodes are the numbers below `size`. `count_edges(node)` says how many edges leave a node, and
/// `follow(node, number)` returns where one leads, or nothing if it does not count. Calls `visit` with a span of the
/// nodes of each component, in the order in which they were found. A node that is on no cycle is a component too.
template <class CountEdges, class Follow, class Visit>
void each_strong_component(std::uint32_t size, const CountEdges& count_edges, const Follow& follow,
                           const Visit& visit) {
  constexpr std::uint32_t unseen = 0, finished = ~std::uint32_t{0};
  struct Frame {
    std::uint32_t node, lowest;
    std::size_t edge = 0;
  };
  std::vector<Frame> frames;
  std::vector<std::uint32_t> open;                    // the nodes whose component is not complete
  std::vector<std::uint32_t> position(size, unseen);  // by node: its place in `open`, from 1
  const auto enter = [&](std::uint32_t node) {
    open.push_back(node);
    position[node] = static_cast<std::uint32_t>(open.size());
    frames.push_back({node, position[node]});
  };
  const auto leave = [&] {
    const Frame done = frames.back();
    frames.pop_back();
    if (done.lowest < position[done.node]) {
      frames.back().lowest = std::min(frames.back().lowest, done.lowest);
      return;
    }
    const auto members = std::span<const std::uint32_t>(open).subspan(done.lowest - 1);
    for (const std::uint32_t node : members) position[node] = finished;
    visit(members);
    open.resize(done.lowest - 1);
  };
  for (std::uint32_t root = 0; root < size; ++root) {
    if (position[root] == unseen) enter(root);
    while (!frames.empty()) {
      Frame& top = frames.back();
      if (top.edge == count_edges(top.node)) {
        leave();
        continue;
      }
      const std::optional<std::uint32_t> to = follow(top.node, top.edge++);
      if (!to) continue;
      if (position[*to] == unseen) enter(*to);
      else top.lowest = std::min(top.lowest, position[*to]);
    }
  }
}

}  // namespace faultline
