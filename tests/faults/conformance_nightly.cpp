// Conformance with seeds that no quick test has. Each FAULTLINE_ROUND has its own 500 seeds for every algorithm, which
// take about four minutes. FAULTLINE_SEEDS chooses other seeds, and -c one algorithm:
//
//     FAULTLINE_SEEDS=1..25000 build/release/tests/test_faults_nightly -c Raft "inside its model*"
#include <unistd.h>

#include <iostream>

#include "tests/faults/conformance.hpp"
#include "tests/faults/environment.hpp"

using namespace faultline;
using namespace faultline::test;

namespace {

constexpr std::uint64_t fixed_seeds = 1'000;  // of conformance_test.cpp

/// FAULTLINE_SEEDS, "FIRST..LAST", or else the seeds of the round.
std::pair<std::uint64_t, std::uint64_t> seeds_wanted() {
  const std::string text = text_from_environment("FAULTLINE_SEEDS");
  if (text.empty()) {
    constexpr std::uint64_t seeds_of_round = 500;
    const std::uint64_t before = fixed_seeds + round_from_environment() * seeds_of_round;
    return {before + 1, before + seeds_of_round};
  }
  const auto dots = text.find("..");
  const auto first = to_number(text.substr(0, dots));
  const auto last = dots == text.npos ? std::nullopt : to_number(text.substr(dots + 2));
  if (!first || !last || *first < 1 || *last < *first)
    throw std::invalid_argument("FAULTLINE_SEEDS: found \"" + text + "\"; write 1..25000, say");
  return {*first, *last};
}

}  // namespace

TEST_CASE("inside its model every algorithm keeps every property, with new seeds", "[conformance]") {
  const auto [first, last] = seeds_wanted();
  const bool terminal = isatty(STDERR_FILENO);
  for (const Algorithm* algorithm : our_algorithms()) {
    DYNAMIC_SECTION(algorithm->name) {
      ConformanceOptions options;
      options.progress = [&, first = first, last = last](std::uint64_t seed) {
        if (seed == last) std::cerr << algorithm->name << ": FAULTLINE_SEEDS=" << first << ".." << last << '\n';
        else if (terminal && seed % 100 == 0)
          std::cerr << algorithm->name << ": " << seed << " of " << last << " seeds\r" << std::flush;
      };
      // With fewer seeds, a property may be judged too seldom by chance. The fixed seeds check how often it is.
      if (last - first + 1 >= fixed_seeds) require_conformance(*algorithm, first, last, options);
      else require_no_violation(*algorithm, first, last, options);
    }
  }
}
