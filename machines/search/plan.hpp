// plan.hpp: a plan for Linux servers, whose faults aim at the activity of earlier runs. Plan::nodes are the servers
// that are not trusted. A "stop" is a power loss ("crash") or a kill.
//
// A plan spreads its faults over the whole run, unless it is brief. Then the same patterns begin at once, repeat
// less often and wait only briefly for their events, so that the run can end soon. Faults last equally long in both.
#pragma once
#include "faults/plan/machine_activity.hpp"
#include "faults/plan/plan.hpp"
#include "faults/plan/rounding.hpp"
#include "sim/fault/kill.hpp"

namespace faultline::patterns {
using namespace std::chrono_literals;

/// Of HTTP clients, job queues and locks, which no call may show.
inline constexpr Duration usual_timeout = 30s;
/// Leaves others half of the timeout to act after it has expired.
inline Duration time_to_outlast(Duration timeout) {
  return std::chrono::ceil<std::chrono::milliseconds>(timeout / 2 * 3);
}

/// The start of a fault: a time, or an event from that time on.
struct Moment {
  Time at;
  std::optional<FaultTrigger> when{};
};

class MachinePlan : public Plan {
 public:
  /// The options must outlive the plan.
  MachinePlan(Scenario&, std::uint64_t seed, const MachinePlanOptions&);
  bool can_have_faults() const { return !kinds.empty() && longest >= 10ms; }
  bool has_kind(std::string_view kind) const { return std::ranges::count(kinds, kind) > 0; }
  /// The same for the faults of the systematic search, such as "call", which `kinds` contains only if the fault model
  /// lists its kinds.
  bool has_call_kind(std::string_view kind) const { return !lists_kinds_ || has_kind(kind); }
  std::vector<std::string> allowed_of(std::initializer_list<std::string_view>) const;

  /// Replaces the estimated end of the boot by the measured one.
  void set_boot_end(Time);
  /// Makes the run longer, and with it the time for faults.
  void extend_run(Duration);
  /// Returns the length of a fault that outlasts the timeout, and extends the run if its usual faults are shorter.
  Duration make_room_to_outlast(Duration timeout);
  /// Moves `ready` to this time. The plan becomes brief if the run can end early; otherwise it uses the remaining time.
  void begin_episode(Time);
  /// A tenth of the time between the boot and the final-read phase. It is the unit of the plan's times.
  Duration tenth() const { return longest / 3; }
  /// The latest time until which a fault waits for its event.
  Time end_of_wait(Time from) const { return is_brief ? std::min(from + longest / 2, *deadline) : *deadline; }

  void add_at(Moment, std::optional<Duration> lasts, FaultKind);
  /// Adds a partition, a pause or a stop.
  void add_absence(Moment, std::optional<Duration> lasts, const Target&, const std::string& kind);
  std::string stop_for(const std::optional<FaultTrigger>&);

  std::uint64_t any_seed() { return below(1'000'000'000); }  ///< short enough to read
  Time any_time();
  Time beginning();
  Moment response(Time at);
  Moment internal_event(Time at);
  Moment usual_event(Time at);
  Moment or_during_stall(Moment);
  std::optional<FaultTrigger> recovery_event();
  std::optional<FaultTrigger> recovery_step(const Nodes& recovering);
  Moment event_after_fault();
  Duration log_uniform(Duration low, Duration high);
  Duration length_from(Time);
  Duration short_downtime() { return log_uniform(5ms, std::min<Duration>(longest / 4, 500ms)); }

  const MachineGroup& group_named(const std::string&) const;
  Nodes machines_of(const MachineGroup&) const;
  Nodes few_servers();
  Target any_role() { return roles.size() == 1 ? roles.front() : one_of(roles); }
  Target victim() { return !roles.empty() && half() ? any_role() : Target{few_servers()}; }
  Target side_of(const Target&);

  const MachineActivity& activity;
  const std::vector<std::string> kinds;  ///< see kinds_of_machine_faults()
  std::vector<std::string> stops;        ///< the kinds of stop that the model allows with a restart
  std::vector<Target> roles;             ///< the leader, if there is one, and the other roles of the servers
  Nodes clients, working_clients;        ///< the latter excludes those that set up the system for other groups
  Time ready, last_beginning;            ///< faults begin in this interval
  Duration longest{};                    ///< of a fault
  bool is_brief = false, is_boot_measured = false;

 private:
  void divide_time(Time boot_end);
  bool can_end_early() const;

  const bool lists_kinds_;
};

// The patterns of machines/search/patterns/. A result of false means that the machines or the model rule it out.
using MachinePattern = bool (*)(MachinePlan&);
bool add_boot_fault(MachinePlan&);
bool add_interrupted_catch_up(MachinePlan&);
bool add_isolated_leader(MachinePlan&);
bool add_isolated_responder(MachinePlan&);
bool add_operator_actions(MachinePlan&);
void add_operator_action(MachinePlan&, const MachineGroup&, const std::string& name, bool is_interrupted);
bool add_stop_of_all(MachinePlan&);
bool add_stops_at_event(MachinePlan&);
bool add_stops_at_response(MachinePlan&);
bool add_thread_races(MachinePlan&);
bool add_stalls(MachinePlan&);
bool add_stalled_return(MachinePlan&);
bool add_tolerated_damage(MachinePlan&);
void add_any_bad_disk(MachinePlan&);
bool add_few_faults(MachinePlan&);
void add_immediate_fault(MachinePlan&, ProcessId);

/// Of the group's `tolerated` disk faults, those that random plans inject. Any that loses data needs a healthy
/// majority.
std::vector<std::string> random_damages_of(const MachineGroup&);

// random_faults.cpp
/// Adds the faults of a long run.
void add_machine_patterns(MachinePlan&, bool has_bad_disk);
/// Adds the disk faults of a run, if any. Returns whether the run should have no other faults.
bool add_disk_faults(MachinePlan&, bool has_bad_disk);
/// Call this after the last pattern.
void finish_machine_plan(MachinePlan&);

}  // namespace faultline::patterns
