// The shrink pass for failures that come from a rare combination of random delays, and not from the fault plan.
//
// Any change to such a scenario redraws the later delays and loses the failure, and 20 other seeds rarely bring it
// back. But the failure is about equally likely per simulated event in a small scenario and in a large one. Finding it
// again thus costs the same whether a candidate lacks one request or most of the run, so this pass tries only large
// reductions, each with a new seed and with more extreme delays.
#include <algorithm>
#include <stdexcept>

#include "faults/shrinking/passes.hpp"
#include "faults/shrinking/removals.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "sim/core/random.hpp"

namespace faultline::shrinking {
namespace {

/// So many rejections in a row indicate that small changes do not work.
constexpr std::uint64_t rejections_before_resampling = 30;
/// Below this size the other passes can afford thousands of runs themselves.
constexpr std::uint64_t least_resampled_events = 2'000;
/// One search takes at most about half of the default minute.
constexpr std::uint64_t events_per_search = 10'000'000, samples_per_search = 5'000;
/// Each reduction is sometimes omitted, because it may rule out the failure. Such samples cost several times as much.
constexpr std::uint64_t omit_one_in = 5;

/// Returns a distribution with about the same median and no wider range, so that timing assumptions still hold, but
/// with most delays near the extremes. For the planted bug OldestCertificatePbft, failures become about five times as
/// frequent.
Distribution with_extreme_delays(const Distribution& latency, Draws& draws) {
  constexpr std::size_t samples = 1000;
  constexpr double sigma = 4;
  std::vector<Duration> delays(samples);
  for (Duration& delay : delays) delay = latency.sample(draws);
  std::ranges::sort(delays);
  return {LogNormal{rounded(delays[samples / 2], 2), sigma}, delays.front(), delays.back()};
}

/// Returns the substitution of a part that saves the most events, or an empty function. The failing module stays.
ShrinkDriver::Change cheapest_replacement(const ShrinkDriver& driver) {
  ShrinkDriver::Change cheapest;
  std::uint64_t fewest = driver.events();
  for (const auto& replace : part_replacements(driver.best(), driver.best_run().failure.check)) {
    if (driver.is_over()) break;
    Scenario changed = driver.best();
    replace(changed);
    try {
      const Trial trial = try_scenario(changed, {.most_events = fewest, .liveness = false});
      if (trial.has_stalled || trial.counts.events >= fewest) continue;
      fewest = trial.counts.events;
      cheapest = replace;
    } catch (const std::invalid_argument&) {
      continue;  // the algorithm does not fit this stack
    }
  }
  return cheapest;
}

/// Halves the run. May also move its lines forward, substitute a part, and remove up to a third of the processes.
void draw_reduction(Scenario& s, const ShrinkDriver::Change& replace, Draws& draws) {
  const Time until{rounded(s.until.time_since_epoch() / 2, 2)};
  const int speedup = 1 << draws.below(4);
  each_moment(s, [&](Time& time) { time = Time{rounded(time.time_since_epoch() / speedup, 2)}; });
  end_scenario_at(s, until);
  for (auto left = s.processes.count / 3; left > 0; --left) {
    if (draws.below(omit_one_in) == 0) continue;
    std::vector<Scenario> smaller;
    removals::try_processes(s, [] { return false; }, [&](const Scenario& one) { smaller.push_back(one); });
    if (!smaller.empty()) s = smaller[draws.below(smaller.size())];
  }
  if (replace && draws.below(omit_one_in) != 0) replace(s);
}

bool find_much_smaller_run(ShrinkDriver& driver) {
  const ShrinkDriver::Change replace = cheapest_replacement(driver);
  const std::uint64_t budget = driver.events_of_all_runs() + events_per_search;
  Draws draws(Key(driver.best().seed, stream("resampling")));
  const Distribution latency = with_extreme_delays(*driver.best().network.base.latency, draws);
  for (std::uint64_t seed = 1; seed <= samples_per_search && driver.events_of_all_runs() < budget; ++seed) {
    const auto reduce = [&](Scenario& s) {
      draw_reduction(s, replace, draws);
      s.network.base.latency = latency;
      s.seed = seed;
    };
    if (driver.attempt(reduce, 0, driver.events() - 1)) return true;
  }
  return false;
}

}  // namespace

void pick_best_seed(ShrinkDriver& driver) {
  for (std::uint64_t seed = 1; seed <= driver.seeds_if_stuck() && driver.events() > 0; ++seed)
    driver.attempt([&](Scenario& s) { s.seed = seed; }, 0, driver.events() - 1);
}

ShrinkPass resampling_pass() {
  return [has_given_up = false](ShrinkDriver& driver) mutable {
    if (!driver.runs_in_process() || !has_random_latency(driver.best())) return;
    if (driver.rejections_in_a_row() < rejections_before_resampling) return;
    while (!has_given_up && driver.events() >= least_resampled_events) {
      has_given_up = !find_much_smaller_run(driver);
      bisect_end(driver);
    }
  };
}

}  // namespace faultline::shrinking
