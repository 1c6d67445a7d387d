#include "check/judge/missed_plan.hpp"

#include <spdlog/fmt/fmt.h>
#include <spdlog/fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "check/judge/expected.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {

/// The same for all repetitions of a fault.
std::string text_without_start(Fault fault) {
  for (auto* trigger : {&fault.when, &fault.until})
    if (*trigger && (*trigger)->latest) *(*trigger)->latest -= fault.at.time_since_epoch();
  fault.at = {};
  return to_json(fault);
}

/// "every" is short for faults at equal intervals, and saved scenarios spell those out. Any two times are evenly
/// spaced, so two faults count only if their triggers have time windows, as "every" gives them.
bool is_periodic_fault(const std::vector<Fault>& plan, const std::vector<std::size_t>& lines) {
  const Fault& first = plan[lines.front()];
  const std::size_t fewest = first.when && first.when->latest ? 2 : 3;
  if (lines.size() < fewest) return false;
  const Duration period = plan[lines[1]].at - first.at;
  const auto is_uneven = [&](std::size_t a, std::size_t b) { return plan[b].at - plan[a].at != period; };
  return std::ranges::adjacent_find(lines, is_uneven) == lines.end();
}

/// With "within_bound", the user has asked to skip the crash at times. A misspelt role or event must still show.
bool is_optional_crash(const Fault& fault) {
  const auto* const crash = std::get_if<CrashFault>(&fault.what);
  return crash != nullptr && crash->within_bound && !fault.when && !std::holds_alternative<RoleTarget>(crash->target);
}

std::vector<std::string> describe_misses_of_run(const Scenario& scenario, const JudgedRun& run) {
  std::vector<std::string> misses = describe_toothless_rules(scenario);
  for (const auto& [role, machines] : run.facts.roles)
    if (std::ranges::all_of(machines, [](const auto& machine) { return machine.second.empty(); }))
      misses.push_back(text_of_vacant_role(role));
  std::vector<bool> has_begun;
  std::set<std::string> actions;
  for (std::size_t line = 0; line < run.faults.size(); ++line) {
    has_begun.push_back(has_fault_begun(scenario.faults.at(line), run.faults[line]));
    const auto* const action = std::get_if<ActionFault>(&scenario.faults.at(line).what);
    if (action != nullptr && has_begun.back()) actions.insert(action->action);
  }
  for (const std::size_t line : find_missed_faults(scenario.faults, has_begun))
    misses.push_back(fmt::format("fault {} ({}) never began: {}", line, about(scenario.faults[line]).name,
                                 why_never_began(run.faults[line])));
  for (const std::string& action : actions)
    if (!run.facts.effective_actions.contains(action)) misses.push_back(text_of_failed_action(action));
  return misses;
}

}  // namespace

void require_plan_to_happen(const Scenario& scenario, JudgedRun& run) {
  const bool is_complete = run.ended == EndReason::Until || run.ended == EndReason::Quiescent;
  if (!is_complete || verdict(run.findings) == Verdict::Violated) return;
  std::vector<std::string> misses = describe_misses_of_run(scenario, run);
  if (misses.empty() || reproduces_failure(scenario)) return;
  run.findings.push_back({.port = "Scenario",
                          .check = std::string(check_of_plan),
                          .kind = PropertyKind::Safety,
                          .reason = Reason::NeverHappened,
                          .judged = 1,
                          .text = join_misses(std::move(misses))});
}

bool reproduces_failure(const Scenario& s) {
  return expects_violation(s.expect) || s.unconfirmed || !s.schedule.events.empty() || !s.host.files.empty();
}

bool has_fault_begun(const Fault& fault, const FaultReport& report) {
  return report.began && (!about(fault).needs_match || report.effects > 0);
}

std::vector<std::size_t> find_missed_faults(const std::vector<Fault>& plan, const std::vector<bool>& has_begun) {
  if (!std::ranges::contains(has_begun, false)) return {};
  std::map<std::string, std::vector<std::size_t>> alike;
  for (std::size_t line = 0; line < plan.size(); ++line) alike[text_without_start(plan[line])].push_back(line);
  const auto is_missed = [&](std::size_t line) { return !has_begun.at(line) && !is_optional_crash(plan[line]); };
  std::vector<std::size_t> missed;
  for (const auto& [_, lines] : alike) {
    if (!is_periodic_fault(plan, lines)) std::ranges::copy_if(lines, std::back_inserter(missed), is_missed);
    else if (std::ranges::all_of(lines, is_missed)) missed.push_back(lines.front());
  }
  std::ranges::sort(missed);
  return missed;
}

/// Logs often have brackets, dots and " | ", so these alone do not count.
bool looks_like_regular_expression(std::string_view text) {
  constexpr std::array signs{".*",  ".+",  "(?",  "\\d", "\\s",  "\\S",  "\\w",
                             "\\b", "\\.", "\\[", "\\(", "0-9]", "a-z]", "A-Z]"};
  for (std::size_t i = 1; i + 1 < text.size(); ++i)
    if (text[i] == '|' && text[i - 1] != ' ' && text[i + 1] != ' ') return true;
  const auto lower = [&](std::size_t i) { return std::tolower(static_cast<unsigned char>(text[i])); };
  for (std::size_t i = 0; i + 3 < text.size(); ++i)  // such as [Pp]
    if (text[i] == '[' && text[i + 3] == ']' && text[i + 1] != text[i + 2] && lower(i + 1) == lower(i + 2)) return true;
  return text.starts_with('^') || text.ends_with('$') ||
         std::ranges::any_of(signs, [&](const char* sign) { return text.contains(sign); });
}

std::vector<std::string> describe_toothless_rules(const Scenario& scenario) {
  std::vector<std::string> misses;
  for (const MachineGroup& group : scenario.machines)
    for (const std::string& text : group.forbidden)
      if (looks_like_regular_expression(text))
        misses.push_back(fmt::format(R"("forbid" matches "{}" literally (list plain strings instead))", text));
  return misses;
}

std::string why_never_began(const FaultReport& report) {
  if (report.began) return "nothing matched it (" + report.what + ": 0)";
  if (report.when.is_missed()) return "its event " + how_often_it_came(report.when);
  if (report.fault.contains(R"("within_bound")"))
    return "it would have exceeded down_at_once, or no process matched its target, or the run had ended";
  if (report.when.has_fired())
    return "its event occurred, but no process matched its target, or the delay outlasted the run";
  return "no process matched its target, or the run had ended";
}

std::string how_often_it_came(const TriggerReport& report) {
  if (report.seen == 0) return "never occurred";
  return fmt::format("occurred only {} of {} times", report.seen, report.needed);
}

std::string text_of_vacant_role(const std::string& role) {
  return fmt::format("no machine took the role {} (compare its string with the logs of `run --logs`)", role);
}

std::string text_of_failed_action(const std::string& action) {
  return fmt::format(R"(the action {} never succeeded (with it in "faults", `run --logs` shows why))", action);
}

std::string join_misses(std::vector<std::string> misses) {
  constexpr std::size_t most = 4;  // keeps the verdict within a few lines
  if (misses.size() > most) {
    misses[most] = fmt::format("and {} more", misses.size() - most);
    misses.resize(most + 1);
  }
  return fmt::format("{}", fmt::join(misses, "; "));
}

}  // namespace faultline
