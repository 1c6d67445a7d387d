// What `run` reports of how fast clients were answered, and why they were not.
#include <catch2/catch.hpp>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

const std::string store = R"("protocol": {"algorithm": "LogStateMachine",
  "uses": {"ReplicatedLog": "Raft", "StateMachine": "KeyValueStore"}}, )";

std::string scenario(const Folder& folder, const std::string& text) {
  const std::string file = folder / "scenario.json";
  std::ofstream(file) << text;
  return file;
}

}  // namespace

TEST_CASE("a report says for how long a store was unavailable when its leader was cut off, and after which fault") {
  const Folder folder;
  const std::string file =
      scenario(folder, R"({"processes": 5, )" + store + R"("network": {"latency": ["500us", "3ms"]},
    "workload": [{"request": "Execute", "start": "1s", "think": "10ms", "count": 900, "commands": ["Put", "Get"]}],
    "faults": [{"at": "5s", "fault": "partition", "groups": ["leader"], "for": "3s"}], "until": "12s"})");
  const std::string series = folder / "series.csv";
  const nlohmann::json report = nlohmann::json::parse(call("run " + file + " --json --series " + series).out);

  REQUIRE(report["operations"].size() == 2);
  for (const nlohmann::json& kind : report["operations"]) {
    CHECK(kind["succeeded"].get<int>() > 500);
    CHECK(kind["latency_ns"]["p50"] <= kind["latency_ns"]["p99"]);
    CHECK(kind["latency_ns"]["p99"] <= kind["latency_ns"]["max"]);
  }
  const nlohmann::json& outage = report["outages"][0];
  CHECK(outage["fault"] == 0);
  CHECK(outage["from_ns"].get<double>() > 4.9e9);
  CHECK(outage["from_ns"].get<double>() < 5.1e9);
  CHECK(report["client_outages"][0]["length_ns"].get<double>() > 2.9e9);
  REQUIRE(report["leaders"].size() == 2);
  CHECK(report["client_outages"][0]["client"] == report["leaders"][0]["process"]);

  const std::string text = call("run " + file).out;
  CHECK_THAT(text,
             Contains("all clients: no response for") && Contains("after the fault at 5.00 s (network partition"));
  CHECK_THAT(text, Contains("p99.9") && Contains("Leaders") && Contains("Raft::AppendEntries"));

  std::stringstream rows(read(series));
  std::string row;
  std::getline(rows, row);
  CHECK(row == "time_ms,requests,answers,failures,p50_ms,p99_ms,messages");
  int answers = 0, succeeded = 0;
  while (std::getline(rows, row)) {
    const auto second = row.find(',', row.find(',') + 1);
    answers += std::stoi(row.substr(second + 1));
  }
  for (const nlohmann::json& kind : report["operations"]) succeeded += kind["succeeded"].get<int>();
  CHECK(answers == succeeded);
}

TEST_CASE("a commit that waits for its coordinator is told as blocked, with the processes and the time") {
  const Folder folder;
  const std::string file =
      scenario(folder, R"({"processes": 4, "protocol": "TwoPhaseCommit", "network": {"latency": "10ms"},
    "workload": [{"request": "Propose", "at": "1s", "fields": {"commit": true}}],
    "faults": [{"at": "1015ms", "fault": "crash", "target": 0}], "until": "10s"})");
  const std::string text = call("run " + file).out;
  CHECK_THAT(text, Contains("blocked: 3 participants wait for process 0 since 1.0"));
  CHECK_THAT(text, Contains("TwoPhaseCommit::Vote") && !Contains("NetworkLink::Data"));
}

TEST_CASE("a cluster whose election timeout is too short for its network says so") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 5, )" + store + R"("network": {"latency": "80ms"},
    "workload": [{"request": "Execute", "start": "5s", "think": "10ms", "commands": ["Put"]}], "until": "20s"})");
  const std::string text = call("run " + file).out;
  CHECK_THAT(text,
             Contains("no leader lasted longer than 150 ms: the election timeout is too short for this network."));
  CHECK_THAT(text, Contains("160 ms, and the timeout allows 100 ms for it"));
  const std::string patient =
      " --set protocol.parameters.Raft.election_low=500ms --set protocol.parameters.Raft.election_high=1s";
  CHECK_THAT(call("run " + file + patient).out, !Contains("timeout is too short"));
  const std::string crash = R"( --set 'faults=[{"at": "1s", "fault": "crash", "target": [0, 1, 2]}]')";
  CHECK_THAT(call("run " + file + crash).out, !Contains("timeout is too short"));  // there is no majority
}

TEST_CASE("a series cannot be written for many runs") {
  const Ran ran = call("run scenarios/first.json --seeds 1..3 --series x.csv");
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("--series is for one run"));
}

