#include "machines/search/plan.hpp"

#include "machines/search/activity.hpp"
#include "machines/search/random_faults.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::patterns {
namespace {

bool is_awaited_by_group(const MachineGroup& group, const Scenario& scenario) {
  return std::ranges::any_of(scenario.machines,
                             [&](const MachineGroup& other) { return std::ranges::contains(other.after, group.name); });
}

/// Estimates how often the event occurs while a fault waits for it.
std::uint64_t expected_count(const MachinePlan& plan, const KindOfMoment& kind, Time from) {
  const auto samples =
      std::ranges::count_if(kind.times, [&](Time t) { return t >= from && t < plan.end_of_wait(from); });
  return samples == 0
             ? 0
             : std::max<std::uint64_t>(kind.count * static_cast<std::uint64_t>(samples) / kind.times.size(), 1);
}

/// A power loss does most harm when a sync begins. A kill loses no data, and does most harm between two file changes.
int weight_of_event(const MachinePlan& plan, TriggerEvent event) {
  const bool loses_power = plan.has_kind(CrashFault::about.name);
  if (event == TriggerEvent::Syncs) return loses_power ? 5 : 1;
  if (is_file_change(event)) return loses_power ? 1 : 2;
  return event == TriggerEvent::Logs || event == TriggerEvent::Renames ? 2 : 1;
}

/// Usually chooses an event first and then one of its kinds, because log lines have far more kinds than other events.
/// Returns null if there is none.
template <class Predicate> const KindOfMoment* any_kind(MachinePlan& plan, Predicate is_wanted) {
  constexpr Odds ignores_event{1, 4};
  std::vector<const KindOfMoment*> all;
  std::vector<Weighted<TriggerEvent>> events;
  for (const KindOfMoment& kind : plan.activity.kinds) {
    if (!is_wanted(kind)) continue;
    all.push_back(&kind);
    if (!std::ranges::contains(events, kind.event, &Weighted<TriggerEvent>::value))
      events.push_back({weight_of_event(plan, kind.event), kind.event});
  }
  if (all.empty()) return nullptr;
  if (plan.chance(ignores_event)) return plan.one_of(all);
  const TriggerEvent event = plan.weighted(events);
  std::erase_if(all, [&](const KindOfMoment* kind) { return kind->event != event; });
  return plan.one_of(all);
}

/// Whether events of this kind belong to a boot or a recovery, and not to the steady state.
bool is_of_recovery(const MachinePlan& plan, const KindOfMoment& kind) {
  return kind.needs_fault || (!kind.times.empty() && kind.times.back() < plan.ready);
}

Moment data_sent(MachinePlan& plan, Time at, const Nodes& to) {
  const std::uint64_t nth = plan.half() ? 1 : plan.between(1, 4);
  return {at, FaultTrigger{.event = TriggerEvent::Sends,
                           .what = std::string(packet_of_stream),
                           .process = plan.nodes,
                           .peer = to,
                           .nth = nth}};
}

}  // namespace

MachinePlan::MachinePlan(Scenario& s, std::uint64_t seed, const MachinePlanOptions& options)
    : Plan(s, Key(seed, stream("faults of machines"))),
      activity(options.activity),
      kinds(kinds_of_machine_faults(s, options.custom)),
      lists_kinds_(options.custom && !options.custom->only.empty()) {
  model = options.custom.value_or(CustomModel{.restarts = true, .late = true, .lost = true});
  model.only = kinds;
  if (options.has_bad_disk) model.only.emplace_back(DiskFault::about.name);
  if (model.restarts) stops = allowed_of({CrashFault::about.name, about_kill.name});
  bool does_other_lead = false;
  for (const PlacedMachine& machine : placed_machines(s)) {
    const MachineGroup& group = *machine.group;
    if (!is_under_test(group) && !group.leader.empty()) does_other_lead = true;
    if (group.is_trusted && !group.is_client) continue;
    (group.is_client ? clients : nodes).push_back(machine.process);
    const bool prepares = !group.workload && group.history.model.empty() && is_awaited_by_group(group, s);
    if (group.is_client && !prepares) working_clients.push_back(machine.process);
    if (!group.leader.empty()) has_leader = true;
  }
  has_leader = has_leader && !does_other_lead;
  if (has_leader) roles.push_back(current_leader());
  for (const std::string& role : machine_roles_of(s)) {
    const auto is_trusted = [&](const MachineGroup& group) { return group.is_trusted && group.roles.contains(role); };
    if (std::ranges::none_of(s.machines, is_trusted)) roles.emplace_back(RoleTarget{role});
  }
  if (working_clients.empty()) working_clients = clients;

  const Time booted = activity.clients_begin.value_or(Time{s.until.time_since_epoch() / 10});
  if (std::ranges::any_of(s.machines, is_suite))  // its first request follows the handshake, and may be the only one
    divide_time(std::chrono::ceil<std::chrono::milliseconds>(booted));
  else divide_time(activity.answers.empty() ? in_whole_milliseconds(booted) : activity.answers.front());
}

