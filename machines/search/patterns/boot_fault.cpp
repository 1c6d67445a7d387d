// A server stops during its first boot, while it creates its files or joins the cluster.
#include "machines/search/plan.hpp"

namespace faultline::patterns {
namespace {

/// A setup command need not survive the failure of a server that it uses. An interrupted setup of a single server
/// starts over on a fresh disk.
bool may_setup_use_server(const MachinePlan& plan) {
  return plan.working_clients != plan.clients ||
         std::ranges::any_of(plan.scenario.machines, [&](const MachineGroup& group) {
           return !group.setup.empty() && (group.is_client || plan.size() > 1);
         });
}

}  // namespace

bool add_boot_fault(MachinePlan& plan) {
  constexpr Odds timed{1, 4};
  if (plan.stops.empty() || may_setup_use_server(plan)) return false;
  Moment moment{Time{}, plan.recovery_event()};
  if (!moment.when || plan.chance(timed)) moment = {Time{plan.log_uniform(100us, plan.ready.time_since_epoch())}};
  else moment.when->latest = in_whole_milliseconds(plan.ready + plan.tenth());
  // Synced disks mean that the loss of files from the boot is outside the fault model.
  const std::string kind = plan.scenario.sync_when_ready ? std::string(about_kill.name) : plan.stop_for(moment.when);
  if (!plan.has_kind(kind)) return false;
  const Target target = moment.when ? event_target(EventRole::Process) : Target{plan.few_servers()};
  plan.add_absence(std::move(moment), plan.short_downtime(), target, kind);
  return true;
}

}  // namespace faultline::patterns
