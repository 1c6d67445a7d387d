// Judges a counter. First each read is compared with the least and the most that the counter can have been. Then a
// search goes from read to read, and chooses the adds that make the difference.
//
// With different amounts this is the problem of subset sums, so the search may have to go back, and has a limit. But
// of several adds of one amount it only tries the most urgent ones, and it uses an add without answer only for a read.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <set>

#include "check/history/collections.hpp"
#include "check/history/combinations.hpp"
#include "check/history/row_set.hpp"

namespace faultline::history {
namespace counter_judge {

bool is_add(const Operation& o) { return o.function == "add"; }
/// The amount of an add, or the answer of a read.
std::int64_t number_of(const Operation& o) { return *(is_add(o) ? o.argument : o.result).as<std::int64_t>(); }

/// Whether all answers are numbers, and no sum comes near the point where a counter wraps.
bool is_plain(const History& history, const std::vector<std::size_t>& operations, std::int64_t initial) {
  constexpr std::int64_t largest = std::int64_t{1} << 60;
  const auto is_small = [](std::int64_t n) { return -largest < n && n < largest; };
  std::int64_t all_amounts = 0;
  return is_small(initial) && std::ranges::all_of(operations, [&](std::size_t i) {
           const Operation& o = history.operations[i];
           if (!is_add(o)) return o.result.as<std::int64_t>() && is_small(number_of(o));
           if (!is_small(number_of(o))) return false;
           all_amounts += std::abs(number_of(o));
           return is_small(all_amounts);
         });
}

/// Blames the first read that is below or above all that the counter can have been during it. `sign` is 1 for below,
/// and -1 for above.
void check_bound(const History& history, const std::vector<std::size_t>& operations, std::int64_t initial,
                 std::int64_t sign, CollectionVerdict& result) {
  std::vector<std::pair<std::uint64_t, std::size_t>> events;
  for (const std::size_t i : operations) {
    events.emplace_back(history.operations[i].invoked.order, i);
    if (history.operations[i].outcome == Outcome::Returned)
      events.emplace_back(history.operations[i].returned.order, i);
  }
  std::ranges::sort(events);
  // What raises the bound counts from its return, and what lowers it from its invocation.
  std::int64_t raised = sign * initial, lowered = 0;
  std::map<std::size_t, std::int64_t> raised_before;  // by open read
  for (const auto& [order, i] : events) {
    const Operation& o = history.operations[i];
    const bool begins = order == o.invoked.order;
    const std::int64_t number = sign * number_of(o);
    if (is_add(o)) {
      if (begins == (number < 0)) (begins ? lowered : raised) += number;
    } else if (begins) {
      raised_before[i] = raised;
    } else if (const std::int64_t bound = raised_before.extract(i).mapped() + lowered; number < bound) {
      return result.blame(history, i,
                          std::to_string(bound - number) + (sign > 0 ? " is lost: " : " is invented: ") + call_text(o) +
                              " returned " + to_text(o.result) + ", but the adds make " +
                              (sign > 0 ? "at least " : "at most ") + std::to_string(sign * bound) + ".");
    }
  }
}

/// The least value of a counter that only grows: the most that a read and the adds after it make together.
class Floor {
 public:
  explicit Floor(std::int64_t initial) : value_(initial) {}
  std::int64_t value() const { return value_; }
  /// The read from which the value follows. Null: it follows from the adds alone.
  const Operation* witness() const { return rises_.empty() ? nullptr : rises_.rbegin()->second.read; }

  /// Call it for the operations in the order of their returns.
  void see(const Operation& o) {
    if (!is_add(o)) {
      if (number_of(o) > value_) rises_.emplace(o.returned.order, Rise{&o, number_of(o) - value_});
      value_ = std::max(value_, number_of(o));
      return;
    }
    // The reads that returned during the add may have seen it already.
    std::int64_t unseen = number_of(o);
    for (auto at = rises_.upper_bound(o.invoked.order); at != rises_.end(); at = rises_.erase(at)) {
      const std::int64_t seen = std::min(unseen, at->second.by);
      unseen -= seen, at->second.by -= seen;
      if (at->second.by > 0) break;
    }
    value_ += unseen;
  }

