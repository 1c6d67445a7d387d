// plan.hpp: the builder of random fault plans.
//
// Independent faults rarely line up as a deep bug requires, so plans are composed of patterns. A pattern is a function
// that adds related faults and requests to a Plan, such as "each new leader fails". The Plan supplies the random
// choices and keeps the result inside the fault model and the deadline. Patterns count permanent crashes themselves.
// A subclass adds what is known about the system, and a table selects its patterns:
//
//   SwarmPlan     knows the declarations of a stack     generator_faults.cpp
//   AimedPlan     knows one moment of an earlier run    patterns/aimed_scenario.cpp
//   MachinePlan   knows the activity of Linux servers   machines/random_faults.cpp
//
// Generation never runs the system, so a scenario is a pure function of its recipe. Odds and weights are search
// heuristics, not failure rates. After changing one, measure the planted bugs (docs/measured/planted_bugs.md).
#pragma once
#include <span>

#include "faults/assumption.hpp"
#include "faults/fault_model.hpp"
#include "faults/plan/choices.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::patterns {

using Nodes = std::vector<ProcessId>;
using FaultKind = decltype(Fault::what);

inline Target everyone() { return Nodes{}; }
inline Target current_leader() { return RoleTarget{"leader"}; }
inline Distribution constant(Duration value) { return {Constant{value}, {}, {}}; }
inline Distribution uniform(Duration low, Duration high) { return {Uniform{low, high}, {}, {}}; }
inline void sort_by_time(std::span<Fault> faults) { std::ranges::stable_sort(faults, {}, &Fault::at); }
Nodes without(Nodes all, const Nodes& removed);
Nodes sorted_union(Nodes, const Nodes& disjoint);

class Plan : public Choices {
 public:
  /// The scenario must outlive the plan.
  Plan(Scenario& s, Key key) : Choices(key), scenario(s), kept_(s.faults.size()) {}

  std::uint32_t size() const { return static_cast<std::uint32_t>(nodes.size()); }
  ProcessId any_node() { return nodes.at(below(size())); }

  /// Whether the model accepts the effect of the fault: late messages, lost messages or a restart.
  bool tolerates(const Fault&) const;
  /// Whether the model tolerates the fault and does not exclude its type by name.
  bool allows(const Fault& fault) const { return tolerates(fault) && is_listed(fault); }

  /// Adds the fault if the model tolerates it, shortened to end by the deadline. Without `lasts` it is permanent.
  void add(Fault);
  /// For faults that break an assumption on purpose, or only model the behaviour of a faulty node.
  void add_unchecked(Fault fault) { scenario.faults.push_back(std::move(fault)); }
  /// Crashes the node permanently at the returned time. What it sends from `at` on does not arrive at `unreached`.
  Time crash_while_sending(ProcessId, Time at, Duration last_moments, Nodes unreached);

  /// Counts all present faults as kept() instead of added(). Call this after removing faults from the scenario.
  void keep_faults() { kept_ = scenario.faults.size(); }
  std::span<Fault> kept() { return std::span(scenario.faults).first(kept_); }
  std::span<Fault> added() { return std::span(scenario.faults).subspan(kept_); }
  std::vector<Fault> take_added();
  /// Removes the added faults whose type the model excludes, and those that can never begin.
  void finish();

  Scenario& scenario;
  CustomModel model;
  Nodes nodes;  ///< that faults may hit
  bool has_leader = false;
  bool has_fault_bound = false;  ///< About::down_at_once, which only a run can apply
  std::optional<Time> deadline;  ///< temporary faults end by then, so that the system can recover

 private:
  bool is_listed(const Fault&) const;

  std::size_t kept_;
};

/// A row of a table whose patterns are selected independently.
template <class AnyPlan> struct Pattern {
  void (*add)(AnyPlan&);
  Odds odds = always;
  bool applies = true;
};

template <class AnyPlan> void add_patterns(AnyPlan& plan, std::initializer_list<Pattern<AnyPlan>> table) {
  for (const auto& pattern : table)
    if (pattern.applies && plan.chance(pattern.odds)) pattern.add(plan);
}

}  // namespace faultline::patterns
