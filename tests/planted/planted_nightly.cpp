// The planted bugs that take longer than a thousand runs. The search counts runs, so its result is the same on every
// machine. It prints the run in which it finds each bug.
//
// -c NAME hunts one bug. FAULTLINE_GOLDEN=update writes the scenario of each bug that is found (kept.hpp).
#include <catch2/catch.hpp>
#include <iostream>
#include <thread>

#include "sim/scenario/write.hpp"
#include "tests/planted/hard.hpp"
#include "tests/planted/kept.hpp"
#include "tests/support/golden.hpp"

using namespace faultline;
using namespace faultline::planted;

namespace {

/// A miss takes about 45 CPU seconds.
constexpr std::uint64_t hard_runs = 30'000;

unsigned count_cores() { return std::max(1u, std::thread::hardware_concurrency()); }

void keep_scenario(const planted::Bug& bug, const Hunt& hunt, Strategy strategy) {
  const WithBug planted(bug);
  Scenario scenario = hunt.shrunk.scenario;
  scenario.name = bug.name;
  scenario.about = "The planted mistake: " + std::string(bug.mistake) + ". The strategy " +
                   std::string(name_of(strategy)) + " found this run, and shrinking made it small.";
  std::ofstream(kept_file(bug)) << to_json(scenario);
}

bool search_finds(const planted::Bug& bug) {
  // A run of LogStateMachine takes about four times as long as one of Raft, so it gets a quarter of the runs.
  const std::uint64_t cost = bug.algorithm == "LogStateMachine" ? 4 : 1;
  const FuzzOptions options{.seed = 10'000'001, .runs = hard_runs / cost, .jobs = count_cores()};
  const Hunt hunt = hunt_for(bug, options, at_most_trials(5'000));
  std::cout << "| " << bug.name << " | " << (hunt.found ? "" : "none of ") << hunt.report.runs << " | "
            << hunt.shrunk.failure.check << " |" << std::endl;
  if (!hunt.found) return false;
  CHECK(hunt.is_predicted);
  if (testing::is_golden_update() && is_hard(bug)) keep_scenario(bug, hunt, options.strategy);
  return true;
}

}  // namespace

TEST_CASE("the search finds each hard bug, except those that are known to be beyond it") {
  for (const planted::Bug* bug : bugs()) {
    if (!is_hard(*bug) && !is_sooner_by_swarm(*bug)) continue;
    DYNAMIC_SECTION(bug->name) {
      // The lists must stay true: a bug that has become easier to find leaves its list.
      CHECK_FALSE(hunt_for(*bug, {.runs = easy_runs, .jobs = count_cores()}, at_most_trials(1)).found);
      CHECK(search_finds(*bug) == !is_beyond_search(*bug));
    }
  }
}
