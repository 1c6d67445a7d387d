// counter_position.hpp: where a search for an order of the operations of a counter stands. It can go back.
#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "check/history/linearizability/linearizable.hpp"

namespace faultline::history {

/// The head is the operation that returns first of those that are not placed. An operation is open if it has an answer
/// and began before the head returned.
class CounterPosition {
 public:
  using Hash = std::array<std::uint64_t, 2>;
  using Ranked = std::pair<std::uint64_t, std::size_t>;  ///< the order of an operation's return, and the operation
  struct Mark {
    std::int64_t sum = 0;
    std::size_t placed = 0, opened = 0;  ///< how many operations
    Hash hash{};                         ///< of the set of placed operations, which decides all the rest
    std::uint64_t answered = 0;          ///< the same of those that have an answer
  };

  static bool is_add(const Operation& o) { return o.function == std::string_view("add"); }
  /// The amount of an add, or the answer of a read.
  static std::int64_t number_of(const Operation& o) {
    return std::get<std::int64_t>((is_add(o) ? o.argument : o.result).is);
  }

  /// `operations` are adds, and reads that returned a number, by invocation. Adds its work to `steps`.
  CounterPosition(const History&, const std::vector<std::size_t>& operations, std::int64_t initial,
                  std::uint64_t& steps);

  const Mark& mark() const { return now_; }
  const std::set<Ranked>& open() const { return open_; }  ///< empty: the order is complete
  bool is_add(std::size_t i) const { return is_add(at(i)); }
  std::int64_t number_of(std::size_t i) const { return number_of(at(i)); }
  /// A counter that only grows must not pass the lowest read that is not placed.
  bool may_reach(std::int64_t sum) const;
  /// The sums that open reads need.
  std::vector<std::int64_t> targets() const;
  bool only_grows() const { return only_grows_; }

  // Of the adds without answer:
  /// Their amounts, from the largest size to the smallest.
  const std::vector<std::int64_t>& spare_amounts() const { return spare_amounts_; }
  /// How many of this amount began before the head returned, and are not placed.
  std::int64_t count_spare(std::int64_t amount) const;
  /// How many began before the head returned.
  std::size_t count_unanswered() const { return count_begun(unanswered_); }
  /// How many there are for 100 operations with an answer.
  std::int64_t percent_unanswered() const { return 100 * std::ssize(unanswered_) / (1 + std::ssize(answered_)); }
  /// The amounts of the last `count` that began before the head returned, the latest first.
  std::vector<std::int64_t> latest_amounts(std::size_t count) const;

  void place(std::size_t operation);
  void place_spare(std::int64_t amount);
  /// Opens what has begun, and places the reads that fit, because that costs nothing.
  void settle();
  void go_back_to(const Mark&);

  std::vector<Placed> order() const;
  /// The read at which the search has failed. The position must be back at its start.
  std::size_t unreachable_read() const;

 private:
  /// The adds of one amount that have no answer, by invocation. The first `used` ones are placed.
  struct Pool {
    std::vector<std::size_t> adds;
    std::size_t used = 0;
  };
  const Operation& at(std::size_t i) const { return history_->operations[i]; }
  Ranked ranked(std::size_t i) const { return {at(i).returned.order, i}; }
  std::size_t count_begun(const std::vector<std::size_t>& by_invocation) const;

  const History* history_;
  std::uint64_t* steps_;
  std::vector<std::size_t> answered_, unanswered_;  // by invocation
  std::map<std::int64_t, Pool> pools_;              // by amount
  std::vector<std::int64_t> spare_amounts_;
  bool only_grows_ = true;

  Mark now_;
  std::vector<std::size_t> order_;
  std::set<Ranked> open_;
  std::set<std::pair<std::int64_t, std::size_t>> unplaced_reads_;  // by answer
  Ranked furthest_{};
};

}  // namespace faultline::history
