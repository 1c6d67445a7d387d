// Ends the steps of a run in which faults wait for events. A crash may cut such a step short between two effects.
#include "sim/engine/engine.hpp"

namespace faultline {

void ProcessRunner::finish_watched_step(SimulatedProcess& p, const Cause& cause, const Event* input) {
  TriggerWatcher& triggers = *engine_.triggers;
  triggers.see_input(input);
  if (!triggers.is_cut_short(p.id) && is_step_over_now(p, cause)) release_watched_effects(p, *step_, cause);
  triggers.end_step();
}

/// If a step that has stored is cut short, the checkers still get all events of its inner modules, because the disk
/// remembers them.
void ProcessRunner::release_watched_effects(SimulatedProcess& p, const Step& step, const Cause& cause) {
  TriggerWatcher& triggers = *engine_.triggers;
  const std::uint64_t stores_before = engine_.facts.counts.stores;
  if (step.stores && !store(p, step, cause.id)) return crash(p.id, cause.id, "its disk gave an input/output error");
  const bool has_stored = engine_.facts.counts.stores > stores_before;
  triggers.see_stored(p.id, cause.id);
  for (const Effect& e : step.effects) {
    const bool is_inner = e.kind == Effect::Kind::LayerRequest || e.kind == Effect::Kind::LayerIndication;
    if (!triggers.is_cut_short(p.id) || (is_inner && has_stored)) carry_out(p, step, {&e, 1}, cause);
    if (engine_.ended) return;
  }
}

}  // namespace faultline
