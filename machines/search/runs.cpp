#include "machines/search/runs.hpp"

#include "faults/summary/stalls.hpp"
#include "machines/search/activity.hpp"
#include "machines/search/call_faults.hpp"
#include "machines/search/plan.hpp"
#include "machines/search/random_faults.hpp"
#include "machines/search/syscall_faults.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

/// Samples the work of a run, at most once per simulated millisecond.
class WorkMeter {
 public:
  void see(const Simulator& run) {
    if (run.now() - samples_.back().at < std::chrono::milliseconds(1)) return;
    samples_.push_back({run.now(), run.counts().events + run.equipment().work()});
  }
  std::uint64_t until(Time at) const {
    return std::prev(std::ranges::upper_bound(samples_, at, {}, &Sample::at))->work;
  }
  std::uint64_t since(Time at) const { return samples_.back().work - until(at); }

 private:
  struct Sample {
    Time at;
    std::uint64_t work;
  };
  std::vector<Sample> samples_{{Time{}, 0}};
};

Time first_random_fault(const Scenario& run, const Scenario& given) {
  Time first = Time::max();
  for (const Fault& fault : std::span(run.faults).subspan(given.faults.size())) first = std::min(first, fault.at);
  for (std::size_t i = 0; i < run.machines.size(); ++i)
    if (run.machines[i].stalls != given.machines[i].stalls) first = std::min(first, run.machines[i].stalls.from);
  return first;
}

Time last_branch_point(const Scenario& run, const Scenario& given) {
  Time last{};
  for (const ScenarioReseed& reseed : run.reseeds)
    if (!std::ranges::contains(given.reseeds, reseed)) last = reseed.at;
  return last;
}

/// Relies on the run without random faults, because a restart may write files that the service does not.
bool restart_hides_races(const FuzzTarget& target, const MachineActivity& activity) {
  const auto is_server = [](const PlacedMachine& machine) { return !machine.group->is_client; };
  const auto stores_data = [](const KindOfMoment& kind) {
    return !kind.needs_fault && (is_file_change(kind.event) || kind.event == TriggerEvent::Syncs);
  };
  return std::ranges::count_if(placed_machines(*target.scenario), is_server) == 1 && !activity.answers.empty() &&
         std::ranges::none_of(activity.kinds, stores_data) &&
         std::ranges::contains(kinds_of_machine_faults(*target.scenario, target.custom), name_of_stalls);
}

/// The sites from `first` on. The calls of the first run are tried on every trunk, and all others where they were seen.
std::vector<FoundSite> found_sites(const patterns::MachinePlan& plan, const MachineActivityWatch& watch,
                                   bool is_first_run, Time first, Time final_phase) {
  std::vector<FoundSite> sites = found_call_sites(plan);
  if (!is_first_run) std::erase_if(sites, [](const FoundSite& site) { return site.name.place != 0; });  // of the boot
  for (FoundSite& site : sites)
    if (!is_first_run) site.visits = {{.at = first}};
  for (const MachineGroup& group : plan.scenario.machines)
    for (const auto& [name, _] : group.actions)
      if (plan.has_kind(ActionFault::about.name))
        sites.push_back({{SiteName::Kind::Action, group.name, name}, {{"run", 0}}});
  for (auto& [name, seen] : watch.syscalls().between(first, final_phase)) {
    sites.push_back(as_found_site(plan, name, std::move(seen)));
    sites.back().alternatives =
        std::ranges::find(plan.scenario.machines, name.group, &MachineGroup::name)->used_alternatives;
  }
  return sites;
}

bool has_hit_site(const Recipe& recipe, const Scenario& scenario, const TriedByRun& tried) {
  if (!recipe.aimed || recipe.aimed->aims.empty()) return false;
  const std::optional<SitePair>& pair = recipe.aimed->aims.back().pair;
  for (std::size_t line = 0; pair && pair->visit && line < std::min(scenario.faults.size(), tried.plan.size());
       ++line) {
    const Fault& fault = scenario.faults[line];
    const bool is_of_pair = fault.when && fault.when->text == pair->site.pattern &&
                            fault.at > pair->visit->at - std::chrono::milliseconds(1);
    if (is_of_pair && tried.plan[line].had_effect) return true;
  }
  return false;
}

