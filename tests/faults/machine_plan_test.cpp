// The random plans of faults for machines. No program runs here.
#include "faults/machine_plan.hpp"

#include <catch2/catch.hpp>
#include <set>

#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

constexpr ProcessId client_of_machines{3};

Scenario three_machines_and_client() {
  return std::get<Scenario>(read_scenario(R"({
    "machines": {"server": {"count": 3, "command": "true", "leader": "leads"},
                 "client": {"command": "true", "client": true}},
    "network": {"latency": "3ms"}, "faults": [{"at": "1s", "fault": "pause", "target": "client", "for": "1s"}],
    "until": "22s"})",
                                          "machines.json"));
}

MachineActivity answers_from_two_seconds() {
  return {.answers = {Time{2s}, Time{3s}, Time{20s}}, .packets = {Time{1ms}, Time{4s}}, .lines = {Time{}}};
}

std::vector<Fault> drawn_machine_faults(std::uint64_t seed, const MachinePlanOptions& options) {
  static const Scenario base = three_machines_and_client();
  const Scenario drawn = with_machine_faults(base, seed, options);
  return {drawn.faults.begin() + 1, drawn.faults.end()};
}

bool may_name_client(const Target& target, const Fault& fault) {
  if (event_role_of(target) == EventRole::Process) return may_name_client(fault.when->process, fault);
  const auto* list = std::get_if<std::vector<ProcessId>>(&target);
  if (!list) return target != Target{RoleTarget{"leader"}};
  return list->empty() || std::ranges::count(*list, client_of_machines) > 0;
}

}  // namespace

TEST_CASE("a plan for machines changes only the seed and adds faults, and can be read again") {
  const Scenario base = three_machines_and_client();
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Scenario drawn = with_machine_faults(base, seed, {answers_from_two_seconds(), {}, seed % 2 == 0});
    INFO(to_json(drawn));
    const auto read = read_scenario(to_json(drawn), "machines.json");
    REQUIRE(std::holds_alternative<Scenario>(read));
    CHECK(std::get<Scenario>(read).faults == drawn.faults);
    CHECK(drawn.seed == seed);
    REQUIRE(drawn.faults.size() > 1);
    drawn.faults.resize(1);
    drawn.seed = base.seed;
    CHECK(drawn == base);
  }
}

TEST_CASE("faults of machines spare the clients, the boot and the recovery") {
  std::set<std::string> seen;
  for (std::uint64_t seed = 1; seed <= 500; ++seed)
    for (const Fault& fault : drawn_machine_faults(seed, {answers_from_two_seconds()})) {
      INFO(to_json(fault));
      const Time latest = fault.when ? fault.when->latest.value() + fault.when->delay : fault.at;
      REQUIRE(fault.at >= Time{2s});
      REQUIRE(latest + fault.lasts.value() <= Time{14s});
      for_each_target(fault, [&](const Target& target, std::string_view field) {
        if (field == "target") REQUIRE_FALSE(may_name_client(target, fault));
      });
      seen.emplace(about(fault).name);
      if (fault.when) seen.emplace(name_of(fault.when->event));
    }
  CHECK(seen == std::set<std::string>{"clock", "crash", "cut", "kill", "leads", "link", "logs", "partition", "pause",
                                      "sends", "slow"});
}

TEST_CASE("a model limits the faults of machines") {
  const CustomModel one_for_good{.crashes = 1};
  const auto is_of_disk = [](const Fault& fault) { return std::holds_alternative<DiskFault>(fault.what); };
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const std::vector<Fault> plan = drawn_machine_faults(seed, {.custom = one_for_good});
    REQUIRE(plan.size() == 1);
    CHECK(std::holds_alternative<CrashFault>(plan[0].what));
    CHECK_FALSE(plan[0].lasts);
    for (const Fault& fault : drawn_machine_faults(seed, {.custom = maelstrom_model()}))
      CHECK(about(fault).name == "partition");
    for (const Fault& fault : drawn_machine_faults(seed, {.custom = CustomModel{.restarts = true, .only = {"kill"}}}))
      CHECK(std::get<CrashFault>(fault.what).keeps_power);
    CHECK(std::ranges::count_if(drawn_machine_faults(seed, {.has_bad_disk = true}), is_of_disk) == 1);
  }
}
