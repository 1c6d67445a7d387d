// Nodes crash and restart independently for a while. Only a fault model that names churn gets it, because the other
// patterns already generate its single crashes.
#include "faults/patterns/patterns.hpp"
#include "faults/plan/rounding.hpp"
#include "faults/plan/spared.hpp"

namespace faultline::patterns {

void add_churn(Plan& plan, Time from, Duration span) {
  if (!plan.model.restarts || !std::ranges::contains(plan.model.only, ChurnFault::about.name)) return;
  const Nodes hit = processes_that_may_crash(plan.scenario, plan.model.spared);
  if (hit.empty()) return;
  const auto any_period = [&] {
    const Duration typical = with_two_digits(std::max(span / (1 << plan.below(6)), Duration{1}));
    const std::vector<decltype(Distribution::shape)> shapes{Exponential{typical}, Exponential{typical, 0.5},
                                                            Pareto{typical, 1.5}};
    return Distribution{plan.one_of(shapes), {}, {}};
  };
  plan.add({from, span, ChurnFault{hit, any_period(), any_period()}});
}

}  // namespace faultline::patterns
