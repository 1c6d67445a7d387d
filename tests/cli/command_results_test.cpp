// The results of runs for an analysis: operations, latencies of many seeds, values of sweeps, and events.
#include <algorithm>
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>
#include <sstream>

#include "run/seeds/seed_latencies.hpp"
#include "run/sweep/sweep_file.hpp"
#include "sim/scenario/limits.hpp"
#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;
using faultline::Limits;
using nlohmann::json;

namespace {

/// Client 4 is cut off for a while and gives up, client 5 crashes, and the end of the run leaves requests open.
constexpr const char* troubled_store = R"({
  "processes": 3, "clients": 3, "until": "2s",
  "protocol": {"algorithm": "LogStateMachine",
               "parameters": {"RemoteClient.retry": "50ms", "RemoteClient.patience": 2}},
  "network": {"latency": ["1ms", "3ms"], "regions": {"east": [0, 1, 3], "west": [2, 4, 5]}},
  "workload": [{"start": "600ms", "think": "5ms", "commands": ["Put", "Get"], "keys": 5}],
  "faults": [{"at": "1s", "fault": "partition", "groups": [[4]], "for": "300ms"},
             {"at": "1500ms", "fault": "crash", "target": 5, "for": "100ms"}]})";

using NamedCells = std::map<std::string, std::string>;

std::vector<NamedCells> named_cells_of(const std::string& csv) {
  std::istringstream lines(csv);
  std::string line;
  std::getline(lines, line);
  const std::vector<std::string> header = faultline::csv_cells(line);
  std::vector<NamedCells> rows;
  while (std::getline(lines, line)) {
    const std::vector<std::string> cells = faultline::csv_cells(line);
    REQUIRE(cells.size() == header.size());
    NamedCells& row = rows.emplace_back();
    for (std::size_t i = 0; i < cells.size(); ++i) row[header[i]] = cells[i];
  }
  return rows;
}

std::int64_t nanoseconds_in_cell(const std::string& cell) { return std::llround(std::stod(cell) * 1e6); }

std::int64_t percentile_by_rank(std::vector<std::int64_t> times, std::size_t per_mille) {
  std::ranges::sort(times);
  return times.at((times.size() * per_mille + 999) / 1000 - 1);
}

/// Compares a row of the report of `run` with the operations of its kind, in the region if there is one.
void check_row_of_report(const json& reported, const std::vector<NamedCells>& rows, const std::string& region = "") {
  INFO(reported.dump() << " in " << region);
  std::map<std::string, int> outcomes;
  std::vector<std::int64_t> answered, all;
  for (const NamedCells& row : rows) {
    if (row.at("operation") != reported.at("kind").get<std::string>() ||
        (!region.empty() && row.at("region") != region))
      continue;
    ++outcomes[row.at("outcome")];
    if (!row.at("unanswered_ms").empty()) all.push_back(nanoseconds_in_cell(row.at("unanswered_ms")));
    if (row.at("latency_ms").empty()) continue;
    answered.push_back(nanoseconds_in_cell(row.at("latency_ms")));
    all.push_back(answered.back());
    REQUIRE(answered.back() == nanoseconds_in_cell(row.at("end_ms")) - nanoseconds_in_cell(row.at("due_ms")));
  }
  for (const std::string_view outcome : Limits::results) CHECK(reported.at(outcome) == outcomes[std::string(outcome)]);
  for (const auto& [name, per_mille] : {std::pair("p50", 500), {"p90", 900}, {"p99", 990}, {"max", 1000}})
    CHECK(reported.at("latency_ns").at(name) ==
          std::max(percentile_by_rank(answered, per_mille), percentile_by_rank(all, per_mille)));
}

json json_of_call(const std::string& arguments) { return json::parse(call(arguments + " --json").out); }

}  // namespace

