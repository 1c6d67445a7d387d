// isolation_levels.hpp: what each isolation level forbids, in the terms of Adya and Elle.
//
// A level is a class of forbidden dependency cycles, plus an order (none, session or real time) whose edges count as
// dependencies. One cycle search therefore serves all levels.
//
// transactions.hpp first infers the dependencies that the reads prove, and looks for a forbidden cycle. Finding none
// is no proof while the order of some writes is open, so version_search.hpp then searches these orders, with
// topological_order.hpp as its incremental cycle detector. That problem is NP-complete: at the step limit the verdict
// is inconclusive. cycle_story.hpp names and explains a cycle.
//
// The other levels have the cycles of read committed, and rules for which transactions a read must see, after Cerone,
// Bernardi and Gotsman (CONCUR 2015). visibility_search.hpp decides them.
#pragma once
#include "check/history/isolation/transactions.hpp"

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

/// A read must not miss the write of a transaction that is visible to it. Each rule is a bit, and makes more visible.
enum Visibility : std::uint8_t {
  ObservedWriters = 1,      ///< those whose values an earlier step has read
  OverwrittenWriters = 2,   ///< the earlier writers of a key that an earlier step has written
  AtomicView = 4,           ///< later steps count too
  WritersOfUpdatedKey = 8,  ///< the earlier writers of the key that is read, if the transaction writes it too
  TransitiveReads = 16,     ///< those whose values a visible transaction has read
  TransitiveWrites = 32,    ///< those that a visible transaction has overwritten
  WholePrefix = 64,         ///< all that committed before a visible transaction
  SerialUpdates = 128,      ///< transactions that write are serializable, also with any one that only reads
};

LevelRules rules_of(Isolation);
Isolation level_with(LevelRules);
/// The bits of Visibility that the level promises.
unsigned visibility_of(Isolation);
/// Whether the level forbids more than the cycles of its LevelRules.
bool has_visibility_rules(Isolation);

}  // namespace faultline::history
