#include "explain/timeline/state_budget.hpp"

#include <algorithm>

namespace faultline::explain {

bool StateBudget::allows_state(std::uint64_t shape, std::uint64_t steps_of_process, bool is_special) {
  constexpr std::int64_t earned = 100;
  constexpr std::uint64_t rare = 200;  // the process has made so many steps since its last one of this shape
  const auto [last, is_new] = last_step_.try_emplace(shape, steps_of_process);
  const bool is_unusual = is_new || steps_of_process - last->second > rare;
  last->second = steps_of_process;
  if (allowance_ > 0) return true;
  credit_ = std::min(reserve, credit_ + earned);
  special_credit_ = std::min(reserve, special_credit_ + earned);
  was_special_ = is_special && special_credit_ > 0;
  if (was_special_) return true;
  return is_unusual ? credit_ > 0 : credit_ == reserve;
}

void StateBudget::spend(std::size_t written, std::size_t kept) {
  constexpr std::size_t work_of_kept_byte = 6;  // it is also escaped and compressed
  std::int64_t& credit = was_special_ ? special_credit_ : credit_;
  (allowance_ > 0 ? allowance_ : credit) -= static_cast<std::int64_t>(written + kept * work_of_kept_byte);
}

}  // namespace faultline::explain
