// event_order.hpp: puts the events of a history into the order in which they happened.
#pragma once
#include "check/history/read/event_store.hpp"
#include "check/history/read/records.hpp"

namespace faultline::history {

/// What remains uncertain after sorting.
struct Sorting {
  bool has_guessed_ties = false;  ///< the order of some events with equal times is a guess
  bool may_be_skewed = false;     ///< the lines may be in the true order, with times of different clocks
};

/// Keeps the order of the lines if no time goes back. Else it sorts by time with a note, or complains if the times
/// cannot be trusted more than the lines.
Sorting order_events(EventStore&, std::optional<EventOrder> wish, Findings&);

/// For entries that are pairs of a call and its return. Sorts them as Porcupine does: operations that touch overlap.
/// An operation that overlaps another of its client gets a new client, from `first_free`.
void order_operations(EventStore&, std::uint64_t first_free, Findings&);

}  // namespace faultline::history
