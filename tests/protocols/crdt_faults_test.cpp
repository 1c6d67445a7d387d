// Convergent objects on a bad network: whatever is lost, cut off or crashes, in the end all replicas are the same.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

using namespace faultline;

namespace {

/// Four processes change one object, over links that lose, repeat and reorder messages. The network is cut in two, and
/// `crashes` are further faults.
Scenario bad_day(const std::string& replication, std::string_view type, const std::string& crashes) {
  const std::string text = R"({"processes": 4, "until": "3s", "protocol": {"algorithm": ")" + replication +
                           R"(", "uses": {"ConvergentDataType": ")" + std::string(type) + R"("}},
    "network": {"latency": ["1ms", "20ms"], "loss": "20%", "duplication": "10%",
                "reordering": {"rate": "10%", "by": ["5ms", "50ms"]}},
    "workload": [{"request": "Update", "start": "50ms", "think": ["10ms", "60ms"], "count": 20}],
    "faults": [{"at": "300ms", "fault": "partition", "groups": [[0, 1], [2, 3]], "for": "500ms"}, )" +
                           crashes + "]}";
  auto read = read_scenario(text, "a test");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) throw std::logic_error(to_string(problems->front()));
  return std::get<Scenario>(std::move(read));
}

void require_convergence(const std::string& replication, const std::string& crashes) {
  know_protocols();
  know_checkers();
  for (const Algorithm* type : catalog().providing(*catalog().port("ConvergentDataType"))) {
    Scenario scenario = bad_day(replication, type->name, crashes);
    const Deployment deployment = deploy(scenario);
    for (scenario.seed = 1; scenario.seed <= 5; ++scenario.seed) {
      INFO(replication << " of " << type->name << ", seed " << scenario.seed);
      const JudgedRun run = judged_run(scenario, deployment);
      REQUIRE(run.failure == "");
      REQUIRE(run.counts.lost > 0);
      REQUIRE(run.counts.cut > 0);
      for (const char* check : {"CONVERGE", "NOCREATE", "SPREAD", "MERGE", "VALUE"}) {
        const auto finding = std::ranges::find(run.findings, check, &Finding::check);
        REQUIRE(finding != run.findings.end());
        INFO(check << ": " << finding->text);
        REQUIRE(finding->verdict == Verdict::Ok);
        REQUIRE(finding->judged > 0);
      }
    }
  }
}

}  // namespace

TEST_CASE("whole states and deltas make all replicas the same, also if processes crash and restart", "[slow]") {
  const auto replication = GENERATE("StateReplication", "DeltaReplication");
  require_convergence(replication, R"({"at": "400ms", "fault": "crash", "target": 0, "for": "200ms"},
    {"at": "900ms", "fault": "crash", "target": [2, 3], "for": "300ms"},
    {"at": "1s", "fault": "crash", "target": 1})");
}

TEST_CASE("operations in causal order make all replicas the same, also if processes crash for good") {
  require_convergence("OperationReplication", R"({"at": "350ms", "fault": "crash", "target": 0},
    {"at": "900ms", "fault": "crash", "target": 3})");
}
