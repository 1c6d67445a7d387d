// lost_writes.hpp: finds acknowledged transactions that a final read lacks.
//
// An isolation level without real-time order lets any read be ordered before all writes, so it cannot tell a stale
// read from lost data. A final read is made after the system had time to converge, so it must not be stale.
#pragma once
#include "check/history/isolation/transactions.hpp"

namespace faultline::history {

inline constexpr std::string_view anomaly_of_lost_write = "lost";

/// Of a register, only a final read of nil counts, because any write may be ordered last.
std::optional<Anomaly> find_lost_write(const History&, bool has_lists);

}  // namespace faultline::history
