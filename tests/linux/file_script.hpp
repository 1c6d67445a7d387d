// Runs the steps of tests/linux/cases/files_script.cpp in the first machine of a cluster.
#pragma once
#include <utility>

#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {

/// Returns what the machine has printed in this time.
inline std::string run_steps(Cluster& cluster, std::vector<std::string> steps, Duration time = 100ms) {
  steps.insert(steps.begin(), "files_script");
  cluster.start_case(0, std::move(steps));
  cluster.run_for(time);
  return std::exchange(cluster.output[0], {});
}

}  // namespace faultline::linux_test