TEST_CASE("the operations of a run give the numbers of its report, also by region") {
  const Folder folder;
  const json report = json_of_call("run " + folder.write("s.json", troubled_store) + " --operations " + (folder / "o"));
  const auto rows = named_cells_of(read(folder / "o"));
  REQUIRE(report.at("operations").size() == 2);
  REQUIRE(report.at("regions").size() == 2);
  for (const json& row : report.at("operations")) check_row_of_report(row, rows);
  for (const auto& [region, some] : report.at("regions").items())
    for (const json& row : some) check_row_of_report(row, rows, region);
  std::set<std::string> seen;
  for (const NamedCells& row : rows) seen.insert(row.at("client") + " " + row.at("region") + " " + row.at("outcome"));
  CHECK(seen.contains("3 east succeeded"));
  CHECK(seen.contains("4 west unknown"));
  CHECK_THAT(call("run scenarios/first.json --seeds 1..2 --operations " + (folder / "o")).err,
             Contains("--operations is for one run"));
}

TEST_CASE("an operation starts late behind an earlier one, and those that never start are named") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "protocol": "LogStateMachine", "until": "1s",
      "network": {"latency": "10ms"}, "workload": [{"by": 0, "start": "700ms", "every": "5ms"}]})");
  const Ran ran = call("run " + file + " --quiet --operations " + (folder / "o"));
  CHECK_THAT(ran.err, Contains("has no rows for") && Contains("still queued behind an earlier one"));
  const auto rows = named_cells_of(read(folder / "o"));
  CHECK(rows.at(1).at("due_ms") == "705");
  CHECK(rows.at(1).at("start_ms") == rows.at(0).at("end_ms"));
}

TEST_CASE("the operations of real programs have the names of their machines", "[.machines]") {
  const Folder folder;
  const std::string script = R"(say() { echo "{\"process\": 0, \"type\": \"$1\", \"f\": \"write\", \"value\": $2}"; }
      say invoke 1; sleep 0.02; say ok 1; say invoke 2; say fail 2; say invoke 3; say info 3)";
  const json own{{"command", {"sh", "-c", script}}, {"history", "register"}};
  const json scenario{{"machines", {{"db", {{"command", "sleep 9"}}}, {"own", own}}}, {"until", "1s"}};
  const json report =
      json_of_call("run " + folder.write("s.json", scenario.dump()) + " --operations " + (folder / "o"));
  const auto rows = named_cells_of(read(folder / "o"));
  REQUIRE(rows.size() == 3);
  CHECK(rows[0].at("client") == "own");
  CHECK(std::stod(rows[0].at("latency_ms")) >= 20);
  check_row_of_report(report.at("operations").at(0), rows);
}

TEST_CASE("the latencies of many seeds are those of the single runs, with any number of jobs") {
  const Folder folder;
  const std::string run = "run " + folder.write("s.json", troubled_store);
  const json all = json_of_call(run + " --seeds 1..3 --jobs 1").at("operations");
  CHECK(all == json_of_call(run + " --seeds 1..3 --jobs 3").at("operations"));
  std::vector<std::pair<double, int>> times;
  for (int seed = 1; seed <= 3; ++seed) {
    const json one = json_of_call(run + " --seed " + std::to_string(seed));
    for (const json& row : one.at("operations"))
      if (row.at("kind") == "Put") times.emplace_back(row.at("latency_ns").at("p90"), seed);
  }
  std::ranges::sort(times);
  REQUIRE(all.at(1).at("kind") == "Put");
  const json& p90 = all.at(1).at("latency").at("p90");
  CHECK(p90.at("median_ns").get<double>() == Approx(times.at(1).first).epsilon(0.005));
  CHECK(p90.at("worst_ns") == times.at(2).first);
  CHECK(p90.at("seed_of_worst") == times.at(2).second);
  CHECK_THAT(call(run + " --seeds 1..2").out, Contains("Latencies") && Contains("worst run"));
}

