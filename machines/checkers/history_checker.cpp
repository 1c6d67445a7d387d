// A history that proves nothing is never "not exercised", because the verdict on the run would then still be ok. Nor is
// it "too short", because such a run would be made again with an extension.
#include "machines/checkers/history_checker.hpp"

#include <algorithm>
#include <mutex>

#include "check/history/models.hpp"
#include "check/history/verdict/history_verdict.hpp"
#include "check/history/workloads/workloads.hpp"
#include "check/judged_position.hpp"
#include "check/machines/default_checks.hpp"
#include "check/vocabulary_scope.hpp"
#include "machines/checkers/history_lacks.hpp"
#include "machines/group/history_events.hpp"
#include "machines/group/history_lines.hpp"
#include "machines/group/recovery.hpp"
#include "sim/core/json.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

/// Violation::code must live as long as the program.
const char* lasting_code(const std::string& kind) {
  static std::mutex mutex;
  static std::set<std::string> codes;
  const std::lock_guard lock(mutex);
  return codes.insert(kind).first->c_str();
}

/// What was known of the history after the event with this order.
history::History history_known_at(const history::History& all, std::uint64_t order) {
  history::History part = prefix(all, order);
  for (history::Operation& o : part.operations) {
    if (o.returned.order <= order) continue;
    o.outcome = history::Outcome::Unknown;
    o.returned = {};
  }
  return part;
}

/// Judges HISTORY.
class MachineHistoryJudge {
 public:
  MachineHistoryJudge(HistoryOfRun& all, const history::Model& model, history::Isolation level,
                      const DeclaredClients& clients)
      : all_(all),
        operations_(all.history.operations),
        model_(model),
        level_(level),
        clients_(clients) {}

