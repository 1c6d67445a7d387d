// step_choices.hpp: the random numbers that a search gives to one step.
#pragma once
#include "explore/steps.hpp"

namespace faultline {

/// Chooses the random numbers of a step. After each run of the step, next() changes the last number that has another
/// value left, so that all combinations come up. Of many numbers, it takes the smallest and the largest.
class Steps::Choices final : public Chooser {
 public:
  Choices(Steps& steps, const LocalState& before) : steps_(steps), before_(before) {}

  std::uint64_t choose(std::uint64_t n) override {
    if (n < least_huge || !steps_.has_luck_) return add(pick(n));
    huge |= draws.size() < 64 ? std::uint64_t{1} << draws.size() : 0;
    if (!steps_.has_new_numbers_) return add(pick(n));
    const std::uint64_t earlier = before_.new_numbers + new_numbers++;
    const std::uint64_t distance = (earlier * steps_.requests_.size() + index(before_.id)) % (n / 2);  // from its end
    return add(pick(n) == 0 ? distance : n - 1 - distance);
  }
  std::uint64_t choose_common(std::string_view place, std::uint64_t n) override {
    for (std::uint32_t number : coins)  // the step has looked at it before
      if (const Coin& coin = steps_.coins_[number]; coin.place == place && coin.domain == n) return coin.result;
    const std::uint64_t result = add(pick(n));
    coins.push_back(steps_.number_of_coin({std::string(place), result, n}));
    return result;
  }

  /// Prepares the same combination again.
  void rewind() {
    at_ = 0;
    draws.clear();
    coins.clear();
    chance = 1;
    huge = new_numbers = 0;
  }
  /// Prepares the next combination. Returns false if there is none.
  bool next() {
    while (!taken_.empty() && taken_.back().chosen + 1 == taken_.back().options) taken_.pop_back();
    if (taken_.empty()) return false;
    ++taken_.back().chosen;
    return true;
  }

  static constexpr std::uint64_t most_options = 8;  ///< all values are tried of a number that has at most so many
  std::vector<std::uint64_t> draws;
  std::vector<std::uint32_t> coins;
  double chance = 1;
  std::uint64_t huge = 0;         ///< as in Outcome
  std::uint32_t new_numbers = 0;  ///< of this step

 private:
  /// A number with so many values hardly ever comes twice in a run.
  static constexpr std::uint64_t least_huge = std::uint64_t{1} << 20;
  struct Taken {
    std::uint64_t chosen, options;
  };

  std::uint64_t pick(std::uint64_t n) {
    const std::uint64_t options = !steps_.has_luck_ ? 1 : n <= most_options ? n : 2;
    if (at_ == taken_.size()) taken_.push_back({0, options});
    const std::uint64_t chosen = taken_[at_++].chosen;
    chance = steps_.has_luck_ && options < n ? 0 : chance / static_cast<double>(options);
    return options == 2 ? chosen * (n - 1) : chosen;
  }
  std::uint64_t add(std::uint64_t number) { return draws.emplace_back(number); }

  Steps& steps_;
  const LocalState& before_;
  std::vector<Taken> taken_;
  std::size_t at_ = 0;
};

}  // namespace faultline
