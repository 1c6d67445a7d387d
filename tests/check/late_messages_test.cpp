// A message that is still on its way is not missing, whatever faults came after it was sent.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline {
namespace {

TEST_CASE("a slow message that was sent before the last fault does not violate liveness") {
  know_protocols();
  know_checkers();
  const std::string work =
      GENERATE(R"("protocol": "DirectLink", "workload": [{"by": 1, "at": "200ms", "request": "Send", "to": 0}])",
               R"("protocol": {"algorithm": "BasicBroadcast", "uses": {"PerfectLink": "DirectLink"}},
         "workload": [{"by": 1, "at": "200ms"}])");
  const std::string text = "{" + work + R"(, "processes": 3, "until": "300ms",
    "network": {"links": [{"from": 1, "to": 0, "latency": "20s"}]},
    "faults": [{"at": "210ms", "fault": "pause", "target": 2, "for": "10us"}]})";
  const auto scenario = std::get<Scenario>(read_scenario(text, "a test"));
  const JudgedRun run = judged_run(scenario, deploy(scenario));
  CHECK(run.facts.worst_delay_since_disturbance > std::chrono::seconds(19));
  CHECK(verdict(run.findings) == Verdict::Ok);  // the run goes on until the message arrives
}

}  // namespace
}  // namespace faultline
