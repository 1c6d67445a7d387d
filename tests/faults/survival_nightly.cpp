// The right algorithms survive campaigns. Each FAULTLINE_ROUND has its own seeds for every algorithm, which take about
// four CPU minutes. FAULTLINE_RUNS chooses another number of runs, and -c one algorithm:
//
//     FAULTLINE_RUNS=1000000 build/release/tests/test_faults_nightly -c Raft "a campaign*"
#include <iostream>
#include <thread>

#include "check/check.hpp"
#include "faults/search/campaign.hpp"
#include "tests/faults/conformance.hpp"
#include "tests/faults/environment.hpp"

using namespace faultline;
using namespace faultline::test;

TEST_CASE("a campaign for each algorithm inside its model finds nothing", "[survival]") {
  constexpr std::uint64_t runs_of_round = 1'000;
  constexpr std::uint64_t usual_seeds = 1'000;  // the first runs of `faultline fuzz`, which other tests make
  const std::uint64_t runs = number_from_environment("FAULTLINE_RUNS", runs_of_round);
  const FuzzOptions options{.seed = usual_seeds + round_from_environment() * runs + 1,
                            .runs = runs,
                            .jobs = std::max(1u, std::thread::hardware_concurrency())};
  REQUIRE(options.runs > 0);
  know_checkers();
  for (const Algorithm* algorithm : our_algorithms()) {
    DYNAMIC_SECTION(algorithm->name) {
      FuzzTarget target;
      target.algorithm = algorithm;
      const FuzzReport report = fuzz(target, options);
      std::cerr << "faultline fuzz " << algorithm->name << " --seeds-from " << options.seed << " --runs " << runs
                << ": " << report.events << " events\n";
      for (const Bug& bug : report.bugs) UNSCOPED_INFO(name_of(bug.failure) << ": " << bug.failure.text);
      CHECK(report.bugs.empty());
      CHECK(report.runs == options.runs);
      CHECK(report.judged > 0);
    }
  }
}
