// Runs of a scenario with several values of its settings, as a user makes them.
#include <algorithm>
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

constexpr const char* pings = R"({
  "name": "pings", "processes": 3, "protocol": "EagerReliableBroadcast", "network": {"latency": "5ms"},
  "workload": [{"by": 0, "start": "10ms", "every": "20ms", "count": 10}], "until": "1s"})";

const std::string vary = " --vary network.latency=2ms,8ms --vary network.loss=0,20% --seeds 3..7 ";

std::ptrdiff_t count_lines(const std::string& text) { return std::count(text.begin(), text.end(), '\n'); }

/// The cells of a column, which must not be quoted.
std::vector<std::string> column(const std::string& csv, const std::string& name) {
  std::vector<std::string> cells;
  std::stringstream rows(csv);
  std::ptrdiff_t at = -1;
  for (std::string row; std::getline(rows, row);) {
    std::vector<std::string> all;
    std::stringstream one(row);
    for (std::string cell; std::getline(one, cell, ',');) all.push_back(cell);
    if (at < 0) at = std::find(all.begin(), all.end(), name) - all.begin();
    else cells.push_back(all.at(static_cast<std::size_t>(at)));
  }
  return cells;
}

}  // namespace

TEST_CASE("a sweep runs all combinations with the same seeds, and each run is the one that `run` makes") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings), out = folder / "runs.csv";
  const Ran ran = call("sweep " + file + vary + "--out " + out);
  CHECK(ran.err.empty());
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("4 combinations with seeds 3 to 7"));
  const std::string csv = read(out);
  REQUIRE(count_lines(csv) == 1 + 4 * 5);
  CHECK(column(csv, "network.loss")[5] == "20%");
  CHECK(column(csv, "seed")[9] == "7");
  const auto run = nlohmann::json::parse(
      call("run " + file + " --set network.latency=2ms --set network.loss=20% --seed 7 --json").out);
  CHECK(column(csv, "digest")[9] == run["digest"].get<std::string>());
  CHECK(column(csv, "messages")[9] == run["messages"]["sent"].dump());
}

TEST_CASE("the results of a sweep do not depend on the number of jobs") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings);
  const std::string one = call("sweep " + file + vary + "--jobs 1 --out " + (folder / "1.csv")).out;
  const std::string five = call("sweep " + file + vary + "--jobs 5 --out " + (folder / "5.csv")).out;
  CHECK(one == five);
  CHECK(read(folder / "1.csv") == read(folder / "5.csv"));
}

TEST_CASE("a sweep goes on where it was interrupted, and with more values and seeds") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings), out = folder / "runs.csv";
  const std::string command = "sweep " + file + vary + "--out " + out;
  const std::string table = call(command).out, all = read(out);
  folder.write("runs.csv", all.substr(0, all.size() / 2));  // in the middle of a line
  const Ran again = call(command);
  CHECK(again.code == 0);
  CHECK_THAT(again.out, Contains("of these runs are in " + out + " already"));
  CHECK(read(out) == all);
  CHECK(again.out.substr(again.out.find("  latency")) == table.substr(table.find("  latency")));

  CHECK(
      call("sweep " + file + " --vary network.latency=2ms,9ms --vary network.loss=0 --seeds 3..8 --out " + out).code ==
      0);
  CHECK(read(out).starts_with(all));
  CHECK(count_lines(read(out)) == count_lines(all) + 1 + 6);  // a new seed of 2ms, and all seeds of 9ms
}

TEST_CASE("a sweep does not add to the results of another scenario or of other settings") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings), out = folder / "runs.csv";
  REQUIRE(call("sweep " + file + vary + "--out " + out).code == 0);
  const std::string before = read(out);
  const Ran other = call("sweep " + file + vary + "--set until=2s --out " + out);
  CHECK(other.code == 2);
  CHECK_THAT(other.err, Contains("line 2 is from a different scenario"));
  const Ran columns = call("sweep " + file + " --vary network.loss=0,1% --out " + out);
  CHECK(columns.code == 2);
  CHECK_THAT(columns.err, Contains("its columns differ from this sweep's"));
  CHECK(read(out) == before);
  CHECK(call("sweep " + file + vary + "--out " + file).code == 2);
  CHECK(read(file) == pings);
}

TEST_CASE("a sweep counts the messages of a type, and the processes that a run has not reached") {
  const Folder folder;
  const std::string out = folder / "runs.csv", file = folder.write("cut.json", R"({
    "name": "cut", "processes": 4,
    "protocol": {"algorithm": "EagerReliableBroadcast", "uses": {"PerfectLink": "DirectLink"}},
    "workload": [{"by": 0, "at": "10ms"}], "until": "1s",
    "faults": [{"at": "0s", "fault": "partition", "groups": [[3]]}]})");
  const Ran ran = call("sweep " + file + " --vary network.latency=2ms,5ms --seeds 1..1 --out " + out +
                       " --show Data --show residue --show last_reached");
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("Data") && Contains("residue") && Contains("last_reached (ms)"));
  const std::string csv = read(out);
  CHECK(column(csv, "Data") == std::vector<std::string>{"16", "16"});  // process 0, and the relays of three
  CHECK(column(csv, "residue") == std::vector<std::string>{"0.25", "0.25"});
  CHECK(column(csv, "last_reached_ms") == std::vector<std::string>{"", ""});  // process 3 never is
  const std::string whole = folder / "whole.csv";
  call("sweep " + file + " --vary network.latency=2ms,5ms --seeds 1..1 --set 'faults=[]' --out " + whole);
  CHECK(column(read(whole), "last_reached_ms") == std::vector<std::string>{"12", "15"});
}

