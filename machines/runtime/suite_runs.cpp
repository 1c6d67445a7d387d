// Runs the test suite of a client again and again, and decides which of its failures count (docs/reference/suites.md).
//
// The first run shows what is usual, and the second is the load for the faults of a campaign. Later runs begin when the
// system has had time to recover. Before Scenario::finish_from, no decision depends on a fault that is still to come,
// so that a snapshot serves all plans.
#include <algorithm>
#include <csignal>

#include "machines/group/early_finish.hpp"
#include "machines/rpc/call_tap.hpp"
#include "machines/runtime/junit_file.hpp"
#include "machines/runtime/machine_step.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

using SuiteOutcome = MachineReport::SuiteEnded::Outcome;

constexpr Duration shortest_recovery = 5s;

/// Clients back off for about as long as their server was away, and most of them for half a minute at most.
Duration time_to_recover(const FaultsSoFar& faults, const MachineGroup& suite) {
  return std::max(std::min<Duration>(faults.longest, 30s), suite.history.recovers_within.value_or(shortest_recovery));
}

bool has_been_quiet_for(Duration length, const FaultsSoFar& faults, Time now) {
  return faults.count == 0 || (faults.quiet_since && now >= *faults.quiet_since + length);
}

/// A worker shows no sign of service, so it gets a fixed time.
bool seems_to_serve(const MachineGroup& group, const ComputerOfGroup& server, Time now) {
  constexpr Duration start_of_worker = 2s;
  if (server.finish.stage != FinishProgress::Stage::Running) return server.finish.stage == FinishProgress::Stage::Ended;
  if (server.has_listened) return server.machine().is_listening();
  return group.health || !group.ready.empty() || (group.ports.empty() && now - server.finish.since >= start_of_worker);
}

}  // namespace

FaultsSoFar MachineStep::faults_for_suite() const {
  const EquipmentOfRun& run = *ctx_.step().equipment;
  FaultsSoFar faults = run.faults_so_far();
  for (const auto& [p, _] : run.all()) {
    const Time upgrade = ComputerOfGroup::find(run, p)->last_upgrade();
    faults.count += upgrade > Time{} ? 1 : 0;
    if (faults.quiet_since) faults.quiet_since = std::max(*faults.quiet_since, upgrade);
  }
  return faults;
}

/// A server that has once served may be gone for good, which the suite must then show.
std::string MachineStep::what_suite_awaits() const {
  const EquipmentOfRun& run = *ctx_.step().equipment;
  const FaultsSoFar faults = faults_for_suite();
  const Duration recovery = time_to_recover(faults, group_);
  if (!has_been_quiet_for(recovery, faults, run.now())) return "the recovery from a fault";
  for (const PlacedMachine& machine : placed_machines(scenario())) {
    const MachineGroup& group = *machine.group;
    const ComputerOfGroup* const server = ComputerOfGroup::find(run, machine.process);
    if (group.is_client || (server && seems_to_serve(group, *server, run.now()))) continue;
    if (state_.suite.runs > 0 && has_been_quiet_for(2 * (recovery + server->first_start_took), faults, run.now()))
      continue;
    const bool needs_port = !group.ports.empty() && !group.health && group.ready.empty();
    return machine.name + (needs_port ? R"( to listen, as its "ports" suggest,)" : " to serve");
  }
  return "";
}

bool MachineStep::is_suite_done() const {
  const EquipmentOfRun& run = *ctx_.step().equipment;
  const MachinePrograms::Suite& suite = state_.suite;
  const std::optional<Time> calm = may_finish_early(run) ? run.calm_since() : std::nullopt;
  return suite.has_failed ||
         (calm && !suite.run && suite.runs > 1 && suite.passes_in_a_row > 0 && suite.last_end > *calm);
}

/// While all is well, the pauses between runs double.
bool MachineStep::is_suite_due() const {
  constexpr std::uint32_t most_doublings = 10;
  const EquipmentOfRun& run = *ctx_.step().equipment;
  const MachinePrograms::Suite& suite = state_.suite;
  const FaultsSoFar faults = faults_for_suite();
  if (suite.has_met_fault && may_finish_early(run) && faults.quiet_since && !run.calm_since())
    return true;  // more come
  if (!suite.awaited.empty()) return false;
  if (suite.runs == 0)
    return run.now() >= suite.last_end + 1s;  // many servers listen before they have seeded their data
  if (suite.runs < 2 || suite.passes_in_a_row == 0 || faults.quiet_since > suite.last_end) return true;
  const Duration pause = std::max(shortest_recovery, 4 * suite.usual.value().length);
  return run.now() >= suite.last_end + pause * (1 << std::min(std::max(suite.passes_in_a_row, 2U) - 2, most_doublings));
}

