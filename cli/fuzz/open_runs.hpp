// open_runs.hpp: what a campaign of real programs says about its gaps, and about its runs without a verdict.
#pragma once
#include <nlohmann/json.hpp>

#include "cli/fuzz/fuzz_report.hpp"

namespace faultline::cli {

/// "gap", "no-progress", "broken-assumption", "cannot-start", "not-judged", "undecided", "idle"
std::string word_for_open_runs(OpenResult::Why);

/// The runs that may hide a failure: all open ones but those that only had a bad disk, or were idle.
std::uint64_t count_runs_without_verdict(const FuzzReport&);

/// Such as "140 runs ok, 2 failed, 8 without a verdict". Each run counts once.
std::string verdicts_of_runs(const FuzzReport&);

/// Prints why the first run, which has no random faults, has no verdict. Prints nothing if it has one.
void warn_of_open_first_run(const FuzzReport&, const Console&);

void print_open_runs(const FinishedCampaign&, const Console&);
/// Adds the key "ok" for real programs, and "missed_servers", "roles", "gaps" and "inconclusive" if there are any.
void add_open_runs(const FinishedCampaign&, nlohmann::ordered_json&);

}  // namespace faultline::cli
