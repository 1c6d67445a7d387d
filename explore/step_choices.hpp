// step_choices.hpp: the random numbers that a search gives to one step.
#pragma once
#include "explore/steps.hpp"

namespace faultline {

/// Chooses the random numbers of a step. After each run of the step, next() changes the last number that has another
/// value left, so that all combinations come up. Of many numbers, it takes the smallest and the largest, and
/// notes that in SampledNumbers.
class Steps::Choices final : public Chooser {
 public:
  Choices(Steps& steps, const LocalState& before) : steps_(steps), before_(before) {}

  std::uint64_t choose(std::uint64_t n) override {
    const std::uint64_t number = pick(n, &steps_.sampled_.of_process);
    if (n < least_huge || !steps_.has_luck_) return add(number);
    huge |= draws.size() < 32 ? std::uint32_t{1} << draws.size() : 0;
    if (!steps_.has_new_numbers_) return add(number);
    const std::uint64_t distance = new_number() % (n / 2);  // from its end
    return add(number == 0 ? distance : n - 1 - distance);
  }
  std::uint64_t choose_common(std::string_view place, std::uint64_t n) override {
    for (std::uint32_t number : coins)  // the step has looked at it before
      if (const Coin& coin = steps_.coins_[number]; coin.place == place && coin.domain == n) return coin.result;
    const std::uint64_t result = add(pick(n, &steps_.sampled_.common));
    coins.push_back(steps_.number_of_coin({std::string(place), result, n}));
    return result;
  }
  std::uint64_t choose_id(std::uint64_t n) override {
    if (!steps_.has_luck_) return add(0);
    steps_.sampled_.has_ids = true;
    return add(new_number() % n);
  }
  std::uint64_t choose_time_out(Duration shortest, std::uint64_t n) override {
    if (steps_.has_luck_ && n > SampledNumbers::few) time_outs.push_back({draws.size(), shortest, n});
    return add(pick(n, nullptr));
  }

  /// Prepares the same combination again.
  void rewind() {
    at_ = 0;
    draws.clear();
    coins.clear();
    time_outs.clear();
    chance = 1;
    combinations_ = 1;
    huge = new_numbers = 0;
  }
  /// Prepares the next combination. Returns false if there is none.
  bool next() {
    while (!taken_.empty() && taken_.back().chosen + 1 == taken_.back().options) taken_.pop_back();
    if (taken_.empty()) return false;
    ++taken_.back().chosen;
    return true;
  }

  struct TimeOut {
    std::size_t draw;  ///< its place in `draws`
    Duration shortest;
    std::uint64_t values;
  };
  std::vector<TimeOut> time_outs;  ///< of which two values are tried
  std::vector<std::uint64_t> draws;
  std::vector<std::uint32_t> coins;
  double chance = 1;
  std::uint32_t huge = 0;         ///< as in Outcome
  std::uint32_t new_numbers = 0;  ///< of this step

 private:
  /// A number with so many values hardly ever comes twice in a run.
  static constexpr std::uint64_t least_huge = std::uint64_t{1} << 20;
  struct Taken {
    std::uint64_t chosen, options;
  };

  /// Adds n to `sampled` if it tries only two values. Null: the number is a time-out, so two values are always enough.
  std::uint64_t pick(std::uint64_t n, std::set<std::uint64_t>* sampled) {
    constexpr std::uint64_t most_combinations = 10'000;
    const bool is_countable = n <= SampledNumbers::countable && combinations_ * n <= most_combinations;
    const bool tries_all = n <= SampledNumbers::few || (steps_.tries_more_ && sampled != nullptr && is_countable);
    const std::uint64_t options = !steps_.has_luck_ ? 1 : tries_all ? n : 2;
    if (steps_.has_luck_ && !tries_all && sampled != nullptr) sampled->insert(n);
    combinations_ = std::min(combinations_ * options, most_combinations);
    if (at_ == taken_.size()) taken_.push_back({0, options});
    const std::uint64_t chosen = taken_[at_++].chosen;
    chance = steps_.has_luck_ && options < n ? 0 : chance / static_cast<double>(options);
    return options == 2 ? chosen * (n - 1) : chosen;
  }
  std::uint64_t add(std::uint64_t number) { return draws.emplace_back(number); }
  /// No process has got it before.
  std::uint64_t new_number() {
    return (before_.new_numbers + new_numbers++) * steps_.requests_.size() + index(before_.id);
  }

  Steps& steps_;
  const LocalState& before_;
  std::vector<Taken> taken_;
  std::size_t at_ = 0;
  std::uint64_t combinations_ = 1;  // of the numbers so far
};

}  // namespace faultline
