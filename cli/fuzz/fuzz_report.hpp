// fuzz_report.hpp: the report of `faultline fuzz`, as text, as JSON and for JUnit.
#pragma once
#include "cli/command_line/junit.hpp"
#include "faults/search/campaign.hpp"
#include "faults/shrinking/shrink.hpp"
#include "faults/summary/tried_summary.hpp"
#include "faults/target.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

/// A bug and its scenario, made small.
struct KeptBug {
  Bug bug;
  Shrunk shrunk;
  std::string file;     ///< empty: it could not be written
  std::string story{};  ///< the timeline, in numbered lines
  std::string notes{};  ///< lines that explain the violation
};

/// A campaign that has ended.
struct FinishedCampaign {
  std::string target, model, strategy;  ///< as the user has named them
  FuzzOptions seeds;                    ///< only the seeds are set
  FuzzReport report{};
  TriedSummary tried{};
  std::vector<KeptBug> kept{};
  double shrinking_seconds = 0;
  std::vector<std::string> files_of_open_runs{};  ///< by FuzzReport::open; empty: it could not be written
  const TargetDescription* description = nullptr;
  double baseline_seconds = 0;  ///< the part of `shrinking_seconds` that prepared regression tests
  bool only_searches = false;
  bool keeps_going = false;  ///< a failure does not end it, so its coverage means something
  bool has_error = false;    ///< that has ended it

  const TargetDescription& system() const { return *description; }
};

/// "2,500 a second", with `noun` after the number. Runs of real programs are counted for a minute.
std::string rate_text(const FinishedCampaign&, const FuzzReport&, const std::string& noun);

void print_campaign(const FinishedCampaign&, const Console&);
std::string campaign_json(const FinishedCampaign&);
std::vector<TestCase> campaign_tests(const FinishedCampaign&, ExitCode, const Console&);

}  // namespace faultline::cli