TEST_CASE("run and sweep have the same median of an even number of seeds") {
  const Folder folder;
  const std::string seeds = folder.write("s.json", troubled_store) + " --seeds 1..2";
  const json put = json_of_call("run " + seeds).at("operations").at(1).at("latency").at("p90");
  const json sweep = json_of_call("sweep " + seeds + " --show latency.Put.p90");
  const json& value = sweep.at("combinations").at(0).at("values").at("latency.Put.p90");
  REQUIRE(value.at("min").get<double>() < 0.97 * value.at("max").get<double>());
  CHECK(put.at("median_ns").get<double>() / 1e6 == Approx(value.at("median").get<double>()).epsilon(0.01));
}

TEST_CASE("a run without an answer is the worst of many seeds, and a lower bound stays one") {
  using faultline::Duration;
  faultline::PercentileOverSeeds some{.runs = {{Duration(5), {.exact = 1}}, {Duration(7), {.exact = 1}}},
                                      .worst = Duration(7)};
  CHECK(some.median().value().time == Duration(6));
  CHECK_FALSE(some.median().value().is_lower_bound);
  some.runs[Duration(1)].lower_bounds = 1;
  CHECK(some.median().value().is_lower_bound);
  CHECK(some.maximum().value().is_lower_bound);
  some.worst = some.never;
  some.runs[some.never].exact = 4;
  CHECK_FALSE(some.median());
  CHECK_FALSE(some.maximum());
}

TEST_CASE("a sweep shows each value that expect can limit, with the number that the limit is judged by") {
  const Folder folder;
  const json keys = json::parse(call("describe --schema").out).at("properties").at("expect").at("anyOf").at(1);
  json limits;
  for (const auto& [key, schema] : keys.at("properties").items())
    if (key != "verdict" && key != "properties" && key != "signatures" && key != "downtime_above" && key != "latency")
      limits[key] = key == "outage" || key == "downtime" || key == "detection" ? "< 9s" : "< 9999";
  for (const std::string_view quantile : Limits::quantiles) limits["latency"]["Put"][quantile] = "< 9s";
  const std::string scenario = folder.write("s.json", troubled_store) + " --set 'expect=" + limits.dump() + "'";
  const json judged = json_of_call("run " + scenario).at("limits");
  REQUIRE(judged.size() == 14);
  std::string show;
  for (const json& limit : judged) show += " --show " + limit.at("name").get<std::string>();
  const json values = json_of_call("sweep " + scenario + " --seeds 1..1" + show).at("combinations").at(0).at("values");
  for (const json& limit : judged) {
    std::string measured = limit.at("measured");
    INFO(limit.dump());
    const json& value = values.at(limit.at("name").get<std::string>());
    if (measured.starts_with("unknown")) {
      CHECK(value.at("median").is_null());
      continue;
    }
    CHECK(value.at("at_least").empty() != measured.starts_with("at least "));
    measured.erase(0, measured.find_first_of("0123456789"));
    CHECK(value.at("median").get<double>() == Approx(std::stod(measured)).margin(0.001));
  }
  CHECK_THAT(call("sweep " + scenario + " --show latency.Putt.p99").err, Contains("did you mean \"Put\""));
  CHECK_THAT(call("sweep " + scenario + " --show latency.Put.p95").err, Contains("p99.9"));
}

TEST_CASE("a sweep resumes with the latency of an operation, and refuses a file that lacks it") {
  const Folder folder;
  const std::string sweep = "sweep " + folder.write("s.json", troubled_store) + " --seeds 1..3 --jobs 2";
  const std::string with_put = sweep + " --show latency.Put.max --out " + (folder / "put.csv");
  const json first = json_of_call(with_put);
  const Ran again = call(with_put + " --json");
  CHECK_THAT(again.err, Contains("3 of these runs are in"));
  CHECK(json::parse(again.out) == first);
  const auto rows = named_cells_of(read(folder / "put.csv"));
  const auto time_of = [](const NamedCells& row) { return std::stod(row.at("latency.Put.max_ms")); };
  const NamedCells& worst = *std::ranges::max_element(rows, {}, time_of);
  CHECK(first.at("combinations").at(0).at("values").at("latency.Put.max").at("max") == time_of(worst));
  CHECK_THAT(call(with_put + " --max").out, Contains("(seed " + worst.at("seed") + ")"));

  call(sweep + " --out " + (folder / "plain.csv"));
  const Ran refused = call(sweep + " --show latency.Put.max --out " + (folder / "plain.csv"));
  CHECK(refused.code == 2);
  CHECK_THAT(refused.err, Contains("--show adds a column"));
}