 private:
  /// How much more a read proves than all reads before it.
  struct Rise {
    const Operation* read;
    std::int64_t by;
  };
  std::int64_t value_;
  std::map<std::uint64_t, Rise> rises_;  // by return
};

/// Blames the first read of a counter that only grows which is below an earlier read and the adds between the two.
void check_growth(const History& history, const std::vector<std::size_t>& operations, std::int64_t initial,
                  CollectionVerdict& result) {
  const auto at = [&](std::size_t i) -> const Operation& { return history.operations[i]; };
  std::vector<std::size_t> by_return = operations;
  std::ranges::sort(by_return, {}, [&](std::size_t i) { return at(i).returned.order; });
  Floor least(initial);
  auto over = by_return.begin();
  for (const std::size_t i : operations) {
    for (; at(*over).precedes(at(i)); ++over) least.see(at(*over));
    const Operation* earlier = least.witness();
    if (is_add(at(i)) || !earlier || number_of(at(i)) >= least.value()) continue;
    const std::int64_t added = least.value() - number_of(*earlier);
    return result.blame(history, i,
                        std::to_string(least.value() - number_of(at(i))) + " is lost: " + call_text(at(i)) +
                            " returned " + to_text(at(i).result) + ", but the earlier " + call_text(*earlier) +
                            " had returned " + to_text(earlier->result) +
                            (added > 0 ? ", and " + std::to_string(added) + " was added between them." : "."));
  }
}

/// The head is the operation that returns first of those that are not placed. An operation is open if it began before
/// the head returned.
class Walk {
 public:
  Walk(const History& history, const std::vector<std::size_t>& operations, std::int64_t initial, bool only_grows,
       const SearchLimits& limits)
      : history_(history),
        limits_(limits),
        only_grows_(only_grows) {
    now_.sum = initial;
    for (const std::size_t i : operations)
      if (at(i).outcome == Outcome::Returned) by_invocation_.push_back(i);
      else if (number_of(at(i)) != 0) pool_of_[number_of(at(i))].adds.push_back(i);
    for (auto& [amount, pool] : pool_of_) pools_.emplace_back(amount, &pool);
    std::ranges::stable_sort(pools_, std::greater(), [](const auto& entry) { return std::abs(entry.first); });
    for (const std::size_t i : by_invocation_)
      if (!is_add(at(i))) unplaced_reads_.emplace(number_of(at(i)), i);
  }

  CollectionVerdict run() {
    settle();
    std::uint64_t next_stop = 0;
    for (frames_.push_back({now_}); !open_.empty();) {
      if (limits_.stop && result_.steps >= next_stop) {
        next_stop = result_.steps + 10'000;
        result_.stopped = limits_.stop();
      }
      const bool moved = move(frames_.back());
      if (result_.stopped || result_.steps > limits_.steps || seen_.bytes() > limits_.bytes) return std::move(result_);
      if (moved) settle();
      else frames_.pop_back();
      if (frames_.empty()) return blame_furthest();
      if (moved && seen_.insert(now_.hash.data()).second) frames_.push_back({now_});
      else go_back_to(frames_.back().before);
    }
    std::uint64_t point = 0;
    result_.order.emplace();
    for (const std::size_t i : order_) {
      point = std::max(point, at(i).invoked.order);
      result_.order->push_back({i, point});
    }
    return std::move(result_);
  }

 private:
  /// The adds of one amount that have no answer, by invocation. The first `used` ones are placed.
  struct Pool {
    std::vector<std::size_t> adds;
    std::size_t used = 0;
  };
  struct Configuration {
    std::int64_t sum = 0;
    std::size_t placed = 0, opened = 0;   // of order_, and of by_invocation_
    std::array<std::uint64_t, 2> hash{};  // of the set of placed operations, which decides all the rest
  };
  /// In the order in which they are tried.
  enum class Moves : std::uint8_t { ReadAfterAnswered, Head, ReadAfterAny };
  /// A configuration, and the last move that was tried in it.
  struct Frame {
    Configuration before;
    Moves moves = Moves::ReadAfterAnswered;
    std::size_t target = 0;  // of targets()
    std::optional<Combinations::Choice> choice{};
  };

