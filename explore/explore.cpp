#include "explore/explore.hpp"

#include <filesystem>

#include "check/judge/expected.hpp"
#include "check/judge/judge.hpp"
#include "check/judge/judged_run.hpp"
#include "check/judge/mark_findings.hpp"
#include "explore/adversary.hpp"
#include "explore/counterexample.hpp"
#include "explore/coverage.hpp"
#include "explore/decision_chance.hpp"
#include "explore/fair_cycles.hpp"
#include "explore/running_clocks.hpp"
#include "explore/system_states.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

void check_faults(const FaultBudget& f) {
  for (std::uint32_t n : {f.crashes, f.restarts, f.losses, f.duplicates, f.lies})
    if (n > FaultBudget::most) throw std::invalid_argument("at most 255 faults of each kind can be explored");
}

Deployment deploy_for_search(const Scenario& s) {
  Deployment deployment = deploy(s);
  for (std::uint32_t p = 0; p < s.processes.count; ++p)
    if (!deployment.takes_part(deployment.identity(ProcessId{p})))
      throw std::invalid_argument(
          "explore needs the same port at all processes, and no remote clients; --changes allows both");
  return deployment;
}

/// The scenario expects the violation if its run has it. A run may be inconclusive about liveness, because it has an
/// end, and because its messages take as long as the schedule needs.
void confirm(Exploration& e) {
  Scenario& s = *e.scenario;
  const JudgedRun run = judged_run(s, deploy(s));
  const auto same = std::ranges::find_if(run.findings, [&](const Finding& f) {
    return f.check == e.violation->check && f.mark == e.violation->mark && f.verdict == Verdict::Violated;
  });
  e.is_confirmed = same != run.findings.end();
  if (e.is_confirmed) e.violation->text = same->text;  // it has the times of this run
  s.expect = e.is_confirmed ? expect_violation(deploy(s), e.violation->module, e.violation->check)
                            : Expect{verdict(run.findings), {}};
}

/// The search tries two values of a huge random number, so it draws equal ones where no run does. Throws
/// NeedsNewNumbers unless the violation also happens with different ones.
void check_coincidence(const Counterexample& way, const Finding& violation, const ExploreOptions& options) {
  if (options.has_new_numbers) return;
  const std::optional<Scenario> s = way.without_coincidence();
  const auto is_same = [&](const Finding& f) {
    return f.check == violation.check && f.mark == violation.mark && f.verdict == Verdict::Violated;
  };
  if (s && std::ranges::none_of(judged_run(*s, deploy(*s)).findings, is_same)) throw NeedsNewNumbers{};
}

/// Notes what the runs of the scenario can do beyond a search that has found no violation.
void compare_with_runs(Exploration& e, const Scenario& s, const SystemStates& states, const ExploreOptions& options) {
  std::ranges::move(gaps_of(s, options, states), std::back_inserter(e.gaps));
  e.has_seeded_requests = has_seeded_requests(s);
  if (e.is_complete() && !states.has_reached_limit() && states.histories().is_never_served())
    e.no_progress = "no schedule serves a request";
  const std::optional<FailingRun> run = find_failing_run(s, options.runs);
  if (!run) return;
  if (!run->is_violation()) {
    if (e.no_progress.empty())
      e.no_progress = "in the run with seed " + std::to_string(run->scenario.seed) + ", " + run->finding.text;
    return;
  }
  e.violation = run->finding;
  e.scenario = run->scenario;
  e.scenario->expect = expect_violation(deploy(s), run->finding.module, run->finding.check);
  e.is_found_by_run = e.is_confirmed = true;
}

/// Makes a gap of the violation.
void excuse(Exploration& e, std::string why) {
  e.gaps.push_back({std::move(why)});
  e.violation.reset();
  e.path.clear();
  e.events.clear();
  e.repeats_from.reset();
  e.scenario.reset();
}

/// A schedule cannot say that time passes before a step. So no run confirms a violation that needs this, and the
/// clocks of all processes may not be able to show these times together. Makes a gap of such a violation.
bool excuse_if_late(Exploration& e, SystemStates& states) {
  if (!states.has_late_step(e.path)) return false;
  excuse(e, "The algorithm reads its clock. If much time passes between two events of a process, " +
                e.violation->check +
                " can be violated. The model checker cannot tell whether a run can take that long.");
  return true;
}

/// In the search a clock stands still between two timers. Makes a gap of a violation that may need this.
void excuse_if_clocks_stand(Exploration& e, const Scenario& file) {
  if (happens_with_running_clocks(*e.violation, *e.scenario, file)) return;
  excuse(e, e.violation->check +
                " is violated if clocks stand still between timeouts. With the scenario's clocks, the same events do "
                "not violate it. The model checker cannot tell whether others do.");
}

/// The scenario, which expects the verdict that its run has.
Scenario with_own_verdict(Scenario s) {
  s.expect = {.verdict = verdict(judged_run(s, deploy(s)).findings), .properties = {}};
  return s;
}

