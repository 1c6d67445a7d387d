// Jepsen's counter. A read has each add that returned before it began, and may have each add that began before it
// returned. Jepsen has no negative amounts. Here they lower the bounds in the same way.
//
// Maelstrom's g-counter and pn-counter only converge. So only their final reads count, but these must be exact.
#include "check/history/workloads/workloads.hpp"

#include <algorithm>

#include "check/history/linearizability/collections.hpp"
#include "check/history/workloads/possible_sums.hpp"

namespace faultline::history {
namespace counter_workload {

/// The sum of the amounts before each event.
class Sums {
 public:
  void add(const Moment& when, std::int64_t amount) { sums_.emplace_back(when.order, amount); }
  /// Call it after the last add().
  void sum_up() {
    std::ranges::sort(sums_);
    for (std::size_t i = 1; i < sums_.size(); ++i) sums_[i].second += sums_[i - 1].second;
  }
  std::int64_t before(const Moment& when) const {
    const auto next = std::ranges::partition_point(sums_, [&](const auto& sum) { return sum.first < when.order; });
    return next == sums_.begin() ? 0 : std::prev(next)->second;
  }

 private:
  std::vector<std::pair<std::uint64_t, std::int64_t>> sums_;
};

/// The adds of one sign.
struct Amounts {
  Sums begun, done;
  std::int64_t all = 0;
};

std::int64_t initial_of(const History& history) {
  return history.initial && !history.initial->nil() ? *history.initial->as<std::int64_t>() : 0;
}

/// A counter that refuses all adds has shown nothing, although its reads are right.
bool has_counted(const History& history, const std::vector<std::size_t>& operations) {
  return std::ranges::any_of(operations, [&](std::size_t i) {
    const Operation& o = history.operations[i];
    return o.outcome == Outcome::Returned && (o.function == "add" || o.result != Value(initial_of(history)));
  });
}

std::string too_large(const Operation& add) {
  return "undecided: with " + call_text(add) + " the sum may need more than 64 bits";
}

void judge_bounds(const History& history, const std::vector<std::size_t>& operations, WorkloadVerdict& result) {
  Amounts up, down;
  const auto count = [&](std::int64_t amount, const Moment& invoked, const Moment& returned) {
    Amounts& amounts = amount < 0 ? down : up;
    amounts.begun.add(invoked, amount);
    amounts.done.add(returned, amount);
    return !__builtin_add_overflow(amounts.all, amount, &amounts.all);
  };
  count(initial_of(history), {.order = 0}, {.order = 0});
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.function != "add" || o.outcome == Outcome::Failed) continue;
    if (count(*o.argument.as<std::int64_t>(), o.invoked, o.returned)) continue;
    result.why = too_large(o);
    return;
  }
  for (Sums* sums : {&up.begun, &up.done, &down.begun, &down.done}) sums->sum_up();
  const bool is_exercised = has_counted(history, operations);
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.function != "read" || o.outcome != Outcome::Returned) continue;
    result.judged += is_exercised ? 1 : 0;
    const std::int64_t least = up.done.before(o.invoked) + down.begun.before(o.returned);
    const std::int64_t most = up.begun.before(o.returned) + down.done.before(o.invoked);
    const auto* value = o.result.as<std::int64_t>();
    if (value && least <= *value && *value <= most) continue;
    const char* const outside = value && *value < least ? "too-low" : "too-high";
    result.blame(value ? outside : "no-number", i, [&] {
      return call_text(o) + " returned " + brief_text(o.result) + ", but the adds allow only " + std::to_string(least) +
             (least == most ? "." : " to " + std::to_string(most) + ".");
    });
  }
}

void judge_finals(const History& history, const std::vector<std::size_t>& operations, WorkloadVerdict& result) {
  std::vector<std::size_t> finals, adds;
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.function == "add" && o.outcome != Outcome::Failed) adds.push_back(i);
    if (o.function == "read" && o.is_final && o.outcome == Outcome::Returned) finals.push_back(i);
  }
  if (finals.empty()) return;
  const auto is_certain = [&](std::size_t add) {
    return history.operations[add].precedes(history.operations[finals[0]]);
  };
  std::ranges::stable_partition(adds, is_certain);  // these cost least while there is one sum
  PossibleSums sums(initial_of(history));
  for (const std::size_t i : adds) {
    const Operation& add = history.operations[i];
    const bool fits = sums.add(*add.argument.as<std::int64_t>(), is_certain(i));
    if (fits && !sums.are_too_many()) continue;
    result.why = fits ? "undecided: the adds without a response allow too many different sums" : too_large(add);
    return;
  }
  if (has_counted(history, operations)) result.judged += finals.size();
  for (const std::size_t i : finals) {
    const Operation& o = history.operations[i];
    if (const auto* value = o.result.as<std::int64_t>(); value && sums.has(*value)) continue;
    result.blame("impossible-sum", i, [&] {
      return call_text(o) + " returned " + brief_text(o.result) + ", but the adds allow only " + sums.text() + ".";
    });
  }
}

}  // namespace counter_workload

void judge_counter_bounds(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  for (const auto& [_, operations] : by_key) counter_workload::judge_bounds(history, operations, result);
  if (!result.breaches.empty() && std::ranges::any_of(history.operations, &Operation::is_final))
    result.notes.emplace_back(
        "Maelstrom's counters may have stale reads: the model pn-counter checks only final reads.");
}

void judge_final_counts(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  for (const auto& [_, operations] : by_key) counter_workload::judge_finals(history, operations, result);
}

}  // namespace faultline::history
