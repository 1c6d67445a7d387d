// Some messages take longer than the timers, so they arrive in another term or round.
#include "faults/patterns/patterns.hpp"

namespace faultline::patterns {

void add_stragglers(AimedPlan& plan) {
  LinkModel model;
  const double rate = 1.0 / plan.power_of_two(4, 32);
  model.reordering = Reordering{rate, uniform({}, plan.part_of(4 * plan.unit))};
  if (plan.model.lost && !plan.options.custom && plan.half()) model.duplication = rate;
  plan.add({plan.moment.at, plan.last - plan.moment.at, LinkFault{everyone(), everyone(), model, false}});
}

}  // namespace faultline::patterns
