// Tests of the advice that the commands give after a usual mistake.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

constexpr const char* store_without_name = R"({"processes": 3, "clients": 2, "protocol": "LogStateMachine",
  "workload": [{"request": "Execute", "start": "500ms", "think": "50ms", "commands": ["Put"]}], "until": "1s"})";

}  // namespace

TEST_CASE("a think time at a port without a usage names Usage::Sequential") {
  CHECK_THAT(call(R"(run scenarios/first.json --set 'workload=[{"think": "1ms"}]')").err,
             Contains(R"(use "every")") && Contains("Usage::Sequential"));
}

TEST_CASE("an unknown algorithm does not get the list of all") {
  const Ran ran = call("run scenarios/first.json --set protocol=Zzzzzzzz");
  CHECK_THAT(ran.err, Contains("`faultline list protocols`") && !Contains("QuorumStore"));
}

TEST_CASE("the mistakes on the way to a rolling restart get their cure") {
  const Folder folder;
  const std::string run = "run " + folder.write("s.json", store_without_name);
  const auto with = [&](const std::string& keys) { return run + R"( --set 'faults=[{"at": "100ms", )" + keys + "}]'"; };
  const std::string restart = with(R"("fault": "restart", "target": "all")");
  CHECK_THAT(call(restart).out, Contains("for a process that is down") && Contains("in_turn"));
  CHECK_THAT(call(restart + " --seeds 1..2").out, Contains("for a process that is down"));
  const std::string crash = R"("fault": "crash", "for": "50ms", "every": "300ms", "in_turn": true, "target": )";
  CHECK_THAT(call(with(crash + R"("all")")).err, Contains("have 2 of these turns") && Contains(R"("target": "0..2")"));
  CHECK_THAT(call(with(crash + R"("0..4")")).err, Contains("3 of the 5 turns") && !Contains("remote clients"));
  CHECK_THAT(call(with(crash + R"("0..2")")).out, Contains("Faults") && !Contains("did nothing"));
}

TEST_CASE("describe finds a property by its usual name and by its words") {
  CHECK(call("describe linearizability").out == call("describe LIN").out);
  CHECK_THAT(call("describe take effect").out, Contains("LIN") && !Contains("NODUP"));
  CHECK_THAT(call("describe dynamodb").err, Contains("QuorumStore"));
  CHECK_THAT(call("describe merkel").err, Contains(R"(did you mean "Merkle"?)"));
}

TEST_CASE("a key that a setting adds is blamed on that setting, and a key of the file is not") {
  const Folder folder;
  const std::string file = folder.write("s.json", store_without_name);
  for (const std::string command : {"run ", "fuzz "})
    CHECK_THAT(call(command + file + " --set seed=2 --set netwrk.loss=5%").err,
               Catch::StartsWith("--set netwrk.loss=5%: /netwrk: "));
  const std::string wrong = folder.write("w.json", R"({"netwrk": {}, )" + std::string(store_without_name).substr(1));
  CHECK_THAT(call("run " + wrong + " --set netwrk.loss=5%").err, Catch::StartsWith(wrong + ":1:"));
}

TEST_CASE("a suggestion ends with its question mark") {
  for (const char* words : {"fuzz Raft --property LINN", "fuzz Rafd", "random Rafd"})
    CHECK_THAT(call(words).err, Contains("did you mean") && !Contains("?;"));
}

TEST_CASE("a sweep names a scenario after its file, and says how to write a percentile") {
  const Folder folder;
  const std::string sweep = "sweep " + folder.write("mine.json", store_without_name) + " --seeds 1..1";
  CHECK(nlohmann::json::parse(call(sweep + " --json").out).at("scenario") == "mine");
  CHECK_THAT(call(sweep + " --show latency_p90").err, Contains("latency.Put.p90"));
}
