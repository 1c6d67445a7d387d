#include "cli/mpi/system_on_ranks.hpp"

#include "run/system/system_under_test.hpp"

namespace faultline::cli {

std::optional<std::string> why_not_on_ranks(const Scenario& scenario) {
  return system_of(scenario).why_not(SystemUse::RunOnRanks);
}

std::shared_ptr<void> guard_workers_of(const Scenario& scenario) { return system_of(scenario).guard_workers(); }

}  // namespace faultline::cli
