// recipe.hpp: the two values from which the scenario of a run is generated.
#pragma once
#include "faults/fault_model.hpp"
#include "faults/plan/aim.hpp"
#include "faults/plan/machine_activity.hpp"

namespace faultline {

/// Everything that is needed to make a run again.
struct Recipe {
  std::uint64_t seed = 0;
  bool priorities = false;
  std::vector<std::uint64_t> changes;         ///< applied one after the other
  std::optional<AimedRecipe> aimed{};         ///< only for the strategy `aimed`
  std::optional<MachineActivity> activity{};  ///< of earlier runs of machines, at which their faults aim
  bool in_full = false;  ///< without Scenario::finish_from, because the early finish was inconclusive
};

inline bool is_storm(const Recipe& recipe) { return recipe.aimed && recipe.aimed->is_stormy; }

/// The target of a campaign: either an algorithm or a scenario.
struct FuzzTarget {
  const Algorithm* algorithm = nullptr;  ///< runs have random stacks with this algorithm, and random workloads
  std::optional<Scenario> scenario;      ///< runs are this scenario with additional faults
  bool outside = false;                  ///< each run breaks one assumption, which depends on its seed
  std::optional<CustomModel> custom{};   ///< replaces the system model
  bool may_change_workload = false;      ///< of `scenario`, because nobody has chosen it; only the strategy Aimed does
  bool has_native_program = false;       ///< `scenario` has no machines, but its program runs on some
  /// With `algorithm`: values as in Protocol::parameters, for each random stack that contains their algorithm.
  std::map<std::string, std::string> parameters{};
  std::optional<bool> invariants{};  ///< with `algorithm`: Protocol::invariants
  std::optional<Time> from{};        ///< with `scenario`: each run equals that of the scenario before this time

  /// Returns the scenario of one run.
  Scenario make(const Recipe&) const;
  bool has_machines() const { return scenario && !scenario->machines.empty(); }
  bool has_real_programs() const { return has_machines() || has_native_program; }
};

}  // namespace faultline
