// Churn, the metrics of protocols and large runs, on the command line.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

namespace faultline::command {
namespace {

nlohmann::json json_of_call(const std::string& arguments) {
  const Ran ran = call(arguments + " --json");
  INFO(ran.err);
  return nlohmann::json::parse(ran.out);
}

/// A restart makes this broadcast deliver twice.
const std::string forgetful_gossip = R"({"processes": 6, "protocol": "RumourMongering", "until": "3s",
  "workload": [{"by": 0, "every": "100ms", "count": 10}])";

}  // namespace

TEST_CASE("a failure under churn shrinks to a single crash") {
  const Folder folder;
  const std::string file = folder.write("s.json", forgetful_gossip + R"(, "faults": [{"at": 0, "fault": "churn",
    "target": "all", "uptime": {"weibull": {"scale": "1s", "shape": 0.7}}, "downtime": "10ms"}]})");
  REQUIRE(json_of_call("run " + file)["verdict"] == "violated");
  call("shrink " + file + " --out " + (folder / "small.json"));
  const auto faults = nlohmann::json::parse(read(folder / "small.json"))["faults"];
  REQUIRE(faults.size() == 1);
  CHECK(faults[0]["fault"] == "crash");
}

TEST_CASE("churn excuses no violation with crashes after the end of the run") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "until": "5s", "workload": [{"at": "1s"}],
    "protocol": {"algorithm": "Chord", "parameters": {"Chord.base": 1}},
    "faults": [{"at": "1ms", "fault": "crash", "target": 0},
               {"at": 0, "fault": "churn", "target": [1, 2], "uptime": "6s", "downtime": "1s"}]})");
  CHECK(json_of_call("run " + file)["verdict"] == "violated");
}

TEST_CASE("the lookups of processes that have joined again must return") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "until": "20s", "protocol": "ChordWithTimeouts",
    "workload": [{"at": "1s"}], "faults": [{"at": "1ms", "fault": "crash", "target": "all", "for": "1ms"}]})");
  CHECK_THAT(call("run " + file).out, Catch::Contains("ok            KL1  LOOKUP-TERM   checked 3 times"));
}

TEST_CASE("a fault model that names churn gets it") {
  const Folder folder;
  const std::string model = folder.write("m.json", R"({"restarts": true, "only": ["churn"], "spared": [0]})");
  const auto campaign = json_of_call("fuzz " + folder.write("s.json", forgetful_gossip + "}") + " --model " + model +
                                     " --runs 300 --no-shrink --out " + (folder / "found"));
  REQUIRE_FALSE(campaign["failures"].empty());
  const auto faults = nlohmann::json::parse(read(campaign["failures"][0]["file"].get<std::string>()))["faults"];
  REQUIRE_FALSE(faults.empty());
  for (const auto& fault : faults) {
    CHECK(fault["fault"] == "churn");
    CHECK(fault["target"] == "1..5");
  }
}

TEST_CASE("run and sweep agree on a metric that the protocol defines") {
  const std::string scenario = "scenarios/chord-paths.json --set workload.0.count=50";
  const auto hops = json_of_call("run " + scenario)["metrics"]["hops"];
  CHECK(hops["samples"] == 400);
  CHECK(hops["mean"] == Approx(3).margin(0.5));  // half of log2 64
  CHECK(hops["p50"] < hops["p99"]);
  const std::string sweep = "sweep " + scenario + " --seeds 1..1 --show ";
  CHECK_THAT(call(sweep + "hops.max").out, Catch::Contains(" " + std::to_string(hops["max"].get<int>()) + " "));
  CHECK_THAT(call(sweep + "hopz").err, Catch::Contains("did you mean \"hops\""));
  CHECK(call(sweep + "hops.p42").code == 2);
  CHECK_THAT(call("sweep scenarios/first.json --show hops").err, Catch::Contains("no protocol of this scenario"));
}

TEST_CASE("the open goals of a lower layer at most double a run of many events") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 100, "protocol": "Kademlia", "until": "1s",
    "network": {"latency": ["1ms", "5ms"]}, "workload": [{"by": 0, "at": "10ms"}]})");
  CHECK_THAT(call("run " + file).out, Catch::Contains("\nok: ") && Catch::Contains("extended  until 2s,"));
}

}  // namespace faultline::command
