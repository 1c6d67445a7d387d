// update_numbers.hpp: detects a CRDT replica that lost its own updates in a crash and numbers new ones from the start.
#pragma once
#include <cstdint>

namespace faultline::crdt {

/// A restarted replica that owes the response to an update reports `count` own updates, and had `before_crash`. An
/// equal count is also what a correct replica reports when it merges before it responds. VALUE reports a violation, so
/// it passes `may_be_merge` whenever a merge is possible. SPREAD only withholds its "ok", and passes it when one is
/// evident.
constexpr bool reuses_update_number(std::uint64_t count, std::uint64_t before_crash, bool may_be_merge) {
  return count > 0 && (count < before_crash || (count == before_crash && !may_be_merge));
}

}  // namespace faultline::crdt
