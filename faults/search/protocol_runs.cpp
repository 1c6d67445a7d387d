#include "faults/search/protocol_runs.hpp"

#include "faults/coverage.hpp"
#include "faults/generate/generate.hpp"
#include "faults/plan/stack_plan.hpp"
#include "faults/search/aimed_scenario.hpp"
#include "sim/process/invariants.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {

static Scenario generate_with_faults(const FuzzTarget& target, const Recipe& recipe) {
  const std::optional<Scenario>& given = target.scenario;
  GenerateOptions options{.custom = target.custom, .swarm = !recipe.priorities, .priorities = recipe.priorities};
  options.parameters = target.parameters;
  if (target.outside) {
    const auto stack = Stack::make({given ? given->protocol.algorithm : std::string(target.algorithm->name),
                                    given ? given->protocol.uses : std::map<std::string, std::string>{},
                                    {}});
    const auto breakable = assumptions_of(stack->root());
    if (!breakable.empty()) options.without = breakable[recipe.seed % breakable.size()];
  }
  if (recipe.aimed) return aimed_scenario(target, recipe, options);
  Scenario scenario = given ? with_random_faults(*given, recipe.seed, options)
                            : random_scenario(*target.algorithm, recipe.seed, options);
  for (const std::uint64_t change : recipe.changes) scenario = changed_a_little(scenario, change, options);
  return scenario;
}

Scenario generate_protocol_run(const FuzzTarget& target, const Recipe& recipe) {
  Scenario scenario = generate_with_faults(target, recipe);
  if (target.invariants) scenario.protocol.invariants = target.invariants;
  return scenario;
}

/// Generated faults can overlap the scenario's own crashes, or prolong a recovery until the next one. A run that
/// exceeds the fault bound in that way is no failure of the target.
static Trial try_generated(const FuzzTarget& target, const Scenario& scenario, const TrialOptions& options) {
  Trial trial = try_scenario(scenario, options);
  const bool is_wanted =
      target.outside || target.custom || (target.scenario && target.scenario->faults == scenario.faults);
  if (!is_wanted) std::erase_if(trial.failures, is_beyond_fault_bound);
  return trial;
}

/// A storm ends too soon for liveness.
static ObservedRun observe_storm(const FuzzTarget& target, const PlannedRun& planned, const Scenario& scenario,
                                 TrialOptions options) {
  StateSurveyor surveyor(planned.recipe.aimed->aims.back().moment.at, planned.noisy_fields);
  options.sink = &surveyor;
  options.liveness = false;
  Trial trial = try_generated(target, scenario, options);
  return {std::move(trial), {.states = surveyor.take()}};
}

ObservedRun observe_protocol_run(const FuzzTarget& target, const PlannedRun& planned, const Scenario& scenario,
                                 TrialOptions options) {
  if (is_storm(planned.recipe)) return observe_storm(target, planned, scenario, std::move(options));
  const auto attach = [&](auto& probe) {
    options.sink = &probe;
    options.after_event = [&probe](const Simulator& run) { probe.see_state(run); };
  };
  Coverage coverage;
  std::optional<Surveyor> surveyor;
  if (planned.guidance == Guidance::Coverage) attach(coverage);
  std::optional<Deployment> deployment;
  if (planned.guidance == Guidance::Moments)
    attach(surveyor.emplace(*deployment.emplace(deploy(scenario)).main(), scenario.processes.count,
                            planned.sampling_seed()));
  options.liveness = target.scenario || !is_brief(scenario);

  Trial trial = try_generated(target, scenario, options);
  // A broken assumption may break the lower layers, which is no failure of the target.
  if (target.outside) std::erase_if(trial.failures, [](const Failure& failure) { return !failure.module.empty(); });
  RunSurvey survey = surveyor ? surveyor->take() : RunSurvey{};
  const RunMoment end{.steps = static_cast<std::uint32_t>(trial.counts.events)};  // so that short runs are preferred
  for (const std::uint32_t feature : coverage.features()) survey.sightings.push_back({Aspect::Step, feature, end});
  survey.has_stalled = trial.has_stalled && options.liveness && trial.failures.empty() && can_insist(target, scenario);
  RunFeedback feedback{std::move(survey)};
  if (surveyor && !target.outside && !feedback.survey.has_program) {
    const CustomModel model = patterns::fault_model_of(deployment->main()->root(), {.custom = target.custom});
    feedback.allows_storms = model.late || model.lost;
    feedback.has_invariants = has_invariants_to_check(*deployment);
  }
  return {std::move(trial), std::move(feedback)};
}

}  // namespace faultline
