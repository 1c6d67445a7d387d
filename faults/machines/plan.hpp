// plan.hpp: a plan for Linux servers, whose faults aim at the activity of earlier runs. Plan::nodes are the servers.
// A "stop" is a power loss ("crash") or a kill.
#pragma once
#include "faults/machines/random_faults.hpp"
#include "faults/plan/plan.hpp"
#include "faults/plan/rounding.hpp"
#include "sim/fault/kill.hpp"

namespace faultline::patterns {
using namespace std::chrono_literals;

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
  std::vector<std::string> allowed_of(std::initializer_list<std::string_view>) const;

  void add_at(Moment, std::optional<Duration> lasts, FaultKind);
  /// Adds a partition, a pause or a stop.
  void add_absence(Moment, std::optional<Duration> lasts, const Target&, const std::string& kind);
  std::string stop_for(const std::optional<FaultTrigger>&);

  Time any_time();
  Time beginning();
  Moment usual_event(Time at);
  Moment event_after_fault();
  Duration log_uniform(Duration low, Duration high);
  Duration length_from(Time);
  Duration short_downtime() { return log_uniform(5ms, std::min<Duration>(longest / 4, 500ms)); }

  Nodes machines_of(const MachineGroup&) const;
  Nodes few_servers();
  Target victim() { return has_leader && half() ? current_leader() : Target{few_servers()}; }
  Target side_of(const Target&);

  const MachineActivity& activity;
  const std::vector<std::string> kinds;  ///< see kinds_of_machine_faults()
  std::vector<std::string> stops;        ///< the kinds of stop that the model allows with a restart
  Nodes clients, working_clients;        ///< the latter excludes those that set up the system for other groups
  Time ready, last_beginning;            ///< faults begin in this interval
  Duration longest{};                    ///< of a fault
};

// The patterns of faults/machines/patterns/. A result of false means that the machines or the model rule it out.
bool add_isolated_leader(MachinePlan&);
bool add_majority_change(MachinePlan&);
bool add_quick_stops(MachinePlan&);
bool add_stop_of_all(MachinePlan&);
bool add_stops_at_event(MachinePlan&);
bool add_tolerated_damage(MachinePlan&);
void add_any_bad_disk(MachinePlan&);
void add_few_faults(MachinePlan&);
void add_fault_after(MachinePlan&, const RunMoment&);

}  // namespace faultline::patterns
