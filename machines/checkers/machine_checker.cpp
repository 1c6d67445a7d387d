// The checker of machines: RUNS of servers, CLIENTS of clients, and LOGS of both. It judges how their commands end.
#include <sys/wait.h>

#include <algorithm>
#include <cctype>
#include <cstring>
#include <regex>
#include <sstream>

#include "check/assumptions.hpp"
#include "check/check.hpp"
#include "check/clients/availability.hpp"
#include "check/judge/signature.hpp"
#include "check/machines/default_checks.hpp"
#include "machines/checkers/history_checker.hpp"
#include "machines/checkers/job_checker.hpp"
#include "machines/checkers/suite_violation.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/restart_delay.hpp"

namespace faultline {

std::string words_for_status(std::int32_t status) {
  if (WIFEXITED(status)) return "ended with exit code " + std::to_string(WEXITSTATUS(status));
  const char* const name = sigabbrev_np(WTERMSIG(status));
  return "was ended by " + (name ? "SIG" + std::string(name) : "signal " + std::to_string(WTERMSIG(status)));
}

namespace {

/// A Violation::cause: the machine's group, what happened, and what the program wrote. Words with digits are omitted,
/// because they are mostly times, ids and addresses. Source locations such as wal.c:12 remain. The first line, which
/// saved failures keep, has only the group and `lasting`.
std::string cause_on_machine(const std::string& machine, const std::string& what, std::string output,
                             const std::string& lasting = "") {
  constexpr const char* digits = "0123456789";
  std::string cause = machine.substr(0, machine.find_last_not_of(digits) + 1) + " " + lasting + "\n" + what;
  static const std::regex source_line(R"((\.(c|cc|cpp|h|hpp|go|rs|java|scala|kt|js|ts|py|rb|erl):|, line )\d{1,6})");
  for (std::sregex_iterator line(output.begin(), output.end(), source_line), end; line != end; ++line)
    cause += line->str();
  std::ranges::replace_if(output, [](unsigned char c) { return std::ispunct(c) != 0; }, ' ');
  std::istringstream words(output);
  for (std::string word; words >> word;)
    if (word.find_first_of(digits) == std::string::npos) cause.append(" ").append(word);
  return cause;
}

/// What a program wrote before any signal but SIGABRT is a matter of timing.
std::string cause_of_exit(const std::string& machine, const std::string& program, std::int32_t status,
                          const std::string& last_words, const std::string& frames = "") {
  std::string lasting = program + (WIFEXITED(status) ? " exit " + std::to_string(WEXITSTATUS(status))
                                                     : " signal " + std::to_string(WTERMSIG(status)));
  if (WIFEXITED(status) || WTERMSIG(status) == SIGABRT) lasting += " " + cause_of_end(last_words, frames);
  return cause_on_machine(machine, program + " " + words_for_status(status), last_words + frames, lasting);
}

Violation as_unhandled_error(const Violation& end) {
  return {default_checks::unhandled_error,
          "{}; its log shows an unhandled error, which \"accept_crashes\" can accept",
          {end.sentence()},
          end.cause};
}

template <class Port> class MachineChecker final : public Checker {
 public:
  explicit MachineChecker(std::uint32_t) {}

  void see(const Observation& o) override {
    if (are_clients) history_.see(o, tally_);
    job_.see(o, tally_);
    last_record_ = o.record;
    Seen& machine = machines_[o.process];
    if (const auto* e = o.as<MachineReport::Booted>()) {
      machine = {.name = e->machine,
                 .unfinished = e->commands,
                 .unfinished_finals = e->final_commands,
                 .need_not_end = e->need_not_end,
                 .forbids_texts = e->forbids_texts,
                 .missing_text = e->ready,
                 .has_ever_started = machine.has_ever_started,
                 .retried = std::move(machine.retried),
                 .calm_since = o.at,
                 .longest_calm = machine.longest_calm,
                 .calm_before = machine.calm_before,
                 .healthy_at = machine.healthy_at,
                 .is_suite = e->is_suite};
      recovers_within_ = e->recovers_within;
    } else if (const auto* e = o.as<MachineReport::Started>()) {
      if (machine.restarting.erase(e->command) > 0) see_end_of_backoff(o.at - usual_restart_delay, machine);
      see_start(*e, machine);
    } else if (const auto* e = o.as<MachineReport::Waits>()) {
      machine.awaited = e->what;
    } else if (o.as<MachineReport::BecameReady>()) {
      machine.missing_text.clear();
      machine.must_serve_again = false;
      machine.must_listen_since.reset();
    } else if (const auto* e = o.as<MachineReport::MustServeAgain>()) {
      machine.must_serve_again = true;
      if (e->has_listened) machine.must_listen_since = o.at;
    } else if (const auto* e = o.as<MachineReport::WasHealthy>()) {
      machine.healthy_at = e->is_last ? std::nullopt : std::optional(o.at);
    } else if (o.as<MachineReport::BeganUpgrade>()) {
      machine.is_upgrading = true;
      machine.restarting.clear();
    } else if (const auto* e = o.as<MachineReport::Upgraded>()) {
      machine.is_upgrading = false;
      machine.unfinished = e->commands;
    } else if (const auto* e = o.as<MachineReport::WroteForbiddenText>()) {
      see_forbidden_text(o, *e, machine);
    } else if (const auto* e = o.as<MachineReport::Ended>()) {
      see_end(o, *e, machine);
    } else if (const auto* e = o.as<MachineReport::SuiteEnded>()) {
      if (e->outcome == MachineReport::SuiteEnded::Outcome::Excused) return;
      tally_.judged(check);
      machine.passed_from = e->began;
      if (const auto violation = violation_of_suite(*e, o.at)) keep_first(o, *violation);
      if (e->outcome == MachineReport::SuiteEnded::Outcome::Undecided) see_undecided_suite(*e);
    } else if (const auto* e = o.as<MachineReport::ChildCrashed>()) {
      const std::string what = "the child " + e->program + " on " + machine.name + " " + words_for_status(e->status);
      keep_first(o, {"child-crashed",
                     "{} at {}{}",
                     {what, o.at, e->last_words},
                     cause_of_exit(machine.name, e->program, e->status, e->last_words)});
    } else if (const auto* e = o.as<MachineReport::SanitizerReported>()) {
      keep_first(o, {"sanitizer-report",
                     "{} on {} reported at {}: {}",
                     {e->program, machine.name, o.at, e->summary},
                     cause_on_machine(machine.name, e->program, e->summary, lasting_words(e->summary))});
    } else if (o.as<MachineReport::WasGivenUp>()) {
      tally_.broken(check, o.record, [&] {
        return Violation{"given-up", "the programs on {} were terminated at {}", {machine.name, o.at}};
      });
    } else if (const auto* e = o.as<MachineReport::WroteWrongMark>()) {
      tally_.broken(check, o.record, [&] {
        return Violation{"wrote-wrong-mark", "{} wrote an assertion at {} that {}", {machine.name, o.at, e->why}};
      });
    }
  }

  void crash(ProcessId p, Time at) override {
    if (are_clients) history_.crash(p, at);
    job_.crash(p);
    down_.insert(p);
    const auto found = machines_.find(p);
    if (found == machines_.end()) return;
    Seen& machine = found->second;
    if (machine.calm_since && machine.restarting.empty())
      machine.longest_calm = std::max(machine.longest_calm, at - *machine.calm_since);
    machine.calm_since.reset();
  }

  void restart(ProcessId p, Time at) override {
    if (are_clients) history_.restart(p, at);
    down_.erase(p);
  }

  std::optional<ClientHistory> history() const override { return history_.history(); }
  const MachineHistory* machine_history() const override { return history_.machine_history(); }

  Tally finish(const RunFacts& run) override {
    for (auto& [p, machine] : machines_) excuse_finished_job(p, machine, run);
    if (!are_clients && down_.empty() && run.fair && !run.has_lasting_fault) judge_final_outages(run);
    for (const auto& [p, machine] : machines_) judge_end_of_run(p, machine, run);
    if (are_clients) history_.finish(run, tally_);
    job_.finish(run, tally_);
    return std::move(tally_);
  }

 private:
  static constexpr bool are_clients = std::is_same_v<Port, LinuxClients>;
  static constexpr std::string_view check = Port::properties[0].check;

  struct FailedRun {
    Time at;
    std::uint64_t record;
    std::optional<Time> backoff_end{};
  };

  /// A machine since its last start.
  struct Seen {
    std::string name{};
    std::uint32_t unfinished = 0;  // commands that have not succeeded yet
    std::uint32_t unfinished_finals = 0;
    bool need_not_end = false, forbids_texts = false;
    std::string missing_text{};  // that would make it ready
    std::string awaited{};
    bool has_started = false, is_upgrading = false;
    std::set<std::uint32_t> succeeded{};
    std::set<std::uint32_t> restarting{};  // commands that have failed, and wait for their restart
    // These outlast a restart of the machine.
    bool has_ever_started = false;
    std::optional<Violation> retried{};  // the last failure after which the command started again
    std::optional<Time> calm_since{};    // that failure, or a later start of the machine; nothing while it is down
    Duration longest_calm{};             // the longest time since that failure for which it was up, before it went down
    Duration calm_before{};              // how long it had been calm when that failure came
    std::optional<Time> healthy_at{};    // its last health check that passed, while these are repeated
    bool is_suite = false;
    std::optional<Time> passed_from{};  // the beginning of its suite's last run that counts
    // Since its last start again.
    std::vector<FailedRun> failures{};
    bool must_serve_again = false;
    bool has_failed = false;  // a command has, for good, which explains any outage
    std::optional<Time> must_listen_since{};
  };

  /// Later failures mostly follow from the first one, so they are not counted.
  void keep_first(const Observation& o, const Violation& violation) {
    tally_.broken_by_cause(check, o.record, violation);
  }

  /// The time of a backoff is no sign of recovery.
  static void see_end_of_backoff(Time at, Seen& machine) {
    machine.calm_since = std::max(machine.calm_since.value_or(at + usual_restart_delay), at);
    if (!machine.failures.empty() && !machine.failures.back().backoff_end) machine.failures.back().backoff_end = at;
  }

  void see_start(const MachineReport::Started& start, Seen& machine) {
    if (machine.forbids_texts) tally_.judged("LOGS");
    if (start.is_final && are_clients) machine.is_upgrading = false;
    if (start.is_setup || start.is_final) return;
    machine.has_started = machine.has_ever_started = true;
    if (!are_clients || machine.need_not_end) tally_.judged(check);
  }

  void see_undecided_suite(const MachineReport::SuiteEnded& end) {
    tally_.open_by_cause(check, Reason::Undecided, "left-over data", [&] {
      return (end.tests.empty() ? "the test suite " : end.tests.front() + " ") + end.how +
             ", but a fault had interrupted an earlier run, which may have left data behind; a fault between two runs "
             "leaves none";
    });
  }

  void see_forbidden_text(const Observation& o, const MachineReport::WroteForbiddenText& wrote, const Seen& machine) {
    const std::size_t at = wrote.line.find(wrote.text);
    const std::string from_text = at == std::string::npos ? wrote.text : wrote.line.substr(at);
    tally_.broken_by_cause("LOGS", o.record,
                           {"forbidden-text",
                            "{} logged \"{}\" at {}: {}",
                            {machine.name, wrote.text, o.at, wrote.line},
                            cause_on_machine(machine.name, wrote.text, wrote.line, lasting_words(from_text))});
  }

  /// A command of a server that restarts may end with an error, but a crash is always a bug.
  void see_end(const Observation& o, const MachineReport::Ended& end, Seen& machine) {
    if (end.was_told || (machine.is_suite && !end.is_setup)) return;
    if (are_clients && !end.is_setup) tally_.judged(check);
    if (end.is_final) --machine.unfinished_finals;
    if (end.status == 0 && (are_clients || !end.is_crash)) {
      if (!end.is_setup && !end.is_final && machine.succeeded.insert(end.command).second) --machine.unfinished;
      if (end.is_setup) machine.retried.reset();
      return;
    }
    const std::string what = (end.is_final ? "the final command " : "") + end.program + " on " + machine.name + " " +
                             words_for_status(end.status);
    Violation failure{WIFEXITED(end.status) ? "command-failed" : "command-crashed",
                      "{} at {}{}",
                      {what, o.at, end.last_words},
                      cause_of_exit(machine.name, end.program, end.status, end.last_words, end.frames)};
    if (end.is_accepted && !end.restarts) return;
    machine.has_failed = machine.has_failed || !end.restarts;
    if (end.status == 0 && !end.restarts) return keep_first(o, as_unhandled_error(failure));
    if (are_clients || !end.restarts) return keep_first(o, failure);
    if (end.is_crash) keep_first(o, WIFEXITED(end.status) ? as_unhandled_error(failure) : failure);
    else if (!end.is_accepted) machine.failures.push_back({o.at, o.record});
    machine.retried = std::move(failure);
    machine.restarting.insert(end.command);
    machine.calm_before = o.at - machine.calm_since.value_or(o.at);
    machine.calm_since = o.at;
    machine.longest_calm = {};
  }

  static bool has_recovered(const Seen& machine, const RunFacts& run) {
    if (!machine.restarting.empty()) return false;
    // If all machines stay down, the run ends early, and its grace is too short to tell.
    const Duration enough = std::max(grace(run), run.quiescent ? machine.calm_before : Duration{});
    return machine.longest_calm >= enough || (machine.calm_since && is_old(run, *machine.calm_since));
  }

  /// The first failure of a series that has lasted for too long since the last fault, and until the end.
  const FailedRun* find_crash_loop(const Seen& machine, const RunFacts& run) const {
    constexpr std::ptrdiff_t least_failures = 5;
    if (!machine.retried || has_recovered(machine, run)) return nullptr;
    auto first = machine.failures.end();
    for (Time next = run.end; first != machine.failures.begin(); next = (--first)->at)
      if (first[-1].at < run.last_disturbance || next - first[-1].backoff_end.value_or(next) >= grace(run)) break;
    if (machine.failures.end() - first < least_failures) return nullptr;
    const Duration length = machine.failures.back().at - first->at;
    const Duration usual_gap = length / (machine.failures.end() - first - 1);
    if (machine.restarting.empty() && run.end - machine.calm_since.value_or(run.end) > 2 * usual_gap)
      return nullptr;  // it is over
    // It may be waiting for another server's restart.
    return length >= std::max({recovers_within_, Duration(default_response_bound), 2 * run.slowest_start}) ? &*first
                                                                                                           : nullptr;
  }

  /// A server that has exited with 0 need not serve again if it also exits without faults.
  void excuse_finished_job(ProcessId p, Seen& machine, const RunFacts& run) const {
    const auto runs = [&](const ServerSpan& span) { return span.process == p && !span.to; };
    const bool has_exited = machine.unfinished == 0 && std::ranges::none_of(run.server_spans, runs);
    if (!has_exited || down_.contains(p) || (!machine.healthy_at && !machine.must_serve_again)) return;
    if (std::ranges::any_of(run.without_faults().server_spans, runs)) return;
    machine.awaited.clear();
    machine.must_serve_again = false;
    machine.healthy_at = machine.must_listen_since = std::nullopt;
  }

  static const ClosedPort* find_closed_port(ProcessId p, const RunFacts& run) {
    const auto found = std::ranges::find_if(run.closed_ports, [&](const ClosedPort& port) {
      return port.process == p && run.without_faults().serving_ports.contains({p, port.name});
    });
    return found == run.closed_ports.end() ? nullptr : &*found;
  }

  /// Requires that all faults are over. The oldest crash loop comes first, because it may cause the other outages.
  void judge_final_outages(const RunFacts& run) {
    std::multimap<std::uint64_t, Violation> outages;  // by record
    const Duration longest = std::max(recovers_within_, default_checks::final_outage_limit(run.slowest_start));
    const auto is_overdue = [&](std::optional<Time> since) {
      return since && (run.quiescent || run.end - std::max(*since, run.last_disturbance) >= longest);
    };
    for (const auto& [p, machine] : machines_) {
      if (machine.has_failed) continue;
      if (const FailedRun* first = find_crash_loop(machine, run))
        outages.emplace(first->record,
                        Violation{default_checks::keeps_failing,
                                  "{} has failed again and again since {}, with no fault active; last, {}",
                                  {machine.name, first->at, machine.retried->sentence()},
                                  machine.retried->cause});
      else if (is_overdue(machine.must_listen_since))
        outages.emplace(UINT64_MAX, Violation{default_checks::never_serves,
                                              "{} started again at {}, and at {} it had still not listened on a port",
                                              {machine.name, *machine.must_listen_since, run.end},
                                              cause_on_machine(machine.name, "does not listen", "")});
      else if (is_overdue(machine.healthy_at))
        outages.emplace(UINT64_MAX, Violation{default_checks::never_healthy,
                                              "{} was last healthy at {}, and at {} it was still waiting for {}",
                                              {machine.name, *machine.healthy_at, run.end,
                                               machine.awaited.empty() ? "its health check to end" : machine.awaited},
                                              cause_on_machine(machine.name, "is unhealthy", machine.awaited)});
      else if (const ClosedPort* port = find_closed_port(p, run); port && is_overdue(port->since))
        outages.emplace(UINT64_MAX, Violation{default_checks::never_serves,
                                              "{} of {} stopped accepting at {}, and at {} it still did not",
                                              {port->name, machine.name, port->since, run.end},
                                              cause_on_machine(machine.name, "does not open", "", port->name)});
    }
    for (const auto& [record, violation] : outages)
      tally_.broken_by_cause(check, record == UINT64_MAX ? last_record_ : record, violation);
  }

  /// Empty if the machine has come as far as it should.
  std::string what_is_undone(ProcessId p, const Seen& machine, const RunFacts& run) const {
    const bool is_up = !down_.contains(p);
    if (!machine.awaited.empty() && (is_up || !machine.healthy_at)) return " was still waiting for " + machine.awaited;
    if (machine.is_suite && !machine.passed_from) return " had not finished its tests";
    if (machine.is_suite)
      return machine.passed_from < run.last_disturbance ? " had not run its tests after the last fault" : "";
    const bool must_end = are_clients && !machine.need_not_end;
    if (must_end && machine.unfinished > 0) return machine.has_started ? " had not ended" : " had not started";
    if (are_clients ? machine.unfinished > 0 && !machine.has_ever_started : !machine.has_started)
      return " had not started";
    if (!machine.missing_text.empty()) return " had never logged \"" + machine.missing_text + "\"";
    if (is_up && machine.must_serve_again) return R"( had neither listened nor logged "ready" since its last start)";
    if (const ClosedPort* port = is_up && !machine.has_failed ? find_closed_port(p, run) : nullptr)
      return " had not reopened " + port->name;
    if (machine.is_upgrading) return " had not started the commands of its upgrade";
    return machine.unfinished_finals > 0 ? " had not finished its final commands" : "";
  }

  static std::string advice_for(const Seen& machine) {
    if (!machine.awaited.empty()) return "";  // the cause is at another machine
    return machine.missing_text.empty() ? R"(; a slow system needs a later "until")"
                                        : R"(; compare "ready" with the log)";
  }

  void judge_end_of_run(ProcessId p, const Seen& machine, const RunFacts& run) {
    if (machine.retried && !has_recovered(machine, run))
      tally_.open_by_cause(check, Reason::NoProgress, machine.retried->cause, [&] {
        return machine.retried->sentence() + ", and it was still failing when the run ended";
      });
    else if (const std::string undone = what_is_undone(p, machine, run); !undone.empty())
      tally_.open_by_cause(check, Reason::NoProgress, cause_on_machine(machine.name, undone, ""),
                           [&] { return machine.name + undone + " when the run ended" + advice_for(machine); });
  }

  MachineHistoryChecker history_;  // of clients only
  JobChecker job_;
  std::map<ProcessId, Seen> machines_;
  std::set<ProcessId> down_;
  Duration recovers_within_{};
  std::uint64_t last_record_ = 0;
  Tally tally_;
};

}  // namespace

void know_machine_checkers() { know_checkers_of<MachineChecker, LinuxServers, LinuxClients>(); }

}  // namespace faultline
