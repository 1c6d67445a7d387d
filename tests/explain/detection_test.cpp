// What `run`, `sweep` and `expect` say of failure detectors.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

/// Heartbeats are asked for each 100 ms. Process 2 answers that of 200 ms, and not that of 300 ms. That shows at 400
/// ms.
constexpr const char* detected_crash = R"({"processes": 3, "protocol": "ExcludeOnTimeout", "until": "1s",
  "network": {"latency": "5ms"}, "faults": [{"at": "250ms", "fault": "crash", "target": 2}]})";

constexpr const char* deaf_member = R"({"processes": 20, "protocol": "Swim", "network": {"latency": ["500us", "2ms"]},
  "faults": [{"at": "2s", "fault": "link", "to": [7], "latency": "1s", "for": "20s"}], "until": "40s"})";

}  // namespace

TEST_CASE("the time to detect a crash is told in the report, in JSON and in a sweep") {
  const Folder folder;
  const std::string file = folder.write("crash.json", detected_crash);
  CHECK_THAT(call("run --brief " + file).out,
             Contains("no wrong suspicion") && Contains("the crash of process 2 at 250 ms was detected after 150 ms"));
  const auto report = nlohmann::json::parse(call("run --json " + file).out);
  CHECK(report["wrong_suspicions"] == 0);
  CHECK(report["detection"]["longest_ns"] == 150'000'000);
  CHECK_THAT(call("sweep " + file + " --seeds 1..1 --show detection").out,
             Contains("detection (ms)") && Contains(" 150  "));
}

TEST_CASE("a limit of the time to detect is missed by a later detection, and by none") {
  const Folder folder;
  const std::string run = "run --brief " + folder.write("crash.json", detected_crash);
  CHECK(call(run + " --set 'expect.detection=<= 150ms'").code == 0);
  CHECK(call(run + " --set 'expect.detection=< 150ms'").code == 1);
  CHECK_THAT(call(run + " --set 'expect.detection=< 1s' --set until=390ms").out,
             Contains("missed  detection") && Contains("a crash was not detected by all"));
}

TEST_CASE("each suspicion of a process that is up is counted, and misses a limit of 0") {
  const Folder folder;
  const std::string file = folder.write("deaf.json", deaf_member);
  const auto report = nlohmann::json::parse(call("run --json " + file).out);
  CHECK(report["wrong_suspicions"].get<int>() > 100);
  CHECK(2 * report["wrong_suspicions"].get<int>() == report["counts"]["indications"]);  // each one is taken back
  CHECK(report["wrongly_suspected"][0]["process"] == 7);
  const Ran limited = call("run " + file + " --brief --set expect.wrong_suspicions=0");
  CHECK(limited.code == 1);
  CHECK_THAT(limited.out, Contains("missed  wrong_suspicions") && Contains("process 7 was suspected"));
}

TEST_CASE("a detector below another protocol is measured, and a protocol without one misses its limits") {
  const Folder folder;
  const std::string file = folder.write("crash.json", detected_crash);
  const auto report =
      nlohmann::json::parse(call("run " + file + " --json --set protocol=MonarchicalLeaderElection").out);
  CHECK(report["detection"]["longest_ns"] == 150'000'000);
  CHECK_THAT(call("run " + file + " --brief --set protocol=BasicBroadcast --set expect.wrong_suspicions=0").out,
             Contains("missed  wrong_suspicions") && Contains("the protocol has no failure detector"));
}
