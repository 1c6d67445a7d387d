#include "run/single/crash_guard.hpp"

#include <cstdio>
#include <iostream>
#include <sstream>

#include "check/checker_error.hpp"
#include "faults/target.hpp"
#include "faults/workers/rehearsal.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/standby.hpp"
#include "run/console/usage.hpp"
#include "run/trace/text.hpp"

namespace faultline {
namespace {

bool program_has_crashed = false;  // this process is the copy of one that has
bool wants_rehearsals = false;     // for the current work
bool has_seen_crash = false;       // in a rehearsal of the current work

const char* const irregular_crash =
    "the program crashed, but the crash did not reproduce in a second run; a handler may access invalid memory, which "
    "a build with -fsanitize=address detects";

/// Only a file that may be a saved MEMORY gets a verdict if its program passes the limit.
RehearsalOptions rehearsal_options() { return {.stop = &Interrupt::asked(), .judges_memory = wants_rehearsals}; }

void flush_all(const Console& console) {
  console.out.flush();
  console.err.flush();
  std::cout.flush();
  std::fflush(nullptr);
}

int give_up(ExitCode code, const std::string& why, const Console& console, std::string& trouble) {
  trouble = why;
  complain(why, console);
  return code;
}

std::string crash_text(ProcessId p, const std::string& handler) {
  return "process " + std::to_string(index(p)) + ": " + readable(handler);
}

/// A crash in the extension of a run has only ended the extension.
void add_late_crash(const std::pair<ProcessId, std::string>& crash, const Scenario& scenario, RunResult& result) {
  result.failure_code = {FailureKind::Crash};
  result.failure = "process " + std::to_string(index(crash.first)) + " at " +
                   json::to_text(result.went_on_until.value_or(result.facts.end).time_since_epoch()) +
                   ", while the run continued past its end: " + crash.second;
  result.findings.push_back({.check = "FAILURE",
                             .kind = PropertyKind::Safety,
                             .verdict = Verdict::Violated,
                             .judged = 1,
                             .text = result.failure,
                             .cause = name_of(result.failure_code)});
  judge_against(scenario.expect, result);
}

/// All handlers of machines are Faultline's own code. Throws UnexplainedCrash.
void refuse_own_failure(const Scenario& scenario, const RunResult& result) {
  const std::string failure = handler_failure(result);
  if (!failure.empty() && describe_target(scenario).uses_host_processes)
    throw UnexplainedCrash("Faultline itself has failed, so there is no verdict: " + failure);
}

}  // namespace

bool is_rehearsing() { return program_has_crashed || wants_rehearsals; }

int guarded(const Console& console, bool at_once, const std::function<int(bool)>& work, std::string& trouble) {
  flush_all(console);
  wants_rehearsals = at_once;
  has_seen_crash = false;
  std::optional<Standby> standby;
  if (!program_has_crashed) standby.emplace();
  const bool is_again = standby && standby->has_taken_over();
  program_has_crashed = program_has_crashed || is_again;
  try {
    const int code = work(is_again);
    if (!is_again || has_seen_crash || Interrupt::asked()) return code;
    return give_up(not_expected, irregular_crash, console, trouble);
  } catch (const UnexplainedCrash& crash) {
    return give_up(own_failure, crash.what(), console, trouble);
  } catch (const CheckerError& error) {
    return give_up(own_failure, error.what(), console, trouble);
  }
}

std::optional<std::string> guarded(const std::function<void()>& work) {
  std::ostringstream discarded;
  std::string trouble;
  const auto with_code = [&](bool) {
    work();
    return as_expected;
  };
  if (guarded({discarded, discarded}, false, with_code, trouble) == as_expected) return {};
  return trouble;
}

std::optional<std::string> rehearsed(const std::function<void()>& work, const std::function<void()>& silent_work) {
  std::optional<Rehearsal> rehearsal;
  if (is_rehearsing()) rehearsal.emplace(silent_work ? silent_work : work, rehearsal_options());
  has_seen_crash = has_seen_crash || (rehearsal && rehearsal->has_found_crash());
  work();
  if (!rehearsal || !rehearsal->thrown()) return {};
  return crash_text(rehearsal->thrown()->first, rehearsal->thrown()->second);
}

RunResult run_guarded(const Loaded& loaded, const ScenarioRunOptions& options) {
  if (!is_rehearsing()) {
    RunResult result = run_scenario(loaded, options);
    refuse_own_failure(loaded.scenario, result);
    return result;
  }
  ScenarioRunOptions silent;  // calls the same handlers, and writes no file
  silent.seed = options.seed;
  silent.stop_at = options.stop_at;
  const auto run_silently = [&] { run_scenario(loaded, silent); };
  const RehearsalOptions how = rehearsal_options();
  if (program_has_crashed && options.explain) {  // the crash may be in a run with other parameters, which is no failure
    silent.measure = silent.explain = true;
    has_seen_crash = Rehearsal(run_silently, how).has_found_crash() || has_seen_crash;
    silent.measure = silent.explain = false;
  }
  const Rehearsal rehearsal(run_silently, how);
  has_seen_crash = has_seen_crash || rehearsal.has_found_crash();
  ScenarioRunOptions without_further_runs = options;
  without_further_runs.explain = false;
  RunResult result = run_scenario(loaded, without_further_runs);
  if (rehearsal.thrown() && result.ended != EndReason::Failed)
    add_late_crash(*rehearsal.thrown(), loaded.scenario, result);
  refuse_own_failure(loaded.scenario, result);
  return result;
}

int name_crash(Console& console, const std::function<int(Console&)>& work) {
  flush_all(console);
  const Standby standby;
  if (!standby.has_taken_over()) return work(console);
  program_has_crashed = true;

  struct Named {  // no std::exception, so that the work does not catch it
    std::string text;
  };
  RehearsalOptions options;
  options.at_first_crash = [](ProcessId p, const std::string& text) { throw Named{crash_text(p, text)}; };
  std::ostringstream discarded;
  Console silent{discarded, discarded};
  try {
    const Rehearsal rehearsal([&] { work(silent); }, options);
    if (rehearsal.has_found_crash()) work(silent);
    complain(irregular_crash, console);
  } catch (const Named& crash) {
    complain(crash.text + "\nModel checking cannot continue after a crash. `" + console.program +
                 " fuzz` looks for a run that reproduces it.",
             console);
  } catch (const UnexplainedCrash& crash) {
    complain(crash.what(), console);
    return own_failure;
  }
  return open_question;
}

bool may_be_saved_crash(const Scenario& s) {
  return s.expect.verdict == Verdict::Violated && s.expect.properties.empty();
}

std::string handler_failure(const RunResult& result) {
  const FailureKind kind = result.failure_code.kind;
  if (kind == FailureKind::Crash) return readable(result.failure);
  return kind == FailureKind::Exception ? result.failure : "";
}

}  // namespace faultline