TEST_CASE("a median and a maximum say if only some runs have the operation") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "until": "2s", "protocol": "LogStateMachine",
      "workload": [{"by": 0, "start": "1s", "count": 1, "commands": ["Put", "Get"]}]})");
  const json put = json_of_call("run " + file + " --seeds 1..9").at("operations").at(1);
  const int runs = put.at("runs");
  CHECK(put.at("answered") == runs);
  REQUIRE(runs < 9);
  CHECK_THAT(call("run " + file + " --seeds 1..9").out, Contains("median of " + std::to_string(runs) + " run"));
  CHECK_THAT(call("run " + file + " --seeds 1..1").out, Contains("median") && !Contains("median of"));
  const Ran sweep = call("sweep " + file + " --seeds 1..9 --vary processes=3 --max --show latency.Put.max " +
                         "--show succeeded --plot " + (folder / "p.svg"));
  CHECK_THAT(sweep.out, Contains("none in " + std::to_string(9 - runs) + " runs (seed ") && !Contains("- (seed"));
  CHECK_THAT(sweep.out, Contains("For succeeded that is the best seed") && Contains("The plot shows medians"));
}

TEST_CASE("fuzz says that it does not judge limits") {
  const std::string fuzz = "fuzz scenarios/small.json --runs 1 --jobs 1";
  CHECK_THAT(call(fuzz + R"( --set 'expect={"outage": "< 1ms"}')").err, Contains("does not check the limits"));
  CHECK_THAT(call(fuzz).err, !Contains("limits"));
}

TEST_CASE("a value that a trusted file of a9898f9 lacks is no number") {
  const Folder folder;
  const std::string sweep =
      "sweep tests/cli/of_a9898f9/small.json --vary network.loss=0,1%,5% --seeds 1..2 --trust " +
      ("--show longest_queue --out " + folder.write("runs.csv", read("tests/cli/of_a9898f9/crlf.csv")));
  const json queue = json_of_call(sweep).at("combinations").at(0).at("values").at("longest_queue");
  CHECK(queue.at("missing") == 2);
  for (const char* key : {"min", "median", "max", "seed_of_max"}) CHECK(queue.at(key).is_null());
  CHECK_THAT(call(sweep + " --max").out, Contains("-  2 ok"));
}

TEST_CASE("a sweep takes a baseline that changes nothing, and says what to do about ids that are gone") {
  const Folder folder;
  const std::string sweep = "sweep " + folder.write("s.json", troubled_store) + " --seeds 1..1 ";
  const json rows = json_of_call(sweep + R"(--set storage.flush=1ms --vary faults.0.slow=1,3 )" +
                                 R"(--set 'faults=[{"at": "1s", "fault": "disk", "target": 0, "slow": 2}]')")
                        .at("combinations");
  CHECK(rows.at(0).at("with_idle_fault") == 1);
  CHECK(rows.at(1).at("with_idle_fault") == 0);
  CHECK_THAT(call(sweep + "--vary processes=2,3").err, Contains("ids are 0 to") && Contains("Raft.members"));
  CHECK(json_of_call(sweep + "--vary 'protocol.parameters.Raft.members=[0,1],[0,1,2]'").at("done") == 2);
}

