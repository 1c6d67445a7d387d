// The fault "corrupt": which state it changes, and that the seed determines the values.
#include <catch2/catch.hpp>

#include "sim/engine/simulator.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/algorithm.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

struct IdleCorruptionPort {
  using Requests = types<>;
  using Indications = types<>;
  static constexpr std::string_view source = "a test", summary = "Does nothing.";
  static constexpr Property properties[] = {{"X1", "NONE", PropertyKind::Safety, "Nothing."}};
};
struct IdleLowerCorruptionPort : IdleCorruptionPort {
  static constexpr std::string_view by_default = "UndeclaredState";
};

constexpr std::uint64_t never_drawn = std::uint64_t{1} << 40;

struct UndeclaredState {
  using Port = IdleLowerCorruptionPort;
  static constexpr About about{.title = "Undeclared State"};
  std::uint64_t number = never_drawn;
};
struct CorruptibleState {
  using Port = IdleCorruptionPort;
  static constexpr About about{.title = "Corruptible State", .is_self_stabilizing = true};
  Use<IdleLowerCorruptionPort> below;
  Param<std::uint64_t> parameter{never_drawn};
  Stable<std::uint64_t> stored{never_drawn};
  std::uint64_t number = never_drawn;
  std::vector<std::string> texts{"a", "b"};
};

Scenario corruption_of_first_process(std::uint64_t seed) {
  Scenario s;
  s.seed = seed;
  s.processes.count = 2;
  s.until = Time{1s};
  s.faults.push_back({Time{500ms}, {}, StateCorruptionFault{std::vector{ProcessId{0}}}});
  return s;
}

std::shared_ptr<const Stack> corruptible_stack() {
  know<UndeclaredState, CorruptibleState>();
  return Stack::make({"CorruptibleState", {}, {}});
}

template <class M> const M& state_of_module(const Module& module) {
  return dynamic_cast<const Hosted<M>&>(module).value();
}

}  // namespace

TEST_CASE("a corruption changes only the plain fields of a self-stabilizing algorithm at its target") {
  const Scenario s = corruption_of_first_process(1);
  Simulator run(s, corruptible_stack(), {});
  run.run();
  const auto& hit = state_of_module<CorruptibleState>(run.process(ProcessId{0}).root());
  CHECK(hit.number != never_drawn);
  CHECK(hit.texts.at(1) != "b");
  CHECK(*hit.parameter == never_drawn);
  CHECK(hit.stored.get() == never_drawn);
  CHECK(state_of_module<UndeclaredState>(*hit.below.get()).number == never_drawn);
  CHECK(state_of_module<CorruptibleState>(run.process(ProcessId{1}).root()).number == never_drawn);
  CHECK(run.faults().front().effects == 3);
}

TEST_CASE("the seed determines the corrupted values, and the digest covers them") {
  const auto outcome = [](std::uint64_t seed) {
    const Scenario s = corruption_of_first_process(seed);
    Simulator run(s, corruptible_stack(), {});
    run.run();
    return std::pair(run.process(ProcessId{0}).json(), run.digest());
  };
  const auto first = outcome(1), again = outcome(1), other = outcome(2);
  CHECK(first == again);
  CHECK(first.first != other.first);
  CHECK(first.second != other.second);
}

TEST_CASE("a corruption has no effect on a process that is down") {
  Scenario s = corruption_of_first_process(1);
  s.faults.push_back({Time{100ms}, {}, CrashFault{std::vector{ProcessId{0}}}});
  Simulator run(s, corruptible_stack(), {});
  run.run();
  CHECK(run.faults().front().effects == 0);
}