TEST_CASE("the plot of a sweep has its axes, a panel for each value and a legend") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings), plot = folder / "plot.svg";
  REQUIRE(call("sweep " + file + vary + "--show messages --show lost --plot " + plot).code == 0);
  const std::string svg = read(plot);
  for (const char* text : {">network.latency<", ">8ms<", ">network.loss<", ">20%<", ">messages<", ">lost<"})
    CHECK_THAT(svg, Contains(text));
}

TEST_CASE("settings that are joined change together") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings), out = folder / "runs.csv";
  const Ran ran = call("sweep " + file + " --vary network.latency+until=2ms+1s,8ms+2s --seeds 1..2 --out " + out);
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("2 combinations") && Contains("latency+until") && Contains("8ms+2s"));
  const auto run =
      nlohmann::json::parse(call("run " + file + " --set network.latency=8ms --set until=2s --seed 2 --json").out);
  CHECK(column(read(out), "digest")[3] == run["digest"].get<std::string>());
}

TEST_CASE("a wrong --vary is refused with its place") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings);
  const std::pair<const char*, const char*> cases[] = {
      {"--vary network.loss", "--vary takes a setting and its values"},
      {"--vary network.loss=0,0", "which has 0 twice"},
      {"--vary network.loss=0,", "which has an empty value"},
      {"--vary seed=1,2", "use --seeds"},
      {"--vary until+seed=1s+1,2s+2", "use --seeds"},
      {"--vary until+network.loss=1s+1%,2s", "2s does not have a value for each of the 2 settings"},
      {"--vary network.loss=0,5x", "--vary network.loss=5x: /network/loss: found \"5x\""},
      {"--vary network.loss=0,1% --show mesages", "did you mean \"messages\""},
  };
  for (const auto& [arguments, complaint] : cases) {
    INFO(arguments);
    const Ran ran = call("sweep " + file + " " + arguments);
    CHECK(ran.code == 2);
    CHECK_THAT(ran.err, Contains(complaint));
  }
}

TEST_CASE("a leader that is paused or cut off does not count as a leader") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "protocol": "LogStateMachine", "until": "3s",
    "faults": [{"at": "1s", "fault": "pause", "target": "all"}]})");
  const std::string apart = R"( --set 'faults=[{"at": "1s", "fault": "partition", "groups": [[0], [1], [2]]}]')";
  call("sweep " + file + " --seeds 1..1 --out " + (folder / "paused.csv"));
  call("sweep " + file + " --seeds 1..1 --out " + (folder / "apart.csv") + apart);
  CHECK(column(read(folder / "paused.csv"), "without_leader_ms") == std::vector<std::string>{"2000"});
  CHECK(column(read(folder / "apart.csv"), "without_leader_ms") == std::vector<std::string>{"2000"});
}

TEST_CASE("the residue of replicas is the part of the updates that they lack") {
  const Folder folder;
  const std::string out = folder / "runs.csv", file = folder.write("s.json", R"({"processes": 2, "until": "2s",
    "protocol": {"algorithm": "StateReplication", "uses": {"ConvergentDataType": "GCounter"}},
    "workload": [{"start": "100ms", "every": "10ms", "count": 5}],
    "faults": [{"at": "0s", "fault": "partition", "groups": [[0], [1]]}]})");
  call("sweep " + file + " --seeds 1..1 --vary faults.0.for=1s,1h --out " + out);
  CHECK(column(read(out), "residue") == std::vector<std::string>{"0", "0.5"});
}

TEST_CASE("clients that give up at once do not make an outage shorter") {
  const Folder folder;
  const std::string out = folder / "runs.csv", file = folder.write("s.json", R"({"processes": 3, "clients": 1,
    "protocol": "LogStateMachine", "workload": [{"start": "1s", "think": "100ms", "count": 10}], "until": "20s",
    "faults": [{"at": "1500ms", "fault": "crash", "target": "0..2"}]})");
  call("sweep " + file + " --seeds 1..1 --vary protocol.parameters.RemoteClient.breaker=0,1 --out " + out);
  const std::vector<std::string> outages = column(read(out), "outage_ms");
  REQUIRE(outages.size() == 2);
  CHECK(std::stod(outages[0]) > 18'000);
  CHECK(outages[1] == outages[0]);
}

TEST_CASE("a sweep goes on with its file if it counts a type of messages, and adds its later columns at the end") {
  const Folder folder;
  const std::string sweep = "sweep --show Data " + folder.write("pings.json", pings) + " --out ";
  call(sweep + (folder / "parts.csv") + " --seeds 1..1");
  const Ran resumed = call(sweep + (folder / "parts.csv") + " --seeds 1..2");
  const Ran whole = call(sweep + (folder / "whole.csv") + " --seeds 1..2");
  CHECK(read(folder / "parts.csv") == read(folder / "whole.csv"));
  CHECK_THAT(resumed.out, Catch::Matchers::EndsWith(whole.out.substr(whole.out.find('\n'))));
  CHECK_THAT(read(folder / "whole.csv"), Contains(",skipped_faults,Data,scenario,wrong_suspicions,"));
}

TEST_CASE("the file may follow an option that takes many values") {
  const Folder folder;
  const std::string file = folder.write("pings.json", pings);
  for (const std::string& words : {"--set processes=4 " + file, "--set until=2s " + file + " --set processes=4",
                                   file + " --set until=2s processes=4"})
    CHECK_THAT(call("run " + words).out, Contains("pings: 4 processes"));
}