void MachineStep::follow_suite() {
  MachinePrograms::Suite& suite = state_.suite;
  if (suite.run) return interrupt_overdue_suite();
  if (!state_.living.empty() || state_.stop || is_suite_done()) return;
  const std::string awaited = what_suite_awaits();
  if (std::exchange(suite.awaited, awaited) != awaited && suite.runs == 0) ctx_.report(MachineReport::Waits{awaited});
  if (suite.runs == 0 && !awaited.empty()) suite.last_end = time_of_run();
  if (!is_suite_due()) return;
  const FaultsSoFar faults = faults_for_suite();
  suite.run = {time_of_run(), faults.count, computer_.faults_within_calls, awaited.empty()};
  computer_.calls().take_errors();
  computer_.xml_files.clear();
  ctx_.note("[run " + std::to_string(++suite.runs) + " of the tests starts]");
  start(numbers_of_version(group_, 0).begin);
}

/// A test without a timeout waits forever for a server that has lost power. SIGINT lets it clean up.
void MachineStep::interrupt_overdue_suite() {
  constexpr Duration time_to_clean_up = 1s;
  MachinePrograms::Suite& suite = state_.suite;
  const FaultsSoFar faults = faults_for_suite();
  if (!suite.usual || !faults.quiet_since || suite.run->signals > 1) return;
  const Time due =
      std::max(suite.run->began, *faults.quiet_since) + time_to_recover(faults, group_) + 2 * suite.usual->length;
  if (time_of_run() < due + suite.run->signals * time_to_clean_up) return;
  if (suite.run->signals == 0) ctx_.note("[the tests are interrupted, because they take far longer than usual]");
  signal_main_commands(suite.run->signals++ == 0 ? SIGINT : SIGKILL);
}

/// Data cannot make a service unavailable. It can cause a status of 500, unless the servers no longer reach each other.
bool MachineStep::may_data_explain_failure(const rpc::CallErrors& errors) const {
  const MachinePrograms::Suite& suite = state_.suite;
  if (!suite.has_aborted_write || suite.run->signals > 0) return false;
  const rpc::CallErrors usual = suite.usual ? suite.usual->errors : rpc::CallErrors{};
  if (!rpc::CallErrors::find_unusual(errors.unavailable, usual.unavailable).empty()) return false;
  auto refusals = errors.others;
  std::erase_if(refusals, [](const auto& error) { return !error.first.contains(" got 4"); });
  if (!suite.run->may_have_met_data && rpc::CallErrors::find_unusual(refusals, usual.others).empty()) return false;
  if (rpc::CallErrors::find_unusual(errors.of_server, usual.of_server).empty()) return true;
  const EquipmentOfRun& run = *ctx_.step().equipment;
  std::optional<Time> last_exchange;
  for (const auto& [p, _] : run.all())
    if (!group_of_process(scenario(), p).is_client)
      last_exchange = std::max(last_exchange, ComputerOfGroup::find(run, p)->finish.heard_server);
  return !last_exchange || last_exchange >= suite.run->began;
}

/// After a failure, one more run may clean up what that has left behind.
SuiteOutcome MachineStep::judge_failed_suite(const rpc::CallErrors& errors, const std::string& error_of_server) {
  MachinePrograms::Suite& suite = state_.suite;
  const MachinePrograms::Suite::Run& run = *suite.run;
  const FaultsSoFar faults = faults_for_suite();
  if (faults.count == 0) return suite.usual ? SuiteOutcome::FailedAgain : SuiteOutcome::Failed;
  if (!run.is_after_recovery) return SuiteOutcome::Excused;
  if (faults.quiet_since && faults.quiet_since < run.began) {
    const bool is_first_try = !std::exchange(suite.has_tried_again, true);
    if (may_data_explain_failure(errors)) return is_first_try ? SuiteOutcome::Excused : SuiteOutcome::Undecided;
    const bool tries_again = is_first_try && suite.may_have_left_data && error_of_server.empty();
    return tries_again ? SuiteOutcome::Excused : SuiteOutcome::FailedLater;
  }
  const std::uint64_t hidden = computer_.faults_within_calls - run.faults_within_calls;
  const bool has_seen_error = !suite.usual || !error_of_server.empty() || errors.has_opaque || run.signals > 0 ||
                              !rpc::CallErrors::find_unusual(errors.others, suite.usual->errors.others).empty();
  const bool is_silent = hidden > 0 && hidden == faults.count - run.faults && !has_seen_error;
  return is_silent && !suite.may_have_left_data && !group_.suite->allows_degraded ? SuiteOutcome::FailedSilently
                                                                                  : SuiteOutcome::Excused;
}

