// Threads of the servers stall at syscalls, or are preempted between them.
#include "faults/summary/stalls.hpp"
#include "machines/search/plan.hpp"

namespace faultline::patterns {
namespace {

ThreadStalls draw_stalls(MachinePlan& plan) {
  constexpr Duration clock_lead =
      2ms;  // a machine runs ahead, so earlier stalls would change the run before the branch
  return {.one_in = plan.power_of_two(8, 1024),
          .longest = std::min(plan.one_of(std::vector<Duration>{5ms, 50ms, 250ms, 250ms, 500ms}),
                              with_two_digits(plan.longest / 4)),
          .from = plan.ready + (plan.is_boot_measured ? clock_lead : Duration{}),
          .to = in_whole_milliseconds(plan.end_of_wait(plan.ready))};
}

/// With a setup, preemption from the start would spend its steps there.
bool may_work_only_at_start(const MachinePlan& plan) {
  const auto has_setup = [](const MachineGroup& group) { return !group.setup.empty(); };
  return plan.clients.empty() && std::ranges::none_of(plan.scenario.machines, has_setup);
}

}  // namespace

bool add_stalls(MachinePlan& plan) {
  if (!plan.has_kind(name_of_stalls)) return false;
  const ThreadStalls stalls = draw_stalls(plan);
  bool has_added = false;
  for (MachineGroup& group : plan.scenario.machines) {
    if (!is_under_test(group) || group.stalls.any()) continue;
    group.stalls = stalls;
    has_added = true;
  }
  return has_added;
}

/// A group with stalls of its own keeps them, and is also preempted during their period.
bool add_thread_races(MachinePlan& plan) {
  constexpr Odds only_at_syscalls{1, 4};
  constexpr Duration shortest_period = 1s;                        // so that requests overlap even under a light load
  constexpr unsigned fewest_steps = 16'384, most_steps = 32'768;  // of all servers; a JVM needs over 10,000
  if (!plan.has_kind(name_of_stalls)) return false;
  if (plan.chance(only_at_syscalls) && add_stalls(plan)) return true;
  ThreadStalls stalls = draw_stalls(plan);
  stalls.to = std::max(stalls.to, in_whole_milliseconds(std::min(stalls.from + shortest_period, *plan.deadline)));
  stalls.longest =
      std::min(plan.one_of(std::vector<Duration>{10ms, 30ms, 30ms, 100ms}), with_two_digits(plan.longest / 4));
  if (plan.half()) stalls.one_in = 0;
  if (may_work_only_at_start(plan)) {  // the run leaves the trunk there
    stalls.from = {};
    plan.scenario.seed = plan.any_seed();
  }
  const std::uint32_t steps = plan.power_of_two(fewest_steps, most_steps) / plan.size();
  for (MachineGroup& group : plan.scenario.machines) {
    if (!is_under_test(group) || group.stalls.preempts) continue;
    if (!group.stalls.any()) group.stalls = stalls;
    group.stalls.preempts = true;
    group.stalls.steps = steps;
  }
  return true;
}

}  // namespace faultline::patterns
