// The state of some nodes, often of all, is corrupted one to three times.
#include "faults/patterns/patterns.hpp"
#include "sim/process/declared.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline::patterns {

bool may_corrupt_state(const SwarmPlan& plan) {
  const bool is_asked_for = std::ranges::contains(plan.model.only, StateCorruptionFault::about.name);
  return plan.root().algorithm->about.is_self_stabilizing && (!plan.options.custom || is_asked_for);
}

void add_corruptions(SwarmPlan& plan) {
  const Deployment deployment = deploy(plan.scenario);
  for (auto n = plan.between(1, 3); n > 0; --n) {
    Nodes hit = plan.half() ? plan.nodes : plan.some_processes(plan.size());
    std::erase_if(hit, [&](ProcessId p) { return !has_corruptible_state(*deployment.of(p)); });
    if (!hit.empty()) plan.add({plan.draw_time(), {}, StateCorruptionFault{hit}});
  }
}

}  // namespace faultline::patterns
