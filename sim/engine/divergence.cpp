#include "sim/engine/divergence.hpp"

#include <algorithm>
#include <span>

#include "sim/fault/fault.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace divergence {
namespace {
using namespace std::chrono_literals;

constexpr Time never = Time::max();
/// A machine runs up to 200 us ahead of the run, plus the last turn of a thread.
constexpr Duration usual_lead_of_machine = 2ms;
/// Machines cut their waits into timers of at most this length. It also exceeds the backoff of a workload client.
constexpr Duration longest_machine_timer = 1s;

Time earlier_by(Time time, Duration length) { return time == never ? never : std::max(time - length, Time{}); }

void copy_labels(const Scenario& from, Scenario& to) {
  to.name = from.name;
  to.about = from.about;
  to.expect = from.expect;
  to.unconfirmed = from.unconfirmed;
}

Time of_start_times(std::optional<Time> a, std::optional<Time> b) {
  return a == b ? never : std::min(a.value_or(never), b.value_or(never));
}

/// A replay collects messages from the start, a Byzantine node is known from the start, and the name in a dns fault and
/// that of a machine that moves are absent from /etc/hosts.
bool acts_from_start(const Fault& fault) {
  return std::holds_alternative<ReplayFault>(fault.what) || std::holds_alternative<LieFault>(fault.what) ||
         std::holds_alternative<DnsFault>(fault.what) || std::holds_alternative<MoveFault>(fault.what);
}

Time first_effect(const Fault& fault) { return acts_from_start(fault) ? Time{} : fault.at; }

/// Whether a fault has no effect until its trigger fires. Its presence changes the random targets of later faults with
/// the same time (FaultInjector::key_of), and a machine stops at each file change or call that a trigger counts.
bool is_inert_while_waiting(std::span<const Fault> plan, std::size_t line) {
  const TriggerEvent event = plan[line].when->event;
  return !acts_from_start(plan[line]) && !is_file_change(event) && !is_call_event(event) &&
         std::ranges::count(plan.subspan(line), plan[line].at, &Fault::at) == 1;
}

/// Compares by position, because the trace identifies a fault by its position.
Time of_faults(std::span<const Fault> a, std::span<const Fault> b, const std::vector<bool>& is_waiting) {
  Time first = never;
  for (std::size_t i = 0; i < std::max(a.size(), b.size()); ++i) {
    const bool is_in_a = i < a.size(), is_in_b = i < b.size();
    if (is_in_a && is_in_b && a[i] == b[i]) continue;
    const bool waits_in_a = i < is_waiting.size() && is_waiting[i];
    const bool waits_in_b = waits_in_a && is_in_b && begin_alike(a[i], b[i]);
    if (is_in_a && !(waits_in_a && is_inert_while_waiting(a, i))) first = std::min(first, first_effect(a[i]));
    if (is_in_b && !(waits_in_b && is_inert_while_waiting(b, i))) first = std::min(first, first_effect(b[i]));
  }
  return first;
}

Time of_reseeds(const std::vector<ScenarioReseed>& a, const std::vector<ScenarioReseed>& b) {
  const auto [rest_of_a, rest_of_b] = std::ranges::mismatch(a, b);
  Time first = never;
  for (const std::span<const ScenarioReseed> rest : {std::span(rest_of_a, a.end()), std::span(rest_of_b, b.end())})
    for (const ScenarioReseed& reseed : rest) first = std::min(first, reseed.at);
  return first;
}

/// A fault does not begin if its delay reaches past the end.
Time first_effect_of_end(const Scenario& s) {
  Time first = finale_of(s);
  for (const Fault& fault : s.faults)
    if (fault.when) first = std::min(first, earlier_by(s.until, fault.when->delay));
  return first;
}

Time of_ends(const Scenario& a, const Scenario& b) {
  return a.until == b.until ? never : std::min(first_effect_of_end(a), first_effect_of_end(b));
}

/// When a timer or timeout of the group may first reach into the final phase.
Time first_effect_of_final_phase(const Scenario& s, const MachineGroup& group) {
  if (const auto& workload = group.workload)
    return earlier_by(finale_of(s), std::max(workload->timeout, longest_machine_timer + 2 * workload->think));
  return group.final_commands.empty() ? never : earlier_by(finale_of(s), longest_machine_timer);
}

Time of_stalls(const ThreadStalls& a, const ThreadStalls& b) {
  if (a == b) return never;
  ThreadStalls with_same_end = a;
  with_same_end.to = b.to;
  if (with_same_end == b) return std::max(a.from, earlier_by(std::min(a.to, b.to), a.longest));  // `to` cuts a stall
  return std::min(a.any() ? a.from : never, b.any() ? b.from : never);
}

/// A client plans a request when the previous one has completed.
Time of_requests(const Scenario& a, const Scenario& b, std::size_t group, std::uint32_t client) {
  const auto common = count_common_requests(a, b, group, client);
  if (!common) return never;
  const MachineGroup& clients = a.machines[group];
  if (*common == 0 || !clients.workload->requests) return Time{clients.start};
  return written_requests_of(*clients.workload, client, a.until).at(*common - 1).at;
}

}  // namespace
}  // namespace divergence

