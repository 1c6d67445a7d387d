// search_speed: transitions a second of CPU time, in the search of two-phase commit with nine participants.
#include <cstdio>
#include <ctime>

#include "tests/explore/commit_models.hpp"

int main() {
  const std::clock_t began = std::clock();
  const auto result = faultline::search_model(faultline::commit_models::TwoPhase<9>{});
  const double seconds = static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
  std::printf("%.0f states, %.1f s, %.2f million transitions a second\n", static_cast<double>(result.states), seconds,
              static_cast<double>(result.transitions) / seconds / 1e6);
}
