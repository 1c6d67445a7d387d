#include "tools/run/costly_defaults.hpp"

#include <algorithm>

#include "check/measure/recorder.hpp"
#include "check/measure/waits.hpp"
#include "sim/engine/workload.hpp"
#include "sim/scenario/deploy.hpp"
#include "tools/report/measured_text.hpp"

namespace faultline::tools {
namespace {

constexpr std::uint64_t events_of_probe = 200'000;  // a longer run is compared by its beginning

struct LatencyProbe {
  Waits waits;
  double stores_per_answer = 0;
};

/// Runs the scenario without a judge. Returns nothing if its parameters do not fit, or if the run does not end well.
std::optional<LatencyProbe> probe_latency(const Scenario& scenario, const std::atomic<bool>* stop) {
  std::vector<ChoiceProblem> problems;
  const Deployment deployment = deploy(scenario, problems);
  if (!problems.empty()) return {};
  try {
    check_parameters_together(scenario, deployment);
  } catch (const ScenarioError&) {
    return {};
  }
  RunRecorder recorder(scenario, deployment);
  Simulator run(scenario, deployment, {.sink = &recorder, .digest = false, .most_events = 10 * events_of_probe});
  recorder.watch(run);
  while (run.step())
    if (stop && *stop) return {};
  if (run.ended() != EndReason::Until && run.ended() != EndReason::Quiescent) return {};
  Measurements measured = recorder.finish();
  measured.never_made = run.counts().overdue;
  const Waits waits = waits_for_answers(measured);
  if (waits.arrived == 0) return {};
  return LatencyProbe{waits, static_cast<double>(run.counts().stores) / static_cast<double>(waits.arrived)};
}

/// The value to try for a parameter that is a positive number: 0 if its description gives that a meaning, as in "0 for
/// no limit", and else ten times the default.
std::optional<std::string> other_value(const ParameterInfo& parameter) {
  const std::string value = parameter.by_default();
  if (value == "0" || value.find_first_not_of("0123456789") != value.npos) return {};
  return parameter.text.find(". 0") != parameter.text.npos ? "0" : value + "0";
}

/// "p90 is 8.12 ms instead of 29.5 ms" for the percentile that gains the most. Nothing if none gains a third.
std::optional<std::string> gain_text(const LatencyProbe& with_default, const LatencyProbe& other) {
  if (other.stores_per_answer > 0.9 * with_default.stores_per_answer) return {};
  std::optional<std::string> text;
  double least = 2.0 / 3;
  for (const std::string name : {"p50", "p90", "p99"}) {
    const Percentile &before = with_default.waits.at(name), &after = other.waits.at(name);
    if (before.time == Duration{} || after.is_lower_bound) continue;
    const double part = static_cast<double>(after.time.count()) / static_cast<double>(before.time.count());
    if (part > least) continue;
    least = part;
    text = name + " is " + rounded(after.time) + " instead of " + rounded(before);
  }
  return text;
}

}  // namespace

std::vector<std::string> find_costly_defaults(const Scenario& whole, const Deployment& deployment,
                                              const RunResult& result, const std::atomic<bool>* stop) {
  const bool stores_take_time = whole.storage.write != Storage{}.write || whole.storage.flush != Storage{}.flush;
  const bool is_complete = result.ended == EndReason::Until || result.ended == EndReason::Quiescent;
  if (!stores_take_time || !is_complete || result.counts.stores == 0 || !whole.schedule.processes.empty()) return {};
  Scenario scenario = whole;
  std::string when;
  if (const auto parts = static_cast<std::int64_t>(result.counts.events / events_of_probe); parts > 1) {
    const auto& operations = result.measured->operations;
    const Time first = operations.empty() ? Time{} : operations.front().due;
    scenario.until = first + (result.facts.end - first) / parts;
    when = " in the first " + rounded(scenario.until);
  }
  const auto with_defaults = probe_latency(scenario, stop);
  if (!with_defaults) return {};
  std::vector<std::string> sentences;
  for (const auto& [algorithm, layer] : deployment.main()->layers()) {
    for (const ParameterInfo& parameter : layer.algorithm->parameters) {
      const std::string name = std::string(algorithm) + "." + std::string(parameter.field);
      const auto value = other_value(parameter);
      if (!value || scenario.protocol.parameters.contains(name)) continue;
      Scenario changed = scenario;
      changed.protocol.parameters[name] = *value;
      const auto other = probe_latency(changed, stop);
      if (const auto gain = other ? gain_text(*with_defaults, *other) : std::nullopt)
        sentences.push_back("the default " + name + " = " + parameter.by_default() +
                            " dominates the latency, because it makes the disk work. With " + *value + ", " + *gain +
                            when);
    }
  }
  return sentences;
}

}  // namespace faultline::tools
