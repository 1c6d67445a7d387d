#include "machines/search/service_faults.hpp"

#include "machines/search/plan.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::patterns {
namespace {

/// Within the timeouts and retries of most clients.
constexpr Duration short_outage = 500ms;

/// Only Compose promises nothing about addresses, and only if the services find each other by name.
bool may_move(const MachinePlan& plan, const MachineGroup& group) {
  const auto is_connection_to_it = [&](const KindOfCall& kind) {
    return kind.name.pattern.empty() && kind.name.callee == group.name &&
           (is_under_test(plan.group_named(kind.name.caller)) || plan.group_named(kind.name.caller).is_managed);
  };
  const bool may_restart = group.is_managed ? plan.has_call_kind(OutageFault::about.name)
                                            : is_under_test(group) && plan.has_kind(about_kill.name);
  return plan.scenario.is_application && may_restart && group.count == 1 && plan.has_call_kind(MoveFault::about.name) &&
         std::ranges::any_of(plan.activity.calls, is_connection_to_it) &&
         to_json(plan.scenario).find("{address") == std::string::npos;
}

/// No request is under way in the longest gap between two responses.
Time idle_moment(const MachinePlan& plan) {
  const std::vector<Time>& answers = plan.activity.answers;
  Time at = plan.ready;
  Duration longest_gap{};
  for (std::size_t i = 1; i < answers.size() && answers[i - 1] < plan.last_beginning; ++i)
    if (answers[i - 1] >= plan.ready && answers[i] - answers[i - 1] > longest_gap) {
      longest_gap = answers[i] - answers[i - 1];
      at = in_whole_milliseconds(answers[i - 1] + std::min(longest_gap / 2, plan.tenth()));
    }
  return at;
}

}  // namespace

bool is_allowed_at_service(const MachinePlan& plan, const CallFaultOfPlan& pair) {
  const MachineGroup& callee = plan.group_named(pair.call.callee);
  if (!pair.call.caller.empty())
    return pair.action == CallAction::CloseIdle && plan.has_call_kind(CallFault::about.name) && plan.model.lost &&
           is_searched_call(plan.group_named(pair.call.caller), callee, plan.scenario);
  const Nodes machines = plan.machines_of(callee);
  if (!plan.model.restarts || without(machines, plan.model.spared) != machines) return false;
  if (pair.action == CallAction::Move) return may_move(plan, callee);
  // It aborts no test, so no left-over data can excuse a later failure.
  const bool is_control =
      pair.action == CallAction::IdleOutage && std::ranges::any_of(plan.scenario.machines, is_suite);
  const bool is_outage = pair.action == CallAction::ShortOutage || pair.action == CallAction::LongOutage || is_control;
  return is_outage && callee.is_managed && plan.has_call_kind(OutageFault::about.name);
}

void add_service_fault(MachinePlan& plan, const CallFaultOfPlan& pair) {
  const MachineGroup& callee = plan.group_named(pair.call.callee);
  const Nodes machines = plan.machines_of(callee);
  for (const std::string_view kind : {ResetFault::about.name, OutageFault::about.name, MoveFault::about.name})
    plan.model.only.emplace_back(kind);
  if (pair.action == CallAction::CloseIdle)
    return plan.add_at({idle_moment(plan)}, {},
                       ResetFault{machines, plan.machines_of(plan.group_named(pair.call.caller)), true});
  if (pair.action == CallAction::IdleOutage)
    return plan.add_at({idle_moment(plan)}, short_outage, OutageFault{machines});
  // A workload first shows that the service works. A suite has shown that, and its second run is short.
  const bool has_suite = std::ranges::any_of(plan.scenario.machines, is_suite);
  const Time at = has_suite ? plan.ready : in_whole_milliseconds(plan.ready + plan.tenth());
  const Duration lasts = pair.action == CallAction::LongOutage
                             ? plan.make_room_to_outlast(std::max(usual_timeout, plan.activity.longest_lease))
                             : short_outage;
  if (pair.action == CallAction::Move) plan.extend_run(usual_timeout);  // each call to the old address takes a timeout
  if (callee.is_managed) plan.add_at({at}, lasts, OutageFault{machines});
  else plan.add_at({at}, lasts, CrashFault{machines, true});
  if (pair.action == CallAction::Move) plan.add_at({at + lasts / 2}, {}, MoveFault{machines});
}

}  // namespace faultline::patterns
