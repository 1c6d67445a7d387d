// state_budget.hpp: chooses the steps after which a page has the state of a process.
#pragma once
#include <cstdint>
#include <unordered_map>

namespace faultline::explain {

/// To write a state takes many times as long as the step that has changed it. So a page has all states only until
/// an allowance is spent. After that, each step earns a little, and unusual steps may spend it first. The unit is the
/// work for one byte of a state. It is no time, so that the same run always gives the same page.
class StateBudget {
 public:
  static constexpr std::int64_t usual_allowance = 100'000'000, allowance_of_window = 2'000'000'000;

  explicit StateBudget(std::int64_t allowance = usual_allowance) : allowance_(allowance) {}

  /// Call it once for each step. Steps have the same `shape` if they are at the same process, handle the same type of
  /// event and have the same types of effects. A step is unusual if its shape is rare. Steps that are
  /// `is_special` have a credit of their own, so that many unusual steps cannot displace them.
  bool allows_state(std::uint64_t shape, std::uint64_t steps_of_process, bool is_special);
  /// `written`: the bytes of a state. `kept`: those of them that go into the page.
  void spend(std::size_t written, std::size_t kept);

 private:
  static constexpr std::int64_t reserve = 15'000'000;  // for unusual steps

  std::int64_t allowance_, credit_ = reserve, special_credit_ = reserve;
  bool was_special_ = false;                                    // the last step was paid with `special_credit_`
  std::unordered_map<std::uint64_t, std::uint64_t> last_step_;  // by shape
};

}  // namespace faultline::explain
