#include "faults/machines/runs.hpp"

#include "faults/machines/activity.hpp"
#include "faults/machines/stalls.hpp"

namespace faultline {

Scenario generate_machine_run(const FuzzTarget& target, const Recipe& recipe) {
  const MachinePlanOptions options{recipe.activity.value_or(MachineActivity{}), target.custom, target.outside};
  Scenario scenario = *target.scenario;
  scenario.seed = recipe.seed;
  if (!recipe.aimed) return recipe.activity ? with_machine_faults(scenario, recipe.seed, options) : scenario;
  for (const FaultAim& aim : recipe.aimed->aims)
    scenario = aim.moment.process == nobody ? with_machine_faults(scenario, recipe.seed, options)
                                            : with_fault_at(scenario, aim, options);
  return scenario;
}

ObservedRun observe_machine_run(const FuzzTarget& target, const PlannedRun& planned, const Scenario& scenario,
                                TrialOptions options) {
  MachineActivityWatch watch(scenario, planned.sampling_seed());
  options.sink = &watch;
  options.plan = true;
  Trial trial = try_scenario(scenario, options);
  if (scenario.machines != target.scenario->machines) {  // stalls are a key of a group, and not in the fault list
    trial.tried.plan.push_back({tried_kind_of_stalls, watch.has_thread_stalled()});
    trial.servers.were_hit = trial.servers.were_hit || watch.has_thread_stalled();
  }
  RunFeedback feedback{.activity = watch.sample()};
  feedback.survey.sightings = watch.take_sightings();
  return {std::move(trial), std::move(feedback)};
}

}  // namespace faultline
