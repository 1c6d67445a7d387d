// page.hpp: the page that shows runs: one HTML file that needs no other file and no network.
#pragma once
#include <string>
#include <vector>

#include "explain/timeline/run_log.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::explain {

struct DecisiveStep;

/// A run as a page has it.
struct PageRun {
  std::string name, headline, verdict;  ///< for the list of runs
  std::vector<std::string> broken{};    ///< the properties that were violated
  std::uint64_t seed = 0;
  std::string data;  ///< everything else: JSON, compressed with gzip, in base64
};

/// How to make a run that a page can show. The log must outlive the run.
ScenarioRunOptions options_for_page(RunLog&, std::uint64_t seed);

/// The log must have been a sink of the run, and the run must have been measured.
/// The page shows `note` above the run, unless it is empty.
PageRun page_run(const Loaded&, const RunResult&, const RunLog&, const std::string& note = {},
                 const DecisiveStep* = nullptr);
struct UnjudgedRun;
/// The verdict of the result is "not judged".
PageRun page_run(const UnjudgedRun&);

/// Returns the HTML file. With several runs, it begins with a list of them. `server` is for pages of `faultline serve`:
/// JSON that explain/html/web/server.js reads. Such a page may send requests to its server, and no other page may.
std::string page_of(const std::string& title, const std::vector<PageRun>&, const std::string& server = {});

}  // namespace faultline::explain