TEST_CASE("an outage goes on while clients give up, or while their requests are refused") {
  const std::string fault =
      GENERATE(R"("fault": "partition", "groups": [[0], [1], [2]])", R"("fault": "crash", "target": "all")");
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 3, "protocol": "QuorumStore", "until": "9s",
    "workload": [{"start": "1s", "every": "400ms", "count": 20}], "expect": {"outage": "< 2s"},
    "faults": [{"at": "2900ms", "for": "3s", )" +
                                                fault + "}]}");
  const Ran ran = call("run --brief " + file);
  CHECK(ran.code == 1);
  CHECK_THAT(ran.out, Contains("missed  outage") && !Contains("to the end"));
}

TEST_CASE("a request that still waits at the end misses a limit on the longest latency") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 3, )" + store + R"("until": "6s",
    "workload": [{"start": "1s", "think": "50ms", "commands": ["Put"]}],
    "faults": [{"at": "2s", "fault": "partition", "groups": ["leader"]}],
    "expect": {"latency": {"Put": {"max": "< 1s"}}}})");
  CHECK_THAT(call("run --brief " + file).out, Contains("missed  latency.Put.max") && Contains("is at least "));
}

TEST_CASE("a brief report and a sweep say that a fault never began") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 3, "protocol": "QuorumStore", "until": "2s",
    "workload": [{"think": "50ms"}], "faults": [{"at": "1s", "fault": "crash", "target": "leader"}]})");
  CHECK_THAT(call("run --brief " + file).out, Contains("never began"));
  CHECK_THAT(call("sweep --seeds 1..2 " + file).out, Contains("2 inconclusive") && Contains("fault 0 (crash)"));
}

TEST_CASE("the story of many small faults still tells the one that matters, and does not call a slow leader cut off") {
  const Folder folder;
  const std::string page = folder / "page.html", file = scenario(folder, R"({"processes": 3, )" + store + R"(
    "until": "8s", "workload": [{"start": "1s", "think": "50ms"}],
    "faults": [{"at": "1s", "fault": "pause", "for": "1ms", "target": 0, "every": "200ms", "times": 12},
               {"at": "5s", "fault": "slow", "target": "leader", "step": "400ms", "for": "500ms"}]})");
  REQUIRE(call("report " + file + " -o " + page).code == 0);
  std::stringstream text;
  text << std::ifstream(page).rdbuf();
  const nlohmann::json data = data_of(text.str());
  CHECK_THAT(data["headline"].get<std::string>(), Contains("400 ms") && !Contains("was isolated"));
  CHECK_THAT(data["story"].dump(), Contains("400 ms") && Contains("properties held"));
  CHECK(data["history"]["operations"].size() > 100);
}

namespace {

constexpr const char* slow_disk = R"({"processes": 3, "protocol": "LogStateMachine", "until": "4s",
  "network": {"latency": ["200us", "1ms"]},
  "workload": [{"request": "Execute", "start": "1s", "think": "10ms", "commands": ["Put", "Get"], "keys": 20}],
  "faults": [{"at": "2s", "fault": "disk", "target": "leader", "slow": 50, "for": "1s"}]})";

nlohmann::json json_report(const std::string& arguments) {
  return nlohmann::json::parse(call("run --json " + arguments).out);
}

}  // namespace

TEST_CASE("a slow disk whose stores take no time is called without effect, and is blamed for nothing") {
  const Folder folder;
  const std::string file = scenario(folder, slow_disk);
  CHECK_THAT(call("run --brief " + file).out,
             Contains("warning: did nothing") && Contains("storage.flush") && !Contains("after the fault"));
  CHECK_THAT(call("sweep --seeds 1..2 " + file).out, Contains("a fault did nothing in 2"));
  CHECK_THAT(call("run " + file + " --brief --set storage.flush=1ms").out,
             Contains("after the fault at 2.00 s") && !Contains("did nothing"));
}

TEST_CASE("clients that think wait to the end for processes that stay down") {
  const Folder folder;
  const nlohmann::json report =
      json_report(scenario(folder, slow_disk) + R"( --set 'faults=[{"at": "2s", "fault": "crash", "target": "all"}]')");
  CHECK(report["outages"][0]["length_ns"].get<double>() == Approx(2e9).margin(2e7));
  CHECK(report["outages"][0]["ended"] == false);
  CHECK(report["outages"][0]["fault"] == 0);
}

TEST_CASE("a default that dominates the latency is named, unless the scenario sets it") {
  const Folder folder;
  const std::string run = "run " + scenario(folder, slow_disk) + " --brief --set 'faults=[]' --set storage.flush=1ms";
  CHECK_THAT(call(run).out, Contains("the default LogStateMachine.snapshot_every = 10 dominates the latency") &&
                                Contains("With 100, "));
  const std::string set = R"( --set 'protocol={"algorithm": "LogStateMachine",
    "parameters": {"LogStateMachine.snapshot_every": 10}}')";
  CHECK_THAT(call(run + set).out, Contains("Clients") && !Contains("snapshot_every"));
}

