#include "check/judge/downgrades.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/forgetful.hpp"
#include "check/history/run_rules.hpp"
#include "check/judge/judged_run.hpp"
#include "check/judge/progress.hpp"
#include "check/machines/default_checks.hpp"
#include "check/machines/premature.hpp"

namespace faultline {
namespace downgrade_rules {
namespace {

// Each function returns whether its rule matches the finding, and if so, explains that in the finding.

bool instance_may_be_retired(Finding& f, const DowngradeEvidence& e) {
  if (!e.may_retire || f.kind != PropertyKind::Liveness) return false;
  f.add_remark("; that proves nothing, because an instance may be retired before it is done");
  return true;
}

bool service_made_no_progress(Finding& f, const DowngradeEvidence& e) {
  if (!e.lack || e.lack->finding != &f) return false;
  f.broken_assumptions = Needs::None;
  f.replace_text(e.lack->text);
  f.record = e.lack->record;
  f.needs_time = e.lack->needs_time;
  return true;
}

bool no_request_was_made(Finding& f, const DowngradeEvidence& e) {
  if (!e.is_idle || !f.module.empty()) return false;
  f.replace_text("no request was made");
  return true;
}

/// excuses.hpp explains when a violation is certain.
template <RunExcuse::Cause cause> bool was_uncertain_before(Finding& f, const DowngradeEvidence& e) {
  const auto excuse = std::ranges::find_if(e.excuses, [&](const RunExcuse& each) {
    return each.cause == cause && (!f.certain_at || each.record <= *f.certain_at);
  });
  if (excuse == e.excuses.end()) return false;
  f.is_excused = true;
  f.add_remark("; that proves nothing, because " + excuse->text);
  return true;
}

bool liveness_was_cut_short(Finding& f, const DowngradeEvidence&) {
  if (f.kind != PropertyKind::Liveness) return false;
  f.replace_text("the run ended early");
  return true;
}

bool checker_discards_events(Finding& f, const DowngradeEvidence& e) {
  const auto checker = make_checker(f.port, e.facts->processes);
  if (!dynamic_cast<const ForgetfulChecker*>(checker.get())) return false;
  f = {.module = f.module,
       .port = f.port,
       .label = f.label,
       .check = f.check,
       .kind = f.kind,
       .text = "a checker needed old events that it had discarded, and " + std::string(e.why_no_rerun)};
  return true;
}

bool extension_served_nothing(Finding& f, const DowngradeEvidence& e) {
  const JudgedRun& longer = *e.extension;
  if (!f.module.empty() || longer.ended != EndReason::Limit || longer.counts.indications > 0) return false;
  f.add_remark("; the run was extended to " + text_of(longer.facts.end) + ", and nothing was ever served");
  return true;
}

bool extension_was_too_short(Finding& f, const DowngradeEvidence& e) {
  f.add_remark("; the run was extended to " + text_of(e.extension->facts.end) + ", and that was too short to tell");
  return true;
}

/// If clients make more requests than the protocol can serve, the last ones have no response when a recording ends.
/// That violates nothing, unless a later request has overtaken them.
bool recording_ended_in_backlog(Finding& f, const DowngradeEvidence& e) {
  if (!e.was_serving_at_recording_end || !f.module.empty() || f.kind != PropertyKind::Liveness) return false;
  if (f.last_reached > f.missing_since) return false;
  f.add_remark(
      "; but all earlier requests were served, the protocol still worked at the end, and a recorded run cannot be "
      "extended");
  return true;
}

bool final_reads_began_early(Finding& f, const DowngradeEvidence& e) {
  if (!e.scenario || !e.facts->early_finish) return false;
  const bool may_be_stale =
      f.check == check_of_client_history && f.violation && may_be_stale_read(f.violation->code, *e.scenario);
  if (!may_be_stale && !may_be_premature(f.check, f.certain_at, *e.scenario, *e.facts)) return false;
  f.is_premature = true;
  f.add_remark(fmt::format(R"(; but the final-read phase began early, at {}, so remove "finish_from" to decide that)",
                           text_of(e.facts->early_finish->at)));
  return true;
}

/// Otherwise a misspelt "agree" or "exclusive" string would let a campaign pass.
bool no_lines_to_compare(Finding& f, const DowngradeEvidence&) {
  if (f.reason != Reason::NotExercised || (f.check != "AGREES" && f.check != "EXCLUSIVE")) return false;
  if (f.port != "LinuxClients" && f.port != "LinuxServers") return false;
  f.replace_text(f.check == "AGREES" ? R"(fewer than two machines of a group logged a line with the text of "agree")"
                                     : R"(no machine logged a line with the text of "exclusive")");
  return true;
}

bool history_never_began(Finding& f, const DowngradeEvidence& e) {
  if (f.reason != Reason::NotExercised || f.check != check_of_client_history) return false;
  if (history::rules_of_run(*e.scenario).model.empty()) return false;
  f.replace_text("no client with a history has started");
  return true;
}

struct Rule {
  DowngradeStage stage;
  std::optional<Verdict> from;  ///< the verdict that it replaces
  bool (*matches)(Finding&, const DowngradeEvidence&);
  Reason reason;  ///< of the inconclusive finding
};

using enum DowngradeStage;
constexpr std::optional<Verdict> any_verdict;

/// docs/reference/verdicts.md explains their reasons to users.
constexpr Rule rules[] = {
    {Module, Verdict::Violated, instance_may_be_retired, Reason::Retired},
    {Service, any_verdict, service_made_no_progress, Reason::NoProgress},
    {Service, Verdict::Ok, no_request_was_made, Reason::NotExercised},
    // A gap precedes a disk fault, because a campaign must not pass after an unsupported feature.
    {Excuses, Verdict::Violated, was_uncertain_before<RunExcuse::Cause::Gap>, Reason::Gap},
    {Excuses, Verdict::Violated, was_uncertain_before<RunExcuse::Cause::Disk>, Reason::BrokenAssumption},
    {EarlyEnd, Verdict::Violated, liveness_was_cut_short, Reason::TooShort},
    {Rerun, any_verdict, checker_discards_events, Reason::Undecided},
    {Extension, any_verdict, extension_served_nothing, Reason::NoProgress},
    {Extension, any_verdict, extension_was_too_short, Reason::TooShort},
    {Result, Verdict::Violated, recording_ended_in_backlog, Reason::TooShort},
    {Result, Verdict::Violated, final_reads_began_early, Reason::Undecided},
    {Requested, Verdict::Inconclusive, no_lines_to_compare, Reason::NoProgress},
    {Requested, Verdict::Inconclusive, history_never_began, Reason::NoProgress},
};
static_assert(std::ranges::is_sorted(rules, {}, &Rule::stage), "the list must be in the order of its application");

}  // namespace
}  // namespace downgrade_rules

void apply_downgrades(DowngradeStage stage, std::span<Finding> findings, const DowngradeEvidence& evidence) {
  using downgrade_rules::Rule;
  const auto rules = std::ranges::equal_range(downgrade_rules::rules, stage, {}, &Rule::stage);
  for (Finding& f : findings) {
    for (const Rule& rule : rules) {
      if ((rule.from && *rule.from != f.verdict) || !rule.matches(f, evidence)) continue;
      f.verdict = Verdict::Inconclusive;
      f.reason = rule.reason;
      break;
    }
  }
}

Verdict verdict_of_run(const JudgedRun& run, bool has_damaged_recording) {
  const Verdict of_findings = verdict(run.findings);
  const bool is_partial = run.ended == EndReason::Interrupted || has_damaged_recording;
  return of_findings == Verdict::Ok && is_partial ? Verdict::Inconclusive : of_findings;
}

}  // namespace faultline