  /// Empty if the times of the events can be trusted.
  std::string why_buffered() const {
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const history::Operation& o = operations_[i];
      if (o.outcome != history::Outcome::Returned || o.invoked.at != o.returned.at || all_.is_of_workload(i)) continue;
      return all_.of_machines.clients[o.client] + R"( printed the "invoke" and the "ok" of )" +
             json_text::shorten(to_text(o), 60) + " in the same instant, at " +
             json::to_text(o.invoked.at.time_since_epoch()) +
             R"(, so the order of the events is unknown; print the "invoke" before the request, and flush the output )"
             "after each line";
    }
    return "";
  }

  void judge(const RunFacts& run, Tally& tally) {
    // A run of machines takes seconds, so its search may be as long as that of `history check`.
    const history::SearchLimits limits{.steps = std::max(run.most_search, 10 * run.most_search)};
    const VocabularyScope names({.history_clients = all_.of_machines.clients});
    history::HistoryVerdict verdict = judge_history(all_.history, model_, level_, limits);
    tally.judged(check, verdict.judged);
    if (verdict.verdict == Verdict::Violated) {
      if (std::string early = why_read_was_early(all_, model_, clients_, verdict); !early.empty()) {
        tally.open_by_cause(check, Reason::Undecided, "early-read", [&] { return early; });
        return;
      }
      const auto certain_at = find_certainty(verdict, run.excuses, limits);
      return blame(verdict, certain_at, run, tally);
    }
    std::string why = verdict.explanation.substr(0, verdict.explanation.find('\n'));
    if (constexpr std::string_view reason = "undecided: "; why.starts_with(reason)) why.erase(0, reason.size());
    if (std::string lack = what_history_lacks(all_, model_, clients_, run); !lack.empty())
      tally.open_by_cause(check, Reason::NoProgress, "lacks-operations", [&] { return lack; });
    else if (verdict.verdict == Verdict::Inconclusive && verdict.judged == 0)
      tally.open(check, Reason::NoProgress, [&] { return "the history proves nothing (" + why + ")"; });
    else if (verdict.verdict == Verdict::Inconclusive) tally.open(check, Reason::Undecided, [&] { return why; });
  }

 private:
  static constexpr std::string_view check = check_of_client_history;

  /// The position in the trace from which the violation is certain. A judge need not find the earliest violation, and
  /// may use later events for it. So the events before the first excuse are judged again, and then give the verdict.
  std::optional<std::uint64_t> find_certainty(history::HistoryVerdict& verdict, std::span<const RunExcuse> excuses,
                                              const history::SearchLimits& limits) const {
    const auto record_of_verdict = [&] { return all_.records.at(verdict.certain_at - 1); };
    if (excuses.empty() || !verdict.is_final) return record_of_verdict();
    const std::uint64_t excuse = std::ranges::min(excuses, {}, &RunExcuse::record).record;
    const auto first_later = std::ranges::find_if(all_.records, [&](std::uint64_t r) { return r >= excuse; });
    if (first_later == all_.records.end()) return record_of_verdict();
    const auto order = static_cast<std::uint64_t>(first_later - all_.records.begin());
    history::HistoryVerdict early = judge_history(history_known_at(all_.history, order), model_, level_, limits);
    if (early.verdict != Verdict::Violated) return std::max(record_of_verdict(), *first_later);
    verdict = std::move(early);
    return record_of_verdict();
  }

  void blame(const history::HistoryVerdict& verdict, std::optional<std::uint64_t> certain_at, const RunFacts& run,
             Tally& tally) {
    MachineHistory& known = all_.of_machines;
    known.impossible = verdict.impossible;
    known.contradicted = verdict.contradicted;
    known.summary = verdict.summary;
    known.explanation = verdict.explanation;
    std::string sentence = verdict.sentence;
    if (const std::string doubt = doubt_about_templates(all_, model_, verdict.impossible, run); !doubt.empty()) {
      sentence += "; " + doubt;
      known.explanation += "Note: " + doubt + "\n";
    }
    const MachineHistory::Place& place = known.places[verdict.impossible];
    const JudgedPosition position(certain_at);
    tally.broken(check, place.ended.value_or(place.invoked),
                 [&] { return Violation{lasting_code(verdict.kind), "{}", {sentence}}; });
  }

  HistoryOfRun& all_;
  const std::vector<history::Operation>& operations_;
  const history::Model& model_;
  const history::Isolation level_;
  const DeclaredClients& clients_;
};

}  // namespace

struct MachineHistoryChecker::State {
  std::optional<HistoryReport::Declared> rules;  // they are the same for all clients
  std::set<ProcessId> clients, down;
  std::set<std::string> servers;  // of workloads
  DeclaredClients declared;
  HistoryEvents events;
  std::optional<history::Model> model;
  std::optional<HistoryOfRun> all;

  /// An early finish or an amended scenario changes the times that the clients declared at boot.
  void take_phases(const RunFacts& run) {
    if (run.phases) {
      rules->stalls_end = run.phases->stalls_end;
      rules->finale = run.phases->final_phase;
      rules->until = run.phases->until;
    }
    // Half of the wait for the final reads. After an early finish, check/machines/premature.hpp doubts stale reads
    // instead.
    if (!run.early_finish) declared.time_to_catch_up = (rules->until - rules->finale) / 8;
  }

  RecoveryRules recovery_rules(const RunFacts& run) const {
    const Time end = run.quiescent ? std::max(run.end, rules->until) : run.end;
    const bool has_lasting_stalls = rules->stalls_end >= end;
    const bool is_server_down = std::ranges::any_of(down, [&](ProcessId p) { return !clients.contains(p); });
    const bool has_lasting_fault = run.has_lasting_fault || !run.fair || has_lasting_stalls;
    const Time calm = std::max(run.last_disturbance, has_lasting_stalls ? Time{} : rules->stalls_end);
    const bool has_default_limit = rules->must_recover && rules->recovers_within == Duration{} && calm > Time{};
    return {.calm = calm,
            .lasting = is_server_down      ? "a server is down"
                       : has_lasting_fault ? "a fault is still active"
                                           : "",
            .limit = has_default_limit ? default_checks::final_outage_limit(run.slowest_start) : rules->recovers_within,
            .end = end,
            .usual_error = all->usual_error([&](const history::Operation& o) { return o.invoked.at >= calm; }),
            .finale = rules->finale,
            .servers = servers,
            .allows_late_success = has_default_limit};
  }
};

