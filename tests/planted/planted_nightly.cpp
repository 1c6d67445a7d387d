// The planted bugs that take longer than a thousand runs. The search counts runs, so its result is the same on every
// machine. It prints the run in which it finds each bug.
//
// -c NAME hunts one bug. FAULTLINE_GOLDEN=update writes the scenario of each bug that is found (kept.hpp).
#include <catch2/catch.hpp>
#include <fstream>
#include <iostream>
#include <sstream>
#include <thread>

#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/planted/hard.hpp"
#include "tests/planted/kept.hpp"
#include "tests/support/golden.hpp"

using namespace faultline;
using namespace faultline::planted;

namespace {

/// The strategies in their order, each with its number of runs.
using Searches = std::vector<std::pair<Strategy, std::uint64_t>>;

unsigned count_cores() { return std::max(1u, std::thread::hardware_concurrency()); }

void keep_scenario(const planted::Bug& bug, const Hunt& hunt, Strategy strategy) {
  const WithBug planted(bug);
  Scenario scenario = hunt.shrunk.scenario;
  scenario.name = bug.name;
  scenario.about = "The planted mistake: " + std::string(bug.mistake) + ". The strategy " +
                   std::string(name_of(strategy)) + " found this run, and shrinking made it small.";
  std::ofstream(kept_file(bug)) << to_json(scenario);
}

/// Tries one strategy after the other. Returns whether one of them finds the bug.
bool search_finds(const planted::Bug& bug, const Searches& searches) {
  // A run of LogStateMachine takes more than ten times as long as one of Raft, so it gets a tenth of the runs.
  const std::uint64_t cost = bug.algorithm == "LogStateMachine" ? 10 : 1;
  for (const auto& [strategy, runs] : searches) {
    FuzzOptions options{.seed = 10'000'001, .runs = runs / cost, .jobs = count_cores(), .strategy = strategy};
    options.storms_are_extra = true;  // as in a default campaign
    const Hunt hunt = hunt_for(bug, options, at_most_trials(5'000));
    std::cout << "| " << bug.name << " | " << name_of(strategy) << " | " << (hunt.found ? "" : "none of ")
              << hunt.report.runs << " | " << hunt.shrunk.failure.check << " |" << std::endl;
    if (!hunt.found) continue;
    CHECK(hunt.is_predicted);
    if (testing::is_golden_update() && strategy != Strategy::Aimed) keep_scenario(bug, hunt, strategy);
    return true;
  }
  return false;
}

void hunt_hard_bugs(const Demands& demands, const Searches& searches) {
  for (const planted::Bug* bug : bugs()) {
    if (!demands.is_hard(*bug)) continue;
    DYNAMIC_SECTION(bug->name) {
      // Both lists must stay true: a bug that has become easier to find leaves its list.
      const FuzzOptions easy{.runs = easy_runs, .jobs = count_cores(), .strategy = demands.strategy};
      CHECK_FALSE(hunt_for(*bug, easy, at_most_trials(1)).found);
      CHECK(search_finds(*bug, searches) == !demands.is_beyond_search(*bug));
    }
  }
}

}  // namespace

// A miss takes about a CPU minute.
TEST_CASE("the search finds each hard bug, except those that are known to be beyond it") {
  hunt_hard_bugs(of_swarm, {{Strategy::Swarm, 60'000}, {Strategy::Priorities, 20'000}});
}

TEST_CASE("the default campaign finds each of its hard bugs, except those that are known to be beyond it") {
  hunt_hard_bugs(of_aimed, {{Strategy::Aimed, 10'000}});
}

// The scenario has no fault, and loses its failure with almost any change (faults/shrinking/resampling.cpp).
TEST_CASE("a failure that only random delays cause shrinks to a twentieth of its events") {
  const WithBug planted(*find("OldestCertificatePbft"));
  std::ostringstream text;
  text << std::ifstream("tests/planted/chance_failure.json").rdbuf();
  const Scenario found = std::get<Scenario>(read_scenario(text.str(), ""));
  const Shrunk shrunk = shrink(found, try_scenario(found).failures.at(0), at_most_trials(20'000));
  CHECK(shrunk.events_after * 20 <= shrunk.events_before);
}
