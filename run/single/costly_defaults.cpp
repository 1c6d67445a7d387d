#include "run/single/costly_defaults.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "check/measure/recorder.hpp"
#include "check/measure/waits.hpp"
#include "run/console/measured_text.hpp"
#include "sim/core/words.hpp"
#include "sim/engine/workload.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

constexpr std::uint64_t events_of_probe = 50'000;  // a longer run is compared by its beginning
constexpr std::uint64_t events_of_all_probes = 12 * events_of_probe;
constexpr int time_factor = 4;  // by which a time is made shorter or longer

/// Values as JSON, by the names of parameters, such as "Raft.heartbeat".
using ParameterValues = std::map<std::string, std::string>;

struct LatencyProbe {
  Waits waits;
  double stores_per_answer = 0;
};

/// The latencies of answers, or of deliveries if the requests have no answers.
Waits waits_of_clients(const Measurements& m) {
  return m.operations.empty() ? waits_for_deliveries(m) : waits_for_answers(m);
}

/// Runs a scenario with other parameters and without a judge, until the events for that are used up.
class LatencyProber {
 public:
  LatencyProber(Scenario scenario, const std::atomic<bool>* stop) : scenario_(std::move(scenario)), stop_(stop) {}

  /// Returns nothing if the parameters do not fit, or if the run does not end well.
  std::optional<LatencyProbe> run(const ParameterValues& values) {
    if (events_left_ == 0) return {};
    Scenario scenario = scenario_;
    for (const auto& [name, value] : values) scenario.protocol.parameters[name] = value;
    std::vector<ChoiceProblem> problems;
    const Deployment deployment = deploy(scenario, problems);
    if (!problems.empty()) return {};
    try {
      check_parameters_together(scenario, deployment);
    } catch (const ScenarioError&) {
      return {};
    }
    RunRecorder recorder(scenario, deployment);
    const std::uint64_t most_events = std::min(events_left_, events_of_all_probes / 2);
    Simulator run(scenario, deployment,
                  {.sink = &recorder, .digest = false, .most_events = most_events, .stop = stop_});
    recorder.watch(run);
    while (run.step())
      if (stop_ && *stop_) return {};
    events_left_ -= std::min(events_left_, run.counts().events);
    if (run.ended() != EndReason::Until && run.ended() != EndReason::Quiescent) return {};
    Measurements measured = recorder.finish();
    measured.never_made = run.counts().overdue;
    const Waits waits = waits_of_clients(measured);
    if (waits.arrived == 0) return {};
    return LatencyProbe{waits, static_cast<double>(run.counts().stores) / static_cast<double>(waits.arrived)};
  }

 private:
  const Scenario scenario_;
  const std::atomic<bool>* const stop_;
  std::uint64_t events_left_ = events_of_all_probes;
};

struct LatencyGain {
  std::string text;       ///< "p90 is 8.12 ms instead of 29.5 ms"
  bool is_about_missing;  ///< the second time is that of a request without a response, and so no latency
};

/// For the percentile that gains the most, if it becomes at most the part `least`.
std::optional<LatencyGain> gain_text(const Waits& with_default, const Waits& other, double least) {
  std::optional<LatencyGain> gain;
  for (const std::string name : {"p50", "p90", "p99"}) {
    const Percentile &before = with_default.at(name), &after = other.at(name);
    if (before.time == Duration{} || after.is_lower_bound) continue;
    const double part = static_cast<double>(after.time.count()) / static_cast<double>(before.time.count());
    if (part > least) continue;
    least = part;
    gain = {name + " is " + rounded(after.time) + " instead of " + rounded(before), before.is_lower_bound};
  }
  return gain;
}

/// The parameters of one algorithm that the scenario leaves at a default above 0, by name.
struct UnsetParameters {
  std::map<std::string, const ParameterInfo*> numbers;
  std::map<std::string, Duration> times;
};

UnsetParameters unset_parameters(const Layer& layer) {
  UnsetParameters unset;
  for (const ParameterInfo& parameter : layer.algorithm->parameters) {
    if (std::ranges::any_of(layer.parameters, [&](const auto& set) { return set.first == parameter.index; })) continue;
    const std::string name = std::string(layer.algorithm->name) + "." + std::string(parameter.field);
    const std::string value = parameter.by_default();
    const auto time = value.starts_with('"') ? json::duration_from(value.substr(1, value.size() - 2)) : std::nullopt;
    if (time > Duration{}) unset.times.emplace(name, *time);
    if (value != "0" && value.find_first_not_of("0123456789") == value.npos) unset.numbers.emplace(name, &parameter);
  }
  return unset;
}

class CostlyDefaults {
 public:
  CostlyDefaults(const Scenario& whole, const RunResult& result, const std::atomic<bool>* stop)
      : prober_(beginning_of(whole, result), stop),
        of_whole_(waits_of_clients(*result.measured)) {
    const Time until = beginning_of(whole, result).until;
    if (until < whole.until) when_ = " in the first " + rounded(until);
    else with_defaults_ = LatencyProbe{of_whole_, as_double(result.counts.stores) / as_double(of_whole_.arrived)};
  }

