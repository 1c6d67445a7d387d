#include "check/history/isolation/isolation_levels.hpp"

#include <algorithm>

namespace faultline::history {
namespace {

constexpr std::size_t kinds_of_cycles = 4;

constexpr std::pair<std::string_view, Isolation> other_level_names[] = {
    {"strong-session-serializable", Isolation::SessionSerializable},
    {"strong-serializable", Isolation::StrictSerializable},
    {"conflict-serializable", Isolation::Serializable},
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
  const auto place =
      static_cast<std::size_t>(std::ranges::find(levels_by_strength, level) - std::begin(levels_by_strength));
  return {static_cast<Cycles>(place % kinds_of_cycles), static_cast<Order>(place / kinds_of_cycles)};
}

Isolation level_with(LevelRules rules) {
  return levels_by_strength[static_cast<std::size_t>(rules.order) * kinds_of_cycles +
                            static_cast<std::size_t>(rules.cycles)];
}

bool implies(Isolation stronger, Isolation weaker) {
  const LevelRules a = rules_of(stronger), b = rules_of(weaker);
  return a.cycles >= b.cycles && a.order >= b.order;
}

}  // namespace faultline::history
