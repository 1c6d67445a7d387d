// The common coins of a search.
//
// In a run, the coin at a place is one point between 0 and 1. A process that asks for one of n values learns in which
// of n equal intervals the point lies. So processes with different domains may get different results, but not any.
#include <algorithm>

#include "explore/steps.hpp"

namespace faultline {

std::uint32_t Steps::number_of_coin(const Coin& coin) {
  const auto is_same = [&](const Coin& known) {
    return known.place == coin.place && known.result == coin.result &&
           (known.domain == coin.domain || known.domain == 0);
  };
  const auto number = static_cast<std::uint32_t>(std::ranges::find_if(coins_, is_same) - coins_.begin());
  if (number == coins_.size()) coins_.push_back(coin);
  coins_[number].domain = coin.domain;
  return number;
}

/// Intervals that meet in pairs have a point in common. So it is enough to compare two coins at a time.
bool Steps::contradict(std::uint32_t coin, std::uint32_t other) const {
  const auto is_below = [](const Coin& a, const Coin& b) {
    return static_cast<__uint128_t>(a.result + 1) * b.domain <= static_cast<__uint128_t>(b.result) * a.domain;
  };
  const Coin &a = coins_[coin], &b = coins_[other];
  return coin != other && a.place == b.place && (is_below(a, b) || is_below(b, a));
}

double Steps::chance_of(const Outcome& outcome, std::vector<std::uint32_t> known) const {
  const auto width_at = [&](const std::string& place) {
    double low = 0, high = 1;
    for (std::uint32_t number : known) {
      const Coin& coin = coins_[number];
      if (coin.place != place) continue;
      low = std::max(low, static_cast<double>(coin.result) / static_cast<double>(coin.domain));
      high = std::min(high, static_cast<double>(coin.result + 1) / static_cast<double>(coin.domain));
    }
    return high - low;
  };
  double chance = outcome.chance;
  for (std::uint32_t number : outcome.coins) {
    if (chance == 0) break;
    const Coin& coin = coins_[number];
    const double before = width_at(coin.place);
    known.push_back(number);
    chance *= static_cast<double>(coin.domain) * width_at(coin.place) / before;
  }
  return chance;
}

}  // namespace faultline
