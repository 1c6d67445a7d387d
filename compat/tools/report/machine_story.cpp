#include "tools/report/machine_story.hpp"

#include "tools/explain/text.hpp"

namespace faultline::tools {

MachineStoryteller::MachineStoryteller(const Scenario& scenario, std::optional<std::uint64_t> logs_until)
    : scenario_(scenario),
      logs_until_(logs_until),
      log_(scenario, logs_until ? RunLog::Scope::Events : RunLog::Scope::Outline) {
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  for (const PlacedMachine& machine : all) leader_texts_.emplace_back(machine, all);
}

void MachineStoryteller::add(const Record& r) {
  log_.add(r);
  if (r.kind != Kind::Note || index(r.process) >= leader_texts_.size()) return;
  if (leader_texts_[index(r.process)].begins_leadership(r.body))
    measured_.leaderships.push_back({.leader = r.process, .from = r.at, .to = r.at});
  if (logs_until_ && r.at > log_.events[log_.event_of(logs_until_)].at) log_.events.back().body = log_.bodies.add("");
}

void MachineStoryteller::see(const Judge& judge) {
  log_.see(judge);
  marks_ = judge.marks();
}

std::vector<std::string> MachineStoryteller::lines(std::uint64_t last_record, const std::vector<Fault>& plan) const {
  if (log_.events.empty()) return {};
  RunResult result;
  result.plan = plan;
  result.marks = marks_;
  result.measured = measured_;
  result.machine_names = MachineNames(scenario_);
  return explain::text_lines({scenario_, result, log_, explain::Focus{"", log_.event_of(last_record)}});
}

std::vector<std::string> story_of_real_programs(const Scenario& scenario, const Failure& failure,
                                                const std::function<bool()>& goes_on) {
  FailureText text = explain_failure(scenario, failure, goes_on);
  text.steps.insert(text.steps.end(), text.notes.begin(), text.notes.end());
  return text.steps;
}

void print_machine_story(const MachineStoryteller& teller, const JudgedRun& run, const Console& console) {
  std::uint64_t first = UINT64_MAX;
  for (const Finding& f : run.findings)
    if (f.verdict == Verdict::Violated) first = std::min(first, f.record.value_or(first));
  if (const auto focus = explain::first_violation(run, teller.log_))
    explain::print_timeline(teller.lines(first, run.plan), *focus, console);
}

}  // namespace faultline::tools
