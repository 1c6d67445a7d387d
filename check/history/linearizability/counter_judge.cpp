// Judges a counter. First each read is compared with the least and the most that the counter can have been. Then a
// search goes from read to read, and chooses the adds that make the difference.
//
// With different amounts this is the problem of subset sums, so the search may have to go back, and has a limit. But
// of several adds of one amount it only tries the most urgent ones, and it uses an add without answer only for a read.
// If it does not end soon, counter_guess.hpp looks for a likely order.
#include "check/history/linearizability/collections.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <numeric>

#include "check/history/linearizability/combinations.hpp"
#include "check/history/linearizability/counter_guess.hpp"
#include "check/history/linearizability/counter_position.hpp"
#include "check/history/linearizability/row_set.hpp"

namespace faultline::history {
namespace counter_judge {

bool is_add(const Operation& o) { return CounterPosition::is_add(o); }
std::int64_t number_of(const Operation& o) { return CounterPosition::number_of(o); }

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
      return result.blame(history, i, {sign > 0 ? "lost" : "invented"},
                          std::to_string(bound - number) + (sign > 0 ? " is lost: " : " is invented: ") + call_text(o) +
                              " returned " + to_text(o.result) + ", but the adds sum to " +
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
    return result.blame(history, i, {"lost", {static_cast<std::size_t>(earlier - history.operations.data())}},
                        std::to_string(least.value() - number_of(at(i))) + " is lost: " + call_text(at(i)) +
                            " returned " + to_text(at(i).result) + ", but the earlier " + call_text(*earlier) +
                            " had returned " + to_text(earlier->result) +
                            (added > 0 ? ", and " + std::to_string(added) + " was added between them." : "."));
  }
}

/// Blames the first read that differs from the initial value by no multiple of what divides all amounts.
void check_divisor(const History& history, const std::vector<std::size_t>& operations, std::int64_t initial,
                   CollectionVerdict& result) {
  std::int64_t divisor = 0;
  for (const std::size_t i : operations)
    if (is_add(history.operations[i])) divisor = std::gcd(divisor, number_of(history.operations[i]));
  if (divisor < 2) return;
  for (const std::size_t i : operations)
    if (const Operation& o = history.operations[i]; !is_add(o) && (number_of(o) - initial) % divisor != 0)
      return result.blame(history, i, {"invented"},
                          "The value is invented: " + call_text(o) + " returned " + to_text(o.result) +
                              ", but each add is a multiple of " + std::to_string(divisor) + ".");
}

/// The exact search, depth first.
class Walk {
 public:
  Walk(CounterPosition& position, const SearchLimits& limits, CollectionVerdict& result)
      : position_(&position),
        limits_(&limits),
        result_(&result) {}

  /// Sets the order of the result, or its obstacle, or neither at the limits.
  void run(const History& history) {
    for (frames_.push_back({position_->mark()}); !position_->open().empty();) {
      const bool moved = move(frames_.back());
      if (result_->must_end(*limits_, seen_.bytes())) return;
      if (moved) position_->settle();
      else frames_.pop_back();
      if (frames_.empty()) {
        const std::size_t read = position_->unreachable_read();
        return result_->blame(history, read,
                              "No subset of the adds explains the results of all reads up to " +
                                  call_text(history.operations[read]) + ".");
      }
      if (moved && seen_.insert(position_->mark().hash.data()).second) frames_.push_back({position_->mark()});
      else position_->go_back_to(frames_.back().before);
    }
    result_->order = position_->order();
  }

 private:
  /// In the order in which they are tried.
  enum class Moves : std::uint8_t { ReadAfterAnswered, Head, ReadAfterAny };
  /// A position, and the last move that was tried in it.
  struct Frame {
    CounterPosition::Mark before;
    Moves moves = Moves::ReadAfterAnswered;
    std::size_t target = 0;  // of targets()
    std::optional<Combinations::Choice> choice{};
  };

