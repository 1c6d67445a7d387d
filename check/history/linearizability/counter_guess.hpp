// counter_guess.hpp: a search for a likely order of a counter whose adds have many different amounts.
//
// The adds without answer can make one sum in very many ways, and the exact search tries each of them before it goes
// back further. But in a real system an add mostly takes effect soon or never. So here each add without answer has a
// cost that grows with its age, and the search goes on where the progress exceeds the costs most, as the stack
// algorithm of sequential decoding does. It leaves out unlikely moves, so it may miss an order, and proves no
// violation.
#pragma once
#include "check/history/linearizability/collections.hpp"
#include "check/history/linearizability/counter_position.hpp"

namespace faultline::history {

/// Sets the order of `result` if it finds one. `position` is at its start, and counts its steps in `result`.
void guess_counter_order(CounterPosition& position, const SearchLimits&, CollectionVerdict& result);

}  // namespace faultline::history
