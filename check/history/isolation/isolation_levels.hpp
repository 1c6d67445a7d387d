// isolation_levels.hpp: what an isolation level forbids. A level is a kind of cycles, and an order of transactions
// whose edges count as dependencies. The names are those of Elle.
#pragma once
#include "check/history/transactions.hpp"

namespace faultline::history {

/// Each kind includes those before it.
enum class Cycles : std::uint8_t {
  OfWrites,                   ///< G0
  OfWritesAndReads,           ///< G1c
  WithoutAdjacentReadWrites,  ///< snapshot isolation (Cerone and Gotsman, PODC 2016)
  All,                        ///< G2
};
enum class Order : std::uint8_t { None, Session, RealTime };

struct LevelRules {
  Cycles cycles;
  Order order;
  /// The dependencies that a forbidden cycle may have, for `find_cycle`.
  unsigned kinds() const;
  bool is_snapshot() const { return cycles == Cycles::WithoutAdjacentReadWrites; }
};

/// By Order, and then by Cycles. So no level implies a later one. RepeatableRead has the rules of Serializable.
inline constexpr Isolation levels_by_strength[] = {Isolation::ReadUncommitted,
                                                   Isolation::ReadCommitted,
                                                   Isolation::SnapshotIsolation,
                                                   Isolation::Serializable,
                                                   Isolation::StrongSessionReadUncommitted,
                                                   Isolation::StrongSessionReadCommitted,
                                                   Isolation::StrongSessionSnapshotIsolation,
                                                   Isolation::SessionSerializable,
                                                   Isolation::StrongReadUncommitted,
                                                   Isolation::StrongReadCommitted,
                                                   Isolation::StrongSnapshotIsolation,
                                                   Isolation::StrictSerializable};

LevelRules rules_of(Isolation);
Isolation level_with(LevelRules);

}  // namespace faultline::history
