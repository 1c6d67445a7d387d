// coverage.hpp: compares what the runs of a scenario can do with what a search has tried.
//
// The search tries every order of events, so it covers all latencies, pauses and slow disks of an asynchronous
// algorithm that does not measure time (samples.hpp). For safety it also covers all losses on links without order,
// because a lost message is one that has not arrived yet. All other faults are covered only within the budget. What is
// not covered is a CoverageGap.
#pragma once
#include "explore/system_states.hpp"

namespace faultline {

/// `scenario` is the one of the file, before with_simple_links(). `states` must have been searched to the end.
std::vector<CoverageGap> gaps_of(const Scenario& scenario, const ExploreOptions&, const SystemStates& states);

/// Can the timers of a process fire in a run of the scenario in an order that needs time between two events?
bool has_shifted_timers(const Scenario&, const Steps&);

/// Do the clients make other requests if the scenario has another seed?
bool has_seeded_requests(const Scenario&);

struct FailingRun {
  Scenario scenario;  ///< with the seed of the run
  Finding finding;
  bool is_violation() const { return finding.verdict == Verdict::Violated; }
};
/// What `faultline explore` gives ExploreOptions::runs.
inline constexpr std::uint32_t runs_after_search = 100;
/// Runs the scenario with its own seed and the following ones, at most so often, and begins no run after 200,000
/// events in all. Returns the first run that violates a property, or else the first one that makes no progress.
std::optional<FailingRun> find_failing_run(Scenario, std::uint32_t runs);

}  // namespace faultline
