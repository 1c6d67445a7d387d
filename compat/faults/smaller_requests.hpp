// smaller_requests.hpp: the attempts with which shrinking removes clients, keys and requests of workloads of machines.
#pragma once
#include "faults/real_attempts.hpp"

namespace faultline {

/// Tries fewer clients and keys, and lets the random requests end early.
void shrink_random_requests(RealAttempts&, std::uint64_t other_seeds);
/// Writes the requests out, and removes them. Clients and keys that have none left go too.
void shrink_written_requests(RealAttempts&, std::uint64_t other_seeds);

}  // namespace faultline