/// Tests that skip themselves while their server is down would otherwise pass.
MachineStep::SuiteResult MachineStep::read_suite_result(int status, const std::string& last_words) const {
  const MachinePrograms::Suite& suite = state_.suite;
  SuiteResult result{.how = words_for_status(status) + last_words};
  std::vector<std::string> reports;
  reports.reserve(computer_.xml_files.size());
  for (const std::string& file : computer_.xml_files)
    reports.push_back(ctx_.step().equipment->secrets().masked(computer_.machine().read_file(file).value_or("")));
  bool has_ignored_failure = false;
  for (const JunitTest& test : read_junit_files(reports)) {
    if (std::ranges::contains(group_.suite->ignored, test.name)) {
      has_ignored_failure = has_ignored_failure || test.has_failed;
      continue;
    }
    if (test.has_failed && result.failed.empty()) result.how = "failed with \"" + nodes::shortened(test.message) + "\"";
    (test.has_failed ? result.failed : result.passed).push_back(test.name);
  }
  const bool is_status_explained =
      has_ignored_failure && (!suite.usual || status == suite.usual->status || status == 1 << 8);
  result.has_passed = result.failed.empty() && suite.run->signals == 0 && (status == 0 || is_status_explained);
  if (suite.run->signals > 0 && result.failed.empty()) result.how = "took far longer than usual";
  if (!result.has_passed || !suite.usual || result.passed.size() >= suite.usual->passed.size()) return result;
  for (const std::string& name : suite.usual->passed)
    if (!std::ranges::contains(result.passed, name)) result.failed.push_back(name);
  result.how = "was skipped, or did not run";
  result.has_passed = false;
  return result;
}

bool MachineStep::end_suite_run(int status, const std::string& last_words) {
  MachinePrograms::Suite& suite = state_.suite;
  MachinePrograms::Suite::Run& run = suite.run.value();
  run.may_have_met_data = suite.requests.end_run();
  const SuiteResult result = read_suite_result(status, last_words);
  MachineReport::SuiteEnded end{SuiteOutcome::Excused, run.began, result.how, result.failed};
  end.has_passed_test = !result.passed.empty();
  const rpc::CallErrors errors = computer_.calls().take_errors();
  const FaultsSoFar faults = faults_for_suite();
  const bool has_passed = result.has_passed;
  suite.has_met_fault = faults.count > run.faults;
  if (suite.usual) end.error = rpc::CallErrors::find_unusual(errors.of_server, suite.usual->errors.of_server);
  const bool is_undisturbed =
      faults.count == 0 || (run.is_after_recovery && faults.quiet_since && faults.quiet_since < run.began);
  if (!has_passed) end.outcome = judge_failed_suite(errors, end.error);
  else if (is_undisturbed) end.outcome = run.has_used_server ? SuiteOutcome::Passed : SuiteOutcome::UsedNoServer;

  const bool counts = end.outcome == SuiteOutcome::Passed;
  if (counts && !suite.usual) suite.usual = {time_of_run() - run.began, errors, result.passed, status};
  if (has_passed) suite.has_tried_again = false;
  suite.passes_in_a_row = counts ? suite.passes_in_a_row + 1 : 0;
  suite.last_end = time_of_run();
  suite.has_failed = !counts && end.outcome != SuiteOutcome::Excused;
  suite.may_have_left_data = !has_passed;
  if (has_passed && end.error.empty()) suite.has_aborted_write = false;
  else if (!is_undisturbed && run.may_have_written) suite.has_aborted_write = true;  // its cleanup may have failed
  if (!has_passed && !suite.has_failed) ctx_.note("[a fault excuses this failure of the tests]");
  ctx_.report(end);
  return suite.has_failed && end.outcome != SuiteOutcome::Undecided;
}

}  // namespace faultline
