// Independent faults of any type.
#include "faults/summary/stalls.hpp"
#include "machines/search/plan.hpp"

namespace faultline::patterns {
namespace {

bool is_stop(const std::string& kind) { return kind == CrashFault::about.name || kind == about_kill.name; }

Moment any_server_event(MachinePlan& plan) {
  constexpr Odds delayed{1, 4};
  Moment moment = !plan.added().empty() && plan.half() ? plan.event_after_fault() : plan.usual_event(plan.beginning());
  if (moment.when && plan.chance(delayed))
    moment.when->delay = plan.log_uniform(100us, std::min<Duration>(20ms, plan.longest / 10));
  return moment;
}

/// The machines at the other end of a bad link.
Nodes link_peers(MachinePlan& plan) {
  constexpr Odds to_clients{1, 4};
  return plan.clients.empty() || (plan.size() > 1 && !plan.chance(to_clients)) ? plan.nodes : plan.clients;
}

CutFault cut_of(MachinePlan& plan, const Target& target) {
  constexpr Odds one_peer{1, 3}, one_way{1, 3};
  Nodes others = link_peers(plan);
  const auto* named = std::get_if<Nodes>(&target);
  if (named) others = without(others, *named);
  if (named && plan.chance(one_peer)) others = plan.thinned(others, 1);
  if (!plan.chance(one_way)) return {target, others, true};
  return plan.half() ? CutFault{target, others, false} : CutFault{others, target, false};
}

LinkModel bad_link(MachinePlan& plan) {
  LinkModel model;
  if (plan.model.lost && (!plan.model.late || plan.half())) model.loss = plan.one_of(std::vector{0.05, 0.2, 0.5});
  else model.latency = uniform({}, plan.log_uniform(10ms, std::min<Duration>(plan.longest / 4, 1s)));
  return model;
}

/// A drift is small, because systems with leases assume that clocks have almost the same rate.
ClockFault wrong_clock(MachinePlan& plan, const Target& target) {
  constexpr Odds drifts{1, 4};
  const std::int64_t sign = plan.half() ? 1 : -1;
  if (plan.chance(drifts)) return {.target = target, .drift_ppb = sign * 10'000'000};
  return {.target = target, .step = sign * plan.log_uniform(100ms, 1h), .drift_ppb = {}};
}

/// A permanent stop uses up one of the model's crashes.
void add_stop(MachinePlan& plan, const Moment& moment, Duration lasts, Target target, const std::string& kind) {
  constexpr Odds permanent{1, 3};
  const bool stays_down = plan.model.crashes > 0 && (plan.stops.empty() || plan.chance(permanent));
  if (!stays_down) return plan.add_absence(moment, lasts, target, kind);
  --plan.model.crashes;
  if (std::holds_alternative<Nodes>(target)) target = plan.thinned(plan.nodes, 1);
  plan.add_absence(moment, std::nullopt, target, kind);
}

/// `kind` is one of single_kinds(), but no stop.
FaultKind draw_effect(MachinePlan& plan, const std::string& kind, const Target& target) {
  if (kind == PartitionFault::about.name) return PartitionFault{{plan.side_of(target)}};
  if (kind == CutFault::about.name) return cut_of(plan, target);
  if (kind == LinkFault::about.name) return LinkFault{target, link_peers(plan), bad_link(plan), plan.half()};
  if (kind == PauseFault::about.name) return PauseFault{target};
  if (kind == SlowFault::about.name) return SlowFault{target, plan.log_uniform(100us, 5ms)};
  return wrong_clock(plan, target);
}

void add_fault_of_kind(MachinePlan& plan, const std::string& kind) {
  constexpr Odds stop_is_timed{1, 3}, other_is_triggered{1, 3};
  const bool may_wait = kind == PauseFault::about.name || kind == PartitionFault::about.name;
  const bool waits = is_stop(kind) ? !plan.chance(stop_is_timed) : may_wait && plan.chance(other_is_triggered);
  const Moment moment = waits ? any_server_event(plan) : Moment{plan.beginning()};
  const Duration lasts = plan.length_from(moment.at);
  const Target target = moment.when ? event_target(EventRole::Process) : plan.victim();
  if (is_stop(kind)) add_stop(plan, moment, lasts, target, kind);
  else plan.add_at(moment, lasts, draw_effect(plan, kind, target));
}

/// Power losses and partitions are listed twice, which doubles their weight.
std::vector<std::string> single_kinds(const MachinePlan& plan) {
  std::vector<std::string> kinds = plan.kinds;
  for (const std::string_view other :
       {name_of_stalls, DiskFault::about.name, CallFault::about.name, TerminateFault::about.name,
        SyscallFault::about.name, ActionFault::about.name, OutageFault::about.name, MoveFault::about.name})
    std::erase(kinds, other);
  std::ranges::copy(plan.allowed_of({CrashFault::about.name, PartitionFault::about.name}), std::back_inserter(kinds));
  return kinds;
}

}  // namespace

bool add_few_faults(MachinePlan& plan) {
  constexpr Odds all_kinds{1, 4};
  std::vector<std::string> kinds = single_kinds(plan);
  if (kinds.empty()) return false;
  if (!plan.chance(all_kinds)) kinds = plan.thinned(kinds, plan.between(1, 2));
  const std::uint64_t fewest = plan.between(1, 2);
  for (auto count = fewest + plan.below(plan.is_brief ? 2 : 3); count > 0; --count)
    add_fault_of_kind(plan, plan.one_of(kinds));
  return true;
}

/// Adds one temporary fault at the start of the episode, usually a quick restart. It hits `p` if that is a server.
void add_immediate_fault(MachinePlan& plan, ProcessId p) {
  constexpr Odds quick_restart{3, 4};
  const Time at =
      plan.ready + (plan.half() ? Duration{} : plan.log_uniform(100us, std::min<Duration>(20ms, plan.tenth() / 4)));
  const Nodes server{std::ranges::contains(plan.nodes, p) ? p : plan.any_node()};
  std::vector<std::string> others = single_kinds(plan);
  std::erase_if(others, is_stop);
  const bool restarts = !plan.stops.empty() && (others.empty() || plan.chance(quick_restart));
  const Duration lasts = restarts ? plan.short_downtime() : plan.length_from(at);
  if (restarts) plan.add_absence({at}, lasts, server, plan.stop_for({}));
  else if (!others.empty()) plan.add_at({at}, lasts, draw_effect(plan, plan.one_of(others), server));
}

}  // namespace faultline::patterns
