#include "run/regression/effort.hpp"

#include <algorithm>

#include "run/regression/nearby_runs.hpp"
#include "run/regression/target_of.hpp"
#include "run/regression/variation.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {
namespace regression_effort {

/// The measurement ends at this many failures, which estimate their rate within a factor of about two.
constexpr std::uint32_t measured_failures = 5;
constexpr std::uint32_t most_measured_runs = 200;
/// The search is long enough to expect this many failures from an unfixed program. If the true rate is only half of the
/// measured one, it finds none with a probability of e^-7.5, which is below 0.1 %.
constexpr std::uint64_t expected_failures = 15;
/// Even a frequent failure needs this many runs, so that each scale of time is likely to be tried.
constexpr std::uint64_t fewest_runs = 50, fewest_cheap_runs = 200;
/// Without a full measurement, this many runs find a bug that 1.4 % of them show with a probability of 99.9 %.
constexpr std::uint64_t unmeasured_runs = 500;

/// Whether more measuring is needless. That is also so if the failure is so frequent that `fewest_runs` would miss it
/// with a probability below 0.1 %, as after 2 failures in 2 runs or 3 in 6. The product is the probability that all
/// failures of both series fall into the measured one.
bool is_measured(const HostFacts& host) {
  constexpr double accepted_risk = 0.001;
  if (host.nearby_failures >= measured_failures) return true;
  double risk = 1;
  for (std::uint32_t i = 0; i < std::min(host.nearby_failures, host.nearby_runs); ++i)
    risk *= (host.nearby_runs - i) / static_cast<double>(host.nearby_runs - i + fewest_runs);
  return risk < accepted_risk;
}

bool is_cheap(const Scenario& scenario) { return !target_of(scenario).cost.takes_seconds; }

}  // namespace regression_effort
}  // namespace

Scenario with_failure_rate(Scenario scenario, std::uint64_t events, std::chrono::milliseconds shrinking_time,
                           const std::function<bool()>& goes_on) {
  const auto read = load_text(to_json(scenario), "the saved failure");
  const auto* const saved = std::get_if<Loaded>(&read);
  if (saved == nullptr) return scenario;  // a program has vanished, which the next run of the file reports
  HostFacts& host = scenario.host;
  Scenario in_full = saved->scenario;
  in_full.finish_from.reset();  // as in the search that relies on this measurement
  // Without the drift, a fault that must hit a narrow window would hit it far more often than after a rebuild.
  // Even numbers omit the long variations, one of which could take all of the time.
  const auto make = [&](std::uint64_t n) { return vary_saved_run(with_timing_drift(in_full, n), 2 * n, {}); };
  const auto take = [&](const NearbyRun& run) {
    ++host.nearby_runs;
    if (run.violates_saved_property) ++host.nearby_failures;
    return !regression_effort::is_measured(host);
  };
  const auto began = std::chrono::steady_clock::now();
  run_nearby(*saved, {regression_effort::most_measured_runs, make, take, most_events_of_variation(in_full, events)},
             /*jobs=*/1, /*snapshot_memory=*/0,
             [&] { return goes_on() && std::chrono::steady_clock::now() - began < shrinking_time / 2; });
  return scenario;
}

std::uint64_t required_variations(const Scenario& saved) {
  using namespace regression_effort;
  if (!saved.schedule.empty()) return 0;
  const HostFacts& host = saved.host;
  const std::uint64_t runs = expected_failures * host.nearby_runs / std::max(host.nearby_failures, 1U);
  const std::uint64_t fewest = is_cheap(saved) ? fewest_cheap_runs : fewest_runs;
  return std::clamp(runs, is_measured(host) ? fewest : unmeasured_runs, expected_failures * most_measured_runs);
}

std::vector<Time> ends_of_longer_runs(const Scenario& saved) {
  using namespace std::chrono_literals;
  const Duration length = saved.until.time_since_epoch();
  if (length > longest_varied_run) return {};
  // A change may delay a violation by many timeouts, and 10 s exceed the usual ones.
  const Duration wanted =
      regression_effort::is_cheap(saved) ? std::max<Duration>(10 * length, 1min) : std::max<Duration>(4 * length, 10s);
  std::vector<Time> ends;
  for (Duration until = length; until < wanted;) {
    until = std::min(std::max<Duration>(2 * until, 1ms), wanted);
    ends.emplace_back(until);
  }
  return ends;
}

std::uint64_t most_events_of_longer_run(std::uint64_t events) { return std::max<std::uint64_t>(1'000'000, 3 * events); }

std::uint64_t most_events_of_variation(const Scenario& saved, std::uint64_t events) {
  constexpr std::uint64_t few_events = 20'000, largest_scale = 10;
  // Links that repeat their messages forever would make some of the many runs very expensive.
  if (regression_effort::is_cheap(saved)) return std::max(few_events, largest_scale * events);
  return most_events_of_longer_run(events);
}

}  // namespace faultline
