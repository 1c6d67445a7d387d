// collections.hpp: linearizability of sets, queues and counters, without the general search. That search copies the
// whole state for each operation, and tries each subset of the operations without answer.
//
// Each judge is exact where it gives a verdict. Where it gives none, the general search has to decide.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "check/history/linearizable.hpp"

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
