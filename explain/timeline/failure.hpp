// failure.hpp: explains a failure that fuzzing or model checking has found, by running its scenario once more.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "faults/workers/trial.hpp"

namespace faultline::explain {

struct FailureText {
  std::vector<std::string> steps{};       ///< numbered; the last one is the violation
  std::vector<std::string> notes{};       ///< related facts for the reader to weigh; each begins with "note: "
  std::optional<std::uint64_t> digest{};  ///< of the run, if it had the violation
};

/// Returns at most `most` events before the violation. The run executes in a worker, because it may crash. If `goes_on`
/// returns false, the run is abandoned and only the violation is returned.
FailureText explain_failure(const Scenario&, const Failure&, const std::function<bool()>& goes_on = {},
                            std::size_t most = SIZE_MAX);

/// Returns only the notes, for a model checker's counterexample. Its run may be inconclusive, because a schedule can
/// delay messages for longer than the algorithm assumes.
std::vector<std::string> notes_of_schedule(const Scenario&, const Finding& of_search);

}  // namespace faultline::explain
