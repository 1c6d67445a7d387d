// combinations.hpp: the ways to make a sum from a stock of whole numbers, one way after the other.
#pragma once
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace faultline::history {

class Combinations {
 public:
  struct Stock {
    std::int64_t amount, available;  ///< the amount is not 0
  };
  /// The place of a stock and how many of it are taken, for each stock of which some are.
  using Choice = std::vector<std::pair<std::size_t, std::int64_t>>;

  /// Prefers to take from the first stocks. No sum of the stocks and `sum` may overflow.
  Combinations(std::vector<Stock>, std::int64_t sum);

  /// The first way, or the way after `last`. Adds its work to `steps`, and gives up when these exceed `most_steps`.
  std::optional<Choice> next(const std::optional<Choice>& last, std::uint64_t& steps, std::uint64_t most_steps) const;

 private:
  /// What the stocks from some place on can make.
  struct Reach {
    std::int64_t least = 0, most = 0, divisor = 0;
  };
  bool may_reach(std::size_t place, std::int64_t rest) const;
  std::optional<std::int64_t> next_count(std::size_t place, std::int64_t rest, std::optional<std::int64_t> last) const;

  std::vector<Stock> stocks_;
  std::vector<Reach> reach_;
  std::int64_t sum_;
};

}  // namespace faultline::history
