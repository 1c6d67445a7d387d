// machine_drawer.hpp: the released class behind with_machine_faults().
#pragma once
#include <algorithm>

#include "faults/generate.hpp"
#include "faults/plan/machine_activity.hpp"
#include "faults/plan/rounding.hpp"
#include "sim/core/random.hpp"

namespace faultline {

class MachineFaultDrawer {
 public:
  /// Both arguments must outlive the drawer.
  MachineFaultDrawer(Scenario& scenario, const MachinePlanOptions& options) : scenario_(scenario), options_(options) {}
  void draw() { scenario_ = with_machine_faults(scenario_, scenario_.seed, options_); }

 private:
  Scenario& scenario_;
  const MachinePlanOptions& options_;
};

}  // namespace faultline
