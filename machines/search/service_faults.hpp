// service_faults.hpp: the faults of ordinary operations, which hit a whole service or all connections to it.
#pragma once
#include "machines/search/call_faults.hpp"

namespace faultline::patterns {

/// Both take a CallName without a pattern.
bool is_allowed_at_service(const MachinePlan&, const CallFaultOfPlan&);
void add_service_fault(MachinePlan&, const CallFaultOfPlan&);

}  // namespace faultline::patterns
