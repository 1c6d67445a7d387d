#include "faults/target.hpp"

#include "faults/campaign.hpp"
#include "faults/machines/activity.hpp"
#include "faults/machines/shrink_plan.hpp"
#include "faults/shrinking/passes.hpp"
#include "faults/workers/real_trial.hpp"

namespace faultline {
namespace {

/// Less than for a single run, because a campaign checks thousands of histories.
constexpr std::uint64_t checker_steps_in_campaign = 200'000;

/// C++ actors, and Maelstrom nodes in WebAssembly or Python.
TargetDescription describe_actors() {
  return {.cost = {.checker_steps = checker_steps_in_campaign}, .shrink_plan = shrinking::thorough_plan};
}

/// Maelstrom nodes that are Linux binaries.
TargetDescription describe_native_nodes() {
  TargetDescription target = describe_actors();
  target.cost.takes_seconds = true;
  target.cost.limits = limits_for_real_programs();
  target.uses_host_processes = true;
  target.shrink_plan = shrinking::quick_plan;
  return target;
}

TargetDescription describe_machines() {
  TargetDescription target = describe_native_nodes();
  target.cost.checker_steps = RunFacts{}.most_search;
  target.declares_protocol = false;
  target.data_message = packet_of_stream;
  target.shrink_plan = shrinking::machine_plan;
  return target;
}

const TargetDescription& select_description(bool has_machines, bool has_linux_binary) {
  static const TargetDescription actors = describe_actors();
  static const TargetDescription native_nodes = describe_native_nodes();
  static const TargetDescription machines = describe_machines();
  if (has_machines) return machines;
  return has_linux_binary ? native_nodes : actors;
}

}  // namespace

const TargetDescription& describe_target(const Scenario& scenario, bool has_linux_binary) {
  return select_description(!scenario.machines.empty(), has_linux_binary);
}

const TargetDescription& describe_target(const FuzzTarget& target) {
  return select_description(target.has_machines(), target.has_native_program);
}

}  // namespace faultline