void judge_endless_runs(Exploration& e, const Scenario& s, SystemStates& states, const ExploreOptions& options) {
  constexpr std::size_t times = 10, most_events = 2'000;
  e.endless_runs = states.has_reached_limit() ? EndlessRuns::NeedBudget : EndlessRuns::Judged;
  if (!states.steps().may_repeat(!options.most_timers)) return;
  if (has(needs_of(deploy(s).main()->root()), Needs::Gst)) {
    e.endless_runs = EndlessRuns::NeedTime;
    return;
  }
  FairCycles cycles(states, options);
  if (!cycles.build()) {
    e.endless_runs = EndlessRuns::NeedMemory;
    if (options.go_on && !options.go_on(e)) e.end = SearchEnd::Asked;
    return;
  }
  const std::optional<EndlessRun> run = cycles.find();
  if (!run) return;
  e.violation = run->violation;
  e.path = run->way;
  e.path.insert(e.path.end(), run->cycle.begin() + 1, run->cycle.end());
  if (excuse_if_late(e, states)) return;
  std::vector<std::string> repeated = e.path;
  for (std::size_t n = 1; n < times && repeated.size() < most_events; ++n)
    repeated.insert(repeated.end(), run->cycle.begin() + 1, run->cycle.end());
  const Counterexample way(s, states, repeated, true);
  check_coincidence(Counterexample(s, states, e.path, true), *e.violation, options);
  e.repeats_from = way.events(run->way.size() - 1).size();
  e.events = way.events(e.path.size() - 1);
  e.scenario = way.scenario();
}

/// A large LocalGraph takes seconds. That is worth it only if a search without it does not end soon. If timers fire,
/// the graph rarely has an end, because they begin new terms and rounds.
bool needs_large_graph(const Scenario& s, const ExploreOptions& options) {
  if (!options.use_local_graph || GlobalStates(deploy(s), s.processes.count).is_needed()) return false;
  SystemStates states(s, deploy_for_search(s), options);
  const SearchOptions trial{
      .most_memory = options.most_memory, .most_states = 100'000, .most_depth = options.most_depth};
  return !states.has_local_graph() && search(states, trial).end == SearchEnd::States &&
         !states.steps().has_fired_timer();
}

Exploration explore_once(const Scenario& scenario, ExploreOptions options) {
  const Scenario s = with_simple_links(scenario, options.faults);
  check_faults(options.faults);
  constexpr std::uint64_t large_graph = 500'000'000;
  if (needs_large_graph(s, options))
    options.graph_memory = std::max(options.graph_memory, std::min(options.most_memory / 2, large_graph));
  SystemStates states(s, deploy_for_search(s), options);
  const bool takes_trusted_states = rests_on_trust(options);
  Exploration result{search(states, options)};
  result.rests_on_trust = takes_trusted_states;
  result.is_synchronous = states.is_synchronous();
  for (std::uint32_t p = 0; p < s.processes.count; ++p) result.requests += states.steps().count_requests(p);
  result.symmetries = states.symmetries();
  if (!result.path.empty()) {
    result.path = states.real_run(result.path);
    result.violation = states.violation_in(result.path.back());
    if (!excuse_if_late(result, states)) {
      const Counterexample way(s, states, result.path, result.violation->kind == PropertyKind::Liveness);
      check_coincidence(way, *result.violation, options);
      result.events = way.events();
      result.scenario = way.scenario();
    }
  } else if (result.is_complete()) {
    judge_endless_runs(result, s, states, options);
  }
  if (result.violation && states.steps().has_read_clock()) excuse_if_clocks_stand(result, scenario);
  if (result.violation) {
    confirm(result);
  } else if (result.is_complete() || result.end == SearchEnd::Wrong) {
    if (result.is_complete() && states.can_try_more()) throw NeedsMoreTries{};
    compare_with_runs(result, scenario, states, options);
  }
  result.judged = states.histories().judged();
  if (states.has_checked_invariants()) result.judged[std::string(check_of(MarkKind::Always))] = result.transitions;
  result.liveness = states.histories().liveness_properties();
  result.excused = states.histories().excused();
  if (result.is_complete() && !result.violation) result.undecided = states.histories().find_undecided();
  result.has_skipped_numbers = states.steps().has_skipped_numbers();
  result.has_reached_limit = states.has_reached_limit();
  result.has_new_numbers = options.has_new_numbers || states.steps().sampled().has_ids;
  result.has_random_time_outs = !states.steps().sampled().time_outs.empty();
  result.has_read_clock = states.steps().has_read_clock();
  result.has_shifted_timers = has_shifted_timers(scenario, states.steps());
  result.has_tried_more = options.tries_more;
  result.why_anew = options.why_anew;
  return result;
}

/// Calls `attempt(options)`, and again with weaker options if the algorithm needs them.
template <class Attempt> auto with_fitting_options(ExploreOptions options, const Attempt& attempt) {
  while (true) {
    try {
      return attempt(options);
    } catch (NotSymmetric) {
      options.use_symmetry = false;
    } catch (SavedWithoutGraph) {
      options.use_local_graph = options.use_symmetry = false;
    } catch (NeedsClocks) {
      options.keeps_clocks = true;
    } catch (NeedsNewNumbers) {
      options.has_new_numbers = true;
      options.use_local_graph = options.use_symmetry = false;  // a process that counts its numbers has no end of states
    } catch (NeedsMoreTries) {
      options.tries_more = true;
    } catch (const SavedIsWrong& saved) {
      options.begins_anew = true;
      options.why_anew = saved.why;
    }
  }
}

}  // namespace

