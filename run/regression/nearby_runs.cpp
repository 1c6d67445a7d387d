#include "run/regression/nearby_runs.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "faults/snapshots/cache.hpp"
#include "faults/workers/real_trial.hpp"
#include "run/regression/regression.hpp"
#include "run/regression/saved_findings.hpp"
#include "run/regression/target_of.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/words.hpp"
#include "sim/engine/divergence.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

std::vector<std::string> sets_for_variation(const Loaded& saved, const Scenario& varied) {
  using Json = nlohmann::ordered_json;
  const Json before = Json::parse(to_json(saved.scenario)), after = Json::parse(to_json(varied));
  std::vector<std::string> sets;
  const auto compare = [&](const std::string& prefix, const Json& old, const Json& now, const char* key) {
    const Json value = now.value(key, Json());
    if (value == old.value(key, Json())) return;
    sets.push_back(prefix + key + "=" + (value.is_string() ? value.get<std::string>() : value.dump()));
  };
  for (const char* key : {"until", "network", "workload", "faults", "reseed"}) compare("", before, after, key);
  if (saved.scenario.finish_from && !varied.finish_from)  // --set cannot remove a key, but at the end it has no effect
    sets.push_back("finish_from=" + after.at("until").get<std::string>());
  const auto written = std::get<json_text::Document>(json_text::parse(saved.text));
  for (const MachineGroup& group : varied.machines) {
    const std::string prefix = written.root().find("machines") ? "machines." + group.name + "." : "protocol.";
    for (const char* key : {"stalls", "upgrade", "requests", "mix"})
      compare(prefix, before.at("machines").at(group.name), after.at("machines").at(group.name), key);
  }
  return sets;
}

NearbyRun::Outcome outcome_without_violation(const Scenario& scenario, const RunResult& result) {
  using enum NearbyRun::Outcome;
  if (has_excused_violation(result)) return Excused;
  if (result.expected) return Held;
  const auto is_open = [&](const Finding& f) {
    return is_named_as_violated(scenario.expect, f) && leaves_open(scenario.expect, f);
  };
  if (std::ranges::any_of(result.findings, is_open)) return Open;
  return has_saved_property_held(scenario.expect, result.findings) ? Stalled : Inconclusive;
}

NearbyRun check_nearby_result(const Loaded& loaded, RunResult result) {
  const Scenario& scenario = loaded.scenario;
  judge_up_to_until(scenario, result);
  NearbyRun run{.why = enumerate(result.surprises)};
  run.missed_all_faults = !result.faults.empty() && std::ranges::none_of(result.faults, &FaultReport::began);
  run.lacks_synchrony = lacks_needed_synchrony(loaded, result);
  if (result.ended == EndReason::Limit) run.cut_at = result.facts.end;
  run.violates_saved_property = std::ranges::any_of(result.findings, [&](const Finding& f) {
    return f.verdict == Verdict::Violated &&
           (scenario.expect.properties.empty() || is_named_as_violated(scenario.expect, f));
  });
  const Finding* violation = find_violation(scenario, result);
  if (violation == nullptr) run.outcome = outcome_without_violation(scenario, result);
  else if (!may_be_of_schedule(scenario, *violation)) run.outcome = NearbyRun::Outcome::Violated;
  else return {NearbyRun::Outcome::Aborted, why_schedule_is_suspect(*violation)};
  return run;
}

Scenario variation_for(const NearbyRuns& runs, std::string_view task) {
  return runs.make(codec::decode<std::uint64_t>(task).value());
}

/// The run is loaded from the same options that the user is shown, so that they are certain to reproduce it.
std::variant<Loaded, std::vector<Problem>> load_variation(const Loaded& saved, const Scenario& varied) {
  auto read = load_text(saved.text, saved.file, sets_for_variation(saved, varied));
  if (auto* loaded = std::get_if<Loaded>(&read)) loaded->scenario.seed = varied.seed;
  return read;
}

