#include "faults/machines/plan.hpp"

#include <set>

#include "faults/machines/activity.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline::patterns {
namespace {

bool is_awaited_by_group(const MachineGroup& group, const Scenario& scenario) {
  return std::ranges::any_of(
      scenario.machines, [&](const MachineGroup& other) { return std::ranges::count(other.after, group.name) > 0; });
}

/// Usually chooses an event first and then one of its kinds, because log lines have far more kinds than other events.
/// Returns null if there is none.
const KindOfMoment* any_kind(MachinePlan& plan, bool needs_fault) {
  constexpr Odds ignores_event{1, 4};
  std::vector<const KindOfMoment*> all;
  std::set<TriggerEvent> events;
  for (const KindOfMoment& kind : plan.activity.kinds) {
    const bool is_in_time =
        !kind.times.empty() && kind.times.front() < *plan.deadline && kind.times.back() >= plan.ready;
    const bool is_of_recovery = kind.needs_fault || (!kind.times.empty() && kind.times.back() < plan.ready);
    if (needs_fault ? !is_of_recovery : !is_in_time) continue;
    all.push_back(&kind);
    events.insert(kind.event);
  }
  if (all.empty()) return nullptr;
  if (plan.chance(ignores_event)) return plan.one_of(all);
  const TriggerEvent event = plan.one_of(std::vector(events.begin(), events.end()));
  std::erase_if(all, [&](const KindOfMoment* kind) { return kind->event != event; });
  return plan.one_of(all);
}

FaultTrigger data_sent(const Nodes& from, const Nodes& to) {
  return {.event = TriggerEvent::Sends, .what = std::string(packet_of_stream), .process = from, .peer = to};
}

}  // namespace

MachinePlan::MachinePlan(Scenario& s, std::uint64_t seed, const MachinePlanOptions& options)
    : Plan(s, Key(seed, stream("faults of machines"))),
      activity(options.activity),
      kinds(kinds_of_machine_faults(s, options.custom)) {
  model = options.custom.value_or(CustomModel{.restarts = true, .late = true, .lost = true});
  model.only = kinds;
  if (options.has_bad_disk) model.only.emplace_back(DiskFault::about.name);
  if (model.restarts) stops = allowed_of({CrashFault::about.name, about_kill.name});
  bool does_client_lead = false;
  for (const PlacedMachine& machine : placed_machines(s)) {
    const MachineGroup& group = *machine.group;
    (group.is_client ? clients : nodes).push_back(machine.process);
    const bool prepares = !group.workload && group.history.model.empty() && is_awaited_by_group(group, s);
    if (group.is_client && !prepares) working_clients.push_back(machine.process);
    if (!group.leader.empty()) (group.is_client ? does_client_lead : has_leader) = true;
  }
  has_leader = has_leader && !does_client_lead;
  if (working_clients.empty()) working_clients = clients;

  // The recovery gets as long as the longest fault, because TCP's backoff may last as long again as a partition.
  const Time booted = activity.clients_begin.value_or(Time{s.until.time_since_epoch() / 10});
  ready = activity.answers.empty() ? in_whole_milliseconds(booted) : activity.answers.front();
  const Duration tenth = (finale_of(s) - ready) / 10;
  longest = 3 * tenth;
  last_beginning = std::max(in_whole_milliseconds(ready + 6 * tenth), ready);
  deadline = ready + 7 * tenth;
}

std::vector<std::string> MachinePlan::allowed_of(std::initializer_list<std::string_view> wanted) const {
  std::vector<std::string> allowed;
  for (const std::string_view kind : wanted)
    if (has_kind(kind)) allowed.emplace_back(kind);
  return allowed;
}

void MachinePlan::add_at(Moment moment, std::optional<Duration> lasts, FaultKind what) {
  constexpr Duration least_room = 2ms;  // times are rounded to milliseconds
  if (*deadline - moment.at >= least_room) add({moment.at, lasts, std::move(what), std::move(moment.when)});
}

void MachinePlan::add_absence(Moment moment, std::optional<Duration> lasts, const Target& who,
                              const std::string& kind) {
  if (kind == PartitionFault::about.name) add_at(std::move(moment), lasts, PartitionFault{{who}});
  else if (kind == PauseFault::about.name) add_at(std::move(moment), lasts, PauseFault{who});
  else add_at(std::move(moment), lasts, CrashFault{who, kind == about_kill.name});
}

