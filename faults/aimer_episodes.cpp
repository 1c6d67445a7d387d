// Draws runs that consist of episodes. In each one, clients give a cause, faults hit the leader and its successors, and
// clients then look whether the system is still right. So one run tries many times what a single aim tries once.
#include <algorithm>

#include "faults/aimer.hpp"

namespace faultline {

bool Aimer::wants_episodes() {
  if (!has(Habit::Episodes) || (!chaos_.late && !chaos_.lost)) return false;
  if (moment_.process != nobody && below(100) >= 50) return false;
  return has_leader_ || given_ || is_service();
}

void Aimer::add_episodes() {
  // A single decision is soon made, and a run with liars has many messages.
  const bool are_few = moment_.process != nobody || algorithms_.front()->port->usage == Usage::Once || is_for_liars_;
  if (!given_) last_ = moment_.at + unit_ * (are_few ? 5 : has_leader_ ? 24 : 12);
  const bool waits_for_leader = (!are_few || (given_ && moment_.process == nobody)) && !one_in(4);
  Time at = moment_.at + (waits_for_leader ? unit_ + part_of(unit_) : any_scale(unit_, 8));
  const bool are_alike = one_in(2);
  Cause cause = draw_cause();
  for (ProcessId p = any_process(); at < last_; p = other_than(p)) {
    const Duration rest = any_scale(unit_, 2);
    at = add_episode(cause, p, at) + rest;
    if (!are_alike) cause = draw_cause();
  }
  last_ = at;
  if (one_in(3)) add_rule();
}

Aimer::Cause Aimer::draw_cause() {
  if (!may_ask() || algorithms_.front()->port->usage == Usage::Once) return Cause::None;
  if (is_for_liars_) return Cause::Writes;  // views change only if a request waits
  std::vector causes{Cause::None, Cause::Writes, Cause::Writes};
  if (can_ask_for(EventMeaning::ChangesLeader)) causes.insert(causes.end(), {Cause::NewLeader, Cause::LeaderReturns});
  if (can_ask_for(EventMeaning::ChangesMembers)) causes.insert(causes.end(), 3, Cause::NewMembers);
  return one_of(causes);
}

/// Returns the time at which the episode is over.
Time Aimer::add_episode(Cause cause, ProcessId writer, Time at) {
  at = add_cause(cause, writer, at);
  if (cause == Cause::LeaderReturns) writer = other_than(writer);
  if (below(20) < (cause == Cause::LeaderReturns ? 15 : 4)) {
    if (may_restart_ && has(Habit::Restarts)) {  // the old messages meet what the processes have stored
      add({at, Duration(1), CrashFault{some_processes(1 + below(processes_))}});
      at += Duration(2);
    }
    add_old_messages(at);
    at += 4 * latency_;
  }
  const bool is_about_leaders = cause == Cause::NewLeader || cause == Cause::LeaderReturns;
  Time begins = at;                                     // or while the request is being served
  if (is_for_liars_) begins += part_of(12 * latency_);  // its request has many phases
  else if (is_about_leaders || one_in(3)) begins += part_of(5 * latency_);
  const auto successors = has_leader_ && below(6) < (is_about_leaders ? 1 : 4) ? 1 + below(4) : 0;
  const Time ends = begins + unit_ + part_of(unit_) + unit_ * static_cast<int>(successors);
  const bool is_race = successors == 0 && chaos_.late && one_in(6);  // after a pause, all timers fire at once
  if (is_race) add({begins, ends - begins, PauseFault{some_processes(processes_)}});
  else add_first_fault(at, begins, ends, successors > 0);
  for (std::uint64_t nth = 1; nth <= successors; ++nth) hit_successor(nth, begins + Duration(1), ends - unit_ / 2);
  if (may_restart_ && (is_race || has(Habit::Restarts)) && one_in(2))
    add_restarts(is_race ? ends : begins, ends + unit_ / 2);
  if (may_ask() && algorithms_.front()->port->usage == Usage::Sequential) add_looks(cause, writer, begins, ends);
  return ends;
}

/// A fault hits the n-th process that begins to lead in this time. It mostly lasts until the next one does.
void Aimer::hit_successor(std::uint64_t nth, Time from, Time to) {
  Fault fault = draw_leader_fault(event_target(EventRole::Process));
  if (chaos_.lost && processes_ > 3 && one_in(3)) fault.what = PartitionFault{{some_processes(processes_ / 2)}};
  fault.at = from;
  fault.when = {.event = TriggerEvent::Leads, .nth = nth, .latest = to};
  if (one_in(2)) fault.when->delay = part_of(8 * latency_);
  if (!one_in(6)) fault.until = {.event = TriggerEvent::Leads, .process = event_target(EventRole::Others)};
  add_if_in_model(std::move(fault));
}

/// Clients write and read just after the first fault, and when the others have had the time to elect a leader.
void Aimer::add_looks(Cause cause, ProcessId writer, Time begins, Time ends) {
  if (cause == Cause::NewLeader || one_in(4)) add_write_and_reads(writer, begins + part_of(6 * latency_), 8 * latency_);
  if (!one_in(4)) {
    const Duration apart = any_scale(unit_, 2);
    add_write_and_reads(writer, begins + unit_ / 2 + part_of(unit_), apart);
  }
  if (has_leader_) return;
  const Duration apart = any_scale(unit_ / 8, 2);
  add_write_and_reads(other_than(writer), ends - unit_ / 4, apart);
}

/// Returns the time of the last request. `p` is the process that is asked to lead.
Time Aimer::add_cause(Cause cause, ProcessId p, Time at) {
  switch (cause) {
    case Cause::None:
      break;
    case Cause::Writes:
      for (const ProcessId client : some_processes(1 + below(processes_))) {
        s_.workload.push_back(draw_request(client, Asks::Writes));
        s_.workload.back().at = at;
      }
      break;
    case Cause::NewLeader:
      ask_to_lead(p, at);
      break;
    case Cause::LeaderReturns:  // then its messages of the earlier term may still arrive
      ask_to_lead(p, at);
      at += unit_ + part_of(3 * unit_);
      ask_to_lead(other_than(p), at);
      at += 8 * latency_ + any_scale(unit_, 4);
      ask_to_lead(p, at);
      at += 8 * latency_ + any_scale(unit_, 4);
      break;
    case Cause::NewMembers:
      if (!one_in(8)) {
        // All clients ask, because each may still wait for an earlier change.
        const std::vector<ProcessId> all = some_processes(processes_);
        for (const ProcessId client : all) ask_for_members(all, client, at);
        at += unit_ + part_of(unit_);
      }
      // Whoever leads next has a change that waits.
      for (const ProcessId client : some_processes(one_in(3) ? 1 : processes_))
        ask_for_members(draw_members(), client, at);
      break;
  }
  return at;
}

/// Most episodes begin with a fault of the leader. The others have any fault at any event from `earliest` on.
void Aimer::add_first_fault(Time earliest, Time begins, Time ends, bool has_successors) {
  const Target process = has_leader_ ? Target(RoleTarget{"leader"}) : Target(std::vector{any_process()});
  if (has_successors || !one_in(3)) {
    Fault fault = draw_leader_fault(process);
    fault.at = begins;
    fault.lasts = ends - begins;
    const auto answer = draw_answer();
    if (answer && one_in(is_for_liars_ ? 2 : 8)) {  // at an answer, the others may not know what this process knows
      fault = draw_leader_fault(event_target(EventRole::Process));
      fault.at = earliest;
      fault.when = draw_trigger(*answer);
      fault.when->latest = ends;
    }
    if (has_successors && !one_in(6)) fault.until = {.event = TriggerEvent::Leads};
    return add_if_in_model(std::move(fault));
  }
  const auto event = draw_event();
  if (!event) return add_timed_fault(begins);
  FaultTrigger trigger = draw_trigger(*event);
  trigger.latest = ends;
  auto fault = draw_fault_at(*event, trigger);
  if (!fault) return;
  fault->at = earliest;
  fault->when = trigger;
  add(std::move(*fault));
}

/// When the faults are over, a process may be switched off. Then old messages arrive, and a client asks once more.
void Aimer::add_aftermath() {
  Time at = last_ + part_of(unit_);
  const ProcessId p = any_process();
  const bool may_switch_off = may_crash_for_good(p);
  const bool is_replaced =
      may_switch_off && may_ask() && has(Habit::MemberChanges) && can_ask_for(EventMeaning::ChangesMembers);
  if (is_replaced) {  // another process takes its place among the members
    for (const ProcessId left_out : {other_than(p), p}) {
      std::vector<ProcessId> members = some_processes(processes_);
      if (processes_ > 1) std::erase(members, left_out);
      ask_for_members(members, any_process(), at);
      at += unit_ / 2 + part_of(unit_);
    }
  }
  if (is_replaced || (may_switch_off && one_in(2))) add({at, {}, CrashFault{std::vector{p}}});
  add_old_messages(at);
  if (!may_ask() || algorithms_.front()->port->usage == Usage::Once) return;
  s_.workload.push_back(draw_request(other_than(p), Asks::Anything));
  s_.workload.back().at = at + part_of(2 * unit_);
}

/// A fault after which the others may need a new leader. It has no beginning yet.
Fault Aimer::draw_leader_fault(const Target& leader) {
  Fault fault{{}, unit_ + part_of(unit_), PartitionFault{{leader}}};
  const auto choice = below(13);
  if (!chaos_.lost || choice < 1) fault.what = PauseFault{leader};
  else if (choice < 2 && may_restart_) fault.what = CrashFault{leader};
  else if (choice < 3) fault.what = CutFault{std::vector<ProcessId>{}, leader, false};
  else if (choice < 4 && chaos_.late) fault.what = HoldFault{leader, std::vector<ProcessId>{}, ""};
  else if (choice < (has_leader_ ? 6 : 9)) fault.what = PartitionFault{{some_processes(processes_ / 2)}};
  if (chaos_.lost && !is_allowed(fault, options_)) fault.what = PartitionFault{{leader}};
  return fault;
}

void Aimer::add_if_in_model(Fault fault) {
  if (chaos_.late || !std::holds_alternative<PauseFault>(fault.what)) add(std::move(fault));
}

}  // namespace faultline