void copy_amendable(const Scenario& from, Scenario& to) {
  divergence::copy_labels(from, to);
  if (!from.schedule.empty()) return;  // a schedule lets events happen at other times
  to.faults = from.faults;
  to.reseeds = from.reseeds;
  if (from.machines.empty() || from.machines.size() != to.machines.size()) return;
  to.until = from.until;
  to.finish_from = from.finish_from;
  to.fast_from = from.fast_from;
  for (std::size_t i = 0; i < to.machines.size(); ++i) {
    const MachineGroup& source = from.machines[i];
    MachineGroup& group = to.machines[i];
    group.stalls = source.stalls;
    if (!group.workload || !source.workload) continue;
    group.workload->mix = source.workload->mix;
    group.workload->keys = source.workload->keys;
    group.workload->active_keys = source.workload->active_keys;
    group.workload->think = source.workload->think;
    group.workload->most_requests = source.workload->most_requests;
    group.workload->requests = source.workload->requests;
  }
}

Time engine_divergence_time(const Scenario& running, const Scenario& other, const std::vector<bool>& is_waiting) {
  using namespace divergence;
  Scenario amended = running;
  copy_labels(other, amended);
  if (amended == other) return never;
  copy_amendable(other, amended);
  if (amended != other) return Time{};
  // Whether a run can finish depends on everything that is still to come.
  const Time finish = std::min(running.finish_from.value_or(never), other.finish_from.value_or(never));
  return std::min({finish, of_faults(running.faults, other.faults, is_waiting),
                   of_reseeds(running.reseeds, other.reseeds), of_start_times(running.fast_from, other.fast_from),
                   of_ends(running, other)});
}

Time stall_divergence_time(const MachineGroup& a, const MachineGroup& b) {
  return divergence::of_stalls(a.stalls, b.stalls);
}

Time final_phase_divergence_time(const Scenario& a, const Scenario& b, std::size_t group) {
  using namespace divergence;
  const auto workload = &MachineGroup::workload;
  if (a.until == b.until && std::ranges::equal(a.machines, b.machines, {}, workload, workload)) return never;
  return std::min(first_effect_of_final_phase(a, a.machines[group]), first_effect_of_final_phase(b, b.machines[group]));
}

std::optional<std::uint64_t> count_common_requests(const Scenario& a, const Scenario& b, std::size_t group,
                                                   std::uint32_t client) {
  if (!a.machines[group].workload) return {};
  const MachineWorkload& one = *a.machines[group].workload;
  const MachineWorkload& other = *b.machines[group].workload;
  if (one.requests && other.requests) {
    const auto in_a = written_requests_of(one, client, a.until), in_b = written_requests_of(other, client, b.until);
    if (in_a == in_b) return {};
    return std::ranges::mismatch(in_a, in_b).in1 - in_a.begin();
  }
  if (one == other) return {};
  MachineWorkload with_same_limit = one;
  with_same_limit.most_requests = other.most_requests;
  if (with_same_limit != other) return 0;
  return std::min(one.most_requests.value_or(UINT64_MAX), other.most_requests.value_or(UINT64_MAX));
}

Time divergence_time(const Scenario& a, const Scenario& b) {
  using namespace divergence;
  Time first = engine_divergence_time(a, b);
  for (std::size_t group = 0; group < a.machines.size() && first > Time{}; ++group) {
    const Time stalls = stall_divergence_time(a.machines[group], b.machines[group]);
    first = std::min({first, earlier_by(stalls, usual_lead_of_machine), final_phase_divergence_time(a, b, group)});
    for (std::uint32_t client = 0; client < a.machines[group].count; ++client)
      first = std::min(first, of_requests(a, b, group, client));
  }
  return first;
}

}  // namespace faultline
