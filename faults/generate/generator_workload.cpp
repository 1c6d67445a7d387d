// Draws what the clients of a random scenario request.
#include "faults/patterns/patterns.hpp"

namespace faultline::patterns {
namespace {

/// One request for each process, mostly at about the same time. If a request has a yes-or-no field, often all values
/// are the same. If it names a process, all requests name the same one.
void request_once(SwarmPlan& plan, const PortInfo& port) {
  constexpr Odds spread_out{1, 3};
  const RequestInfo& request = port.request_infos.front();
  const auto votes = plan.below(4);  // 0, 1: all say yes; 2: all say no; 3: any
  const Duration window = plan.chance(spread_out) ? plan.active : plan.longest_delay;
  const Time from = Time{plan.part_of(plan.active / 4 * 3)};
  const auto named = request.process_fields.empty() ? std::nullopt : std::optional(plan.any_process());
  for (std::uint32_t p = 0; p < plan.scenario.processes.count; ++p) {
    Work work;
    work.request = short_name(*request.type);
    work.by = {ProcessId{p}};
    if (named) work.to.push_back(*named);
    work.at = std::min(from + plan.part_of(window), Time{plan.active});
    if (!request.flag.empty() && votes < 3) work.fields.emplace(request.flag, votes < 2 ? "true" : "false");
    if (const auto& rivals = port.traits.rival_values; !rivals.empty() && request.has_payload && votes < 3) {
      const std::string value(votes < 2 || plan.half() ? *rivals.begin() : *(rivals.end() - 1));
      work.fields.emplace(request.payload_field, json::encode(value));
    }
    plan.scenario.workload.push_back(work);
  }
}
/// Clients that wait between requests, and some single requests; or one busy client at each process.
void request_in_turn(SwarmPlan& plan, const PortInfo& port) {
  const bool is_busy = plan.options.swarm && plan.brief && plan.half();
  for (auto n = is_busy ? plan.scenario.processes.count : plan.between(4, 11); n > 0; --n) {
    const RequestInfo& request = plan.one_of(port.request_infos);
    Work work;
    work.request = short_name(*request.type);
    work.by = {request.by_first ? ProcessId{0}
               : is_busy        ? ProcessId{static_cast<std::uint32_t>(n - 1)}
                                : plan.any_process()};
    plan.limit_keys(work, static_cast<std::uint32_t>(plan.between(1, 2)));
    if (!is_busy && plan.half()) work.at = plan.draw_time();
    else {
      work.start = is_busy ? Time{plan.part_of(plan.unit)} : plan.draw_time();
      work.count = plan.between(1, is_busy ? 16 : 4);
      work.think = constant(plan.part_of(is_busy ? plan.shortened(plan.unit, 8) : plan.unit / 2));
    }
    plan.scenario.workload.push_back(work);
  }
}
/// Requests at random times. Half of them follow shortly after the one before, mostly with the same processes.
void request_freely(SwarmPlan& plan, const PortInfo& port) {
  constexpr Odds other_processes{1, 4};
  const auto& requests = port.request_infos;
  // A message to one process says nothing if that process is faulty, so there are more of them.
  const auto is_to_one = [](const RequestInfo& request) { return !request.process_fields.empty(); };
  const std::uint64_t fewest = std::ranges::any_of(requests, is_to_one) ? 6 : 3;
  for (auto n = plan.options.swarm ? plan.between(1, plan.shortened_count(32)) : fewest + plan.below(6); n > 0; --n) {
    const RequestInfo& request = plan.one_of(requests);
    Work work;
    work.request = short_name(*request.type);
    work.by = {plan.any_process()};
    work.at = plan.draw_time();
    if (!request.process_fields.empty()) work.to = {plan.any_process()};
    if (!plan.scenario.workload.empty() && plan.half()) {
      const Work& before = plan.scenario.workload.back();
      work.at = std::min(*before.at + plan.part_of(plan.longest_delay / 4), Time{plan.active});
      if (!plan.chance(other_processes)) {
        work.by = before.by;
        if (!work.to.empty() && !before.to.empty()) work.to = before.to;  // not every request names a process
      }
    }
    plan.scenario.workload.push_back(work);
  }
}
/// One process sends another one more messages than a window holds, at once or within a few round trips. Often their
/// link loses some of them, so that the window also shrinks.
void fill_windows(SwarmPlan& plan, const PortInfo& port) {
  constexpr Odds no_burst{1, 4}, paced{1, 4};
  constexpr std::uint64_t fewest = 16, most = 128;
  if (plan.scenario.processes.count < 2) return;
  for (auto n = plan.chance(no_burst) ? 0 : plan.between(1, 2); n > 0; --n) {
    const RequestInfo& request = plan.one_of(port.request_infos);
    const Nodes pair = plan.shuffled(plan.nodes);
    Work burst;
    burst.request = short_name(*request.type);
    burst.by = {pair[0]};
    if (!request.process_fields.empty()) burst.to = {pair[1]};
    burst.start = Time{plan.part_of(plan.active / 2)};
    burst.count = fewest + plan.below(plan.shortened_count(most));
    if (plan.chance(paced))
      burst.every.shape = Constant{plan.part_of(std::min(plan.longest_delay, plan.active) / 256) + Duration(1)};
    plan.scenario.workload.push_back(burst);
    LinkModel lossy;
    lossy.loss = plan.up_to(20);
    const Fault losses{burst.start, plan.part_of(plan.unit), LinkFault{burst.by, burst.to, lossy, plan.half()}};
    if (plan.model.lost && plan.allows(losses) && plan.half()) plan.add(losses);
  }
}

}  // namespace

/// Draws requests as the port allows them (Usage), early enough that faults can affect them.
void add_workload(SwarmPlan& plan) {
  constexpr Odds usual_requests{1, 4}, small_burst{1, 4};
  const PortInfo& port = plan.port();
  if (port.request_infos.empty()) return;
  const bool is_replicated = plan.command_request() != nullptr && port.usage != Usage::Once;
  const bool changes_leaders = plan.theme == Theme::ChangeLeaders && port.usage == Usage::Sequential;
  if (is_replicated && changes_leaders && !plan.chance(usual_requests)) request_leader_changes(plan);
  else if (port.usage == Usage::Once) request_once(plan, port);
  else if (port.usage == Usage::Sequential) request_in_turn(plan, port);
  else request_freely(plan, port);
  if (port.traits.has_window && !plan.scenario.workload.empty() && plan.chance(small_burst)) {
    Work burst = plan.one_of(plan.scenario.workload);
    burst.start = burst.first();
    burst.at.reset();
    burst.count = plan.between(11, 40);  // more messages at once than the first window of 10 holds
    plan.scenario.workload.push_back(burst);
  }
  if (plan.options.aimed && port.traits.has_window) fill_windows(plan, port);
  if (is_replicated && plan.may(SwarmHabit::LogCommands)) request_log_commands(plan);
  std::ranges::stable_sort(plan.scenario.workload, {}, [](const Work& work) { return work.first(); });
}

/// The same request at every process, halfway between the last fault and the end.
void add_late_requests(SwarmPlan& plan) {
  const PortInfo& port = plan.port();
  if (port.traits.late_common_value.empty() || plan.brief) return;
  const RequestInfo& request = port.request_infos.front();
  Work work;
  work.request = short_name(*request.type);
  work.at = *plan.deadline + (plan.scenario.until - *plan.deadline) / 2;
  work.fields.emplace(request.payload_field, json::encode(std::string(port.traits.late_common_value)));
  plan.scenario.workload.push_back(work);
}

}  // namespace faultline::patterns
