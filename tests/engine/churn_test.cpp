// Churn: its distributions, and its overlap with crashes.
#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

struct UpsAndDowns final : Sink {
  std::map<ProcessId, std::vector<Time>> changes;  // crashes and restarts in turn
  void add(const Record& r) override {
    if (r.kind == Kind::Crash || r.kind == Kind::Restart) changes[r.process].push_back(r.at);
  }
};

std::map<ProcessId, std::vector<Time>> changes_under(const std::string& faults, int processes, int seed = 1) {
  know_protocols();
  const auto read =
      read_scenario(R"({"protocol": "BasicBroadcast", "until": "100s", "processes": )" + std::to_string(processes) +
                        R"(, "seed": )" + std::to_string(seed) + R"(, "faults": [)" + faults + "]}",
                    "churn");
  const Scenario& scenario = std::get<Scenario>(read);
  UpsAndDowns sink;
  Simulator(scenario, deploy(scenario), {.sink = &sink}).run();
  return sink.changes;
}

}  // namespace

TEST_CASE("churn draws uptimes and downtimes from their distributions") {
  const auto [uptime, mean] = GENERATE(table<std::string, double>({
      {R"({"exponential": "100ms"})", 0.1},
      {R"({"weibull": {"scale": "100ms", "shape": 0.5}})", 0.2},  // scale * Gamma(1 + 1 / shape)
      {R"({"pareto": {"scale": "100ms", "shape": 3}})", 0.15},    // scale * shape / (shape - 1)
  }));
  Duration up{};
  std::int64_t count = 0;
  const std::string churn = R"({"at": 0, "fault": "churn", "target": "all", "downtime": "10ms", "uptime": )";
  for (const auto& [_, times] : changes_under(churn + uptime + "}", 50))
    for (std::size_t i = 1; i + 1 < times.size(); i += 2, ++count) {
      REQUIRE(times[i] - times[i - 1] == 10ms);
      up += times[i + 1] - times[i];
    }
  REQUIRE(count > 20'000);
  CHECK(std::chrono::duration<double>(up / count).count() == Approx(mean).epsilon(0.05));
}

TEST_CASE("the churn of a process depends on the seed, but not on the other processes") {
  const std::string churn =
      R"({"at": "1s", "fault": "churn", "target": "all", "uptime": ["1s", "9s"], "downtime": ["1s", "2s"]})";
  const ProcessId p{1};
  CHECK(changes_under(churn, 2).at(p) == changes_under(churn, 5).at(p));
  CHECK(changes_under(churn, 2).at(p) != changes_under(churn, 2, 2).at(p));
  CHECK(changes_under(churn, 2).at(p) != changes_under(churn, 2).at(ProcessId{0}));
}

TEST_CASE("the end of churn restarts its processes, unless a crash keeps them down") {
  const auto changes = changes_under(
      R"({"at": 0, "fault": "churn", "target": "0..2", "for": "9s", "uptime": "2s", "downtime": "3s"},
         {"at": "3s", "fault": "crash", "target": 1},
         {"at": "1s", "fault": "crash", "target": 2, "for": "2s"})",
      4);
  CHECK(changes.at(ProcessId{0}) == std::vector{Time{2s}, Time{5s}, Time{7s}, Time{9s}});
  CHECK(changes.at(ProcessId{1}) == std::vector{Time{2s}});
  CHECK(changes.at(ProcessId{2}) == std::vector{Time{1s}, Time{5s}, Time{7s}, Time{9s}});
  CHECK_FALSE(changes.contains(ProcessId{3}));
}
