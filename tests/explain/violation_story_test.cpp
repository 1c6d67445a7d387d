// The values and losses that the page and the printed story have beside the violations of real runs.
#include <catch2/catch.hpp>

#include "check/check.hpp"
#include "explain/timeline/failure.hpp"
#include "explain/timeline/text.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::command {
namespace {

Scenario scenario_in_text(const std::string& text) { return std::get<Scenario>(read_scenario(text, "test.json")); }

std::vector<std::string> steps_and_notes(const Scenario& scenario, const Failure& failure) {
  explain::FailureText text = explain::explain_failure(scenario, failure, {}, 30);
  text.steps.insert(text.steps.end(), text.notes.begin(), text.notes.end());
  return text.steps;
}

/// The printed story of a violation in a scenario of scenarios/outside.
std::string printed_story_of(const std::string& name, const std::string& check) {
  know_protocols();
  know_checkers();
  const Scenario scenario = scenario_in_text(read("scenarios/outside/" + name + ".json"));
  const Trial trial = try_scenario(scenario, {.properties = {check}});
  REQUIRE_FALSE(trial.failures.empty());
  std::string text;
  for (const std::string& line : steps_and_notes(scenario, trial.failures.front())) text += line + "\n";
  return text;
}

}  // namespace

TEST_CASE("the page opens at the decisive step, or with the counter that fell and the lost writes",
          "[violation_story]") {
  const Folder folder;
  REQUIRE(call("report scenarios/outside/raft-forgets.json -o " + (folder / "branched.html")).code == 0);
  const nlohmann::json branched = data_of(read(folder / "branched.html"));
  CHECK_THAT(branched.at("story").at(branched.at("opening").get<std::size_t>()).dump(),
             Catch::Contains("The decisive step: ") && Catch::Contains("Process 1 crashes"));

  REQUIRE(call("report scenarios/outside/raft-forgets.json --no-branching -o " + (folder / "page.html")).code == 0);
  const nlohmann::json page = data_of(read(folder / "page.html"));
  CHECK(page.at("headline") == "The value of the counter fell from 107 to 23.");
  CHECK_THAT(page.at("story").at(page.at("opening").get<std::size_t>()).dump(),
             Catch::Contains("received Value 107 in response to Read.") &&
                 Catch::Contains("received Value 23 in response to Read.") &&
                 Catch::Contains("The disk of process 1 was wiped and lost 182 writes"));
}

TEST_CASE("the story of a lost put names the put, the message that was cut and both disks", "[violation_story]") {
  CHECK_THAT(printed_story_of("quorum-store", "FRESH"),
             Catch::Contains(R"(received Done in response to Put (key "k1", value ")") &&
                 Catch::Contains("to process 2, but the link was cut; no copy arrived before the violation"));
  CHECK_THAT(printed_story_of("quorum-store", "DURABLE"),
             Catch::Contains(R"("0.1"]], home 2) to process 2, but the link was cut; no copy ever arrived)") &&
                 Catch::Contains("note: 700ms: the disk of process 0 was wiped and lost 21 writes") &&
                 Catch::Contains("note: 700ms: the disk of process 1 was wiped and lost 11 writes"));
}

TEST_CASE("a fault of all disks is followed too", "[violation_story]") {
  CHECK_THAT(printed_story_of("raft-disk-cache", "LIN"),
             Catch::Contains("note: the value of the counter fell from 70 to 50") &&
                 Catch::Contains("note: 1s: the disk of process 1 lost its cache in a crash"));
}

TEST_CASE("messages that came while the violating process was down get no note", "[violation_story]") {
  const std::string story = printed_story_of("eliminate-duplicates", "NODUP");
  CHECK(story.substr(story.find("note: ")) ==
        "note: 2.2s: process 1 lost its state in a restart, because it had persisted nothing\n");
}

TEST_CASE("the story of a liveness property has the faults that came after the request", "[violation_story]") {
  know_protocols();
  const Scenario scenario = scenario_in_text(R"({"processes": 2, "protocol": "BasicBroadcast", "until": "1s",
    "workload": [{"by": 0, "start": "1ms", "count": 1}], "faults": [{"at": "500ms", "fault": "crash", "target": 1}]})");
  const auto lines = steps_and_notes(scenario, {.module = "", .check = "X", .code = "", .liveness = true, .record = 1});
  CHECK(lines == std::vector<std::string>{"1. 500ms: process 1 crashes", "2. so X is violated: "});
}

TEST_CASE("shrink prints the story, with messages out of their envelopes and timers with their algorithm",
          "[violation_story]") {
  const Folder folder;
  const Ran ran =
      call("shrink tests/compatibility/a9898f9/written/FloodingConsensus-CAGR.json --out " + (folder / "small.json"));
  CHECK_THAT(ran.out, Catch::Contains("fires: Timeout{} of ExcludeOnTimeout\n") &&
                          Catch::Contains(" receives Proposal{round:2, ") && Catch::Contains(". so CAGR is violated"));
}

TEST_CASE("explore names the lost message, and shows messages out of their envelopes", "[violation_story]") {
  const Folder folder;
  const std::string out = " --out " + (folder / "found");
  CHECK_THAT(call("explore tests/compatibility/a9898f9/written/FloodingConsensus-CAGR.json --changes 0" + out).out,
             Catch::Contains("note: 100ms: process 0 sent Proposal"));
  const std::string copies = " --set protocol=BasicBroadcast --set protocol.uses.PerfectLink=DirectLink --duplicates 1";
  CHECK_THAT(call("explore scenarios/small.json --threads 1" + copies + out).out,
             Catch::Contains(" receives Item{origin:0, "));
}

TEST_CASE("the story of machines keeps the stall that a kill cut short, with a round length", "[violation_story]") {
  const Scenario scenario = scenario_in_text(R"({"machines": {"db": {"command": "true"}}, "until": "4s"})");
  explain::RunLog log(scenario, explain::RunLog::Scope::Outline);
  const auto add = [&](int milliseconds, Kind kind, std::string_view body) {
    log.add({.at = Time{std::chrono::milliseconds(milliseconds)}, .kind = kind, .body = body});
  };
  add(10, Kind::Note, "[a thread of db stalls for 1ms before read]");
  add(100, Kind::Note, "[a thread of db stalls for 41873204ns before fsync]");
  add(120, Kind::Crash, "killed by the plan");
  for (int i = 0; i < 3; ++i) add(200 + i, Kind::Note, "[a thread of db stalls for 5ms after write]");
  RunResult result;
  result.measured = Measurements{};
  result.machine_names = MachineNames(scenario);
  CHECK(explain::text_lines({scenario, result, log, explain::Focus{"", log.event_of(100)}}) ==
        std::vector<std::string>{"100ms: on db, a thread of db stalls for 41.9ms before fsync"});
}

}  // namespace faultline::command