Scenario with_simple_links(Scenario s, const FaultBudget& faults) {
  if (faults.losses > 0 || faults.duplicates > 0) return s;
  const std::shared_ptr<const Stack> stack = deploy(s).main();
  for (const auto& [_, layer] : stack->layers())
    for (const PartInfo& part : layer.algorithm->parts) {
      const std::string simple(part.port->traits.on_reliable_network);
      if (simple.empty() || !s.protocol.uses.emplace(part.port->name, simple).second) continue;
      const Algorithm* const named = catalog().algorithm(simple);
      if (!named || named->port->id != part.port->id)
        throw std::invalid_argument(std::string(part.port->name) + ": PortTraits::on_reliable_network names " + simple +
                                    ", which is not a known algorithm for this port");
    }
  return s;
}

FaultBudget tolerated_faults(const Scenario& s) {
  const Deployment deployment = deploy(s);
  const Layer& root = deployment.main()->root();
  const std::uint32_t members = deployment.members(s.processes.count);
  std::uint32_t liars = 0;
  for (std::uint32_t p = 0; p < members; ++p) liars += deployment.is_liar(ProcessId{p});
  const bool tolerates_crash = tolerated_by(root, members) > liars;
  const bool has_lies =
      std::ranges::any_of(s.faults, [](const Fault& f) { return std::holds_alternative<LieFault>(f.what); });
  return {.crashes = tolerates_crash,
          .restarts = tolerates_crash && may_recover(root),
          .lies = has_lies ? FaultBudget::most : 0};
}

Exploration explore(const Scenario& scenario, const ExploreOptions& options) {
  ExploreOptions first = options;
  first.why_anew = why_anew(options);
  if (!options.spared.empty()) first.use_symmetry = false;  // a spared process is not like the others
  const std::string old_search = options.file.empty() ? "" : name_for_old_search(options.file);
  Exploration result =
      with_fitting_options(first, [&](const ExploreOptions& fitting) { return explore_once(scenario, fitting); });
  if (!result.why_anew.empty() && std::filesystem::exists(old_search)) result.old_search = old_search;
  return result;
}

std::optional<double> chance_to_decide(const Scenario& scenario, std::uint32_t rounds,
                                       const std::function<bool(std::uint64_t)>& go_on) {
  const Scenario s = with_simple_links(scenario, {});
  const Deployment deployment = deploy(s);
  const auto reports_rounds = [](const Algorithm* algorithm) {
    return std::ranges::count(algorithm->events, EventMeaning::BeginsRound, &DeclaredEvent::means) > 0;
  };
  if (!reports_rounds(deployment.main()->root().algorithm)) {
    const auto all = catalog().algorithms();
    const auto example = std::ranges::find_if(all, reports_rounds);
    throw std::invalid_argument("--rounds needs a randomized consensus that reports its rounds" +
                                (example == all.end() ? "" : ", such as " + std::string((*example)->name)));
  }
  if (deployment.has_liars()) throw std::invalid_argument("--rounds needs a scenario without Byzantine nodes");
  ExploreOptions options;
  if (go_on) options.go_on = [&](const SearchResult& so_far) { return go_on(so_far.states); };
  options.use_partial_order = false;
  return with_fitting_options(options, [&](const ExploreOptions& fitting) {
    SystemStates states(s, deploy_for_search(s), fitting);
    return DecisionChance(states, rounds).calculate(go_on);
  });
}

std::optional<Prevention> prevent(const Scenario& scenario, const std::string& property, bool has_luck,
                                  const std::function<bool(std::uint64_t)>& go_on) {
  ExploreOptions options;
  if (go_on) options.go_on = [&](const SearchResult& so_far) { return go_on(so_far.states); };
  options.has_luck = has_luck;
  options.use_symmetry = options.use_partial_order = false;
  const Scenario s = with_simple_links(scenario, options.faults);
  return with_fitting_options(options, [&](const ExploreOptions& fitting) -> std::optional<Prevention> {
    SystemStates states(s, deploy_for_search(s), fitting);
    if (const auto& all = states.histories().liveness_properties(); !all.contains(property))
      throw std::invalid_argument(property + " is not a liveness property of this algorithm; it has " +
                                  (all.empty() ? "none" : enumerate(std::vector(all.begin(), all.end()))));
    const auto run = prevent(states, {.property = property, .go_on = go_on});
    if (!run) return {};
    Prevention result;
    const Counterexample way(s, states, run->states, false);
    result.events = way.events();
    result.stages = run->stages;
    if (run->returned) result.returned = {run->returned->earlier, run->returned->stage, run->returned->growth};
    result.scenario = way.scenario();
    result.scenario.until += scenario.until - Time{};  // to show what happens without the adversary
    result.scenario = with_own_verdict(result.scenario);
    return result;
  });
}

}  // namespace faultline
