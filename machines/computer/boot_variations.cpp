#include "machines/computer/boot_variations.hpp"

namespace faultline {
namespace {

Duration random_milliseconds_below(std::chrono::milliseconds limit, Key key) {
  return std::chrono::milliseconds(Draws(key).below(limit.count()));
}

}  // namespace

int random_first_pid(std::uint64_t seed, ProcessId p) {
  // Linux wraps around to 300. Its own pid_max is 2^15, and systemd raises that to 2^22, below which room must remain.
  constexpr std::uint64_t lowest = 300, small_limit = 1 << 15, large_limit = 3 << 20;
  Draws draws(Key(seed, stream("first pid")).of(index(p)));
  const std::uint64_t limit = draws.below(2) == 0 ? small_limit : large_limit;
  return static_cast<int>(lowest + draws.below(limit - lowest));
}

Duration random_boot_delay(std::uint64_t seed) {
  constexpr std::chrono::hours longest(24);  // every time of day, while test certificates stay valid
  return random_milliseconds_below(longest, Key(seed, stream("boot time")));
}

Duration random_clock_skew(std::uint64_t seed, ProcessId p) {
  constexpr std::chrono::seconds largest(1);  // enough for time() to differ between machines
  return random_milliseconds_below(largest, Key(seed, stream("clock skew")).of(index(p)));
}

void apply_boot_variations(kernel::MachineSetup& setup, const Scenario& scenario, ProcessId p) {
  const auto varies = [&](BootVariation variation) { return scenario.randomize.contains(variation); };
  if (varies(BootVariation::DirectoryOrder))
    setup.directory_order = Key(scenario.seed, stream("directory order")).of(index(p)).value;
  if (varies(BootVariation::Pid)) setup.first_pid = random_first_pid(scenario.seed, p);
  if (varies(BootVariation::Clock)) setup.clock_offset += random_boot_delay(scenario.seed);
  if (varies(BootVariation::ClockSkew)) setup.clock_offset += random_clock_skew(scenario.seed, p);
}

}  // namespace faultline
