// A model of one round of randomized consensus, against every adversary: when the first process releases the coin, can
// the round still end with either value? Then the adversary chooses the opposite of the coin.
#include <array>
#include <catch2/catch.hpp>

#include "explore/search.hpp"

namespace {

struct BindingModel {
  static constexpr std::size_t no_value = 2;
  /// By phase and value: how many processes have sent it. The adversary chooses the values of the first phase.
  using Sent = std::array<std::array<int, 3>, 3>;
  struct State {
    Sent sent{};
    bool is_released = false;
    Sent at_release{};
    bool is_second_try = false;  // the adversary has reached the value 0, and begins again at the release
  };
  int processes;
  std::size_t phases;

  static int sum(const std::array<int, 3>& counts) { return counts[0] + counts[1] + counts[2]; }
  /// Can a process hear a majority in this phase, and no majority for one value?
  bool may_see_no_value(const std::array<int, 3>& sent) const {
    const int half = processes / 2;
    return std::min(sent[0], half) + std::min(sent[1], half) + sent[no_value] > half;
  }

  void begin(const faultline::Found<State>& found) const { found({}); }
  void next(const State& s, const faultline::Found<State>& found) const {
    for (std::size_t phase = 0; phase < phases; ++phase)
      for (std::size_t value = 0; value <= no_value; ++value) {
        if (!may_send(s.sent, phase, value)) continue;
        State after = s;
        ++after.sent[phase][value];
        found(after);
      }
    if (!s.is_released && sum(s.sent[phases - 1]) > processes / 2) found({s.sent, true, s.sent, false});
    if (s.is_released && !s.is_second_try && s.sent[phases - 1][0] > 0) found({s.at_release, true, s.at_release, true});
  }
  bool may_send(const Sent& sent, std::size_t phase, std::size_t value) const {
    if (phase == 0) return value != no_value && sum(sent[0]) < processes;
    if (sum(sent[phase]) == sum(sent[phase - 1])) return false;
    return value == no_value ? may_see_no_value(sent[phase - 1]) : sent[phase - 1][value] > processes / 2;
  }
  bool holds(const State& s) const { return !s.is_second_try || s.sent[phases - 1][1] == 0; }
};

}  // namespace

TEST_CASE("a round of three phases fixes its value before the coin is released, and a round of two phases does not") {
  for (const int processes : {3, 4, 5}) {
    INFO(processes << " processes");
    const auto three = faultline::search_model(BindingModel{processes, 3});
    CHECK(three.is_complete());
    CHECK(three.path.empty());
  }
  for (const int processes : {3, 5}) CHECK_FALSE(faultline::search_model(BindingModel{processes, 2}).path.empty());
}
