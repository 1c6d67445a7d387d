#include "faults/generate.hpp"

#include <algorithm>
#include <stdexcept>

#include "faults/patterns/patterns.hpp"

namespace faultline {

Chaos allowed_in(Model model) {
  switch (model) {  // late   lost   ends
    case Model::FailStop:
      return {.late = false, .lost = false, .ends = true};
    case Model::Synchronous:
      return {.late = false, .lost = false, .ends = true};
    case Model::FailNoisy:
      return {.late = true, .lost = true, .ends = true};
    case Model::FailSilent:
      return {.late = true, .lost = true, .ends = false};
    case Model::CrashStop:
      return {.late = true, .lost = true, .ends = false};
    case Model::FailArbitrary:
      return {.late = true, .lost = true, .ends = false};
    case Model::FailRecovery:
      return {.late = true, .lost = true, .ends = false};  // no process has to recover
  }
  throw std::logic_error("no such system model");
}

Chaos allowed_in(const Layer& root) {
  Chaos all{.late = true, .lost = true, .ends = false};
  for (const Algorithm* algorithm : algorithms_of(root)) {
    const Chaos here = allowed_in(algorithm->about.model);
    all = {all.late && here.late, all.lost && here.lost, all.ends || here.ends};
    if (has(algorithm->about.needs, Needs::Lossless)) all.lost = false;
    if (has(algorithm->about.needs, Needs::Synchrony)) return allowed_in(Model::Synchronous);
    if (has(algorithm->about.needs, Needs::Gst)) all.ends = true;
  }
  return all;
}

CustomModel maelstrom_model() { return {.lost = true, .only = {"partition", "majority-ring"}}; }

bool is_allowed(const Fault& fault, const GenerateOptions& options) {
  if (!options.custom || options.custom->only.empty()) return true;
  return std::ranges::count(options.custom->only, about(fault).name) > 0;
}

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
