// version_search.hpp: searches for an order of the versions of each key that gives the dependency graph no forbidden
// cycle. The problem is NP-complete (Papadimitriou 1979). As in Cobra (OSDI 2020) and PolySI (VLDB 2023), each pair of
// chains of a key is a choice between two sets of edges.
//
// The search keeps one topological order of all transactions, at first close to the order of their returns. It looks
// only at pairs of chains that overlap in this order, and adds the edges of one choice. If these close a cycle, the
// other choice is forced. If both do, it goes back to the latest choice that the cycles depend on (conflict-directed
// backjumping). It has found an order when no chains overlap.
//
// For snapshot isolation a transaction is two nodes, its snapshot and its commit. A read-write dependency leads from a
// snapshot to a commit, and each other dependency from a commit to a snapshot. This graph has a cycle if and only if
// the dependency graph has one without two adjacent read-write dependencies.
#pragma once
#include <optional>
#include <vector>

#include "check/history/isolation/isolation_levels.hpp"

namespace faultline::history {

/// Two chains of one key in an order. They point into Dependencies::open.
struct ChainOrder {
  const Value* key;
  const VersionChain *older, *newer;
};

/// Why there is no order: both orders of two chains lead to a cycle.
struct Dilemma {
  ChainOrder pair;
  std::vector<ChainOrder> forced;  ///< orders of other chains, whose opposites lead to cycles
};

struct VersionOrders {
  std::optional<bool> exists{};  ///< nothing: the search reached its limit, or was stopped
  std::optional<Dilemma> dilemma{};
  std::uint64_t steps = 0;
  bool stopped = false;
  std::optional<Anomaly> anomaly{};  ///< search_commit_orders() returns it in place of a dilemma
};

/// For snapshot isolation and stronger levels. The dependencies must be finished, and must have no anomaly and no cycle
/// that the level forbids.
VersionOrders search_version_orders(const History&, const Dependencies&, LevelRules, const SearchLimits&);

/// Tells the cycle that each order of the two chains leads to.
Anomaly anomaly_of(const History&, const Dependencies&, Isolation, const Dilemma&);

}  // namespace faultline::history
