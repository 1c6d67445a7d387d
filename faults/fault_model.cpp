#include "faults/fault_model.hpp"

#include <algorithm>
#include <stdexcept>

#include "sim/fault/fault.hpp"

namespace faultline {

bool can_serve(const Algorithm& part, const Algorithm& user) {
  // If processes may lie, they believe only one writer, which is process 0. Algorithms that use registers have many.
  const bool has_fixed_writer =
      part.about.model == Model::FailArbitrary && std::ranges::any_of(part.port->request_infos, &RequestInfo::by_first);
  constexpr std::int64_t many = 1'000;  // processes, so that rounding hides no difference between two formulas
  const auto too_many = part.about.unfit_for_liars.at(many);
  const bool is_unfit =
      too_many && user.about.model == Model::FailArbitrary && user.about.liars.at(many).value_or(0) >= *too_many;
  // The Byzantine generals always wait for their last round, which takes most of a random run.
  const bool waits_for_rounds = part.about.model == Model::FailArbitrary && has(part.about.needs, Needs::Synchrony);
  return !part.about.is_only_outermost && !has_fixed_writer && !is_unfit && !waits_for_rounds;
}

std::vector<const Algorithm*> algorithms_of(const Layer& layer) {
  std::vector<const Algorithm*> all{layer.algorithm};
  for (const Layer* part : layer.parts) {
    if (!part) continue;
    auto below = algorithms_of(*part);
    all.insert(all.end(), below.begin(), below.end());
  }
  return all;
}

Chaos allowed_in(Model model) {
  switch (model) {  // late   lost   ends
    case Model::FailStop:
    case Model::Synchronous:
      return {.late = false, .lost = false, .ends = true};
    case Model::FailNoisy:
      return {.late = true, .lost = true, .ends = true};
    case Model::FailSilent:
    case Model::CrashStop:
    case Model::FailArbitrary:
    case Model::FailRecovery:  // no process has to recover
      return {.late = true, .lost = true, .ends = false};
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
  return std::ranges::contains(options.custom->only, about(fault).name);
}

}  // namespace faultline
