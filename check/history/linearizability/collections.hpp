// collections.hpp: linearizability of sets, queues and counters without the general search, which copies the whole
// state for each operation and tries each subset of the indeterminate operations.
//
// Each checker uses the structure of its type. A set is checked element by element, and precedences.hpp merges the
// orders. A queue is checked in one pass over its enqueue-dequeue pairs. A counter is checked against bounds, and then
// by a subset-sum search with a step limit.
//
// A checker reports a violation only where its argument is exact. An order that it proposes is replayed on the
// sequential model before it counts. In all other cases the general search decides.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "check/history/linearizability/linearizable.hpp"

namespace faultline::history {

/// An order, or an obstacle with a finding and without states, or neither if the judge cannot tell.
struct CollectionVerdict {
  std::optional<std::vector<Placed>> order{};
  std::optional<Obstacle> obstacle{};
  std::uint64_t steps = 0;
  bool stopped = false;
  std::uint64_t next_stop = 0;  ///< the steps at which must_end() asks SearchLimits::stop again

  /// Whether a search that holds so many bytes has reached its limits, or is stopped.
  bool must_end(const SearchLimits&, std::uint64_t bytes);
  /// The answer to `operation` is wrong. Of several findings, keeps the one whose operation returned first.
  void blame(const History&, std::size_t operation, std::string finding);
  /// The same with facts, to which it adds `operation`.
  void blame(const History&, std::size_t operation, FindingFacts, std::string finding);
};

/// `operations` are all on one object, in the order of their invocations, and none has failed. No verdict for other
/// models.
CollectionVerdict judge_collection(const History&, const Model&, const std::vector<std::size_t>& operations,
                                   const SearchLimits&);

// For judge_collection, which checks the orders that they propose.
CollectionVerdict judge_set(const History&, const std::vector<std::size_t>& operations, const SearchLimits&);
CollectionVerdict judge_queue(const History&, const std::vector<std::size_t>& operations);
CollectionVerdict judge_counter(const History&, const std::vector<std::size_t>& operations, const SearchLimits&);

/// "client 3's read() (line 5 to line 8)": without the answer, which may be very long.
std::string call_text(const Operation&);

}  // namespace faultline::history
