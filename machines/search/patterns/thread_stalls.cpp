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

/// A server that returns from a pause or partition finds old and new messages at once, while its threads still believe
/// in the old state. Short, dense stalls vary the order in which they learn of the change.
bool add_stalled_return(MachinePlan& plan) {
  constexpr Odds partitioned{1, 3}, preempts{1, 4};
  constexpr Duration before_return = 2ms, after_return = 150ms;
  const std::vector<std::string> kinds = plan.allowed_of({PauseFault::about.name, PartitionFault::about.name});
  if (plan.size() < 2 || kinds.empty() || !plan.has_kind(name_of_stalls)) return false;
  const std::string& kind = plan.chance(partitioned) ? kinds.back() : kinds.front();
  const Duration away = with_two_digits(plan.between(plan.longest / 5, plan.longest / 2));
  ThreadStalls stalls{.one_in = plan.power_of_two(4, 32),
                      .longest = plan.one_of(std::vector<Duration>{2ms, 5ms, 20ms})};
  Time at = plan.any_time();
  stalls.from = at + away - before_return;
  stalls.between_processes = stalls.preempts = plan.chance(preempts);
  stalls.steps /= stalls.preempts ? plan.size() : 1;
  for (auto count = plan.between(1, 4); count > 0 && at + away + after_return <= *plan.deadline; --count) {
    plan.add_absence({at}, away, plan.roles.empty() ? Target{plan.thinned(plan.nodes, 1)} : plan.any_role(), kind);
    at = in_whole_milliseconds(at + away + after_return);
  }
  stalls.to = at;
  if (stalls.to <= stalls.from) return false;
  for (MachineGroup& group : plan.scenario.machines)
    if (is_under_test(group) && !group.stalls.any()) group.stalls = stalls;
  return true;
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
    group.stalls.between_processes = true;
  }
  return true;
}

}  // namespace faultline::patterns