TEST_CASE("with fewer servers, the clients keep their regions") {
  const Folder folder;
  const std::string run = "run " + folder.write("s.json", troubled_store) + " --set processes=2 --set faults=[] ";
  const json by_hand = json_of_call(run + R"(--set 'network.regions={"east": [0, 1, 2], "west": [3, 4]}')");
  CHECK(call(run + R"(--set 'faults=[{"at": "1s", "fault": "crash", "target": [1, 2]}]')").code == 2);
  const Ran ran = call(run + "--json");
  CHECK(json::parse(ran.out).at("digest") == by_hand.at("digest"));
  CHECK(json::parse(ran.out).at("regions") == by_hand.at("regions"));
  CHECK_THAT(ran.err, Contains("leaves out process 2 of the file") && Contains("as processes 2 to 4"));
}

TEST_CASE("a sweep over the number of servers drops an empty region, and warns of processes without one") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "protocol": "LogStateMachine", "until": "2s",
    "network": {"regions": {"a": [0, 1], "b": 2}, "between": [{"regions": ["a", "b"], "latency": "20ms"}]},
    "workload": [{"at": "1s", "by": 0}]})");
  const Ran ran = call("sweep " + file + " --seeds 1..1 --vary processes=2,3,5 --json");
  CHECK(json::parse(ran.out).at("done") == 3);
  CHECK_THAT(ran.err, Contains("warning: processes=5 leaves 2 of 5") && !Contains("processes=3"));
}

TEST_CASE("a setting warns of each id that meant a twin") {
  const Folder folder;
  const std::string run = "check " + folder.write("s.json", R"({"processes": 4, "twins": [0], "until": "3s",
    "protocol": "StateReplication", "workload": [{"at": "1s", "by": 4}],
    "faults": [{"at": "2s", "fault": "crash", "target": 4}]})");
  for (const char* other : {"processes=5", "twins=[1]"})
    CHECK_THAT(call(run + " --set " + other).err, Contains("/workload/0/by") && Contains("/faults/0/target"));
  CHECK(call(run + " --set twins=[0,1]").err.empty());
}

TEST_CASE("a setting of twins warns of the id of a client only if that moves") {
  const Folder folder;
  const std::string run = "check " + folder.write("s.json", R"({"processes": 4, "twins": [0], "clients": 2,
    "protocol": "LogStateMachine", "until": "3s", "workload": [{"at": "1s", "by": 6}],
    "faults": [{"at": "2s", "fault": "crash", "target": 4}]})");
  CHECK_THAT(call(run + " --set twins=[1]").err, Contains("So the id at /faults/0/target means"));
  CHECK_THAT(call(run + " --set twins=[0,1]").err, Contains("So the id at /workload/0/by means"));
  CHECK_THAT(call(run + " --set twins=[0,1] --set processes=3").err, Contains("So the id at /faults/0/target means"));
  const std::string range = "check " + folder.write("range.json", R"({"processes": 4, "twins": [0, 1], "clients": 1,
    "protocol": "LogStateMachine", "until": "3s", "workload": [{"at": "1s"}],
    "faults": [{"at": "2s", "fault": "crash", "target": "4..6"}, {"at": "1s", "fault": "crash", "target": "5..6"}]})");
  CHECK_THAT(call(range + " --set twins=[2,1]").err, Contains("So the id at /faults/0/target means"));
}

TEST_CASE("a setting warns if an id of the file then means a client") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 5, "clients": 2, "protocol": "LogStateMachine",
    "until": "3s", "workload": [{"at": "1s"}], "faults": [{"at": "2s", "fault": "crash", "target": 4}]})");
  const std::string run = "run " + file + " --quiet --set processes=";
  for (const char* three : {"3", R"('{"count": 3}')"})
    CHECK_THAT(call(run + three).err,
               Contains("warning: the ids now refer to servers (processes 0 to 2) and clients (processes 3 and 4). So "
                        "the id at /faults/0/target means a different process than in the file. Change the ids too\n"));
  for (const char* same : {"5", "7", "3 --set faults.0.target=4"}) CHECK(call(run + same).err.empty());
}

