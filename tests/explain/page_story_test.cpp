// How the story of a page tells faults at events, and elections.
#include <catch2/catch.hpp>
#include <fstream>
#include <sstream>

#include "explain/html/story/story_lines.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::command {
namespace {

std::string story_on_page_of(const std::string& file) {
  const Folder folder;
  const std::string page = folder / "page.html";
  REQUIRE(call("report " + file + " -o " + page).code <= 1);
  std::stringstream text;
  text << std::ifstream(page).rdbuf();
  return data_of(text.str()).at("story").dump();
}

}  // namespace

TEST_CASE("the story names the events at which a fault began and ended", "[page_story]") {
  CHECK_THAT(story_on_page_of("scenarios/events/at-the-moment.json"),
             Catch::Contains("Process 2 crashes when process 2 sends Vote to process 3, for 50 ms.") &&
                 Catch::Contains("for 135 ms, until process 2 becomes the leader. Process 3 was the leader.") &&
                 Catch::Contains("Process 2 crashes 20 ms after process 2 becomes the leader"));
}

TEST_CASE("the story does not say that one process had the events that all had together", "[page_story]") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "protocol": "Raft", "until": "2s",
    "expect": "inconclusive", "faults": [
    {"when": {"event": "stores", "nth": 2}, "fault": "crash", "target": "event.process", "for": "1ns"},
    {"at": "1s", "when": {"event": "sends", "process": 1, "nth": 2}, "fault": "crash", "target": 1},
    {"when": {"event": "timer", "process": 0, "nth": 2}, "fault": "crash", "target": 0, "for": "1ms"}]})");
  CHECK_THAT(story_on_page_of(file),
             Catch::Contains(" stores (matching event 2), for 1 ns") &&
                 Catch::Contains("Process 0 crashes when process 0 fires a timer for the 2nd time"));
}

TEST_CASE("an election that violates a property is told once, at the time that the violation names", "[page_story]") {
  using explain::Tone;
  const Time step{std::chrono::milliseconds(227)}, stored{std::chrono::milliseconds(230)};
  const ProcessId first{2}, second{1};
  explain::RunLog log;
  auto& event = log.events.emplace_back();
  event.at = step;
  event.process = second;
  CHECK(explain::story_lines::time_of_violation({"k", "{} was elected at {}", {second, stored}}, event) == stored);
  CHECK(explain::story_lines::time_of_violation({"k", "{} was elected at {}", {first, stored}}, event) == step);

  std::vector<explain::StoryLine> lines{
      {.at = step, .tone = explain::Tone::Leader, .parts = {{"first"}}, .process = first},
      {.at = step, .tone = explain::Tone::Leader, .parts = {{"second"}}, .process = second},
      {.at = stored,
       .tone = explain::Tone::Broken,
       .parts = {{"Process 1 was elected at "}},
       .event = 0,
       .process = second}};
  explain::story_lines::remove_repeated_elections(lines, log);
  REQUIRE(lines.size() == 2);
  CHECK(lines[0].process == first);
  CHECK(lines[1].tone == explain::Tone::Broken);
}

}  // namespace faultline::command
