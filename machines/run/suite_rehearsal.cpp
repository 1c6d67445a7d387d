#include "machines/run/suite_rehearsal.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "faults/workers/trial.hpp"
#include "machines/checkers/suite_violation.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

struct SuiteRehearsal final : Sink, Observer {
  void add(const Record&) override {}
  void observe(const Observation& o) override {
    if (o.as<MachineReport::Started>() && suites.contains(o.process)) has_begun = true;
    if (const auto* wait = o.as<MachineReport::Waits>(); wait && suites.contains(o.process)) awaited = wait->what;
    if (const auto* exit = o.as<MachineReport::Ended>(); exit && !suites.contains(o.process) && exit->status != 0)
      failed_server = exit->program + " on " + names.at(index(o.process)) + " " + words_for_status(exit->status) +
                      " at " + time_text(o.at) + exit->last_words;
    const auto* const end = o.as<MachineReport::SuiteEnded>();
    if (!end) return;
    first_began = std::min(first_began, end->began);
    longest = std::max(longest, o.at - end->began);
    ++runs;
    if (failure || !violation_of_suite(*end, o.at)) return;
    failure = *end;
    failed_at = o.at;
    failed_group = suites.at(o.process);
  }

  std::map<ProcessId, std::size_t> suites;  ///< the group of each machine that has one
  bool has_begun = false;
  std::vector<std::string> names;  ///< by process
  std::string awaited, failed_server;
  std::size_t runs = 0, failed_group = 0;
  Time first_began = Time::max(), failed_at{};
  Duration longest{};
  std::optional<MachineReport::SuiteEnded> failure;
  Trial trial;
};

/// The servers get the scenario's time to start, and the tests a quarter of an hour.
void rehearse(const Scenario& given, SuiteRehearsal& rehearsal) {
  Scenario scenario = given;
  scenario.faults.clear();
  scenario.until += 15min;
  scenario.finish_from = Time{};
  for (const PlacedMachine& machine : placed_machines(scenario)) {
    rehearsal.names.push_back(machine.name);
    if (machine.group->suite)
      rehearsal.suites[machine.process] = static_cast<std::size_t>(machine.group - scenario.machines.data());
  }
  std::atomic<bool> stop = false;
  const auto after_event = [&](const Simulator& run) {
    stop = Interrupt::asked() || rehearsal.failure || rehearsal.runs >= 2 * rehearsal.suites.size() ||
           (!rehearsal.has_begun && run.now() > given.until);
  };
  rehearsal.trial = try_scenario(
      scenario, {.sink = &rehearsal, .after_event = after_event, .stop = &stop, .has_real_programs = true});
}

constexpr const char* advice_to_read_logs =
    "To read the output, repeat the command with `run` in place of `fuzz`, and --logs logs";

std::string advice_for_failure(const MachineReport::SuiteEnded& failure, const std::string& group) {
  using enum MachineReport::SuiteEnded::Outcome;
  if (failure.outcome == UsedNoServer)
    return "They must use the services, by name or at their published ports on localhost, and cache no result";
  std::string advice = failure.outcome == FailedAgain
                           ? "The tests must be able to run again on the same data. Reset the data first, as in --test "
                             "'./reset.sh && pytest'"
                           : advice_to_read_logs;
  if (failure.tests.empty() || !failure.has_passed_test) return advice;
  return advice + "\nTo go on without these tests, add --set " +
         quoted("machines." + group + ".suite=" + nlohmann::json{{"ignore", failure.tests}}.dump());
}

}  // namespace

std::optional<std::string> rehearse_suite(Scenario& scenario, bool ignores_failing_tests, Console& console) {
  constexpr int runs_of_suite_in_run = 20;  // room for a fault, a run that hangs, and two more
  if (std::ranges::none_of(scenario.machines, is_suite)) return {};
  console.show_progress("running the tests twice without faults");
  SuiteRehearsal rehearsal;
  rehearse(scenario, rehearsal);
  console.show_progress("");
  if (Interrupt::asked()) return "interrupted before the first run";
  if (!rehearsal.trial.gaps.empty()) return {};  // the campaign explains those, and preempts busy loops
  const std::string server = rehearsal.failed_server.empty() ? "" : printable(rehearsal.failed_server) + "\n";
  if (!rehearsal.has_begun && !rehearsal.awaited.empty())
    return server + "the tests were still waiting for " + rehearsal.awaited + " at " + time_text(scenario.until) +
           R"(; a slow system needs a later "until", and an unused port `x-faultline: {ports: []}`)" + "\n" +
           advice_to_read_logs;
  if (const auto& failure = rehearsal.failure) {
    MachineGroup& group = scenario.machines[rehearsal.failed_group];
    if (!ignores_failing_tests || failure->tests.empty() || !failure->has_passed_test)
      return server + printable(violation_of_suite(*failure, rehearsal.failed_at)->sentence()) + "\n" +
             advice_for_failure(*failure, group.name);
    complain("note: these fail without any fault, and are ignored: " + printable(enumerate(failure->tests)), console);
    for (const std::string& test : std::set(failure->tests.begin(), failure->tests.end()))
      group.suite->ignored.push_back(test);
    return rehearse_suite(scenario, ignores_failing_tests, console);
  }
  if (rehearsal.runs == 0) return {};  // the first run of the campaign shows why
  Duration recovery = 5s;
  for (const MachineGroup& group : scenario.machines)
    recovery = std::max(recovery, group.history.recovers_within.value_or(0s));
  // Over a third of the run follows the last fault, and a restart takes as long as the boot.
  const Time needed{3 * (rehearsal.first_began.time_since_epoch() + recovery) +
                    runs_of_suite_in_run * rehearsal.longest};
  scenario.until = std::max<Time>(scenario.until, std::chrono::ceil<std::chrono::seconds>(needed));
  return {};
}

}  // namespace faultline
