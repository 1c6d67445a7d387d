#include "check/history/linearizability/counter_position.hpp"

#include <xxhash.h>

#include <algorithm>
#include <cstdlib>

namespace faultline::history {

CounterPosition::CounterPosition(const History& history, const std::vector<std::size_t>& operations,
                                 std::int64_t initial, std::uint64_t& steps)
    : history_(&history),
      steps_(&steps),
      now_{.sum = initial} {
  for (const std::size_t i : operations) {
    if (!is_add(i)) unplaced_reads_.emplace(number_of(i), i);
    else if (number_of(i) < 0) only_grows_ = false;
    if (at(i).outcome == Outcome::Returned) answered_.push_back(i);
    else if (number_of(i) != 0) unanswered_.push_back(i);
  }
  for (const std::size_t i : unanswered_) pools_[number_of(i)].adds.push_back(i);
  for (const auto& [amount, _] : pools_) spare_amounts_.push_back(amount);
  std::ranges::stable_sort(spare_amounts_, std::greater(), [](std::int64_t amount) { return std::abs(amount); });
  settle();
}

bool CounterPosition::may_reach(std::int64_t sum) const {
  return !only_grows_ || unplaced_reads_.empty() || sum <= unplaced_reads_.begin()->first;
}

std::vector<std::int64_t> CounterPosition::targets() const {
  std::vector<std::int64_t> sums;
  for (const auto& [_, i] : open_)
    if (!is_add(i) && may_reach(number_of(i)) && !std::ranges::contains(sums, number_of(i)))
      sums.push_back(number_of(i));
  return sums;
}

std::size_t CounterPosition::count_begun(const std::vector<std::size_t>& by_invocation) const {
  const auto end = std::ranges::lower_bound(by_invocation, open_.begin()->first, {},
                                            [&](std::size_t i) { return at(i).invoked.order; });
  return static_cast<std::size_t>(end - by_invocation.begin());
}

std::int64_t CounterPosition::count_spare(std::int64_t amount) const {
  const auto pool = pools_.find(amount);
  return pool == pools_.end() ? 0 : static_cast<std::int64_t>(count_begun(pool->second.adds) - pool->second.used);
}

std::vector<std::int64_t> CounterPosition::latest_amounts(std::size_t count) const {
  std::vector<std::int64_t> amounts;
  for (std::size_t k = count_begun(unanswered_); k > 0 && amounts.size() < count; --k)
    amounts.push_back(number_of(unanswered_[k - 1]));
  return amounts;
}

void CounterPosition::place(std::size_t operation) {
  const Operation& o = at(operation);
  const XXH128_hash_t hash = XXH3_128bits(&o.invoked.order, sizeof o.invoked.order);
  now_.hash = {now_.hash[0] ^ hash.low64, now_.hash[1] ^ hash.high64};
  if (o.outcome == Outcome::Returned) {
    open_.erase(ranked(operation));
    now_.answered ^= hash.low64;
  }
  if (is_add(o)) now_.sum += number_of(o);
  else unplaced_reads_.erase({number_of(o), operation});
  order_.push_back(operation);
  now_.placed = order_.size();
  *steps_ += 10;
}

void CounterPosition::place_spare(std::int64_t amount) {
  Pool& pool = pools_.at(amount);
  place(pool.adds[pool.used++]);
}

void CounterPosition::settle() {
  for (std::vector<std::size_t> fitting;; fitting.clear()) {
    while (now_.opened < answered_.size() &&
           (open_.empty() || at(answered_[now_.opened]).invoked.order < open_.begin()->first))
      open_.insert(ranked(answered_[now_.opened++]));
    for (const auto& [_, i] : open_)
      if (number_of(i) == (is_add(i) ? 0 : now_.sum)) fitting.push_back(i);
    *steps_ += open_.size();
    if (fitting.empty()) break;
    for (const std::size_t i : fitting) place(i);
  }
  if (!open_.empty()) furthest_ = std::max(furthest_, *open_.begin());
}

void CounterPosition::go_back_to(const Mark& before) {
  for (; order_.size() > before.placed; order_.pop_back()) {
    const std::size_t i = order_.back();
    if (at(i).outcome == Outcome::Returned) open_.insert(ranked(i));
    else --pools_.at(number_of(i)).used;
    if (!is_add(i)) unplaced_reads_.emplace(number_of(i), i);
  }
  for (std::size_t k = before.opened; k < now_.opened; ++k) open_.erase(ranked(answered_[k]));
  now_ = before;
}

std::vector<Placed> CounterPosition::order() const {
  std::vector<Placed> all;
  std::uint64_t point = 0;
  for (const std::size_t i : order_) {
    point = std::max(point, at(i).invoked.order);
    all.push_back({i, point});
  }
  return all;
}

/// If the search ended at an add, it would have passed a read that comes later.
std::size_t CounterPosition::unreachable_read() const {
  if (is_add(furthest_.second))
    for (const auto& [_, read] : unplaced_reads_)
      if (ranked(read) >= furthest_) return read;
  return furthest_.second;
}

}  // namespace faultline::history
