// The engine's part in finishing a run early: it knows when the faults are over, and can end the run.
#include <algorithm>

#include "sim/engine/engine.hpp"
#include "sim/fault/lasting.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

bool stays_in_force(const Fault& fault) { return fault.lasts || fault.until || lasts_until_heal(fault); }

bool do_all_processes_run(const Engine& engine) {
  return std::ranges::all_of(engine.ids,
                             [&](ProcessId p) { return engine.processes.is_up(p) && engine.processes.is_running(p); });
}

}  // namespace

bool FaultInjector::is_over() const {
  const Scenario& scenario = engine_.scenario;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const Fault& fault = scenario.faults[i];
    if (!lines_[i].began_at && latest_beginning(fault, scenario.until) >= engine_.scheduler.now()) return false;
    if (lines_[i].in_force && stays_in_force(fault)) return false;
  }
  return true;
}

FaultsSoFar FaultInjector::so_far() const {
  FaultsSoFar all{.quiet_since = engine_.facts.known.last_disturbance};
  for (const Line& line : lines_) {
    if (!line.began_at) continue;
    ++all.count;
    if (line.in_force && stays_in_force(*line.resolved)) all.quiet_since.reset();
    if (line.ended_at) all.longest = std::max(all.longest, *line.ended_at - *line.began_at);
  }
  return all;
}

/// Stalls without an end are the normal state of their machines.
FaultsSoFar EquipmentOfRun::faults_so_far() const {
  FaultsSoFar all = engine_->faults.so_far();
  if (!do_all_processes_run(*engine_)) all.quiet_since.reset();
  for (const MachineGroup& group : scenario_.machines) {
    const ThreadStalls& stalls = group.stalls;
    if (!stalls.any() || stalls.from > now() || stalls.to == Time::max()) continue;
    ++all.count;
    if (stalls.to > now()) all.quiet_since.reset();
    else if (all.quiet_since) all.quiet_since = std::max(*all.quiet_since, stalls.to);
  }
  return all;
}

RunPhases EquipmentOfRun::phases() const {
  RunPhases phases{.final_phase = early_finish_ ? early_finish_->at : finale_of(scenario_), .until = scenario_.until};
  for (const MachineGroup& group : scenario_.machines)
    if (group.stalls.any()) phases.stalls_end = std::max(phases.stalls_end, group.stalls.to);
  return phases;
}

std::optional<Time> EquipmentOfRun::calm_since() const {
  const Time calm = std::max(engine_->facts.known.last_disturbance, phases().stalls_end);
  if (calm > now() || !engine_->faults.is_over() || !do_all_processes_run(*engine_)) return {};
  return calm;
}

void EquipmentOfRun::complete_early_finish() {
  early_finish_.value().is_complete = true;
  engine_->scheduler.set_end(now());
}

}  // namespace faultline
