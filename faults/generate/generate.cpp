#include "faults/generate/generate.hpp"

#include "faults/patterns/patterns.hpp"

namespace faultline {

Scenario random_scenario(const Algorithm& algorithm, std::uint64_t seed, const GenerateOptions& options) {
  Scenario s;
  auto plan = patterns::plan_new_scenario(s, algorithm, seed, options);
  add_everything(plan);
  return s;
}

Scenario with_random_faults(const Scenario& base, std::uint64_t seed, const GenerateOptions& options) {
  Scenario s = base;
  auto plan = patterns::plan_given_scenario(s, seed, options);
  add_random_faults(plan);
  return s;
}

Scenario changed_a_little(const Scenario& s, std::uint64_t change, const GenerateOptions& options) {
  Scenario changed = s;
  auto plan = patterns::plan_given_scenario(changed, s.seed, options);
  mutate(plan, Key(s.seed, stream("random faults")).of(change));
  return changed;
}

}  // namespace faultline
