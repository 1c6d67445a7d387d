// aimed_scenario.hpp: turns a recipe of the strategy `aimed` into a scenario.
#pragma once
#include "faults/plan/recipe.hpp"

namespace faultline {

/// Requires Recipe::aimed.
Scenario aimed_scenario(const FuzzTarget&, const Recipe&, GenerateOptions);

/// Whether AimedRecipe::insists would change this scenario of the target. If not, that run would be a duplicate.
bool can_insist(const FuzzTarget&, const Scenario&);

namespace patterns {
class AimedPlan;

/// Removes the random faults.
void calm_down(AimedPlan&);
void apply_aim(AimedPlan&, const FaultAim&);
/// Extends the run by a phase without new faults, in which each client repeats its last request.
void insist(AimedPlan&);

}  // namespace patterns
}  // namespace faultline