/// A run leaves a snapshot for the next one, unless the scenario has limits, whose measurement cannot be amended.
snapshots::PreparedRun prepare_variation(const Loaded& saved, const NearbyRuns& runs, std::string_view task) {
  const std::uint64_t number = codec::decode<std::uint64_t>(task).value();
  const Scenario varied = runs.make(number);
  const auto read = load_variation(saved, varied);
  if (!std::holds_alternative<Loaded>(read)) return {};
  snapshots::PreparedRun run{std::get<Loaded>(read).scenario};
  if (number + 1 < runs.count && varied.expect.limits.empty() && describe_target(varied).can_branch)
    run.branch_points = {divergence_time(varied, runs.make(number + 1))};
  return run;
}

NearbyRun execute_variation(const Loaded& saved, const NearbyRuns& runs, const snapshots::ActiveRun& active) {
  ScenarioRunOptions options;
  options.seed = active.scenario.seed;
  options.most_events = runs.most_events;
  options.between_events = active.between_events;
  options.amendable = &active.scenario;
  const auto read = load_variation(saved, variation_for(runs, active.task));
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read))
    return {NearbyRun::Outcome::Invalid, problems->front().message};
  try {
    return check_nearby_result(std::get<Loaded>(read), run_scenario(std::get<Loaded>(read), options));
  } catch (const MachineCannotStart& error) {
    return {.why = error.what()};
  }
}

bool is_violated_nearby_run(const std::string& result) {
  return codec::decode<NearbyRun>(result).value().outcome == NearbyRun::Outcome::Violated;
}

/// If the tested code runs in the worker itself, the worker's end may be its bug.
NearbyRun nearby_run_in(const Answer& answer, const TargetDescription& target) {
  if (answer.how == Answer::How::Done) return codec::decode<NearbyRun>(answer.text).value();
  if (target.uses_host_processes) return {.why = open_result_of(answer).text};
  if (answer.how == Answer::How::Died) return {NearbyRun::Outcome::Violated, "FAILURE is violated", true};
  return {NearbyRun::Outcome::Aborted, "a run did not finish: " + answer.text};
}

NearbyRun with_settings_of(const Scenario& varied, const Loaded& saved, NearbyRun run) {
  run.seed = varied.seed;
  run.until = varied.until;
  if (run.outcome != NearbyRun::Outcome::Held) run.sets = sets_for_variation(saved, varied);
  return run;
}

}  // namespace

void run_nearby(const Loaded& saved, const NearbyRuns& runs, unsigned jobs, std::uint64_t snapshot_memory,
                const std::function<bool()>& goes_on) {
  if (runs.count == 0 || !goes_on()) return;
  const TargetDescription& target = target_of(saved.scenario);
  snapshots::Cache cache(
      {[&](std::string_view task) { return prepare_variation(saved, runs, task); },
       [&](snapshots::ActiveRun& run) { return codec::encode(execute_variation(saved, runs, run)); }},
      target.can_branch ? snapshot_memory : 0);
  const auto work = [&](std::string_view task) {
    std::string result = cache.run(task, is_violated_nearby_run);
    if (cache.take_usage().mismatches > 0)
      throw std::logic_error(
          "a run from a snapshot differed from the same run from the start; use --snapshot-memory 0");
    return result;
  };
  const auto leftovers = system_of(saved.scenario).guard_workers();
  Workers workers(static_cast<unsigned>(std::min<std::uint64_t>(jobs, runs.count)), work, limits_for_real_programs());
  std::map<std::uint64_t, NearbyRun> waiting;  // for an earlier run
  for (std::uint64_t given = 0, taken = 0; taken < runs.count && goes_on();) {
    for (; given < runs.count && given - taken - waiting.size() < jobs; ++given)
      workers.give(given, codec::encode(given));
    for (const Answer& answer : workers.wait(std::chrono::milliseconds(100)))
      waiting.emplace(answer.id, nearby_run_in(answer, target));
    for (; waiting.contains(taken); ++taken)
      if (!runs.take(with_settings_of(runs.make(taken), saved, waiting.extract(taken).mapped()))) return;
  }
}

}  // namespace faultline
