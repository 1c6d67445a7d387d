#include "check/history/isolation/topological_order.hpp"

#include <algorithm>
#include <queue>
#include <stdexcept>
#include <tuple>
#include <utility>

namespace faultline::history {

TopologicalOrder::TopologicalOrder(std::size_t nodes)
    : out_(nodes),
      in_(nodes),
      position_(nodes),
      seen_(nodes),
      reached_by_(nodes) {}

void TopologicalOrder::link(Node from, Node to, Tag tag) {
  out_[from].push_back({to, tag});
  in_[to].push_back({from, tag});
}

void TopologicalOrder::start(const std::vector<Node>& wished) {
  std::vector<bool> is_held(out_.size()), is_placed(out_.size());
  for (const Node n : wished) is_held[n] = true;
  std::vector<std::size_t> waiting(out_.size());  // predecessors that are not placed
  std::vector<Node> ready;
  for (Node n = 0; n < out_.size(); ++n) {
    waiting[n] = in_[n].size();
    if (waiting[n] == 0 && !is_held[n]) ready.push_back(n);
  }
  std::uint32_t next = 0;
  const auto place_ready = [&] {
    while (!ready.empty()) {
      const Node n = ready.back();
      ready.pop_back();
      position_[n] = next++, is_placed[n] = true;
      for (const Arc& arc : out_[n])
        if (--waiting[arc.other] == 0 && !is_held[arc.other]) ready.push_back(arc.other);
    }
  };
  place_ready();
  ++search_;
  for (const Node goal : wished) {
    // Releases the node and all that must come before it.
    for (std::vector<Node> open{goal}; !open.empty();) {
      const Node n = open.back();
      open.pop_back();
      if (is_placed[n] || std::exchange(seen_[n], search_) == search_) continue;
      is_held[n] = false;
      if (waiting[n] == 0) ready.push_back(n);
      for (const Arc& arc : in_[n]) open.push_back(arc.other);
    }
    place_ready();
  }
  if (next != out_.size()) throw std::logic_error("a graph with a cycle has no topological order");
}

std::optional<std::vector<TopologicalOrder::Tag>> TopologicalOrder::add(Node from, Node to, Tag tag) {
  if (position_[from] >= position_[to]) {
    std::vector<Node> descendants;
    if (reaches(to, from, descendants)) {
      std::vector<Tag> tags;
      for (Node n = from; n != to; n = reached_by_[n].other)
        if (reached_by_[n].tag != certain) tags.push_back(reached_by_[n].tag);
      return tags;
    }
    reorder(ancestors(from, to), std::move(descendants));
  }
  link(from, to, tag);
  return std::nullopt;
}

void TopologicalOrder::remove(Node from, Node to, Tag tag) {
  const auto erase = [&](std::vector<Arc>& arcs, Arc arc) {
    const auto at = std::find(arcs.rbegin(), arcs.rend(), arc);
    steps_ += static_cast<std::uint64_t>(at - arcs.rbegin()) + 1;
    arcs.erase(at.base() - 1);
  };
  erase(out_[from], {to, tag});
  erase(in_[to], {from, tag});
}

std::vector<TopologicalOrder::Node> TopologicalOrder::take_moved() { return std::exchange(moved_, {}); }

/// Whether a path leads from `first` to `last`. If not, `reached` has what `first` leads to before the position of
/// `last`.
bool TopologicalOrder::reaches(Node first, Node last, std::vector<Node>& reached) {
  using Postponed = std::tuple<Tag, Node, Node>;  // an edge with a tag: its target, and its source
  std::priority_queue<Postponed, std::vector<Postponed>, std::greater<>> postponed;
  ++search_;
  const auto enter = [&](Node n, Arc by) {
    if (std::exchange(seen_[n], search_) == search_) return;
    reached_by_[n] = by;
    reached.push_back(n);
  };
  enter(first, {first, certain});
  for (std::size_t done = 0; seen_[last] != search_;) {
    if (done == reached.size()) {
      if (postponed.empty()) return false;
      const auto [tag, to, from] = postponed.top();
      postponed.pop();
      enter(to, {from, tag});
      continue;
    }
    const Node n = reached[done++];
    steps_ += 1 + out_[n].size();
    for (const Arc& arc : out_[n]) {
      if (position_[arc.other] > position_[last]) continue;
      if (arc.tag == certain) enter(arc.other, {n, certain});
      else postponed.emplace(arc.tag, arc.other, n);
    }
  }
  return true;
}

/// `last` and what leads to it, after the position of `first`.
std::vector<TopologicalOrder::Node> TopologicalOrder::ancestors(Node last, Node first) {
  std::vector<Node> all{last};
  seen_[last] = ++search_;
  for (std::size_t done = 0; done < all.size(); ++done) {
    const Node n = all[done];
    steps_ += 1 + in_[n].size();
    for (const Arc& arc : in_[n])
      if (position_[arc.other] > position_[first] && std::exchange(seen_[arc.other], search_) != search_)
        all.push_back(arc.other);
  }
  return all;
}

/// Gives the positions of all these nodes first to `earlier` and then to `later`.
void TopologicalOrder::reorder(std::vector<Node> earlier, std::vector<Node> later) {
  const auto position_of = [&](Node n) { return position_[n]; };
  std::ranges::sort(earlier, {}, position_of);
  std::ranges::sort(later, {}, position_of);
  earlier.insert(earlier.end(), later.begin(), later.end());
  std::vector<std::uint32_t> positions(earlier.size());
  std::ranges::transform(earlier, positions.begin(), position_of);
  std::ranges::sort(positions);
  for (std::size_t i = 0; i < earlier.size(); ++i)
    if (std::exchange(position_[earlier[i]], positions[i]) != positions[i]) moved_.push_back(earlier[i]);
  steps_ += 4 * earlier.size();
}

}  // namespace faultline::history
