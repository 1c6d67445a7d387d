// Jepsen's counter. A read has each add that returned before it began, and may have each add that began before it
// returned. Jepsen has no negative amounts. Here they lower the bounds in the same way.
#include <algorithm>

#include "check/history/collections.hpp"
#include "check/history/workloads.hpp"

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

void judge(const History& history, const std::vector<std::size_t>& operations, WorkloadVerdict& result) {
  const std::int64_t initial = history.initial ? *history.initial->as<std::int64_t>() : 0;
  Amounts up, down;
  const auto count = [&](std::int64_t amount, const Moment& invoked, const Moment& returned) {
    Amounts& amounts = amount < 0 ? down : up;
    amounts.begun.add(invoked, amount);
    amounts.done.add(returned, amount);
    return !__builtin_add_overflow(amounts.all, amount, &amounts.all);
  };
  count(initial, {.order = 0}, {.order = 0});
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.function != "add" || o.outcome == Outcome::Failed) continue;
    if (count(*o.argument.as<std::int64_t>(), o.invoked, o.returned)) continue;
    result.why = "undecided: with " + call_text(o) + " the sum may need more than 64 bits";
    return;
  }
  for (Sums* sums : {&up.begun, &up.done, &down.begun, &down.done}) sums->sum_up();
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.function != "read" || o.outcome != Outcome::Returned) continue;
    ++result.judged;
    const std::int64_t least = up.done.before(o.invoked) + down.begun.before(o.returned);
    const std::int64_t most = up.begun.before(o.returned) + down.done.before(o.invoked);
    const auto* value = o.result.as<std::int64_t>();
    if (value && least <= *value && *value <= most) continue;
    const char* const outside = value && *value < least ? "too-low" : "too-high";
    result.blame(value ? outside : "no-number", i, [&] {
      return call_text(o) + " has " + brief_text(o.result) + ", but the adds allow only " + std::to_string(least) +
             (least == most ? "." : " to " + std::to_string(most) + ".");
    });
  }
}

}  // namespace counter_workload

void judge_counter_bounds(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  for (const auto& [_, operations] : by_key) counter_workload::judge(history, operations, result);
}

}  // namespace faultline::history
