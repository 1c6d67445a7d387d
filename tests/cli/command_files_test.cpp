// `run` and `check` with limits, wrong files, several files and folders.
#include <catch2/catch.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;
using nlohmann::json;

namespace {

/// A write of this register takes two messages of 5 ms each, one after the other.
std::string writes(const std::string& expect) {
  return R"({"processes": 3, "network": {"latency": "5ms"}, "until": "2s",
    "protocol": {"algorithm": "MajorityVotingRegularRegister", "uses": {"PerfectLink": "DirectLink"}},
    "workload": [{"request": "Write", "by": 0, "think": "1ms", "count": 50}, {"request": "Read", "start": "1s"}],
    "expect": )" +
         expect + "}";
}

std::size_t count(const std::string& text, const std::string& part) {
  std::size_t n = 0;
  for (auto at = text.find(part); at != text.npos; at = text.find(part, at + 1)) ++n;
  return n;
}

}  // namespace

TEST_CASE("a run that misses a limit is not as expected, and the value that was measured is told") {
  const Folder folder;
  const std::string good =
      folder.write("good.json", writes(R"({"latency": {"Write": {"p99": "<= 10ms"}}, "open": 0})"));
  const Ran held = call("run " + good);
  CHECK(held.code == 0);
  CHECK_THAT(held.out, Contains("latency.Write.p99  <= 10ms  is 10ms") && Contains("properties hold, as expected"));

  const std::string bad = folder.write("bad.json", writes(R"({"latency": {"Write": {"p99": "< 10ms"}}})"));
  const Ran missed = call("run --quiet " + bad);
  CHECK(missed.code == 1);
  CHECK_THAT(missed.out, Contains("not as expected: latency.Write.p99 is 10ms, expected < 10ms"));
  const json report = json::parse(call("run --json " + bad).out);
  CHECK(report["exit"] == 1);
  CHECK(report["limits"][0]["holds"] == false);

  const Ran many = call("run --seeds 3..7 " + bad);
  CHECK(many.code == 1);
  CHECK_THAT(many.out, Contains("missed by 5 of 5 runs; at worst 10ms with seed 3") && Contains("bad.json --seed 3"));
  CHECK(call("run --quiet --seeds 3..7 " + good).code == 0);
}

TEST_CASE("a missed limit ends an inconclusive run with 1") {
  const Folder folder;
  const std::string idle = folder.write("idle.json", R"({"processes": 3, "protocol": "EagerReliableBroadcast",
    "until": "1s", "expect": {"verdict": "inconclusive", "succeeded": ">= 1"}})");
  const Ran ran = call("run --quiet " + idle);
  CHECK(ran.code == 1);
  CHECK_THAT(ran.out, Contains("succeeded is unknown, because clients issued no operation, expected >= 1"));
}

TEST_CASE("a limit on an operation that no client makes is a mistake of the file") {
  const Folder folder;
  const Ran ran = call("check " + folder.write("a.json", writes(R"({"latency": {"Wrote": {"p99": "< 1s"}}})")));
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("/expect/latency/Wrote: found the operation \"Wrote\", which no client of this scenario "
                               "makes; did you mean \"Write\"? (there are Read and Write)"));
}

TEST_CASE("check tells all mistakes of a file in one round") {
  const Folder folder;
  const std::string file = folder.write("typos.json", R"({
  "process": 5,
  "protocol": {"algorithm": "LogStateMachin", "uses": {"ReplicatedLogs": "Raft", "StateMachine": "KeyValue"},
    "parameters": {"Raft.electionlow": "1s"}},
  "network": {"latency": "5", "los": "1%"},
  "workload": [{"request": "Executee", "every": "25", "counts": 10, "commands": {"Gett": 5, "Putt": 1}}],
  "faults": [
    {"at": "8s", "fault": "partitoin", "groups": ["leader"], "for": "3s"},
    {"at": "18s", "fault": "crash", "targets": "leader", "for": "4s"},
    {"at": "18s", "fault": "crash", "target": 9},
    {"at": "99s", "fault": "crash", "target": 1}
  ],
  "untill": "30s"
})");
  const Ran ran = call("check " + file);
  CHECK(ran.code == 2);
  for (const char* place :
       {"/process:", "/protocol/algorithm:", "/protocol/uses/ReplicatedLogs:", "/protocol/uses/StateMachine:",
        "/protocol/parameters/Raft.electionlow:", "/network/latency:", "/network/los:", "/workload/0/request:",
        "/workload/0/every:", "/workload/0/counts:", "\"Gett\" is not a command", "\"Putt\" is not a command",
        "/faults/0/fault:", "/faults/1/targets:", "/faults/2/target:", "/faults/3/at:", "/untill:"})
    CHECK_THAT(ran.err, Contains(place));
  CHECK(count(ran.err, "\n") == 17);
}

TEST_CASE("run and check take several files and folders") {
  const Folder folder;
  std::filesystem::create_directory(folder / "more");
  const std::string good = folder.write("good.json", writes("\"ok\"")),
                    bad = folder.write("more/bad.json", writes("\"violated\""));
  folder.write("x.schema.json", "{}");
  const std::string all = folder / "";
  const Ran ran = call("run " + all);
  CHECK(ran.code == 1);
  CHECK_THAT(ran.out, Contains("good.json: ok: ") && Contains("bad.json: ok: ") &&
                          Contains("2 scenarios: 1 as expected, 1 not as expected\n"));
  CHECK(call("run " + good + " " + good).code == 0);
  CHECK(json::parse(call("run --json " + good + " " + bad).out).size() == 2);
  CHECK(call("check " + all).code == 0);

  folder.write("more/wrong.json", "{}");
  const Ran worst = call("run " + all + " --seeds 1..2");
  CHECK(worst.code == 2);
  CHECK_THAT(worst.out, Contains("3 scenarios: 1 as expected, 1 not as expected, 1 not valid\n"));
  CHECK_THAT(worst.err, Contains("wrong.json:1:1: a scenario needs the key"));
  CHECK(call("check " + all).code == 2);

  CHECK_THAT(call("run --trace t " + all).err, Contains("--trace is for one run; name a single file"));
  std::filesystem::create_directory(folder / "empty");
  CHECK_THAT(call("run " + (folder / "empty")).err, Contains("there is no scenario (.json file) in the directory"));
}

TEST_CASE("--junit writes a test for each scenario, with why it did not pass and how to see it again") {
  const Folder folder;
  const std::string good = folder.write("good.json", writes("\"ok\"")),
                    slow = folder.write("slow.json", writes(R"({"latency": {"Write": {"p99": "< 10ms"}}})")),
                    wrong = folder.write("wrong.json", "{}"), report = folder / "report.xml";
  CHECK(call("run " + good + " " + slow + " " + wrong + " --junit " + report).code == 2);
  const std::string xml = read(report);
  CHECK_THAT(xml, Contains("tests=\"3\" failures=\"1\" errors=\"1\""));
  CHECK_THAT(xml, Contains("name=\"" + good + "\" time=") && Contains("wrong.json:1:1: a scenario needs the key"));
  CHECK_THAT(xml, Contains("not as expected: latency.Write.p99 is 10ms, expected &lt; 10ms\">") &&
                      Contains("slow.json --seed 1</failure>"));

  CHECK(call("run " + slow + " --seeds 3..7 --junit " + report).code == 1);
  CHECK_THAT(read(report),
             Contains("5 not as expected, first with seed 3") && Contains("slow.json --seed 3</failure>"));
  CHECK_THAT(call("run " + good + " --junit " + good).err, Contains("is an input, and would be lost"));
}
