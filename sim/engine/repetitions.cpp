#include "sim/engine/repetitions.hpp"

#include <algorithm>
#include <utility>

namespace faultline {

void Repetitions::make_room() {
  if (entries_.size() == most) {
    std::ranges::fill(entries_, Entry{});
    used_ = 0;
    ++epoch_;
    return;
  }
  constexpr std::size_t fewest_if_roomy = 1 << 10, most_if_roomy = 1 << 18;
  const bool grows_fast = is_roomy_ && entries_.size() < most_if_roomy;
  const std::size_t size =
      grows_fast ? std::max(fewest_if_roomy, 4 * entries_.size()) : std::max(fewest, 2 * entries_.size());
  const auto before = std::exchange(entries_, std::vector<Entry>(size));
  for (const Entry& entry : before)
    if (entry.count > 0) find(entry.fingerprint) = entry;
}

}  // namespace faultline
