#include "check/history/isolation/isolation_levels.hpp"

#include <algorithm>

namespace faultline::history {
namespace {

constexpr std::size_t kinds_of_cycles = 4;

constexpr std::pair<std::string_view, Isolation> other_level_names[] = {
    {"strong-session-serializable", Isolation::SessionSerializable},
    {"strong-serializable", Isolation::StrictSerializable},
    {"conflict-serializable", Isolation::Serializable},
    {"view-serializable", Isolation::Serializable},
    {"1SR", Isolation::Serializable},
    {"sequential", Isolation::SessionSerializable},
    {"linearizable", Isolation::StrictSerializable},
    {"PL-CS", Isolation::CursorStability},
    {"PL-2L", Isolation::MonotonicView},
    {"PL-MSR", Isolation::MonotonicSnapshotRead},
    {"PL-2+", Isolation::ConsistentView},
    {"PL-FCV", Isolation::ForwardConsistentView},
    {"PL-3U", Isolation::UpdateSerializable},
    {"PL-1", Isolation::ReadUncommitted},
    {"PL-2", Isolation::ReadCommitted},
    {"PL-2.99", Isolation::RepeatableRead},
    {"PL-SI", Isolation::SnapshotIsolation},
    {"PL-3", Isolation::Serializable},
    {"PL-SS", Isolation::StrictSerializable},
    {"strong-session-PL-1", Isolation::StrongSessionReadUncommitted},
    {"strong-session-PL-2", Isolation::StrongSessionReadCommitted},
    {"strong-PL-1", Isolation::StrongReadUncommitted},
    {"strong-PL-2", Isolation::StrongReadCommitted}};

constexpr unsigned monotonic_view = ObservedWriters | OverwrittenWriters | TransitiveReads | TransitiveWrites;
constexpr unsigned read_atomic = ObservedWriters | AtomicView;
constexpr unsigned consistent_view = monotonic_view | AtomicView | WritersOfUpdatedKey;

/// Levels with the same rules differ only in predicate reads, or in snapshot times that no client sees.
constexpr std::pair<Isolation, unsigned> visibility_levels[] = {
    {Isolation::CursorStability, WritersOfUpdatedKey},
    {Isolation::MonotonicAtomicView, ObservedWriters},
    {Isolation::MonotonicView, monotonic_view},
    {Isolation::MonotonicSnapshotRead, monotonic_view},
    {Isolation::ReadAtomic, read_atomic},
    {Isolation::UpdateAtomic, read_atomic | OverwrittenWriters | WritersOfUpdatedKey},
    {Isolation::CausalCerone, read_atomic | TransitiveReads},
    {Isolation::Prefix, read_atomic | TransitiveReads | WholePrefix},
    {Isolation::ParallelSnapshotIsolation, consistent_view},
    {Isolation::ConsistentView, consistent_view},
    {Isolation::ForwardConsistentView, consistent_view},
    {Isolation::UpdateSerializable, consistent_view | SerialUpdates}};

}  // namespace

std::optional<Isolation> isolation_named(std::string_view name) {
  for (const auto& [other, level] : other_level_names)
    if (other == name) return level;
  const auto at = std::ranges::find(isolation_names, name);
  if (at == std::end(isolation_names)) return std::nullopt;
  return static_cast<Isolation>(at - std::begin(isolation_names));
}

unsigned LevelRules::kinds() const {
  unsigned all = WriteWrite;
  if (cycles >= Cycles::OfWritesAndReads) all |= WriteRead;
  if (cycles >= Cycles::WithoutAdjacentReadWrites) all |= ReadWrite;
  if (order == Order::None) return all;
  all |= order == Order::Session ? Session : RealTime;
  // Below snapshot isolation a read may return any old version, so the order of reads tells nothing.
  return all & ReadWrite ? all | Observed : all;
}

LevelRules rules_of(Isolation level) {
  if (level == Isolation::RepeatableRead) level = Isolation::Serializable;
  if (has_visibility_rules(level)) level = Isolation::ReadCommitted;
  const auto place =
      static_cast<std::size_t>(std::ranges::find(levels_by_strength, level) - std::begin(levels_by_strength));
  return {static_cast<Cycles>(place % kinds_of_cycles), static_cast<Order>(place / kinds_of_cycles)};
}

Isolation level_with(LevelRules rules) {
  return levels_by_strength[static_cast<std::size_t>(rules.order) * kinds_of_cycles +
                            static_cast<std::size_t>(rules.cycles)];
}

bool has_visibility_rules(Isolation level) {
  return std::ranges::contains(visibility_levels, level, &std::pair<Isolation, unsigned>::first);
}

unsigned visibility_of(Isolation level) {
  for (const auto& [other, rules] : visibility_levels)
    if (other == level) return rules;
  const Cycles cycles = rules_of(level).cycles;
  if (cycles < Cycles::WithoutAdjacentReadWrites) return 0;
  return consistent_view | WholePrefix | (cycles == Cycles::All ? unsigned{SerialUpdates} : 0U);
}

bool implies(Isolation stronger, Isolation weaker) {
  const LevelRules a = rules_of(stronger), b = rules_of(weaker);
  return a.cycles >= b.cycles && a.order >= b.order && (visibility_of(weaker) & ~visibility_of(stronger)) == 0;
}

}  // namespace faultline::history
