// Scenarios that once went wrong, each the smallest that showed a mistake; their `about` says which. They go right
// whatever the seed, so that none depends on how the messages of one run happen to fall.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "tests/scenarios/runs.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

void require_expected(Scenario scenario, std::uint64_t seeds) {
  for (scenario.seed = 1; scenario.seed <= seeds; ++scenario.seed) {
    INFO(scenario.name << ", seed " << scenario.seed);
    const Deployment deployment = deploy(scenario);
    Judge judge(deployment, scenario.processes.count);
    const ScenarioRun run = run_scenario(scenario, deployment, judge, judge.wants_layers());
    CHECK(run.failure == "");
    CHECK(surprises(scenario.expect, judge.finish(run.facts)) == std::vector<std::string>{});
  }
}
Scenario read(const std::string& text, const std::string& place) {
  know_protocols();
  know_checkers();
  auto scenario = read_scenario(text, place);
  if (auto* problems = std::get_if<std::vector<Problem>>(&scenario)) FAIL(to_string(problems->front()));
  return std::get<Scenario>(scenario);
}

}  // namespace

TEST_CASE("what once went wrong goes right, with every seed", "[slow]") {
  std::size_t count = 0;
  for (const auto& file : std::filesystem::directory_iterator("tests/scenarios/regressions")) {
    if (file.is_directory()) continue;  // the next case has these
    const Scenario scenario = read(contents(file.path()), file.path().string());
    CHECK(scenario.name + ".json" == file.path().filename());
    require_expected(scenario, 20);
    ++count;
  }
  CHECK(count > 0);
}

TEST_CASE("an answer that comes after the end of a run is found by extending the run") {
  std::size_t count = 0;
  for (const auto& file : std::filesystem::directory_iterator("tests/scenarios/regressions/extended")) {
    Scenario scenario = read(contents(file.path()), file.path().string());
    for (scenario.seed = 1; scenario.seed <= 3; ++scenario.seed) {  // few, because an extended run is long
      INFO(scenario.name << ", seed " << scenario.seed);
      const auto surprises_with = [&](GoOn go_on) {
        return surprises(scenario.expect, judged_run(scenario, deploy(scenario), {.go_on = go_on}).findings);
      };
      CHECK_FALSE(surprises_with(GoOn::Never).empty());  // or else the scenario tests nothing
      CHECK(surprises_with(GoOn::IfViolated) == std::vector<std::string>{});
    }
    ++count;
  }
  CHECK(count > 0);
}

TEST_CASE("a replicated log does not fill a slow link with repetitions", "[slow]") {
  const std::string log = GENERATE("Raft", "MultiPaxos");
  const std::string parameters = log == "Raft" ? "{}" : R"({"MultiPaxos.timeout": "600ms"})";
  std::string workload;
  for (int i = 0; i < 30; ++i) {  // the link needs 200 ms for each
    const std::string value = std::to_string(i) + std::string(20'000, 'x');
    if (i > 0) workload += ", ";
    workload += R"({"request": "Execute", "by": )" + std::to_string(i % 3) + R"(, "at": ")";
    workload += std::to_string(1000 + i * 170) + R"(ms", "fields": {"command": {"Put": {"key": "k", "value": ")";
    workload += value + R"("}}}})";
  }
  const std::string text = R"({"name": "slow-link", "processes": 3, "protocol": {"algorithm": "LogStateMachine",
    "uses": {"ReplicatedLog": ")" +
                           log + R"(", "StateMachine": "KeyValueStore"},
    "parameters": )" + parameters +
                           R"(}, "network": {"latency": "5ms", "fifo": true,
    "bandwidth": {"rate": "100kB/s", "queue": "100MB"}}, "until": "300s", "expect": "ok", "workload": [)";
  require_expected(read(text + workload + "]}", "slow-link.json"), 3);
}
