#include "machines/group/recovery.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/judged_position.hpp"
#include "check/machines/default_checks.hpp"
#include "machines/group/recovery_log.hpp"
#include "sim/core/json.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {
namespace {

constexpr const char* advice_to_set_deadline = R"("recovers_within" would make that a violation)";

/// Scripted writes may end before the server is back, as those of a shrunk failure do, and then say nothing about
/// writes. But after a response the connection is good, so a write itself may have caused its reset.
bool have_writes_missed_server(const RecoveryLog& clients, const HistoryOfRun& all) {
  Time first_response = Time::max();
  for (const ClientAttempt& o : clients.log.operations()) {
    if (o.has_succeeded() && o.ended > clients.terms.healed) first_response = std::min(first_response, o.ended);
    if (o.kind != clients.writes || o.invoked < clients.terms.healed) continue;
    if (!all.contacts[clients.origins[o.number]].has_missed_server || first_response <= o.invoked) return false;
  }
  return true;
}

/// Tallies the time from the last fault to the first success, which must be a write if clients attempt any. Returns
/// that success, unless this has decided the verdict.
std::optional<Time> tally_first_success(RecoveryLog& clients, const HistoryOfRun& all, const RecoveryRules& rules,
                                        Tally& tally) {
  FirstRecovery first = find_recovery(clients.log, clients.writes, clients.terms);
  std::string noun = "write";
  if (!first.overdue && have_writes_missed_server(clients, all)) {
    if (first.was_tried) clients.terms.least_failures = many_failures;
    first = find_recovery(clients.log, whole_service, clients.terms);
    noun = "operation";
  }
  if (const FirstRecovery any = find_recovery(clients.log, whole_service, clients.terms);
      rules.allows_late_success && !first.overdue && any.overdue && !any.at) {  // the final reads have failed too
    first = any;
    noun = "operation";
  }
  if (first.overdue && !(first.at && rules.allows_late_success)) {
    const JudgedPosition position(all.of_machines.places[clients.origins[first.overdue->number]].ended);
    const std::string when = first.at ? "the first did at " + text_of(*first.at) : "none did before the end";
    tally.judged(check_of_recovery);
    tally.broken(check_of_recovery, first.overdue->record, [&] {
      return Violation{rules.allows_late_success ? default_checks::never_serves : "not-recovered",
                       "no {} succeeded within {} after the last fault at {}, although clients kept trying; {}",
                       {noun, json::to_text(rules.limit), rules.calm, when + rules.usual_error}};
    });
    return {};
  }
  if (first.at) return first.at;
  std::string why = fmt::format("no {} succeeded after the last fault at {}", noun, text_of(rules.calm));
  if (!first.was_tried) why = "no client made a request after the last fault at " + text_of(rules.calm);
  else if (!rules.lasting.empty()) why += fmt::format(", and {} at the end", rules.lasting);
  else if (rules.limit == Duration{}) why += fmt::format("; {}", advice_to_set_deadline);
  else why += ", but the clients had not tried for " + json::to_text(rules.limit);
  tally.open_by_cause(check_of_recovery, Reason::NoProgress, first.was_tried ? "no-success" : "no-request",
                      [&] { return why + rules.usual_error; });
  return {};
}

/// Returns whether there is a stall.
bool tally_stalls(const RecoveryLog& clients, const HistoryOfRun& all, const RecoveryRules& rules, Tally& tally) {
  const auto sentence = [&](const ClientStall& stall) {
    std::set<const history::Operation*> attempts;
    for (const auto* o : stall.attempts) attempts.insert(&all.history.operations[clients.origins[o->number]]);
    return stall.text + all.usual_error([&](const history::Operation& o) { return attempts.contains(&o); });
  };
  const std::vector<ClientStall> stalls = find_stalls(clients.log, clients.terms);
  if (stalls.empty()) return false;
  for (const ClientStall& stall : stalls) {
    const bool has_given_up = stall.until + rules.limit < rules.finale;
    if (!stall.overdue || has_given_up || !doubt_about_stall(stall, clients, all, rules).empty()) continue;
    const JudgedPosition position(stall.attempts.back()->record);  // only then is it certain that none succeeds
    tally.judged(check_of_recovery);
    tally.broken(check_of_recovery, stall.overdue->record, [&] {
      return Violation{
          rules.allows_late_success ? default_checks::never_serves : "stopped-serving", "{}", {sentence(stall)}};
    });
    return true;
  }
  std::string advice = doubt_about_stall(stalls.front(), clients, all, rules);
  if (!rules.lasting.empty()) advice = rules.lasting + " at the end";
  if (advice.empty()) advice = rules.limit == Duration{} ? advice_to_set_deadline : advice_to_run_longer;
  tally.open_by_cause(check_of_recovery, Reason::NoProgress, "stall",
                      [&] { return sentence(stalls.front()) + "; " + advice; });
  return true;
}

}  // namespace

void judge_recovery(const HistoryOfRun& all, const history::Model& model, const RecoveryRules& rules, Tally& tally) {
  const auto leave_open = [&](Reason reason, const std::string& why, std::string_view cause = "") {
    tally.open_by_cause(check_of_recovery, reason, cause, [&] { return why; });
  };
  RecoveryLog clients(all, model, rules);
  const bool had_fault = rules.calm > Time{};
  const std::optional<Time> recovered = had_fault ? tally_first_success(clients, all, rules, tally) : Time{};
  if (!recovered || tally_stalls(clients, all, rules, tally)) return;
  if (const auto why = find_refused_writes(all, model, rules); !why.empty())
    return leave_open(Reason::NoProgress, why, "refused-writes");
  if (const auto why = find_silent_program(all, rules); !why.empty())
    return leave_open(Reason::NoProgress, why, "silent-program");
  if (!rules.lasting.empty()) return leave_open(Reason::NotExercised, rules.lasting + " at the end of the run");
  if (const auto why = find_dead_server(all, rules); !why.empty())
    return leave_open(Reason::NoProgress, why, "dead-server");
  if (!had_fault) return leave_open(Reason::NotExercised, "the run had no fault");
  if (rules.limit == Duration{} || rules.allows_late_success || *recovered - rules.calm <= rules.limit)
    return tally.judged(check_of_recovery);
  leave_open(Reason::Undecided,
             fmt::format("after the last fault at {}, service resumed only at {}, but the clients had not tried "
                         "continuously",
                         text_of(rules.calm), text_of(*recovered)));
}

}  // namespace faultline
