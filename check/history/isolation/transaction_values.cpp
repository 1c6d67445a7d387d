#include "check/history/isolation/transaction_values.hpp"

#include <algorithm>
#include <bit>
#include <tuple>

namespace faultline::history {

Writes writes_of(const History& history, Dependencies& d) {
  Writes writes;
  std::map<std::pair<std::size_t, const Value*>, Written*> last;  // of a transaction to a key
  each_write(history, [&](std::size_t i, const Value& key, const Value& value) {
    const auto of_key = writes.try_emplace(key).first;
    const auto [at, fresh] = of_key->second.try_emplace(value, Written{i, &value});
    if (!fresh && d.unfit.empty())
      d.unfit = "two writes of " + to_text(value) + " to key " + to_text(key) + " cannot be distinguished (" +
                to_text(history.operations[at->second.transaction].invoked) + " and " +
                to_text(history.operations[i].invoked) + "); each value must be written only once";
    Written*& before = last[{i, &of_key->first}];
    if (before && before != &at->second) before->is_final = false, at->second.previous = before;
    before = &at->second;
  });
  return writes;
}

bool judge_read(const History& history, Dependencies& d, const Writes& writes, std::size_t reader, const Value& key,
                const Value& value) {
  const auto story = [&](const std::string& what) {
    return transaction_text(history.operations[reader]) + " read " + to_text(value) + " from key " + to_text(key) +
           what + "\n";
  };
  const auto of_key = writes.find(key);
  const Written* written = nullptr;
  if (of_key != writes.end())
    if (const auto at = of_key->second.find(value); at != of_key->second.end()) written = &at->second;
  if (!written) {
    d.add("garbage-read", Isolation::ReadUncommitted, story(", which nobody wrote"), {reader});
    return false;
  }
  const Operation& writer = history.operations[written->transaction];
  if (writer.outcome != Outcome::Failed) return d.committed[written->transaction] = true;
  d.add("G1a", Isolation::ReadCommitted,
        story(", which only this transaction wrote, and it failed:\n") + transaction_text(writer) + "\n",
        {written->transaction, reader});
  return false;
}

EdgesToMany::EdgesToMany(DependencyGraph& graph, const Value& key, std::vector<Writer> targets)
    : graph_(graph),
      key_(key),
      targets_(std::move(targets)),
      width_(std::bit_ceil(targets_.size())),
      relays_(width_) {
  for (std::size_t i = 0; i < targets_.size(); ++i) place_of_.emplace(targets_[i].first, i);
  for (std::size_t i = width_; i-- > 1;) {
    relays_[i] = graph_.add_relay();
    for (const std::size_t below : {2 * i, 2 * i + 1}) add_to({relays_[i], 0, Relayed}, below);
  }
}

void EdgesToMany::add_later(const DependencyGraph::Edge& edge, std::size_t first, Node except) {
  std::size_t left_out[] = {targets_.size(), targets_.size()};
  if (const auto self = place_of_.find(edge.from); self != place_of_.end()) left_out[0] = self->second;
  if (const auto other = place_of_.find(except); other != place_of_.end()) left_out[1] = other->second;
  std::ranges::sort(left_out);
  for (const std::size_t place : left_out) {
    if (place < first || place == targets_.size()) continue;
    add_range(edge, first, place);
    first = place + 1;
  }
  if (first < targets_.size()) add_range(edge, first, width_);
}

void EdgesToMany::add_range(DependencyGraph::Edge edge, std::size_t begin, std::size_t end) {
  for (begin += width_, end += width_; begin < end; begin /= 2, end /= 2) {
    if (begin % 2) add_to(edge, begin++);
    if (end % 2) add_to(edge, --end);
  }
}

void EdgesToMany::add_to(DependencyGraph::Edge edge, std::size_t place_in_tree) {
  if (place_in_tree < width_) edge.to = relays_[place_in_tree];
  else if (place_in_tree - width_ >= targets_.size()) return;
  else std::tie(edge.to, edge.after) = targets_[place_in_tree - width_], edge.key = &key_;
  graph_.add(edge);
}

}  // namespace faultline::history
