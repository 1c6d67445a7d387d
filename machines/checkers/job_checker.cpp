#include "machines/checkers/job_checker.hpp"

#include <algorithm>
#include <set>

#include "machines/computer/ports.hpp"
#include "sim/core/words.hpp"

namespace faultline {
namespace {

constexpr std::string_view check_of_finish = property_of_batch_jobs.check;

/// The names of the calls, which stay the same when other ranks or lines take their roles.
std::string cause_of_deadlock(const RunFacts& run) {
  std::set<std::string> calls;
  for (const UnfinishedThread& thread : run.unfinished)
    calls.insert(thread.activity.substr(0, thread.activity.find('(')));
  std::string cause;
  for (const std::string& call : calls) cause += call + " ";
  return cause;
}

}  // namespace

void JobChecker::see(const Observation& o, Tally& tally) {
  Machine& machine = machines_[o.process];
  if (const auto* boot = o.as<MachineReport::Booted>())
    machine = {boot->machine, boot->must_finish, boot->must_not_deadlock};
  if (const auto* start = o.as<MachineReport::Started>(); start && !start->is_setup) machine.has_started = true;
  if (const auto* end = o.as<MachineReport::Ended>(); end && end->status != 0 && !end->restarts && !end->was_told)
    has_failure_ = true;
  if (o.as<MachineReport::WasGivenUp>() || o.as<MachineReport::JobAborted>()) has_failure_ = true;
  rules_.see(o, tally);
}

void JobChecker::crash(ProcessId p) {
  machines_[p].is_down = true;
  rules_.crash(p);
}

/// Empty if all have finished.
std::string JobChecker::describe_machines(const RunFacts& run, bool is_deadlock) const {
  constexpr std::size_t most_threads = 12;
  std::string text;
  std::size_t count = 0;
  for (const auto& [p, activity] : run.unfinished) {
    const auto machine = machines_.find(p);
    if (machine == machines_.end() || !(is_deadlock || machine->second.must_finish)) continue;
    if (++count > most_threads) continue;
    const std::string state = activity.empty() ? " is running" : (is_deadlock ? " waits in " : " is in ") + activity;
    text.append(count == 1 ? "" : "; ").append(machine->second.name).append(state);
  }
  if (count > most_threads) text += "; and " + std::to_string(count - most_threads) + " more threads";
  if (count == 0 || !is_deadlock) return text;
  std::vector<std::string> finished, crashed;
  for (const auto& [p, machine] : machines_)
    if (machine.must_not_deadlock && !std::ranges::contains(run.unfinished, p, &UnfinishedThread::process))
      (machine.is_down ? crashed : finished).push_back(machine.name);
  for (const auto& [names, what] : {std::pair{&crashed, " crashed"}, {&finished, " exited"}}) {
    if (names->empty()) continue;
    text.append("; ").append(names->size() > most_threads ? std::to_string(names->size()) + " others"
                                                          : enumerate(*names));
    text.append(names->size() == 1 ? " has" : " have").append(what);
  }
  return text;
}

void JobChecker::finish(const RunFacts& run, Tally& tally) const {
  rules_.finish(tally);
  const auto is_judged = [](const auto& entry) {
    return entry.second.must_not_deadlock && entry.second.has_started && !entry.second.is_down;
  };
  const auto judged = std::ranges::count_if(machines_, is_judged);
  if (judged == 0) return;
  if (has_failure_)
    return tally.open_by_cause(check_of_finish, Reason::NoProgress, "ended-early",
                               [] { return "a command has failed or aborted before all could finish"; });
  tally.judged(check_of_finish, judged);
  const bool is_deadlock = run.quiescent && run.fair;
  const std::string machines = describe_machines(run, is_deadlock);
  if (machines.empty()) return;
  if (is_deadlock)
    return tally.broken(check_of_finish, std::nullopt,
                        [&] { return Violation{"deadlock", "deadlock: {}", {machines}, cause_of_deadlock(run)}; });
  tally.open_by_cause(check_of_finish, Reason::NoProgress, "unfinished", [&] {
    return "the job had not finished when the run ended (" + machines + "); " +
           (run.fair ? R"(a slow job needs a later "until", or "must_finish": false if it never exits)"
                     : "a fault was still active");
  });
}

}  // namespace faultline
