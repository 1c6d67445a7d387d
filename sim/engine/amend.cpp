// Continues a running simulation under another scenario. sim/engine/divergence.hpp explains when that is possible.
#include <algorithm>
#include <stdexcept>

#include "sim/engine/divergence.hpp"
#include "sim/engine/engine.hpp"

namespace faultline {

bool Simulator::can_amend(const Scenario& other) const {
  Engine& engine = *engine_;
  if (!engine.options.is_amendable || engine.options.environment || engine.order || !started_ || engine.ended)
    return false;
  if (now() >= engine_divergence_time(engine.scenario, other, engine.triggers->waiting_lines())) return false;
  return std::ranges::all_of(equipment().all(), [&](const auto& entry) { return entry.second->can_amend(other); });
}

void Simulator::amend(Scenario& running, const Scenario& other) {
  Engine& engine = *engine_;
  if (&running != &engine.scenario) throw std::logic_error("amend() needs the scenario object that is running");
  if (!can_amend(other)) throw std::logic_error("the run cannot continue under this scenario");
  TriggerWatcher::validate(other, engine.options);
  if (other.until != running.until) engine.scheduler.set_end(other.until + engine.options.extension);
  const std::vector<Fault> old_plan = running.faults;
  copy_amendable(other, running);

  engine.scheduler.cancel_if(
      [&](Time due, const Event& event) { return event.kind == EventKind::Reseed && due > now(); });
  engine.schedule_reseeds(now() + Duration(1));
  engine.triggers->amend(old_plan);
  engine.faults.amend(old_plan);
  for (const auto& [_, part] : equipment().all()) part->amend();
}

}  // namespace faultline
