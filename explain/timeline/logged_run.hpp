// logged_run.hpp: a run with everything that explains it: messages, states and stacks.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

class LoggedRun {
 public:
  /// Runs the scenario in this process, with its own seed. The run is interrupted if `goes_on` returns false.
  explicit LoggedRun(const Scenario&, const std::function<bool()>& goes_on = {});

  /// Its focus is the violation of this property, or else as focus_of() finds it. The result refers to this object.
  Run explained(const std::string& check = {}) const;
  /// Facts about a violation for the reader to weigh, each beginning with "note: ".
  std::vector<std::string> notes_on(const Finding&) const;

  const Loaded loaded;
  RunLog log;
  RunResult result;
};

/// The violation of the run's focus.
const Finding& finding_of_focus(const Run&);

}  // namespace faultline::explain
