// lease.hpp: finds the leases and timeouts that a call sets, so that a pause can outlast them.
#pragma once
#include <string_view>

#include "sim/core/types.hpp"

namespace faultline::rpc {

/// The longest duration in the summary of a request, such as "PX 30000" or "interval '2 minutes'". 0 if there is none.
Duration lease_in_call(std::string_view request);

}  // namespace faultline::rpc