  const Operation& at(std::size_t i) const { return history_.operations[i]; }
  std::pair<std::uint64_t, std::size_t> by_return(std::size_t i) const { return {at(i).returned.order, i}; }

  void place(std::size_t i) {
    const Operation& o = at(i);
    if (o.outcome == Outcome::Returned) open_.erase(by_return(i));
    else ++pool_of_.at(number_of(o)).used;
    if (is_add(o)) now_.sum += number_of(o);
    else unplaced_reads_.erase({number_of(o), i});
    const XXH128_hash_t hash = XXH3_128bits(&o.invoked.order, sizeof o.invoked.order);
    now_.hash[0] ^= hash.low64, now_.hash[1] ^= hash.high64;
    order_.push_back(i);
    now_.placed = order_.size();
    result_.steps += 10;
  }
  void go_back_to(const Configuration& before) {
    for (; order_.size() > before.placed; order_.pop_back()) {
      const Operation& o = at(order_.back());
      if (o.outcome == Outcome::Returned) open_.insert(by_return(order_.back()));
      else --pool_of_.at(number_of(o)).used;
      if (!is_add(o)) unplaced_reads_.emplace(number_of(o), order_.back());
    }
    for (std::size_t k = before.opened; k < now_.opened; ++k) open_.erase(by_return(by_invocation_[k]));
    now_ = before;
  }
  /// Opens what has begun, and places the reads that fit, because that costs nothing.
  void settle() {
    for (std::vector<std::size_t> fitting;; fitting.clear()) {
      while (now_.opened < by_invocation_.size() &&
             (open_.empty() || at(by_invocation_[now_.opened]).invoked.order < open_.begin()->first))
        open_.insert(by_return(by_invocation_[now_.opened++]));
      for (const auto& [_, i] : open_)
        if (number_of(at(i)) == (is_add(at(i)) ? 0 : now_.sum)) fitting.push_back(i);
      result_.steps += open_.size();
      if (fitting.empty()) break;
      for (const std::size_t i : fitting) place(i);
    }
    if (!open_.empty()) furthest_ = std::max(furthest_, *open_.begin());
  }