/// Keeps only the features at which another episode can begin, and that the run has not inherited from its parent.
RunFeedback feedback_of_machines(const FuzzTarget& target, const Recipe& recipe, Scenario scenario, const Trial& trial,
                                 MachineActivityWatch& watch, const WorkMeter& meter) {
  const Scenario& given = *target.scenario;
  const MachinePlanOptions options{watch.sample(), target.custom};
  const Time branch = last_branch_point(scenario, given);
  patterns::MachinePlan plan(scenario, scenario.seed, options);
  if (branch > Time{}) plan.set_boot_end(recipe.aimed->aims.back().scale.ready);
  const bool has_passed = trial.failures.empty() && !trial.open && !trial.why_idle;
  RunFeedback feedback{.activity = options.activity,
                       .branch = {.ready = plan.ready,
                                  .can_be_trunk = has_passed && plan.ready < first_random_fault(scenario, given),
                                  .boot_work = meter.until(plan.ready),
                                  .own_work = meter.since(scenario.seed == recipe.seed ? branch : Time{}),
                                  .has_calls = can_combine_calls(plan),
                                  .has_hit_site = has_hit_site(recipe, scenario, trial.tried)}};
  const Time first = std::max(branch, plan.ready);
  const Time last = std::min(*plan.deadline - plan.tenth() / 2, trial.final_phase);
  feedback.survey.sightings = watch.take_sightings();
  std::erase_if(feedback.survey.sightings,
                [&](const Sighting& seen) { return seen.moment.at < first || seen.moment.at >= last; });
  // The branches of a failing run would fail in the same way, and a campaign outside the model tests only bad disks.
  const bool is_first_run = !recipe.activity;
  if (is_first_run || trial.failures.empty())
    feedback.sites = found_sites(plan, watch, is_first_run, first, target.outside ? first : trial.final_phase);
  feedback.branch.has_call_sites =
      std::ranges::contains(feedback.sites, SiteName::Kind::Call, [](const FoundSite& site) { return site.name.kind; });
  return feedback;
}

/// The pair of the systematic search counts as a whole, and the faults of a combination one by one.
TriedCalls tried_calls(const Scenario& run, const Scenario& given, const TriedByRun& tried, const Recipe& recipe,
                       const RunFeedback& feedback) {
  TriedCalls calls{.longest_lease = feedback.activity->longest_lease};
  for (const KindOfCall& kind : feedback.activity->calls)
    if (kind.name.pattern.empty()) calls.faults.try_emplace(kind.name);
  for (const FoundSite& site : feedback.sites)
    for (const FoundSite::Fault& fault : site.faults)
      if (const auto pair = as_call_fault({site.name, fault.name}); site.name.kind == SiteName::Kind::Call)
        calls.faults[pair.call].try_emplace(static_cast<std::uint8_t>(pair.action));
  for (const MachineGroup& group : run.machines)
    for (const auto& [name, _] : group.alternatives)
      calls.alternatives[name] |= std::ranges::contains(group.used_alternatives, name) ? 1U : 0U;
  const auto aimed = recipe.aimed && !recipe.aimed->aims.empty() ? recipe.aimed->aims.back().pair : std::nullopt;
  if (aimed && aimed->site.kind != SiteName::Kind::Call) return calls;
  for (std::size_t line = given.faults.size(); line < std::min(run.faults.size(), tried.plan.size()); ++line) {
    const Fault& fault = run.faults[line];
    const auto pair = aimed ? as_call_fault(*aimed) : as_call_fault(fault, run);
    const bool is_own =
        aimed ? pair->call.pattern == (fault.when ? fault.when->text : "") : fault.at >= last_branch_point(run, given);
    if (!pair || !is_own || !tried.plan[line].had_effect) continue;
    std::uint64_t& count = calls.faults[pair->call][static_cast<std::uint8_t>(pair->action)];
    count = aimed ? 1 : count + 1;
    if (std::holds_alternative<PauseFault>(fault.what))
      calls.longest_pause = std::max(calls.longest_pause, fault.lasts.value_or(Duration{}));
  }
  return calls;
}

}  // namespace

/// A run that resumes from a snapshot inherits the watch and the meter of another run with the same prefix. So their
/// state must depend on nothing but that prefix.
ObservedRun observe_machine_run(const FuzzTarget& target, const PlannedRun& planned, const Scenario& scenario,
                                TrialOptions options) {
  MachineActivityWatch watch(scenario, scenario.seed);
  WorkMeter meter;
  std::size_t client_groups = 0;
  options.sink = &watch;
  options.plan = true;
  options.after_event = [&, next = options.after_event](const Simulator& run) {
    meter.see(run);
    // The first branch point will follow the start of a client group, so a snapshot there saves a second boot.
    const std::size_t started = watch.count_started_client_groups();
    const bool has_group_started = std::exchange(client_groups, started) < started;
    if (has_group_started && !planned.recipe.activity && options.suggest_snapshot) options.suggest_snapshot();
    if (next) next(run);
  };
  Trial trial = try_scenario(scenario, options);
  if (has_stalls(scenario))  // they are a key of a group, and not in the fault list
    trial.tried.plan.push_back({tried_kind_of_stalls, watch.has_thread_stalled()});
  if (scenario.machines != target.scenario->machines && watch.has_thread_stalled()) trial.servers.were_hit = true;
  RunFeedback feedback = feedback_of_machines(target, planned.recipe, scenario, trial, watch, meter);
  trial.tried.calls = tried_calls(scenario, *target.scenario, trial.tried, planned.recipe, feedback);
  trial.tried.calls.operator_actions = watch.operator_actions();
  feedback.restart_hides_races = planned.recipe.activity && restart_hides_races(target, *planned.recipe.activity);
  return {std::move(trial), std::move(feedback)};
}

}  // namespace faultline
