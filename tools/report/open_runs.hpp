// open_runs.hpp: what a campaign of real programs says about its gaps, and about its runs without a verdict.
#pragma once
#include <nlohmann/json.hpp>

#include "tools/report/fuzz_report.hpp"

namespace faultline::tools {

/// "gap", "no-progress", "broken-assumption", "cannot-start", "not-judged"
std::string word_for_open_runs(OpenResult::Why);

/// The runs that may hide a failure: all open ones but those that only had a bad disk.
std::uint64_t count_runs_without_verdict(const FuzzReport&);

void print_open_runs(const FinishedCampaign&, const Console&);
/// Adds the keys "missed_servers", "gaps" and "inconclusive", if there are any.
void add_open_runs(const FinishedCampaign&, nlohmann::ordered_json&);

}  // namespace faultline::tools
