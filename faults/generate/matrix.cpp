#include "faults/generate/matrix.hpp"

#include <algorithm>

#include "check/judge/judged_run.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {

BrokenProperties broken_without(const Algorithm& algorithm, Assumption without, std::uint64_t seed) {
  know_checkers();
  const Scenario scenario = random_scenario(algorithm, seed, {.without = without});
  const bool inner = algorithm.port->usage == Usage::Inner;
  const JudgedRun run = judged_run(
      scenario, deploy(scenario),
      {.go_on = GoOn::IfViolated, .depth = inner ? Judge::Depth::All : Judge::Depth::Outermost, .plan = false});
  BrokenProperties broken;
  for (const Finding& f : run.findings) {
    if (inner ? f.port != algorithm.port->name && f.port != algorithm.name : !f.module.empty()) continue;
    if (f.port.empty()) continue;  // READABLE: the network changed a message
    if (f.verdict == Verdict::Violated) broken.violated.insert(f.check);
    else if (f.missed) broken.missed.insert(f.check);
  }
  return broken;
}

MatrixCell matrix_cell(const Algorithm& algorithm, Assumption without, std::uint64_t seeds,
                       const std::atomic<bool>& stop) {
  MatrixCell cell{&algorithm, without, predict(algorithm, without), {}, {}, 0};
  const auto& breaks = cell.predicted.breaks;
  auto is_seen = [&](const auto& check) { return cell.broken.contains(check.first); };
  const std::uint64_t most = breaks.empty() ? seeds : 20 * seeds;
  while (cell.seeds < most && !stop && (breaks.empty() || !std::ranges::all_of(breaks, is_seen))) {
    const BrokenProperties found = broken_without(algorithm, without, ++cell.seeds);
    for (const std::string& check : found.violated) cell.broken.emplace(check, cell.seeds);
    for (const std::string& check : found.missed) cell.missed.emplace(check, cell.seeds);
  }
  return cell;
}

bool MatrixCell::is_explained() const {
  auto has = [](const auto& checks) { return [&](const auto& check) { return checks.contains(check.first); }; };
  auto is_predicted = [&](const auto& check) { return has(predicted.breaks)(check) || has(predicted.rare)(check); };
  return std::ranges::all_of(predicted.breaks, has(broken)) && std::ranges::all_of(broken, is_predicted);
}

}  // namespace faultline
