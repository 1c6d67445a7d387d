#include "faults/workers/trial.hpp"

#include <algorithm>

#include "check/judge/mark_findings.hpp"
#include "check/machines/premature.hpp"
#include "faults/target.hpp"
#include "sim/recording/scheduled.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

constexpr std::string_view too_many_down = "-with-too-many-down";

/// With too many faults every algorithm fails. That is another failure, so shrinking does not turn a bug into it.
Failure failure_of(const Finding& f) {
  const std::string outside = has(f.broken_assumptions, Needs::Honest)    ? "-with-too-many-liars"
                              : has(f.broken_assumptions, Needs::FewDown) ? std::string(too_many_down)
                                                                          : "";
  return {.module = place_without_keys(f.module),
          .check = f.check,
          .code = f.violation ? (f.mark.empty() ? f.violation->code : f.mark) + outside : "",
          .text = f.text,
          .liveness = f.kind == PropertyKind::Liveness,
          .record = f.record.value_or(0),
          .cause = f.violation ? f.violation->cause : ""};
}

/// Adds the first violation of the finding, and the later ones with other causes, which a known failure must not hide.
void add_failures(const Finding& f, const JudgedRun& run, const Scenario& scenario, Trial& trial) {
  (f.is_premature ? trial.suspected : trial.failures).push_back(failure_of(f));
  for (const auto& [violation, record] : f.later) {
    auto& list = may_be_premature(f.check, record, scenario, run.facts) ? trial.suspected : trial.failures;
    list.push_back(
        {place_without_keys(f.module), f.check, violation.code, violation.sentence(), false, record, violation.cause});
  }
}

void add_inconclusive_findings(const JudgedRun& run, const TrialOptions& options, Trial& trial) {
  if (verdict(run.findings) != Verdict::Inconclusive) return;
  for (const Finding& f : run.findings) {
    if (f.verdict != Verdict::Inconclusive || f.reason == Reason::NotExercised || !options.wants(f.check)) continue;
    trial.failures.push_back({.module = place_without_keys(f.module),
                              .check = f.check,
                              .code = std::string(name_of(f.reason)),
                              .text = f.text,
                              .cause = f.violation ? f.violation->code + f.violation->cause : f.cause,
                              .is_inconclusive = true});
  }
}

/// A failure of the whole run. Its record is the last one, because it ended the run.
Failure run_failure(std::string code, std::string text) {
  return {
      .module = {}, .check = "FAILURE", .code = std::move(code), .text = std::move(text), .record = ~std::uint64_t{0}};
}

/// A stubborn link repeats all its messages in each period. So the events of a correct run grow with the square of its
/// length, and a run with many messages reaches the limit of events although its time passes.
bool is_only_too_long(const JudgedRun& run, const Scenario& s) {
  const auto stack = deploy(s).main();
  const auto is_stubborn = [](const auto& layer) { return layer.second.algorithm->port->traits.repeats_for_ever; };
  return std::ranges::any_of(stack->layers(), is_stubborn) && run.facts.end - Time{} >= (s.until - Time{}) / 10;
}

/// The simulated time that the second half of the events took. A second run finds it, so that other runs pay nothing.
Duration time_of_second_half(const JudgedRun& run, const Scenario& s) {
  const RunOptions how{.digest = false, .most_events = run.counts.events / 2};
  return with_run(s, deploy(s), how, [&](auto& half) {
    for (std::uint64_t done = 1; half.step(); ++done)
      if (done % events_per_heartbeat == 0) send_heartbeat();
    return run.facts.end - half.facts().end;
  });
}

/// Is it a failure that the run has reached the limit of events? It is if its time almost stands still, or if its rate
/// of events grows although no fault and no new workload explains that. Of the time since the last of these, the second
/// half of the events takes 50 % at a constant rate, 29 % if links repeat ever more messages, and 5 % if each message
/// causes two.
bool has_no_end(const JudgedRun& run, const Scenario& s) {
  if (is_only_too_long(run, s)) return false;
  Time last_cause = run.facts.last_disturbance;
  for (const Work& work : s.workload)
    if (work.first() <= run.facts.end) last_cause = std::max(last_cause, work.first());
  const Duration half = time_of_second_half(run, s);
  return half <= s.until.time_since_epoch() / 1000 || half <= (run.facts.end - last_cause) / 10;
}

bool can_never_be_decided(const Finding& f, const RunFacts& run) {
  if (!f.module.empty() || f.verdict != Verdict::Inconclusive) return false;
  return f.reason == Reason::NoChecker || (f.violation && f.broken_assumptions == Needs::Synchrony && !run.bound);
}

