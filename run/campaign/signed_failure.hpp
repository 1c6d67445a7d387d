// signed_failure.hpp: makes a saved failure expect exactly its own violations (check/judge/signature.hpp).
#pragma once
#include <functional>

#include "faults/workers/trial.hpp"

namespace faultline {

/// For one run that completes a failure, which is worth a wait after Ctrl-C, and a short one after --for.
std::function<bool()> with_grace_period(std::function<bool()> goes_on);

/// Returns the scenario with the expectation of this failure. It takes no run, so it lacks any other violations.
Scenario with_signature(Scenario, const Failure&);

/// Runs a scenario that expects a violation in a worker, and adds the signatures of all violations of that run. Also
/// records its settings. The run has a grace period.
Scenario with_all_signatures(Scenario, const std::function<bool()>& goes_on);
/// Does both, but never waits for a second hang.
Scenario with_all_signatures(Scenario, const Failure&, const std::function<bool()>& goes_on);

}  // namespace faultline