  /// Makes the next move of a frame. Returns false if it has no more.
  bool move(Frame& frame) {
    if (frame.moves == Moves::ReadAfterAnswered) {
      if (move_to_read(frame, false)) return true;
      frame = {frame.before, Moves::Head};
    }
    if (frame.moves == Moves::Head) {
      frame.moves = Moves::ReadAfterAny;
      const std::size_t head = position_->open().begin()->second;
      if (position_->is_add(head) && position_->may_reach(frame.before.sum + position_->number_of(head))) {
        position_->place(head);
        return true;
      }
    }
    return !position_->spare_amounts().empty() && move_to_read(frame, true);
  }
  bool move_to_read(Frame& frame, bool with_unanswered) {
    const std::vector<std::int64_t> sums = position_->targets();
    if (frame.target >= sums.size()) return false;
    std::vector<Combinations::Stock> stocks;
    std::vector<std::vector<std::size_t>> answered;  // of the first stocks, by return
    for (const auto& [_, i] : position_->open()) {
      if (!position_->is_add(i)) continue;
      const std::int64_t amount = position_->number_of(i);
      const auto place =
          static_cast<std::size_t>(std::ranges::find(stocks, amount, &Combinations::Stock::amount) - stocks.begin());
      if (place == stocks.size()) {
        stocks.push_back({amount, 0});
        answered.emplace_back();
      }
      ++stocks[place].available;
      answered[place].push_back(i);
    }
    result_->steps += 4 * position_->open().size();
    if (with_unanswered) add_spare_stocks(stocks);
    for (; frame.target < sums.size(); ++frame.target) {
      frame.choice = Combinations(stocks, sums[frame.target] - frame.before.sum)
                         .next(frame.choice, result_->steps, limits_->steps);
      if (!frame.choice) continue;
      for (const auto& [stock, count] : *frame.choice)
        for (std::int64_t k = 0; k < count; ++k)
          if (stock < answered.size()) position_->place(answered[stock][static_cast<std::size_t>(k)]);
          else position_->place_spare(stocks[stock].amount);
      return true;
    }
    return false;
  }
  /// Large amounts come first, to keep small ones for later.
  void add_spare_stocks(std::vector<Combinations::Stock>& stocks) {
    for (const std::int64_t amount : position_->spare_amounts())
      if (const std::int64_t available = position_->count_spare(amount); available > 0)
        stocks.push_back({amount, available});
    result_->steps += 4 * position_->spare_amounts().size();
  }

  CounterPosition* position_;
  const SearchLimits* limits_;
  CollectionVerdict* result_;
  std::vector<Frame> frames_;
  RowSet seen_{2};
};

/// The exact search gets linear time, then the guess gets most of the steps, and then the exact search the rest.
void search(const History& history, const std::vector<std::size_t>& operations, std::int64_t initial,
            const SearchLimits& limits, CollectionVerdict& result) {
  CounterPosition position(history, operations, initial, result.steps);
  const CounterPosition::Mark start = position.mark();
  const auto until = [&](std::uint64_t steps) { return SearchLimits{steps, limits.bytes, limits.stop}; };
  const SearchLimits first = until(std::min<std::uint64_t>(limits.steps / 4, 10'000 + (100 * operations.size())));
  Walk(position, first, result).run(history);
  if (result.order || result.obstacle || result.stopped) return;
  position.go_back_to(start);
  guess_counter_order(position, until(std::min<std::uint64_t>(limits.steps / 4 * 3, 100 * first.steps)), result);
  if (result.order || result.stopped) return;
  position.go_back_to(start);
  Walk(position, limits, result).run(history);
}

}  // namespace counter_judge

CollectionVerdict judge_counter(const History& history, const std::vector<std::size_t>& all,
                                const SearchLimits& limits) {
  using counter_judge::is_add;
  std::vector<std::size_t> operations;
  for (const std::size_t i : all)
    if (is_add(history.operations[i]) || history.operations[i].outcome == Outcome::Returned) operations.push_back(i);
  const std::int64_t initial = history.initial && !history.initial->nil() ? *history.initial->as<std::int64_t>() : 0;
  CollectionVerdict result;
  if (!counter_judge::is_plain(history, operations, initial)) return result;
  const bool only_grows = std::ranges::none_of(operations, [&](std::size_t i) {
    return is_add(history.operations[i]) && counter_judge::number_of(history.operations[i]) < 0;
  });
  for (const std::int64_t sign : {1, -1}) counter_judge::check_bound(history, operations, initial, sign, result);
  if (only_grows) counter_judge::check_growth(history, operations, initial, result);
  if (!result.obstacle) counter_judge::check_divisor(history, operations, initial, result);
  if (!result.obstacle) counter_judge::search(history, operations, initial, limits, result);
  return result;
}

}  // namespace faultline::history
