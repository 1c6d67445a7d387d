// generator.hpp: the released class behind the functions of faults/generate.hpp.
#pragma once
#include <set>

#include "faults/generate.hpp"
#include "sim/core/random.hpp"
#include "sim/fault/draws.hpp"
#include "sim/process/stack.hpp"

namespace faultline {
namespace patterns {
class SwarmPlan;
}

class Generator {
 public:
  /// For a new scenario with this algorithm.
  Generator(const Algorithm&, std::uint64_t seed, const GenerateOptions&);
  /// For a changed copy of a scenario, with that seed.
  Generator(Scenario, std::uint64_t seed, const GenerateOptions&);

  Scenario scenario();                     ///< adds a network, a workload and faults
  Scenario with_faults();                  ///< adds faults
  Scenario changed(std::uint64_t change);  ///< makes one small change, which depends on the number

 private:
  Scenario generate(const std::function<void(patterns::SwarmPlan&)>& step) const;

  const Algorithm* algorithm_ = nullptr;
  Scenario base_;
  std::uint64_t seed_;
  GenerateOptions options_;
};

}  // namespace faultline
