// run_timeline.hpp: the timeline that `run` prints, and writes into its JSON and JUnit reports.
#pragma once
#include <memory>

#include "explain/timeline/run_log.hpp"
#include "run/single/extension_results.hpp"

namespace faultline::explain {

/// The scenario must outlive the result.
std::shared_ptr<RunTimeline> make_run_timeline(const Scenario&, RunLog::Scope);

}  // namespace faultline::explain
