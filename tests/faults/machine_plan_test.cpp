// The random plans of faults for machines. No program runs here.
#include <catch2/catch.hpp>
#include <set>

#include "faults/plan/machine_activity.hpp"
#include "machines/search/activity.hpp"
#include "machines/search/plan.hpp"
#include "machines/search/random_faults.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/faults/machine_targets.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

Scenario three_machines_and_client() {
  return std::get<Scenario>(read_scenario(R"({
    "machines": {"server": {"count": 3, "command": "true", "leader": "leads"},
                 "client": {"command": "true", "client": true}},
    "network": {"latency": "3ms"}, "faults": [{"at": "1s", "fault": "pause", "target": "client", "for": "1s"}],
    "until": "22s"})",
                                          "machines.json"));
}

MachineActivity answers_from_two_seconds() {
  return {.answers = {Time{2s}, Time{3s}, Time{20s}},
          .packets = {Time{1ms}, Time{4s}},
          .kinds = {{.event = TriggerEvent::Logs, .text = "often", .times = {Time{3s}}, .count = 9000},
                    {.event = TriggerEvent::Logs, .text = "rare", .times = {Time{3s}}, .count = 1},
                    {.event = TriggerEvent::Syncs, .text = "/wal", .times = {Time{3s}}, .count = 900},
                    {.event = TriggerEvent::Renames, .text = "/snap", .count = 1, .needs_fault = true}}};
}

std::vector<Fault> drawn_machine_faults(std::uint64_t seed, const MachinePlanOptions& options) {
  static const Scenario base = three_machines_and_client();
  const Scenario drawn = with_machine_faults(base, seed, options);
  return {drawn.faults.begin() + 1, drawn.faults.end()};
}

}  // namespace

TEST_CASE("a plan for machines changes only the seed and adds faults and stalls, and can be read again") {
  const Scenario base = three_machines_and_client();
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Scenario drawn = with_machine_faults(base, seed, {answers_from_two_seconds(), {}, seed % 2 == 0});
    INFO(to_json(drawn));
    const auto read = read_scenario(to_json(drawn), "machines.json");
    REQUIRE(std::holds_alternative<Scenario>(read));
    CHECK(std::get<Scenario>(read).faults == drawn.faults);
    CHECK(drawn.seed == seed);
    CHECK(std::get<Scenario>(read).machines == drawn.machines);
    CHECK(drawn.machines[1].stalls == ThreadStalls{});
    drawn.machines[0].stalls = {};
    REQUIRE(drawn.faults.size() > 1);
    drawn.faults.resize(1);
    drawn.seed = base.seed;
    CHECK(drawn == base);
  }
}

TEST_CASE("an immediate fault is one temporary fault just after its moment, and stops only that server") {
  const bool restarts = GENERATE(false, true);
  const MachinePlanOptions options{answers_from_two_seconds(),
                                   CustomModel{.crashes = 1, .restarts = restarts, .late = true}};
  for (std::uint32_t seed = 1; seed <= 60; ++seed) {
    const Scenario parent = with_machine_faults(three_machines_and_client(), seed, options);
    const bool is_too_late = seed % 3 == 0;
    const Time at{is_too_late ? 21s : 5s};
    const ProcessId process{seed % 4};
    Scenario child = parent;
    patterns::MachinePlan plan(child, seed, options);
    plan.begin_episode(at);
    patterns::add_immediate_fault(plan, process);
    const Fault fault = child.faults.back();
    if (!is_too_late) child.faults.pop_back();
    REQUIRE(child == parent);
    if (is_too_late) continue;
    CHECK(fault.at + fault.lasts.value() <= Time{16s});
    CHECK((fault.at >= at && fault.at <= at + 20ms));
    if (const auto* stop = std::get_if<CrashFault>(&fault.what)) {
      CHECK(restarts);
      CHECK_FALSE(may_name_client(stop->target, fault));
      if (process != client_of_machines) CHECK(stop->target == Target{std::vector{process}});
    }
  }
}

TEST_CASE("faults of machines spare the clients, the boot and the recovery") {
  std::set<std::string> seen;
  for (std::uint64_t seed = 1; seed <= 500; ++seed)
    for (const Fault& fault : drawn_machine_faults(seed, {answers_from_two_seconds()})) {
      INFO(to_json(fault));
      const Time latest = fault.when ? fault.when->latest.value() + fault.when->delay : fault.at;
      REQUIRE(fault.at >= Time{2s});
      REQUIRE(latest + fault.lasts.value() <= Time{13s});
      for_each_target(fault, [&](const Target& target, std::string_view field) {
        if (field == "target") REQUIRE_FALSE(may_name_client(target, fault));
      });
      seen.emplace(about(fault).name);
      if (fault.when) seen.emplace(name_of(fault.when->event));
    }
  CHECK(seen == std::set<std::string>{"clock", "crash", "cut", "kill", "leads", "link", "logs", "partition", "pause",
                                      "renames", "sends", "slow", "syncs"});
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

TEST_CASE("a rare kind of line is aimed at as often as a frequent one, and a kind of the recovery only after a fault") {
  std::map<std::string, int> runs;
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    const std::vector<Fault> plan = drawn_machine_faults(seed, {answers_from_two_seconds()});
    std::set<std::string> texts;
    for (const Fault& fault : plan) {
      if (!fault.when) continue;
      texts.insert(fault.when->peer == Target{std::vector{client_of_machines}} ? "answer" : fault.when->text);
      if (fault.when->text == "/snap") CHECK(plan.size() > 1);
    }
    for (const std::string& text : texts) ++runs[text];
  }
  CHECK(runs["rare"] > runs["often"] / 2);
  CHECK(runs["often"] > 30);
  CHECK(runs["answer"] > 200);
}

