// What the commands say about faults that begin or end at an event.
#include <catch2/catch.hpp>
#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

const std::string moment_file = "scenarios/events/at-the-moment.json";

/// The text in one line, because reports wrap their sentences.
std::string with_single_spaces(const std::string& text) { return std::regex_replace(text, std::regex("\\s+"), " "); }

}  // namespace

TEST_CASE("a report names the event at which a fault began and ended", "[triggers]") {
  const Ran ran = call("run " + moment_file);
  CHECK(ran.code == 0);
  CHECK_THAT(with_single_spaces(ran.out),
             Catch::Matches(R"(.*fault 0 \(crash\) began when process \d sends Vote to process \d .*)"
                            R"(fault 1 \(hold\) ended when process \d becomes the leader .*)"
                            R"(fault 2 \(crash\) began 20ms after process \d becomes the leader.*)"));
}

TEST_CASE("a report says that the event of a fault never came", "[triggers]") {
  const std::string run = "run " + moment_file + " --set faults.0.when.type=TimeoutNow --set faults.1.for=1ms";
  const std::string text = with_single_spaces(call(run).out);
  CHECK_THAT(text, Contains("never began: its event never occurred"));
  CHECK_THAT(text, Contains("fault 1 (hold) was to end when another process becomes the leader, but that event never"));
  const auto faults = nlohmann::json::parse(call(run + " --json").out)["faults"];
  CHECK(faults[0]["when"] == nlohmann::json{{"came", false}, {"events", 0}});
  CHECK(faults[1]["when"]["came"] == true);
  CHECK(faults[1]["until"]["came"] == false);
  CHECK_THAT(with_single_spaces(call("run " + moment_file + " --set faults.0.when.delay=10s").out),
             Contains("fault 0 (crash) was due 10s after process"));
}

TEST_CASE("a type that an event cannot have is refused", "[triggers]") {
  const Ran ran = call("run " + moment_file + " --set faults.0.when.type=Vot");
  CHECK(ran.code == 2);
  CHECK_THAT(with_single_spaces(ran.err), Contains(R"("Vot", which no message has; did you mean "Vote"?)"));
  CHECK_THAT(call("run " + moment_file + " --set faults.0.when.type=PrePrepare").err,
             Contains("no message of this protocol has"));
  CHECK_THAT(call("run " + moment_file + " --set faults.0.when.event=timer").err,
             Contains("no timer of this protocol has"));
}

TEST_CASE("describe explains the keys of an event", "[triggers]") {
  CHECK_THAT(call("describe when").out, Contains("nth") && Contains("latest"));
  CHECK_THAT(call("describe hold").out, Contains("when") && Contains("until"));
}

TEST_CASE("the story of a failure tells the event of its fault", "[triggers]") {
  const Folder folder;
  std::ofstream(folder / "in.json") << R"({"processes": 1, "protocol": "Raft", "until": "2s",
      "workload": [{"request": "Append", "start": "500ms", "every": "500ms", "count": 2}],
      "faults": [{"at": 0, "fault": "disk", "target": 0, "forgets": "10s"},
                 {"when": "answers", "fault": "crash", "target": "event.process", "for": "10ms"}]})";
  const Ran ran = call("shrink " + (folder / "in.json") + " -o " + (folder / "out.json"));
  INFO(ran.out << ran.err);
  const std::string saved = with_single_spaces(read(folder / "out.json"));
  CHECK_THAT(saved, Contains("process 0 crashes when process 0 responds to its client") && Contains("event.process"));
}
