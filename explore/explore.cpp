#include "explore/explore.hpp"

#include "check/expected.hpp"
#include "check/judge.hpp"
#include "check/judged_run.hpp"
#include "explore/adversary.hpp"
#include "explore/counterexample.hpp"
#include "explore/decision_chance.hpp"
#include "explore/fair_cycles.hpp"
#include "explore/near_run.hpp"
#include "explore/system_states.hpp"
#include "sim/scenario/deploy.hpp"

namespace faultline {
namespace {

/// The scenario, with links that send each message once if that is enough.
Scenario with_simple_links(Scenario s, const FaultBudget& faults) {
  constexpr const char* port = "PerfectLink";
  if (faults.losses > 0 || faults.duplicates > 0 || s.protocol.uses.contains(port)) return s;
  const std::shared_ptr<const Stack> stack = deploy(s).main();
  for (const auto& [_, layer] : stack->layers())
    for (const PartInfo& part : layer.algorithm->parts)
      if (part.port->name == port) s.protocol.uses[port] = "DirectLink";
  return s;
}

void check_faults(const FaultBudget& f) {
  for (std::uint32_t n : {f.crashes, f.restarts, f.losses, f.duplicates})
    if (n > FaultBudget::most) throw std::invalid_argument("at most 255 faults of each kind can be explored");
}

Deployment deploy_for_search(const Scenario& s) {
  Deployment deployment = deploy(s);
  if (deployment.has_liars()) throw std::invalid_argument("explore cannot let processes lie; `faultline fuzz` can");
  for (const auto& [_, layer] : deployment.main()->layers()) {
    const About& about = layer.algorithm->about;
    if (about.model == Model::FailArbitrary && has(about.needs, Needs::Synchrony))
      throw std::invalid_argument(std::string(layer.algorithm->name) +
                                  " needs clocks that agree, and explore has no common time");
  }
  if (!deployment.is_uniform())
    throw std::invalid_argument("explore needs the same protocol at all processes, without remote clients");
  return deployment;
}

/// Fills in the events and the scenario for the way to the violation.
void show_way(Exploration& e, const Scenario& s, SystemStates& states) {
  Counterexample way(s);
  for (std::size_t i = 1; i < e.path.size(); ++i) way.add(states.event_between(e.path[i - 1], e.path[i]), states);
  e.events = way.events();
  e.scenario = way.scenario();
  e.scenario->expect = expect_violation(deploy(s), {}, e.violation->check);
}

/// The scenario, which expects the verdict that its run has.
Scenario with_own_verdict(Scenario s) {
  s.expect = {.verdict = verdict(judged_run(s, deploy(s)).findings), .properties = {}};
  return s;
}

void judge_endless_runs(Exploration& e, const Scenario& s, SystemStates& states, std::uint64_t most_memory) {
  constexpr std::size_t times = 10, most_events = 2'000;
  const Needs needs = needs_of(deploy(s).main()->root());
  if (has(needs, Needs::Gst)) return void(e.endless_runs = EndlessRuns::NeedTime);
  FairCycles cycles(states, most_memory);
  if (!cycles.build()) return void(e.endless_runs = EndlessRuns::NeedMemory);
  e.endless_runs = EndlessRuns::Judged;
  const std::optional<EndlessRun> run = cycles.find();
  if (!run) return;
  e.violation = run->violation;
  e.repeats_from = run->way.size() - 1;
  e.path = run->way;
  e.path.insert(e.path.end(), run->cycle.begin() + 1, run->cycle.end());
  Counterexample way(s);
  for (std::size_t i = 1; i < e.path.size(); ++i) way.add(states.event_between(e.path[i - 1], e.path[i]), states);
  e.events = way.events();
  for (std::size_t n = 1; n < times && way.events().size() < most_events; ++n)
    for (std::size_t i = 1; i < run->cycle.size(); ++i)
      way.add(states.event_between(run->cycle[i - 1], run->cycle[i]), states);
  e.scenario = with_own_verdict(way.scenario());
}

/// The path of the result has only what SystemStates knows.
SearchResult search_near_run(const Scenario& s, const Deployment& deployment, SystemStates& states,
                             const ExploreOptions& options) {
  NearRun near(states, events_of_run(s, deployment), *options.most_changes);
  SearchResult result = search(near, options);
  for (std::string& state : result.path) state = NearRun::system_state(state);
  return result;
}

Exploration explore_once(const Scenario& scenario, const ExploreOptions& options) {
  const Scenario s = options.most_changes ? scenario : with_simple_links(scenario, options.faults);
  const Deployment deployment = deploy_for_search(s);
  check_faults(options.faults);
  SystemStates states(s, deployment, options);
  Exploration result{options.most_changes ? search_near_run(s, deployment, states, options) : search(states, options)};
  result.is_synchronous = states.is_synchronous();
  result.symmetries = states.symmetries();
  if (!result.path.empty()) {
    result.violation = states.violation();
    result.path = states.real_run(result.path);
    show_way(result, s, states);
  } else if (result.is_complete() && !options.most_changes) {
    judge_endless_runs(result, s, states, options.most_memory);
  }
  result.judged = states.histories().judged();
  return result;
}

}  // namespace

FaultBudget tolerated_faults(const Stack& stack, std::uint32_t processes) {
  const bool tolerates_crashes = stack.root().algorithm->about.tolerates.at(processes).value_or(0) > 0;
  return {.crashes = tolerates_crashes, .restarts = tolerates_crashes && may_recover(stack.root())};
}

Exploration explore(const Scenario& scenario, const ExploreOptions& options) {
  try {
    return explore_once(scenario, options);
  } catch (NotSymmetric) {
    ExploreOptions without = options;
    without.use_symmetry = false;
    return explore_once(scenario, without);
  }
}
std::optional<double> chance_to_decide(const Scenario& scenario, std::uint32_t rounds,
                                       const std::function<bool(std::uint64_t)>& go_on) {
  const Scenario s = with_simple_links(scenario, {});
  SystemStates states(s, deploy_for_search(s), {});
  return DecisionChance(states, rounds).calculate(go_on);
}

std::optional<Prevention> prevent(const Scenario& scenario, const std::string& property, bool has_luck,
                                  const std::function<bool(std::uint64_t)>& go_on) {
  ExploreOptions options;
  options.has_luck = has_luck;
  options.use_symmetry = false;
  const Scenario s = with_simple_links(scenario, options.faults);
  const Deployment deployment = deploy_for_search(s);
  SystemStates states(s, deployment, options);
  const auto run = prevent(states, {.property = property, .go_on = go_on});
  if (!run) return {};
  Prevention result;
  Counterexample way(s);
  for (std::size_t i = 1; i < run->states.size(); ++i)
    way.add(states.event_between(run->states[i - 1], run->states[i]), states);
  result.events = way.events();
  result.stages = run->stages;
  if (run->returned) result.returned = {run->returned->earlier, run->returned->stage, run->returned->growth};
  result.scenario = with_own_verdict(way.scenario());
  return result;
}

}  // namespace faultline
