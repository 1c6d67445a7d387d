// One timeline in all of its formats.
#include <catch2/catch.hpp>

#include "explain/html/page.hpp"
#include "explain/timeline/text.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::command {
namespace {

const std::string forgetful_leader = R"({"processes": 1, "protocol": "Raft", "until": "2s",
    "workload": [{"request": "Append", "start": "500ms", "every": "500ms", "count": 2}],
    "faults": [{"at": 0, "fault": "disk", "target": 0, "forgets": "10s"},
               {"when": "answers", "fault": "crash", "target": "event.process", "for": "10ms"}]})";

TEST_CASE("JUnit, the HTML report and a saved failure use the same words for an event", "[timeline]") {
  const Folder folder;
  const std::string file = folder.write("s.json", forgetful_leader);
  CHECK(call("run " + file + " --junit " + (folder / "run.xml")).code == 1);
  CHECK(call("report " + file + " --out " + (folder / "run.html")).code == 1);
  CHECK(call("shrink " + file + " --out " + (folder / "small.json")).code == 0);
  for (const std::string& text :
       {read(folder / "run.xml"), data_of(read(folder / "run.html")).at("story").dump(), read(folder / "small.json")})
    CHECK_THAT(text, Catch::Contains("0 crashes when process 0 responds to its client") &&
                         Catch::Contains("0 is elected leader for term 1"));
  CHECK_THAT(read(folder / "run.xml"), Catch::Contains(" is violated: "));
}

TEST_CASE("a timeline distinguishes a power loss from a kill, and names the fault that ends", "[timeline]") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"until": "2s",
      "machines": {"db": {"command": "sleep 10"}, "web": {"command": "sleep 10"},
                   "user": {"command": "sh -c 'sleep 1; exit 1'"}},
      "faults": [{"at": "100ms", "fault": "crash", "target": "db", "for": "10ms"},
                 {"at": "200ms", "fault": "kill", "target": "db", "for": "10ms"},
                 {"at": "300ms", "fault": "crash", "target": ["db", "web"], "for": "10ms"},
                 {"at": "400ms", "fault": "pause", "target": "web", "for": "50ms"}]})");
  CHECK(call("run " + file + " --junit " + (folder / "run.xml")).code == 1);
  CHECK_THAT(read(folder / "run.xml"),
             Catch::Contains("100ms: db loses power") && Catch::Contains("200ms: db is killed") &&
                 Catch::Contains("300ms: db and web lose power") &&
                 Catch::Contains("450ms: the fault that began at 400ms ends (web is paused)"));
}

TEST_CASE("an outline has the faults of the full log, and none of its messages", "[timeline]") {
  know_protocols();
  know_checkers();
  const auto loaded = std::get<Loaded>(load("scenarios/outside/raft-forgets.json"));
  explain::RunLog log, outline(loaded.scenario, explain::RunLog::Scope::Outline);
  ScenarioRunOptions options = explain::options_for_page(log, loaded.scenario.seed);
  options.sinks.push_back(&outline);
  RunResult result = run_scenario(loaded, options);
  result.measured->leaderships.clear();
  log.states.clear();
  const auto lines = [&](const explain::RunLog& of) {
    return explain::text_lines({loaded.scenario, result, of, explain::first_violation(result, of)});
  };
  CHECK_FALSE(lines(log).empty());
  CHECK(lines(outline) == lines(log));
  CHECK(outline.events.size() < log.events.size() / 50);
}

TEST_CASE("a timeline of machines has their logs, leaders and upgrades", "[timeline]") {
  using namespace std::chrono_literals;
  const auto scenario = std::get<Scenario>(
      read_scenario(R"({"machines": {"db": {"command": "true", "leader": "I lead"}}, "until": "4s"})", "s.json"));
  explain::RunLog log(scenario, explain::RunLog::Scope::Events);
  Time now{};
  for (const char* note : {"I lead", "[the commands of upgrade 1 start]", "\tat A.main(A.java:1)", ""}) {
    now += 1s;
    log.add({.at = now, .kind = Kind::Note, .body = note});
  }
  RunResult result;
  result.measured = Measurements{};
  result.measured->leaderships.push_back({.leader = ProcessId{0}, .from = Time{1s}, .to = Time{1s}});
  result.machine_names = MachineNames(scenario);
  CHECK(explain::text_lines({scenario, result, log, explain::Focus{"", log.event_of(3)}}) ==
        std::vector<std::string>{"1s: db: I lead", "1s: db becomes the leader",
                                 "2s: on db, the commands of upgrade 1 start", "3s: db: at A.main(A.java:1)"});
}

}  // namespace
}  // namespace faultline::command