/// The recovery gets as long as the longest fault, because TCP's backoff may last as long again as a partition.
void MachinePlan::divide_time(Time boot_end) {
  ready = boot_end;
  longest = (finale_of(scenario) - ready) / 10 * 3;
  last_beginning = std::max(in_whole_milliseconds(ready + 6 * tenth()), ready);
  deadline = ready + 7 * tenth();
}

void MachinePlan::set_boot_end(Time at) {
  is_boot_measured = true;
  divide_time(at);
}

void MachinePlan::extend_run(Duration by) {
  scenario.until = in_whole_milliseconds(scenario.until + by);
  divide_time(ready);
}

Duration MachinePlan::make_room_to_outlast(Duration timeout) {
  const Duration wait = time_to_outlast(timeout);
  if (wait <= longest) return with_two_digits(longest);
  extend_run(wait / 2 * 5);  // faults end within the first 56 % of the added time, and use 3/4 of that
  return wait;
}

/// Only a history or a test suite shows that the system has recovered, and the run waits for the end of all stalls.
bool MachinePlan::can_end_early() const {
  const auto is_witness = [](const MachineGroup& group) {
    return group.suite || (has_history(group) && has_final_phase(group));
  };
  const auto keeps_stalling = [&](const MachineGroup& group) {
    return group.stalls.any() && group.stalls.to >= *deadline;
  };
  return std::ranges::any_of(scenario.machines, is_witness) && std::ranges::none_of(scenario.machines, keeps_stalling);
}

void MachinePlan::begin_episode(Time at) {
  is_brief = can_end_early();
  ready = at;
  const Time last = *deadline - tenth();
  last_beginning = std::max(in_whole_milliseconds(is_brief ? std::min(at + tenth(), last) : last), at);
}

std::vector<std::string> MachinePlan::allowed_of(std::initializer_list<std::string_view> wanted) const {
  std::vector<std::string> allowed;
  for (const std::string_view kind : wanted)
    if (has_kind(kind)) allowed.emplace_back(kind);
  return allowed;
}

void MachinePlan::add_at(Moment moment, std::optional<Duration> lasts, FaultKind what) {
  constexpr Duration least_room = 2ms;  // times are rounded to milliseconds
  if (auto& when = moment.when)
    when->latest = std::min(when->latest.value_or(Time::max()), in_whole_milliseconds(end_of_wait(moment.at)));
  if (*deadline - moment.at >= least_room) add({moment.at, lasts, std::move(what), std::move(moment.when)});
}

void MachinePlan::add_absence(Moment moment, std::optional<Duration> lasts, const Target& who,
                              const std::string& kind) {
  if (kind == PartitionFault::about.name) add_at(std::move(moment), lasts, PartitionFault{{who}});
  else if (kind == PauseFault::about.name) add_at(std::move(moment), lasts, PauseFault{who});
  else add_at(std::move(moment), lasts, CrashFault{who, kind == about_kill.name});
}

/// Returns one of `stops`. A power loss shows most of what a kill shows, and far more at a sync or rename.
std::string MachinePlan::stop_for(const std::optional<FaultTrigger>& when) {
  if (when && is_file_change(when->event)) return one_of(stops);
  const bool is_of_disk = when && is_event_of_machine(when->event) && when->event != TriggerEvent::Accepts;
  const Odds kills{1, is_of_disk ? 6 : 3};
  return chance(kills) ? stops.back() : stops.front();
}

