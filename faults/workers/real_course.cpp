#include "faults/workers/real_course.hpp"

#include <algorithm>

#include "check/history/read/workload_notes.hpp"
#include "sim/fault/lasting.hpp"
#include "sim/fault/syscall_site.hpp"
#include "sim/process/type_names.hpp"

namespace faultline {

Time RealCourse::calm_before(Time at) const {
  Time calm{};
  for (const Disturbance& disturbance : disturbances)
    if (disturbance.from <= at) calm = std::max(calm, disturbance.to);
  return calm;
}

RealCourseWatch::RealCourseWatch(const Scenario& scenario)
    : scenario_(scenario),
      machines_(placed_machines(scenario)),
      wait_types_(types_named("MachineReport::Waits")) {
  course.beginnings.resize(scenario.faults.size());
}

void RealCourseWatch::add(const Record& r) {
  times.push_back(r.at);
  if (r.kind != Kind::Note) add_fault(r);
  else if (index(r.process) < machines_.size()) add_line(r, machines_[index(r.process)]);
}

void RealCourseWatch::observe(const Observation& o) {
  if (std::ranges::contains(wait_types_, o.type->id) && machines_.at(index(o.process)).group->is_client)
    last_waits_[o.process] = o.at;
}

void RealCourseWatch::observe_syscall(const SyscallEvent& syscall) {
  const auto is_of_disk = [](const Fault& fault) { return std::holds_alternative<DiskFault>(fault.what); };
  if (!syscall.disk_error.empty()) {
    if (auto failed = open_syscalls_.extract({syscall.process, syscall.tid})) {
      failed.mapped().error = syscall.disk_error;
      course.failed_syscalls.push_back(std::move(failed.mapped()));
    }
  } else if (changes_disk(syscall.kind) && std::ranges::any_of(scenario_.faults, is_of_disk)) {
    const std::string pattern = pattern_of_syscall(syscall.text);
    open_syscalls_[{syscall.process, syscall.tid}] = {
        syscall.process, pattern, {}, syscall.at, syscall.nth_match(pattern)};
  }
}

void RealCourseWatch::finish(Time last_disturbance) {
  std::vector<RealCourse::Disturbance>& all = course.disturbances;
  course.beginnings.resize(scenario_.faults.size());
  if (!last_waits_.empty())
    course.clients_begin =
        std::ranges::min_element(last_waits_, {}, [](const auto& wait) { return wait.second; })->second;
  for (const MachineGroup& group : scenario_.machines) {
    if (group.stalls.any() && group.stalls.to < Time::max()) all.push_back({group.stalls.from, group.stalls.to});
    for (const MachineUpgrade& upgrade : group.upgrades)
      for (std::uint32_t i = 0; i < group.count; ++i)
        all.push_back({upgrade.at + upgrade.every * i, upgrade.at + upgrade.every * i});
  }
  if (last_disturbance > course.calm_before(Time::max())) all.push_back({last_disturbance, last_disturbance});
  std::ranges::stable_sort(all, {}, &RealCourse::Disturbance::from);
}

void RealCourseWatch::add_fault(const Record& r) {
  std::vector<RealCourse::Disturbance>& all = course.disturbances;
  if (r.kind == Kind::Fault && r.number < scenario_.faults.size()) {
    course.beginnings.resize(scenario_.faults.size());  // the scenario may have been amended
    course.beginnings[r.number] = r.at;
    const bool lasts = lasts_until_heal(scenario_.faults[r.number]);
    if (lasts) of_line_[r.number] = all.size();
    all.push_back({r.at, lasts ? Time::max() : r.at});
  } else if (r.kind == Kind::Heal && of_line_.contains(r.number)) {
    all[of_line_[r.number]].to = r.at;
  } else if ((r.kind == Kind::Crash || r.kind == Kind::Pause) && !of_machine_.contains(r.process)) {
    of_machine_[r.process] = all.size();
    all.push_back({r.at});
  } else if ((r.kind == Kind::Restart || r.kind == Kind::Resume) && of_machine_.contains(r.process)) {
    all[of_machine_.extract(r.process).mapped()].to = r.at;
  }
}

void RealCourseWatch::add_line(const Record& r, const PlacedMachine& machine) {
  if (!machine.group->workload && machine.group->history.model.empty()) return;
  history::WorkloadNote note = history::read_workload_note(r.body);
  if (note.is_success && !course.first_answer) course.first_answer = r.at;
  if (!note.request || !machine.group->workload) return;
  note.request->at = r.at;
  note.request->client = machine.index;
  course.requests.push_back({machine.group->name, std::move(*note.request)});
}

}  // namespace faultline