  /// Tries ten times the default.
  void try_number(const std::string& name, const ParameterInfo& parameter) {
    const std::string value = parameter.by_default() + "0";
    const auto other = probe({{name, value}});
    if (!other || other->stores_per_answer > 0.9 * with_defaults_->stores_per_answer) return;
    if (const auto gain = gain_text(with_defaults_->waits, other->waits, 2.0 / 3))
      sentences.push_back("the default " + name + " = " + parameter.by_default() +
                          " dominates the latency, because it makes the disk work. With " + value + ", " + gain->text +
                          when_);
  }

  /// Clients may wait for a time that is too long. A time that is shorter than most requests may repeat them in vain.
  void try_times(const std::map<std::string, Duration>& times) {
    try_scaled(times, 2 * of_whole_.p99.time, [](Duration time) { return time / time_factor; });
    try_scaled(times, of_whole_.p50.time, [](Duration time) { return time * time_factor; });
  }

  std::vector<std::string> sentences;

 private:
  static double as_double(std::uint64_t n) { return static_cast<double>(std::max<std::uint64_t>(n, 1)); }

  static Scenario beginning_of(Scenario scenario, const RunResult& result) {
    const auto parts = static_cast<std::int64_t>(result.counts.events / events_of_probe);
    const auto& operations = result.measured->operations;
    const Time first = operations.empty() ? Time{} : operations.front().due;
    if (parts > 1) scenario.until = first + (result.facts.end - first) / parts;
    return scenario;
  }

  /// If it returns a result, `with_defaults_` has one too.
  std::optional<LatencyProbe> probe(const ParameterValues& values) {
    if (!with_defaults_ && !std::exchange(has_tried_defaults_, true)) with_defaults_ = prober_.run({});
    return with_defaults_ ? prober_.run(values) : std::nullopt;
  }

  /// Another time gives another run, in which a latency may be shorter by chance. So it must gain half.
  std::optional<LatencyGain> gain_of_times(const std::optional<LatencyProbe>& other) const {
    return other ? gain_text(with_defaults_->waits, other->waits, 0.5) : std::nullopt;
  }

  /// First changes all times of an algorithm together, because they may depend on each other, and because one run then
  /// mostly shows that none matters. Then it looks for a single time of at most `longest` that is enough.
  void try_scaled(const std::map<std::string, Duration>& times, Duration longest, Duration (*scaled)(Duration)) {
    if (std::ranges::none_of(times, [&](const auto& named) { return named.second <= longest; })) return;
    ParameterValues values;
    std::vector<std::string> defaults, others;
    for (const auto& [name, time] : times) {
      values[name] = json::encode(scaled(time));
      defaults.push_back(name + " = " + json::to_text(time));
      others.push_back(json::to_text(scaled(time)));
    }
    const auto together = probe(values);
    const auto gain = gain_of_times(together);
    if (together && !gain) return;
    for (const auto& [name, time] : times) {
      if (time > longest) continue;
      const auto alone = times.size() == 1 ? gain : gain_of_times(probe({{name, values[name]}}));
      if (!alone) continue;
      sentences.push_back(
          "the default " + name + " = " + json::to_text(time) +
          (alone->is_about_missing ? " leaves requests without a response. With " : " dominates the latency. With ") +
          json::to_text(scaled(time)) + ", " + alone->text + when_);
      return;
    }
    if (gain)
      sentences.push_back(
          "the defaults " + enumerate(defaults) +
          (gain->is_about_missing ? " leave requests without a response. With " : " dominate the latency. With ") +
          enumerate(others) + ", " + gain->text + when_);
  }

  LatencyProber prober_;
  const Waits of_whole_;
  std::optional<LatencyProbe> with_defaults_;  // of the part of the run that is compared
  bool has_tried_defaults_ = false;
  std::string when_;
};

}  // namespace

std::vector<std::string> find_costly_defaults(const Scenario& scenario, const Deployment& deployment,
                                              const RunResult& result, const std::atomic<bool>* stop) {
  const bool is_complete = result.ended == EndReason::Until || result.ended == EndReason::Quiescent;
  if (!is_complete || !scenario.schedule.empty()) return {};
  std::map<std::string_view, UnsetParameters> by_algorithm;
  for (const auto& stack : deployment.stacks()) {
    for (const auto& [name, layer] : stack->layers()) {
      // A program is too slow for further runs, and a native one may have effects outside of them.
      if (layer.algorithm->runs_program) return {};
      by_algorithm.emplace(name, unset_parameters(layer));
    }
  }
  CostlyDefaults search(scenario, result, stop);
  const Storage& storage = scenario.storage;
  if (result.counts.stores > 0 && (storage.write != Storage{}.write || storage.flush != Storage{}.flush))
    for (const auto& [_, unset] : by_algorithm)
      for (const auto& [name, parameter] : unset.numbers) search.try_number(name, *parameter);
  for (const auto& [_, unset] : by_algorithm) search.try_times(unset.times);
  return std::move(search.sentences);
}

}  // namespace faultline