  /// A counter that only grows must not pass the lowest read that is not placed.
  bool may_reach(std::int64_t sum) const {
    return !only_grows_ || unplaced_reads_.empty() || sum <= unplaced_reads_.begin()->first;
  }
  /// The sums that open reads need.
  std::vector<std::int64_t> targets() const {
    std::vector<std::int64_t> sums;
    for (const auto& [_, i] : open_)
      if (!is_add(at(i)) && may_reach(number_of(at(i))) && std::ranges::find(sums, number_of(at(i))) == sums.end())
        sums.push_back(number_of(at(i)));
    return sums;
  }
  /// Makes the next move of a frame. Returns false if it has no more.
  bool move(Frame& frame) {
    if (frame.moves == Moves::ReadAfterAnswered) {
      if (move_to_read(frame, false)) return true;
      frame = {frame.before, Moves::Head};
    }
    if (frame.moves == Moves::Head) {
      frame.moves = Moves::ReadAfterAny;
      const std::size_t head = open_.begin()->second;
      if (is_add(at(head)) && may_reach(now_.sum + number_of(at(head)))) return place(head), true;
    }
    return !pools_.empty() && move_to_read(frame, true);
  }
  bool move_to_read(Frame& frame, bool with_unanswered) {
    const std::vector<std::int64_t> sums = targets();
    if (frame.target >= sums.size()) return false;
    std::vector<Combinations::Stock> stocks;
    std::vector<std::vector<std::size_t>> answered;  // of the first stocks, by return
    for (const auto& [_, i] : open_) {
      if (!is_add(at(i))) continue;
      const auto place = static_cast<std::size_t>(
          std::ranges::find(stocks, number_of(at(i)), &Combinations::Stock::amount) - stocks.begin());
      if (place == stocks.size()) stocks.push_back({number_of(at(i)), 0}), answered.emplace_back();
      ++stocks[place].available;
      answered[place].push_back(i);
    }
    for (std::size_t p = 0; with_unanswered && p < pools_.size(); ++p) {
      const auto& [amount, pool] = pools_[p];
      const auto end = std::ranges::lower_bound(pool->adds, open_.begin()->first, {},
                                                [&](std::size_t i) { return at(i).invoked.order; });
      const std::int64_t available = end - pool->adds.begin() - static_cast<std::int64_t>(pool->used);
      if (available > 0) stocks.push_back({amount, available});
    }
    result_.steps += 4 * open_.size() + (with_unanswered ? pools_.size() : 0);
    for (; frame.target < sums.size(); ++frame.target) {
      frame.choice =
          Combinations(stocks, sums[frame.target] - now_.sum).next(frame.choice, result_.steps, limits_.steps);
      if (!frame.choice) continue;
      for (const auto& [stock, count] : *frame.choice)
        for (std::int64_t k = 0; k < count; ++k)
          place(stock < answered.size() ? answered[stock][static_cast<std::size_t>(k)]
                                        : first_unused(stocks[stock].amount));
      return true;
    }
    return false;
  }
  std::size_t first_unused(std::int64_t amount) const {
    const Pool& pool = pool_of_.at(amount);
    return pool.adds[pool.used];
  }

  /// If the search ended at an add, it would have passed a read that comes later.
  CollectionVerdict blame_furthest() {
    std::size_t read = furthest_.second;
    if (is_add(at(read))) {
      std::erase_if(unplaced_reads_, [&](const auto& entry) { return by_return(entry.second) < furthest_; });
      if (!unplaced_reads_.empty()) read = unplaced_reads_.begin()->second;
    }
    result_.blame(history_, read,
                  "No choice of the adds makes the answers of all reads up to " + call_text(at(read)) + ".");
    return std::move(result_);
  }

  const History& history_;
  const SearchLimits& limits_;
  bool only_grows_;
  std::vector<std::size_t> by_invocation_;  // the operations that returned
  std::map<std::int64_t, Pool> pool_of_;
  std::vector<std::pair<std::int64_t, const Pool*>> pools_;  // large amounts first, to keep small ones for later

  Configuration now_;
  std::vector<std::size_t> order_;
  std::set<std::pair<std::uint64_t, std::size_t>> open_;           // by return
  std::set<std::pair<std::int64_t, std::size_t>> unplaced_reads_;  // by answer
  std::vector<Frame> frames_;
  RowSet seen_{2};
  std::pair<std::uint64_t, std::size_t> furthest_{};  // the latest head
  CollectionVerdict result_;
};

}  // namespace counter_judge

CollectionVerdict judge_counter(const History& history, const std::vector<std::size_t>& all,
                                const SearchLimits& limits) {
  using counter_judge::is_add;
  std::vector<std::size_t> operations;
  for (const std::size_t i : all)
    if (is_add(history.operations[i]) || history.operations[i].outcome == Outcome::Returned) operations.push_back(i);
  const std::int64_t initial = history.initial ? *history.initial->as<std::int64_t>() : 0;
  CollectionVerdict result;
  if (!counter_judge::is_plain(history, operations, initial)) return result;
  const bool only_grows = std::ranges::none_of(operations, [&](std::size_t i) {
    return is_add(history.operations[i]) && counter_judge::number_of(history.operations[i]) < 0;
  });
  for (const std::int64_t sign : {1, -1}) counter_judge::check_bound(history, operations, initial, sign, result);
  if (only_grows) counter_judge::check_growth(history, operations, initial, result);
  if (result.obstacle) return result;
  return counter_judge::Walk(history, operations, initial, only_grows, limits).run();
}

}  // namespace faultline::history