/// Returns one of `stops`. A power loss shows most of what a kill shows, and far more at a disk event.
std::string MachinePlan::stop_for(const std::optional<FaultTrigger>& when) {
  const bool is_of_disk = when && is_event_of_machine(when->event) && when->event != TriggerEvent::Accepts;
  const Odds kills{1, is_of_disk ? 6 : 3};
  return chance(kills) ? stops.back() : stops.front();
}

Time MachinePlan::any_time() {
  constexpr Odds ignores_activity{1, 5};
  std::vector<Time> busy = activity.answers.empty() ? activity.packets : activity.answers;
  std::erase_if(busy, [&](Time t) { return t < ready || t > last_beginning; });
  if (!busy.empty() && !chance(ignores_activity)) return one_of(busy);
  return std::max(in_whole_milliseconds(ready + between({}, last_beginning - ready)), ready);
}

/// Returns a time that is often near the previous fault, because a fault makes clients work longer than in the first
/// run.
Time MachinePlan::beginning() {
  if (added().empty() || half()) return any_time();
  const Fault& before = added().back();
  const Time near = half() ? before.at : before.at + before.lasts.value_or(Duration{});
  const Time at = in_whole_milliseconds(near + log_uniform(1ms, longest));
  return at <= last_beginning ? std::max(at, ready) : any_time();
}

/// Returns a server event that fault-free runs have too, or only the time if there is none.
Moment MachinePlan::usual_event(Time at) {
  constexpr Odds peer_packet{1, 5};
  constexpr std::uint64_t rare = 8;  // events in a run
  const KindOfMoment* const kind = any_kind(*this, false);
  Moment moment{at};
  if (!activity.answers.empty() && (half() || (!kind && activity.packets.empty()))) {
    moment.when = data_sent(nodes, working_clients);
  } else if (!activity.packets.empty() && (!kind || chance(peer_packet))) {
    moment.when = data_sent(nodes, nodes);
  } else if (kind) {
    moment.when = {.event = kind->event, .process = nodes, .text = kind->text};
    // A rare event comes at another time in each run, and may not come again.
    if (kind->count <= rare) moment.at = ready;
    if (half()) moment.when->nth = between(1, std::clamp<std::uint64_t>(kind->count, 1, rare));
    return moment;
  }
  if (moment.when && half()) moment.when->nth = between(1, 4);
  return moment;
}

/// Returns an event that the previous fault may cause, such as a step of the recovery.
Moment MachinePlan::event_after_fault() {
  constexpr Odds election{1, 4};
  const Time at = added().back().at;
  const KindOfMoment* const kind = any_kind(*this, true);
  if (has_leader && (!kind || chance(election)))
    return {at, FaultTrigger{.event = TriggerEvent::Leads, .process = nodes}};
  if (!kind) return usual_event(beginning());
  const std::uint64_t nth = half() ? 1 : between(1, std::clamp<std::uint64_t>(kind->count, 1, 3));
  return {at, FaultTrigger{.event = kind->event, .process = nodes, .nth = nth, .text = kind->text}};
}

Duration MachinePlan::log_uniform(Duration low, Duration high) {
  std::vector<Duration> sizes{high};
  while (sizes.back() / 2 > low) sizes.push_back(sizes.back() / 2);
  const Duration scale = one_of(sizes);
  return with_two_digits(between(scale / 2, scale));
}

/// Half of the faults are long, so that they outlast the timeouts of the system.
Duration MachinePlan::length_from(Time at) {
  const Duration most = std::clamp<Duration>(*deadline - at, 1ms, longest);
  return half() ? with_two_digits(between(most / 3, most)) : log_uniform(10ms, most);
}

Nodes MachinePlan::machines_of(const MachineGroup& group) const {
  Nodes all;
  for (const PlacedMachine& machine : placed_machines(scenario))
    if (machine.group == &group) all.push_back(machine.process);
  return all;
}

/// Returns usually one server, and never all of several.
Nodes MachinePlan::few_servers() {
  constexpr Odds several{1, 3};
  return thinned(nodes, size() > 2 && chance(several) ? between(1, size() - 1) : 1);
}

/// Adds some clients to the partitioned servers, unless these are all servers and the other side could be empty.
Target MachinePlan::side_of(const Target& target) {
  const auto* servers = std::get_if<Nodes>(&target);
  if (!servers || clients.empty() || servers->size() == size()) return target;
  return sorted_union(thinned(working_clients, below(working_clients.size() + 1)), *servers);
}

}  // namespace faultline::patterns
