// excuses.hpp: which violations by real programs prove nothing, because of one of RunFacts::excuses.
//
// A violation stands if it was certain before the first excuse. Positions in the trace decide that, so clocks do not
// matter, and events of the same time have an order. An excuse in the same step as the violation counts as earlier.
//
// A checker needs no code for this. A violation is certain from the event of the outermost module during which the
// checker calls Tally::broken(). Finding::record does not tell that, because it may name an earlier event, such as a
// write that was lost later. What a checker finds in finish() is certain only at the end of the run.
#pragma once
#include "check/check.hpp"

namespace faultline {

/// Makes each violation inconclusive that an excuse may have caused. If both causes fit, the reason is the gap.
void excuse_violations(std::vector<Finding>&, std::span<const RunExcuse>);

/// Fills in Finding::preceded_by of each violation. The features are in the order of the trace.
void attach_missing_features(std::vector<Finding>&, std::span<const MissingFeature>);
/// A sentence that names the last few of Finding::preceded_by. Empty if there are none.
std::string note_on_missing_features(const Finding&);

}  // namespace faultline
