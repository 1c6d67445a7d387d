#include "machines/search/syscall_faults.hpp"

#include "machines/search/activity.hpp"

namespace faultline::patterns {
namespace {

/// The names of the faults other than errors.
namespace at_syscall {
constexpr std::string_view delay = "delay", short_transfer = "short", torn_write = "short, then ENOSPC";
constexpr std::string_view power_loss = "power loss", kill = "kill", kill_of_child = "kill of the process";
constexpr std::string_view burst = "burst of errors", last_error = "EIO, then power loss at once";
}  // namespace at_syscall

/// Enough records of a log to fill a page, after which no later write saves the lost ones with it.
constexpr std::uint64_t errors_in_burst = 16;

/// The ranks put lost data first, and other errors last, because most programs treat all errors of a syscall alike.
std::vector<FoundSite::Fault> faults_at_syscall(const MachinePlan& plan, const SeenSyscall& seen,
                                                const SeenSyscall::Visit& visit) {
  const SyscallClass kind = seen.kind;
  const bool is_frequent = seen.count >= 2 * errors_in_burst;
  std::vector<FoundSite::Fault> faults;
  const auto add_if = [&](bool is_allowed, std::string_view name, std::uint32_t rank) {
    if (is_allowed) faults.push_back({std::string(name), rank + (changes_disk(kind) ? 0 : 1)});
  };
  const bool may_stop = plan.model.restarts && !std::ranges::contains(plan.model.spared, visit.visit.process);
  const bool may_disturb = plan.has_call_kind(SyscallFault::about.name), may_fail = may_disturb && may_stop;
  const std::vector<std::string_view> errors = errors_of(kind);
  for (const std::string_view error : errors) add_if(may_fail, error, error == errors.front() ? 0 : 2);
  if (visit.can_be_short && is_tcp_transfer(kind))
    add_if(may_disturb && plan.model.late, at_syscall::short_transfer, 0);
  if (visit.can_be_short && !is_tcp_transfer(kind)) {
    add_if(may_fail, at_syscall::torn_write, 0);
    add_if(may_fail, at_syscall::short_transfer, 1);
  }
  const bool is_awaited = kind == SyscallClass::Sync || is_tcp_transfer(kind);
  add_if(may_disturb && plan.model.late, at_syscall::delay, is_awaited ? 0 : 2);
  if (!changes_disk(kind)) return faults;
  add_if(may_fail && kind == SyscallClass::Sync && !plan.activity.answers.empty(), at_syscall::last_error, 0);
  add_if(may_fail && is_frequent, at_syscall::burst, 0);
  const std::uint32_t rank_of_stop = is_frequent ? 1 : 0;
  add_if(may_stop && plan.has_kind(CrashFault::about.name), at_syscall::power_loss, rank_of_stop);
  add_if(may_stop && plan.has_kind(about_kill.name), at_syscall::kill, kind == SyscallClass::Sync ? 2 : rank_of_stop);
  add_if(may_fail && visit.is_of_child, at_syscall::kill_of_child, 1);
  return faults;
}

/// It outlasts the timeouts of the system, as the plan's longest faults do, and leaves as much time again to act.
Duration delay_of_syscall(const MachinePlan& plan) { return with_two_digits(2 * plan.longest); }

/// If the server is to show a sign of life first, the stop cannot hide that it hangs.
void add_stop_from(MachinePlan& plan, ProcessId p, Time earliest, bool awaits_data = true) {
  if (plan.stops.empty()) return;
  Moment moment{earliest};
  if (awaits_data && !plan.activity.answers.empty())
    moment.when = {.event = TriggerEvent::Sends, .what = std::string(packet_of_stream), .process = Nodes{p}};
  const Nodes victims = plan.half() ? plan.nodes : Nodes{p};  // replicas hide the loss of one
  plan.add_absence(std::move(moment), plan.short_downtime(), victims, plan.stops.front());
}

void add_stop_after_error(MachinePlan& plan, ProcessId p, Time last_error, bool awaits_data = true) {
  constexpr int shortest_load_divisor = 16;
  const Duration load = plan.log_uniform(plan.tenth() / shortest_load_divisor, plan.tenth());
  add_stop_from(plan, p, in_whole_milliseconds(last_error + load + 1ms), awaits_data);
}

/// Each error is a fault of its own, so that shrinking keeps those that matter.
void add_burst_of_errors(MachinePlan& plan, const std::string& pattern, const SiteVisit& visit) {
  const SyscallFault error{std::string(errors_of(classes_matching(pattern).front()).front())};
  const Time end = in_whole_milliseconds(visit.at + plan.tenth());
  for (std::uint64_t i = 0; i < errors_in_burst; ++i) {
    Fault fault = fault_at_syscall(error, visit.process, pattern, visit.at, visit.nth + i);
    fault.when->latest = end;
    plan.add(std::move(fault));
  }
  add_stop_after_error(plan, visit.process, end);
}

}  // namespace

/// An early visit is cheap to reach, but there should be data to lose. A fault at the leader has most consequences.
FoundSite as_found_site(const MachinePlan& plan, const SiteName& name, SeenSyscall seen) {
  std::vector<SeenSyscall::Visit>& visits = seen.visits;
  const auto has_data = [&](const SeenSyscall::Visit& each) { return each.visit.at >= plan.ready + plan.tenth() / 2; };
  std::ranges::stable_partition(visits, has_data);
  const auto leader = std::ranges::find_if(visits, &SeenSyscall::Visit::is_at_leader);
  const SeenSyscall::Visit first = leader == visits.end() ? visits.front() : *leader;
  std::erase_if(visits, [&](const SeenSyscall::Visit& each) {
    return each.can_be_short != first.can_be_short || each.is_of_child != first.is_of_child;
  });
  const auto other = std::ranges::find_if(
      visits, [&](const SeenSyscall::Visit& each) { return each.visit.process != first.visit.process; });
  const SiteVisit second = other == visits.end() ? visits[visits.size() / 4].visit : other->visit;
  return {
      name, faults_at_syscall(plan, seen, first), {first.visit, second, visits[visits.size() / 2].visit}, seen.count};
}

void make_room_for_syscall_fault(MachinePlan& plan, const SitePair& pair) {
  const Duration needed = pair.fault == at_syscall::delay ? delay_of_syscall(plan) / 3 * 4 : plan.longest;
  const Duration missing = pair.visit.value().at + needed - *plan.deadline;
  const Duration longest = plan.longest;
  if (missing > Duration{}) plan.extend_run(2 * missing);  // faults end within the first 56 % of the added time
  plan.longest = longest;
}

void add_syscall_fault(MachinePlan& plan, const SitePair& pair) {
  const SiteVisit& visit = pair.visit.value();
  const auto add = [&](FaultKind what, std::optional<Duration> lasts) {
    const Fault fault = fault_at_syscall(std::move(what), visit.process, pair.site.pattern, visit.at, visit.nth);
    plan.add_at({fault.at, fault.when}, lasts, fault.what);
  };
  plan.model.only.emplace_back(SyscallFault::about.name);
  if (pair.fault == at_syscall::burst) return add_burst_of_errors(plan, pair.site.pattern, visit);
  if (pair.fault == at_syscall::delay) return add(SyscallFault{}, delay_of_syscall(plan));
  if (pair.fault == at_syscall::power_loss || pair.fault == at_syscall::kill)
    return add(CrashFault{Nodes{visit.process}, pair.fault == at_syscall::kill}, plan.short_downtime());
  if (pair.fault == at_syscall::last_error) {  // before a later write saves the lost page after all
    add(SyscallFault{.error = "EIO"}, {});
    return add_stop_from(plan, visit.process, visit.at);
  }
  if (pair.fault == at_syscall::short_transfer) add(SyscallFault{.is_short = true}, {});
  else if (pair.fault == at_syscall::torn_write) add(SyscallFault{.error = "ENOSPC", .is_short = true}, {});
  else if (pair.fault == at_syscall::kill_of_child) add(SyscallFault{.kills = true}, {});
  else add(SyscallFault{.error = pair.fault}, {});
  add_stop_after_error(plan, visit.process, visit.at, pair.fault != at_syscall::kill_of_child);
}

void add_missing_stops_after_errors(MachinePlan& plan, std::size_t given_faults) {
  for (std::size_t line = given_faults; line < plan.kept().size(); ++line) {
    const Fault fault = plan.scenario.faults[line];
    const auto* const syscall = std::get_if<SyscallFault>(&fault.what);
    if (!syscall || syscall->is_delay()) continue;
    const ProcessId p = std::get<Nodes>(fault.when->process).front();
    const auto is_later_stop = [&](const Fault& other) {
      const auto* const stop = std::get_if<CrashFault>(&other.what);
      const auto* const victims = stop ? std::get_if<Nodes>(&stop->target) : nullptr;
      return victims && other.at >= fault.at && std::ranges::contains(*victims, p);
    };
    if (std::ranges::none_of(plan.scenario.faults, is_later_stop))
      add_stop_after_error(plan, p, plan.ready, !syscall->kills);
  }
}

}  // namespace faultline::patterns