TEST_CASE("a short form warns of the keys that it drops, and drops them for each number of servers") {
  const Folder folder;
  const std::string run = "run " + folder.write("s.json", R"({"processes": {"count": 3, "step": "5ms"}, "until": "2s",
    "protocol": {"algorithm": "LogStateMachine", "uses": {"ReplicatedLog": "Raft"}},
    "network": {"regions": {"a": [0, 1], "b": 2}}, "workload": [{"at": "1s", "by": 0}]})");
  const std::string by_hand = R"( --set 'network.regions={"a": [0, 1]}')";
  for (const char* count : {"2", "3"})
    CHECK_THAT(call(run + " --set processes=" + count).err,
               Contains(R"(omits "step". To keep it, set processes.count)"));
  CHECK(json_of_call(run + " --set processes=2").at("digest") ==
        json_of_call(run + " --set processes=2" + by_hand).at("digest"));
  CHECK(json_of_call(run + " --set processes.count=2").at("digest") ==
        json_of_call(run + " --set processes.count=2" + by_hand).at("digest"));
  CHECK_THAT(call(run + " --set processes.count=2").err, !Contains("warning"));
  CHECK_THAT(call(run + " --set protocol=LogStateMachine").err, Contains(R"(omits "uses")"));
  CHECK(call(run + R"( --set 'processes={"count": 3}')").err.empty());
  CHECK(call(run + " --set processes=3 --set processes.step=1ms").err.empty());
}

TEST_CASE("the longest queue has the events that came during a pause") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 2, "until": "1s",
      "protocol": {"algorithm": "BasicBroadcast", "uses": {"PerfectLink": "DirectLink"}},
      "workload": [{"by": 0, "start": "100ms", "every": "1ms", "count": 30}],
      "faults": [{"at": "50ms", "fault": "pause", "target": 1, "for": "450ms"}]})");
  CHECK(json_of_call("run " + file).at("longest_queue") == json{{"events", 30}, {"process", 1}, {"at_ns", 500000000}});
  CHECK_THAT(call("run " + file + " --brief").out, Contains("longest queue: 30 events waited at process 1 at 500 ms"));
  CHECK(json_of_call("run " + file + " --set faults.0.for=5s").at("longest_queue").at("events") == 30);
}

TEST_CASE("each exported event has whole numbers as ids, and a delivery has the type of its message") {
  const Folder folder;
  call("run scenarios/first.json --trace " + (folder / "t"));
  std::istringstream lines(call("export " + (folder / "t") + " --format events").out);
  std::vector<json> events;
  for (std::string line; std::getline(lines, line);) events.push_back(json::parse(line));
  const auto has_ids = [](const json& e) {
    return std::ranges::all_of(std::array{"record", "at", "process", "peer", "cause"},
                               [&](const char* key) { return e.at(key).is_number_integer(); });
  };
  CHECK(std::ranges::all_of(events, has_ids));
  const auto delivery = std::ranges::find_if(events, [](const json& e) { return e.at("kind") == "Deliver"; });
  REQUIRE(delivery != events.end());
  CHECK(delivery->at("type") == events.at(delivery->at("cause").get<std::size_t>()).at("type"));
  CHECK(events.back().at("kind") == "End");
}

TEST_CASE("fuzz searches the scenario with the changes of --set, and saves them with a failure") {
  const Folder folder;
  const std::string fuzz = "fuzz tests/mpi/broadcast.json --runs 20 --out " + (folder / "found");
  const json found = json_of_call(fuzz + " --set protocol.algorithm=BasicBroadcast --set network.duplication=50% " +
                                  "--set protocol.uses.PerfectLink=DirectLink");
  const std::string file = found.at("failures").at(0).at("file");
  CHECK_THAT(read(file), Contains("DirectLink") && Contains("duplication"));
  CHECK(call("run " + file).code == 0);
  CHECK_THAT(call(fuzz + " --set network.los=1%").err, Contains("--set network.los=1%"));
  const Ran refused = call("fuzz BasicBroadcast --set until=1s");
  CHECK(refused.code == 2);
  CHECK_THAT(refused.err, Contains("random BasicBroadcast > my.json"));
}
