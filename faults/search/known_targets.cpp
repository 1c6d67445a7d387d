#include "faults/search/known_targets.hpp"

#include <stdexcept>

#include "faults/search/protocol_runs.hpp"
#include "faults/shrinking/passes.hpp"

namespace faultline {
namespace {

/// Less than for a single run, because a campaign checks thousands of histories.
constexpr std::uint64_t checker_steps_in_campaign = 200'000;

constinit const LinuxTargets* known_linux_targets = nullptr;

}  // namespace

const TargetDescription& actor_target() {
  static const TargetDescription actors{.cost = {.checker_steps = checker_steps_in_campaign},
                                        .generate = generate_protocol_run,
                                        .observe = observe_protocol_run,
                                        .shrink_plan = shrinking::thorough_plan};
  return actors;
}

void know_linux_targets(const LinuxTargets& targets) { known_linux_targets = &targets; }

const LinuxTargets& linux_targets() {
  if (known_linux_targets == nullptr)
    throw std::logic_error(
        "the scenario runs Linux binaries, which need the module `machines`; link "
        "faultline::faultline, or call know_nodes()");
  return *known_linux_targets;
}

}  // namespace faultline
