#include "tools/regression/nearby_runs.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "faults/workers/real_trial.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/words.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/write.hpp"
#include "tools/machines/machine_programs.hpp"
#include "tools/regression/regression.hpp"

namespace faultline::tools {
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
  for (const char* key : {"until", "faults"}) compare("", before, after, key);
  const auto written = std::get<json_text::Document>(json_text::parse(saved.text));
  for (const MachineGroup& group : varied.machines) {
    const std::string prefix = written.root().find("machines") ? "machines." + group.name + "." : "protocol.";
    for (const char* key : {"stalls", "upgrade", "requests", "mix"})
      compare(prefix, before.at("machines").at(group.name), after.at("machines").at(group.name), key);
  }
  return sets;
}

void check_nearby_result(const Scenario& scenario, RunResult result, NearbyRun& run) {
  judge_up_to_until(scenario, result);
  run.why = enumerate(result.surprises);
  run.missed_all_faults = !result.faults.empty() && std::ranges::none_of(result.faults, &FaultReport::began);
  run.violates_saved_property = std::ranges::any_of(result.findings, [&](const Finding& f) {
    return f.verdict == Verdict::Violated && is_named_as_violated(scenario.expect, f);
  });
  if (result.verdict == Verdict::Violated) run.outcome = NearbyRun::Outcome::Violated;
  else if (has_excused_violation(result)) run.outcome = NearbyRun::Outcome::Excused;
  else if (result.ended == EndReason::Limit) run.why = "the run has too many events";
  else if (result.expected) run.outcome = NearbyRun::Outcome::Held;
}

/// The run is loaded from the same options that the user is shown, so that they are certain to reproduce it.
NearbyRun execute_variation(const Loaded& saved, const Scenario& varied) {
  NearbyRun run{.seed = varied.seed, .sets = sets_for_variation(saved, varied), .until = varied.until};
  const auto read = load_text(saved.text, saved.file, run.sets);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    run.why = problems->front().message;
    return run;
  }
  ScenarioRunOptions options;
  options.seed = run.seed;
  options.most_events = TrialOptions{}.most_events;
  try {
    const Loaded& loaded = std::get<Loaded>(read);
    check_nearby_result(loaded.scenario, run_scenario(loaded, options), run);
  } catch (const MachineCannotStart& error) {
    run.why = error.what();
  }
  return run;
}

NearbyRun nearby_run_in(const Answer& answer) {
  if (answer.how != Answer::How::Done) return {.why = open_result_of(answer).text};
  return codec::decode<NearbyRun>(answer.text).value();
}

}  // namespace

bool has_excused_violation(const RunResult& result) {
  return std::ranges::count(result.findings, Reason::Gap, &Finding::reason) > 0;
}

void run_nearby(const Loaded& saved, const NearbyRuns& runs, unsigned jobs, const std::function<bool()>& goes_on) {
  if (runs.count == 0 || !goes_on()) return;
  const auto work = [&](std::string_view task) {
    return codec::encode(execute_variation(saved, runs.make(codec::decode<std::uint64_t>(task).value())));
  };
  const LeftoversOfMachines leftovers;
  Workers workers(static_cast<unsigned>(std::min<std::uint64_t>(jobs, runs.count)), work, limits_for_real_programs());
  std::map<std::uint64_t, NearbyRun> waiting;  // for an earlier run
  for (std::uint64_t given = 0, taken = 0; taken < runs.count && goes_on();) {
    for (; given < runs.count && given - taken - waiting.size() < jobs; ++given)
      workers.give(given, codec::encode(given));
    for (const Answer& answer : workers.wait(std::chrono::milliseconds(100)))
      waiting.emplace(answer.id, nearby_run_in(answer));
    for (; waiting.contains(taken); ++taken)
      if (!runs.take(waiting.extract(taken).mapped())) return;
  }
}

}  // namespace faultline::tools