Trial trial_of(const JudgedRun& run, const Scenario& scenario, const TargetDescription& target,
               const TrialOptions& options) {
  Trial trial;
  trial.interrupted = run.ended == EndReason::Interrupted;
  trial.failure_code = run.failure_code;
  for (const auto& name : options.properties) trial.judged += std::ranges::count(checks_of_any_run, name);
  if (std::ranges::count(options.properties, check_of(MarkKind::Unreachable)) > 0) ++trial.judged;
  // A service that does nothing violates no safety property, so such a run proves nothing.
  const bool has_served = std::ranges::none_of(
      run.findings, [](const Finding& f) { return f.module.empty() && f.reason == Reason::NoProgress; });
  trial.has_stalled = !has_served;
  trial.is_cut = run.ended == EndReason::Limit;
  for (const Finding& finding : run.findings) {
    if (!options.wants(finding.check)) continue;
    if (trial.unchecked.empty() && can_never_be_decided(finding, run.facts))
      trial.unchecked = finding.check + ": " + finding.text;
    const bool is_cut = trial.is_cut && finding.kind == PropertyKind::Liveness;
    if (has_served && !is_cut && !finding.port.empty()) trial.judged += finding.judged;
    if (is_check_of_marks(finding.check) && !options.properties.empty()) trial.judged += finding.judged;
    if (finding.verdict != Verdict::Violated && !finding.is_premature) continue;
    if (finding.kind == PropertyKind::Liveness && !options.liveness) continue;
    add_failures(finding, run, scenario, trial);
  }
  if (target.uses_host_processes) {
    trial.open = target.why_unfinished(run, options);
    trial.gaps = run.facts.gaps;
    trial.killed_loops = run.facts.killed_loops;
    trial.host_files = run.facts.host_files;
  }
  if (options.wants("FAILURE") && !trial.open) {
    if (run.ended == EndReason::Failed) trial.failures.push_back(run_failure(name_of(run.failure_code), run.failure));
    if (run.ended == EndReason::Limit && has_no_end(run, scenario))
      trial.failures.push_back(
          run_failure("no-end", "after " + std::to_string(options.most_events) + " events the run has not ended"));
  }
  std::ranges::stable_sort(trial.failures, {},
                           [](const Failure& f) { return std::pair(f.liveness, f.liveness ? 0 : f.record); });
  if (options.counts_inconclusive && trial.failures.empty() && !trial.open)
    add_inconclusive_findings(run, options, trial);
  if (!trial.failures.empty()) trial.open.reset();
  else if (target.uses_host_processes && !trial.open) trial.open = target.why_undecided(run, options);
  if (target.why_idle != nullptr && trial.failures.empty() && !trial.open && trial.judged == 0)
    trial.why_idle = target.why_idle(run, options);
  trial.is_beyond_ext4 =
      !std::ranges::all_of(run.facts.disk_losses, [](const DiskLoss& loss) { return loss.ext4_objection.empty(); });
  trial.needs_full_run = run.facts.early_finish && (trial.open || trial.why_idle || !trial.suspected.empty());
  if (run.facts.phases) trial.final_phase = run.facts.phases->final_phase;
  trial.digest = run.digest;
  trial.counts = run.counts;
  trial.end = run.facts.end;
  trial.last_disturbance = run.facts.last_disturbance;
  if (!options.plan) return trial;
  trial.plan = run.plan;
  trial.servers = servers_in_run(run, scenario, options.own_plan.size());
  for (const FaultReport& report : run.faults) trial.had_effect.push_back(report.effects > 0);
  return trial;
}

}  // namespace

bool TrialOptions::wants(std::string_view check) const {
  return properties.empty() || std::ranges::find(properties, check) != properties.end();
}

std::string name_of(const Failure& f) {
  if (is_check_of_marks(f.check)) return f.check + " \"" + f.code.substr(0, f.code.rfind("-with-too-many-")) + '"';
  return f.module.empty() ? f.check : f.module + ": " + f.check;
}

bool is_beyond_fault_bound(const Failure& f) { return f.code.ends_with(too_many_down); }

bool ends_process(const Failure& f) { return f.check == "CRASH" || f.check == "HANG" || f.check == "MEMORY"; }

Trial try_scenario(const Scenario& scenario, const TrialOptions& options) {
  const TargetDescription target = describe_trial(scenario, options);
  const Deployment deployment = deploy(scenario);
  SentTypes sent;
  // A long run on a slow host is no hang, and the event limit bounds it. An adaptive time limit already allows for
  // that.
  const auto heartbeat = target.cost.limits.adapts_time ? nullptr : send_heartbeat;
  const JudgedRun run = judged_run(scenario, deployment,
                                   {.go_on = options.liveness ? GoOn::IfViolated : GoOn::Never,
                                    .most_search = target.cost.checker_steps,
                                    .most_events = options.most_events,
                                    .plan = options.plan || !options.own_plan.empty(),
                                    .sink = options.sink,
                                    .stop = options.stop,
                                    .after_event = options.after_event,
                                    .sent_types = options.tried ? &sent : nullptr,
                                    .between_events = options.between_events,
                                    .heartbeat = heartbeat});
  Trial trial = trial_of(run, scenario, target, options);
  if (options.tried) trial.tried = tried_by(scenario, options.own_plan, deployment, run, sent);
  return trial;
}

}  // namespace faultline
