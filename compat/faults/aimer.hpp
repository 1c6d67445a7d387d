// aimer.hpp: the released interface to the steps of aimed_scenario().
#pragma once
#include "faults/campaign.hpp"
#include "faults/plan/aim.hpp"
#include "faults/search/aimed_scenario.hpp"
#include "sim/process/deployment.hpp"

namespace faultline {

class Aimer {
 public:
  /// `s` was generated for the target. Both must outlive the aimer.
  Aimer(Scenario& s, const FuzzTarget&, const GenerateOptions&);
  void calm_down() { patterns::calm_down(*plan_); }
  void apply(const FaultAim& aim) { patterns::apply_aim(*plan_, aim); }
  void insist() { patterns::insist(*plan_); }

 private:
  std::shared_ptr<patterns::AimedPlan> plan_;
};

}  // namespace faultline