TEST_CASE("messages that have not arrived are counted, and make percentiles lower bounds") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 2, "protocol": "Tcp", "network": {"latency": "50ms"},
    "workload": [{"request": "Send", "by": 0, "to": 1, "start": "0s", "count": 1270}], "until": "300ms"})");
  const nlohmann::json deliveries = json_report(file)["deliveries"];
  CHECK(deliveries["arrived"].get<int>() + deliveries["open"].get<int>() == 1270);
  CHECK(deliveries["latency_ns"]["p50"] == 300'000'000);
  CHECK_THAT(call("run --brief " + file).out, Contains("1,270 client messages: p50 >300 ms"));
}

TEST_CASE("a measured time is not rounded to whole minutes or hours") {
  const Folder folder;
  const std::string run = "run --brief " + scenario(folder, R"({"processes": 2, "protocol": "DirectLink",
    "network": {"loss": "100%"}, "workload": [{"request": "Send", "by": 0, "to": 1, "at": "0s"}]})");
  CHECK_THAT(call(run + " --set until=170s").out, Contains("p50 >2.83 min"));
  CHECK_THAT(call(run + " --set until=170min").out, Contains("p50 >2.83 h"));
}

TEST_CASE("latencies are shown for each region that has clients") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 3, "until": "5s",
    "protocol": {"algorithm": "ReadImposeWriteConsultMajority", "uses": {"PerfectLink": "DirectLink"}},
    "network": {"latency": "1ms", "regions": {"east": [0, 1], "west": [2]},
                "between": [{"regions": ["east", "west"], "latency": "40ms"}]},
    "workload": [{"request": "Write", "think": "100ms", "count": 5}]})");
  const nlohmann::json regions = json_report(file)["regions"];
  CHECK(regions["east"][0]["latency_ns"]["max"] == 4'000'000);  // two round trips to a majority
  CHECK(regions["west"][0]["latency_ns"]["p50"] == 160'000'000);
  CHECK_THAT(call("run --brief " + file).out, Contains("Write in east") && Contains("Write in west"));
}

TEST_CASE("downtime has a threshold that does not depend on the latencies of the run, and can be set") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 3, "until": "5s", "network": {"latency": "1ms"},
    "protocol": {"algorithm": "MajorityVotingRegularRegister", "uses": {"PerfectLink": "DirectLink"}},
    "workload": [{"request": "Write", "by": 0, "start": "1s", "think": "10ms", "count": 5}],
    "faults": [{"at": "0s", "fault": "link", "latency": "100ms"}]})");
  CHECK(json_report(file)["downtime"]["total_ns"] == 1'000'000'000);
  CHECK(json_report(file + " --set expect.downtime_above=200ms")["downtime"]["total_ns"] == 0);
  CHECK(call("run " + file + " --set 'expect.downtime=< 1s'").code == 1);
  CHECK_THAT(call("sweep " + file + " --seeds 1..1 --show downtime").out, Contains("outages of more than 100ms"));
}

TEST_CASE("the residue of several broadcasts is the part of their deliveries that is missing") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 4, "until": "1s", "network": {"latency": "1ms"},
    "protocol": {"algorithm": "BasicBroadcast", "uses": {"PerfectLink": "DirectLink"}},
    "workload": [{"by": 0, "start": "0s", "every": "100ms", "count": 4}],
    "faults": [{"at": "150ms", "fault": "partition", "groups": [[3]]}]})");
  CHECK_THAT(call("sweep " + file + " --seeds 1..1 --show residue").out, Contains(" 0.125  "));
}

TEST_CASE("the requests to a process that is paused to the end are open, and miss a limit of latency") {
  const Folder folder;
  const std::string file = scenario(folder, R"({"processes": 3, "protocol": "QuorumStore", "until": "3s",
    "workload": [{"start": "1s", "every": "100ms", "count": 15, "commands": ["Put"]}],
    "faults": [{"at": "1950ms", "fault": "pause", "target": 0}], "expect": {"latency": {"Put": {"max": "< 1s"}}}})");
  const Ran ran = call("run --brief " + file);
  CHECK(ran.code == 1);
  CHECK_THAT(ran.out, Contains("client of process 0: no response for 1.00 s from 2.00 s, to the end"));
  const nlohmann::json puts = json_report(file)["operations"][0];
  CHECK(puts["succeeded"] == 40);
  CHECK(puts["open"] == 5);
  CHECK_THAT(ran.out, Contains("by process 0, invoked at 2.00 s"));
}

TEST_CASE("a link fault that leaves the links as they are is called without effect") {
  const Folder folder;
  const std::string run = "run --brief " + scenario(folder, slow_disk);
  CHECK_THAT(call(run + R"( --set 'faults=[{"at": "2s", "fault": "link", "loss": 0}]')").out, Contains("did nothing"));
  CHECK_THAT(call(run + R"( --set 'faults=[{"at": "2s", "fault": "link", "loss": "1%"}]')").out,
             Contains("Clients") && !Contains("did nothing"));
}
