// swarm_plan.hpp: a plan that needs no earlier run. With GenerateOptions::swarm, the seed disables some fault types and
// habits, so that the others occur often (Groce et al., Swarm Testing, ISSTA 2012).
#pragma once
#include "faults/plan/stack_plan.hpp"
#include "sim/fault/draws.hpp"

namespace faultline::patterns {

enum class SwarmHabit : std::uint8_t {
  CrashForGood,     ///< processes crash and never restart
  CrashAndRestart,  ///< processes crash and restart
  CloseInTime,      ///< a fault begins close to a request or to another fault
  SameProcesses,    ///< a fault hits the same processes as the fault before it, or all others
  Leader,           ///< a fault hits the process that leads at the time
  Repetition,       ///< a fault recurs
  LogCommands,      ///< clients change the members and the leader
};

/// The pattern that dominates a run.
enum class Theme : std::uint8_t { Anything, AttackLeader, ChangeLeaders };

/// A fault type with one assumption that it breaks.
struct DrawnKind {
  Breaks breaks;
  const FaultAbout* about;
  std::uint64_t name_hash;
  bool hits_single_messages;
  FaultKind (*draw)(FaultDraws&, Breaks);
};
std::vector<DrawnKind> all_drawn_kinds();

class SwarmPlan : public StackPlan {
 public:
  using StackPlan::StackPlan;
  void choose_swarm();
  void set_process_count(std::uint32_t);
  /// Faults begin within `span` of the start, and end at most one unit later.
  void set_active(Duration span);

  bool has(SwarmHabit habit) const { return habits_ >> static_cast<unsigned>(habit) & 1; }
  bool may(SwarmHabit habit) { return options.swarm && has(habit) && half(); }

  Time draw_time();
  Time time_of_request(ProcessId, Time otherwise);
  Duration draw_length() { return options.swarm ? any_scale(4 * unit, 10) : part_of(unit); }
  Duration draw_length_from(Time at) { return std::min(draw_length(), *deadline - at); }
  Duration draw_last_moments() { return half() ? Duration(1) : part_of(longest_delay); }
  /// Unlike any_node(), this may return a service.
  ProcessId any_process() { return ProcessId{static_cast<std::uint32_t>(below(scenario.processes.count))}; }
  Nodes some_processes(std::uint64_t at_most);  ///< at least one, sorted
  Target draw_target(std::uint64_t at_most);
  Distribution latency();
  LinkModel unreliable();

  std::vector<DrawnKind> kinds_that_break(Breaks) const;
  Fault draw_fault(const std::vector<DrawnKind>& nonempty);
  HoldFault draw_held_message();
  void add_repeatedly(Fault);
  void limit_keys(Work&, std::uint32_t keys) const;

  std::uint32_t services = 0;  ///< the number of processes that only serve the others
  Duration active{}, longest_delay{};
  bool brief = false;  ///< the run ends with its faults
  Theme theme = Theme::Anything;
  bool crashes_form_a_chain = false, clients_leave = false, lies_are_stale = false;
  Nodes liars;  ///< in the order in which they were drawn

  // The requests and the faults of Theme::ChangeLeaders share these.
  std::vector<Time> leader_changes;
  Nodes rivals;  ///< leadership passes between them
  struct {
    Time at;
    ProcessId process;
  } cut_off{};  ///< by the last fault

 private:
  std::uint64_t habits_ = ~std::uint64_t{0};
  std::vector<DrawnKind> kinds_;
  Nodes last_chosen_;  // by some_processes()
};

}  // namespace faultline::patterns