MachineHistoryChecker::MachineHistoryChecker() : state_(std::make_unique<State>()) {}
MachineHistoryChecker::~MachineHistoryChecker() = default;

void MachineHistoryChecker::see(const Observation& o, Tally&) {
  State& s = *state_;
  s.clients.insert(o.process);
  if (const auto* line = o.as<HistoryReport::Line>()) {
    s.events.add(o.process, *line, o.at, o.record);
  } else if (const auto* ended = o.as<HistoryReport::CommandEnded>()) {
    s.events.end(o.process, ended->command, o.at);
  } else if (const auto* declared = o.as<HistoryReport::Declared>()) {
    s.rules = *declared;
    s.events.boot(o.process, declared->machine);
    s.servers.insert(declared->servers.begin(), declared->servers.end());
    s.declared.servers[o.process] = declared->servers;
    for (std::size_t i = 0; i < declared->server_machines.size(); ++i)
      s.declared.server_machines[declared->servers.at(i)] = declared->server_machines[i];
    if (declared->is_workload) s.declared.has_workload = true;
    else s.declared.groups_of_programs.emplace(o.process, declared->group);
  }
}

void MachineHistoryChecker::crash(ProcessId p, Time at) {
  state_->down.insert(p);
  state_->events.end(p, {}, at);
}

void MachineHistoryChecker::restart(ProcessId p, Time) { state_->down.erase(p); }

void MachineHistoryChecker::finish(const RunFacts& run, Tally& tally) {
  State& s = *state_;
  const auto leave_open = [&](Reason reason, const std::string& why, std::string_view cause = "") {
    tally.open_by_cause(check_of_client_history, reason, cause, [&] { return why; });
    tally.open(check_of_recovery, Reason::NotExercised, [] { return "the run has no history that can be checked"; });
  };
  if (!s.rules) return leave_open(Reason::NotExercised, R"(no client has the key "history" or "workload")");
  s.take_phases(run);
  s.model = history::file_model(s.rules->model);
  const auto level = history::isolation_named(s.rules->level.empty() ? "strict-serializable" : s.rules->level);
  if (!s.model) return leave_open(Reason::NoChecker, "there is no consistency model " + s.rules->model);
  if (!level) return leave_open(Reason::NoChecker, "there is no isolation level " + s.rules->level);
  auto read = s.events.read(*s.model, s.rules->initial);
  if (const auto* wrong = std::get_if<UnreadableEvent>(&read)) {
    const JudgedPosition position(wrong->record);
    tally.broken("CLIENTS", wrong->record, [&] {
      return Violation{"wrote-wrong-event",
                       "{} wrote an event at {} that cannot be read ({}): {}",
                       {wrong->machine, wrong->at, wrong->why, json_text::shorten(wrong->text, 200)}};
    });
    return leave_open(Reason::Undecided, "an event from " + wrong->machine + " cannot be read", "unreadable");
  }
  s.all = std::get<HistoryOfRun>(std::move(read));
  MachineHistoryJudge judge(*s.all, *s.model, *level, s.declared);
  if (const std::string why = judge.why_buffered(); !why.empty()) return leave_open(Reason::Undecided, why, "buffered");
  judge.judge(run, tally);
  judge_recovery(*s.all, *s.model, s.recovery_rules(run), tally);
}

std::optional<ClientHistory> MachineHistoryChecker::history() const {
  const State& s = *state_;
  if (!s.all) return {};
  return ClientHistory{&s.all->history, &*s.model};
}

const MachineHistory* MachineHistoryChecker::machine_history() const {
  return state_->all ? &state_->all->of_machines : nullptr;
}

}  // namespace faultline
