#include "faults/plan/mend_triggers.hpp"

#include <algorithm>

namespace faultline {

void mend_triggers(std::vector<Fault>& plan) {
  if (std::ranges::none_of(plan, has_trigger)) return;
  remove_orphans(plan);
  for (Fault& fault : plan)
    for (auto* trigger : {&fault.when, &fault.until})
      if (*trigger && (*trigger)->latest) (*trigger)->latest = std::max(*(*trigger)->latest, fault.at);
}

}  // namespace faultline