Time MachinePlan::any_time() {
  constexpr Odds ignores_activity{1, 5};
  if (is_brief && added().empty()) return ready;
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

/// Returns a response to a client, or only the time if servers never respond.
Moment MachinePlan::response(Time at) {
  return activity.answers.empty() ? Moment{at} : data_sent(*this, at, working_clients);
}

/// Returns another server event that fault-free runs have too, or else response().
Moment MachinePlan::internal_event(Time at) {
  constexpr Odds peer_packet{1, 5};
  constexpr std::uint64_t rare = 8;  // events in a run
  const KindOfMoment* const kind =
      any_kind(*this, [&](const KindOfMoment& k) { return expected_count(*this, k, ready) > 0; });
  if (!activity.packets.empty() && (!kind || chance(peer_packet))) return data_sent(*this, at, nodes);
  if (!kind) return response(at);
  const std::uint64_t nth = half() ? 1 : between(1, std::min(expected_count(*this, *kind, ready), rare));
  // During a sync, other threads may already act as if it were complete.
  const Duration delay = kind->event == TriggerEvent::Syncs && half() ? log_uniform(100us, 500us) : Duration{};
  // A rare event comes at another time in each run, and may not come again.
  return {kind->count <= rare ? ready : at,
          FaultTrigger{.event = kind->event, .process = nodes, .nth = nth, .delay = delay, .text = kind->text}};
}

Moment MachinePlan::usual_event(Time at) {
  return or_during_stall(!activity.answers.empty() && half() ? response(at) : internal_event(at));
}

/// If threads stall at that time, usually replaces the moment by the middle of a stall. The other threads have then
/// built on work that the stalled one has left half done.
Moment MachinePlan::or_during_stall(Moment moment) {
  constexpr Odds replaces{2, 3};
  for (const MachineGroup& group : scenario.machines) {
    const ThreadStalls& stalls = group.stalls;
    if (group.is_client || stalls.one_in == 0 || moment.at >= stalls.to || end_of_wait(moment.at) <= stalls.from)
      continue;
    if (!chance(replaces)) break;
    const std::uint64_t nth = between(1, 3);
    const Duration delay = with_two_digits(between(stalls.longest / 4, stalls.longest / 2));
    return {moment.at,
            FaultTrigger{
                .event = TriggerEvent::Logs, .process = nodes, .nth = nth, .delay = delay, .text = " stalls for "}};
  }
  return moment;
}

/// Returns an event of a boot or a recovery, if one is known.
std::optional<FaultTrigger> MachinePlan::recovery_event() {
  const KindOfMoment* const kind = any_kind(*this, [&](const KindOfMoment& k) { return is_of_recovery(*this, k); });
  if (!kind) return std::nullopt;
  const std::uint64_t nth = half() ? 1 : between(1, std::clamp<std::uint64_t>(kind->count, 1, 3));
  return FaultTrigger{.event = kind->event, .process = nodes, .nth = nth, .text = kind->text};
}

/// Returns a step at which one of these servers changes its disk while it recovers, if one is known. The riskiest steps
/// leave a file empty, or commit it by a rename, because the disk must then be consistent without the following steps.
std::optional<FaultTrigger> MachinePlan::recovery_step(const Nodes& recovering) {
  constexpr Odds prefers_risky{2, 3}, second_time{1, 4};
  const auto is_step = [&](const KindOfMoment& k) {
    return is_of_recovery(*this, k) && is_event_of_machine(k.event) && k.event != TriggerEvent::Accepts;
  };
  const auto is_risky = [&](const KindOfMoment& k) {
    using enum TriggerEvent;
    return is_step(k) && (k.event == Renames || k.event == Creates || k.event == Truncates);
  };
  const KindOfMoment* kind = chance(prefers_risky) ? any_kind(*this, is_risky) : nullptr;
  if (!kind) kind = any_kind(*this, is_step);
  if (!kind) return std::nullopt;
  const std::uint64_t nth = kind->count > size() && chance(second_time) ? 2 : 1;
  return FaultTrigger{.event = kind->event, .process = recovering, .nth = nth, .text = kind->text};
}

/// Returns an event that the previous fault may cause, such as a step of the recovery.
Moment MachinePlan::event_after_fault() {
  constexpr Odds election{1, 4};
  const Fault& before = added().back();
  const std::optional<FaultTrigger> event = recovery_event();
  if (has_leader && (!event || chance(election)))
    return {before.at, FaultTrigger{.event = TriggerEvent::Leads, .process = nodes}};
  if (!event) return usual_event(beginning());
  const Time end = before.at + before.lasts.value_or(Duration{});
  return {end < end_of_wait(before.at) ? before.at : end, event};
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

const MachineGroup& MachinePlan::group_named(const std::string& name) const {
  return *std::ranges::find(scenario.machines, name, &MachineGroup::name);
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