TEST_CASE("lines and paths that differ only in words with digits are of one kind") {
  CHECK(steady_part_of("12:00:01 INFO 8e9e05c5 became leader at term 2") == "became leader at term");
  CHECK(steady_part_of("/data/member/wal/0000-00af.wal") == "/data/member/wal/");
  CHECK(steady_part_of("a \xc3\xa4 longer part") == "longer part");
  CHECK(steady_part_of("42").empty());
  CHECK(steady_part_of(std::string(99, 'x')).size() == 60);
}

TEST_CASE("files of one directory are of different kinds, unless their names are only numbers") {
  CHECK(steady_part_of_path("/data/version-2/log.100000002") == "/log.");
  CHECK(steady_part_of_path("/data/version-2/snapshot.0") == "/snapshot.");
  CHECK(steady_part_of_path("/data/a.tmp to /data/current") == "/current");
  CHECK(steady_part_of_path("/data/member/wal/0000-00af.wal") == "/data/member/wal/");
}

TEST_CASE("only a minority of a group gets the faults of disks that it tolerates") {
  Scenario base = three_machines_and_client();
  base.machines[0].tolerated = {"rot"};
  int damaged_runs = 0, restarted_runs = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const std::vector<Fault> plan = with_machine_faults(base, seed, {answers_from_two_seconds()}).faults;
    std::set<ProcessId> damaged;
    bool restarts = false;
    for (const Fault& fault : plan) {
      const auto* disk = std::get_if<DiskFault>(&fault.what);
      if (!disk) continue;
      REQUIRE(*disk == DiskFault{.target = disk->target, .rot = disk->rot});
      damaged.insert(resolved(disk->target).begin(), resolved(disk->target).end());
      restarts = restarts || std::ranges::any_of(plan, [&](const Fault& other) {
                   return other.at == fault.at && std::holds_alternative<CrashFault>(other.what);
                 });
    }
    REQUIRE(damaged.size() <= 1);
    damaged_runs += damaged.empty() ? 0 : 1;
    restarted_runs += restarts ? 1 : 0;
  }
  CHECK(damaged_runs > 60);
  CHECK(restarted_runs > damaged_runs / 4 * 3);
}

TEST_CASE("a model can keep all crashes, kills and bad disks of a run in one minority") {
  const CustomModel model{.restarts = true, .late = true, .minority = true};
  for (const auto& [count, most] : {std::pair{3U, 1U}, {4U, 1U}, {5U, 2U}}) {
    Scenario base = three_machines_and_client();
    base.faults.clear();
    base.machines[0].count = count;
    base.machines[0].tolerated = {"wiped"};
    base.processes.count = count + 1;
    std::set<ProcessId> ever_stopped;
    std::size_t largest = 0;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
      std::set<ProcessId> hit;
      for (const Fault& fault : with_machine_faults(base, seed, {answers_from_two_seconds(), model}).faults) {
        if (const auto* disk = std::get_if<DiskFault>(&fault.what)) hit.insert(resolved(disk->target).front());
        const auto* stop = std::get_if<CrashFault>(&fault.what);
        if (!stop) continue;
        const auto& victims = std::get<std::vector<ProcessId>>(stop->target);
        REQUIRE_FALSE(victims.empty());  // that would mean all
        hit.insert(victims.begin(), victims.end());
        ever_stopped.insert(victims.begin(), victims.end());
      }
      largest = std::max(largest, hit.size());
    }
    CHECK(largest == most);
    CHECK(ever_stopped.size() == count);
  }
}

TEST_CASE("the minority of a model is the one that the scenario stops") {
  const CustomModel model{.restarts = true, .minority = true};
  for (const std::string target : {R"("server1")", R"(["server1"])"}) {
    const auto base = std::get<Scenario>(read_scenario(
        R"({"machines": {"server": {"count": 3, "command": "true"}}, "until": "22s",
            "faults": [{"at": "3s", "fault": "kill", "for": "1s", "target": )" +
            target + "}]}",
        "machines.json"));
    int stops = 0;
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
      const std::vector<Fault> plan = with_machine_faults(base, seed, {answers_from_two_seconds(), model}).faults;
      for (std::size_t i = 1; i < plan.size(); ++i, ++stops)
        REQUIRE(resolved(std::get<CrashFault>(plan[i].what).target) == std::vector{ProcessId{1}});
    }
    CHECK(stops > 10);
  }
}

TEST_CASE("a model can ask for stalls alone") {
  const Scenario base = three_machines_and_client();
  const CustomModel model{.late = true, .only = {"stall"}};
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Scenario drawn = with_machine_faults(base, seed, {answers_from_two_seconds(), model});
    CHECK(drawn.faults == base.faults);
    CHECK(drawn.machines[0].stalls.one_in > 0);
    CHECK(drawn.machines[0].stalls.from == Time{2s});
    CHECK(drawn.machines[0].stalls.to <= Time{13s});
  }
}

TEST_CASE("an early fault waits for the clients if another client prepares the system") {
  const Scenario base = std::get<Scenario>(read_scenario(R"({"until": "22s", "machines": {
    "server": {"count": 3, "command": "true"}, "client": {"command": "true", "client": true, "after": "init"},
    "init": {"command": "true", "client": true}}})",
                                                         "machines.json"));
  const Target working{std::vector{client_of_machines}};
  for (std::uint64_t seed = 1; seed <= 200; ++seed)
    for (const Fault& fault : with_machine_faults(base, seed, {answers_from_two_seconds()}).faults) {
      INFO(to_json(fault));
      if (fault.at >= Time{5s}) continue;
      REQUIRE(fault.when);
      CHECK((fault.when->process == working || fault.when->peer == working));
    }
}
