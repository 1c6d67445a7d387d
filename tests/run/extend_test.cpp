// Scenario files that extend other ones.
#include "run/load/extend.hpp"

#include <catch2/catch.hpp>

#include "run/load/load.hpp"
#include "tests/support/folder.hpp"

using namespace faultline;
using faultline::testing::Folder;

namespace {

constexpr const char* base = R"({
  // a comment
  "processes": 5,
  "protocol": "EagerReliableBroadcast",
  "network": {"latency": "5ms", "loss": "1%"},
  "workload": [{"by": 0, "at": "1s"}, {"by": 1, "at": "1s"}],
  "until": "10s"
})";

/// What is wrong with the file, without the names of folders.
std::string complaints(const Folder& folder, const std::string& file, const std::vector<std::string>& sets = {}) {
  const auto read = load(folder / file, sets);
  std::string all;
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read))
    for (const Problem& p : *problems) all += to_string(p) + "\n";
  for (auto at = all.find(folder / ""); at != all.npos; at = all.find(folder / "")) all.erase(at, (folder / "").size());
  return all;
}

}  // namespace

TEST_CASE("objects merge, null removes, and everything else replaces") {
  const Folder folder;
  folder.write("base.json", base);
  folder.write("middle.json", R"({"extends": "base.json", "processes": {"groups": {"a": [0, 1]}}, "until": "20s"})");
  const std::string file = folder.write(
      "top.json", R"({"extends": "middle.json", "network": {"loss": null, "fifo": true}, "workload": [{"by": 2}]})");
  const auto read = load(file);
  REQUIRE(std::holds_alternative<Loaded>(read));
  const Scenario& s = std::get<Loaded>(read).scenario;
  CHECK(s.processes.count == 5);
  CHECK(s.processes.groups.size() == 1);
  CHECK(s.until == Time{std::chrono::seconds(20)});
  CHECK(s.workload.size() == 1);
  const auto alone = load_text(R"({"processes": {"count": 5, "groups": {"a": [0, 1]}},
    "protocol": "EagerReliableBroadcast", "network": {"latency": "5ms", "fifo": true}, "workload": [{"by": 2}],
    "until": "20s"})",
                               "alone");
  CHECK(s == std::get<Loaded>(alone).scenario);
  CHECK(load_text(std::get<Loaded>(read).text, "text of a trace").index() == 0);  // it needs no other file
}

TEST_CASE("a problem names the file and the line that the value comes from") {
  const Folder folder;
  folder.write("base.json", base);
  folder.write("wrong.json", "{\"extends\": \"base.json\",\n \"network\": {\"latency\": \"5mx\"}}");
  folder.write("top.json", "{\"extends\": \"wrong.json\",\n\n \"until\": 5}");
  const std::string all = complaints(folder, "top.json");
  CHECK_THAT(all, Catch::Contains("wrong.json:2:25: /network/latency: found \"5mx\""));
  CHECK_THAT(all, Catch::Contains("top.json:3:11: /until: found 5"));
  CHECK_THAT(complaints(folder, "top.json", {"network.latency=1ms", "until=x"}),
             Catch::StartsWith("--set until=x: /until: found \"x\""));
}

TEST_CASE("files that are missing or extend each other in a circle are problems with a place") {
  const Folder folder;
  folder.write("one.json", R"({"extends": "two.json"})");
  folder.write("two.json", R"({"extends": "one.json"})");
  folder.write("self.json", R"({"extends": "./self.json"})");
  folder.write("lost.json", R"({"extends": "nowhere.json"})");
  folder.write("number.json", R"({"extends": 5})");
  folder.write("cut.json", "{\n\"until\": ");
  folder.write("on_cut.json", R"({"extends": "cut.json"})");
  CHECK(complaints(folder, "one.json") == "two.json:1:13: /extends: found \"one.json\", which extends this file\n");
  CHECK(complaints(folder, "self.json") ==
        "self.json:1:13: /extends: found \"./self.json\", which is this file itself\n");
  CHECK_THAT(complaints(folder, "lost.json"),
             Catch::Contains("lost.json:1:13: /extends: found \"nowhere.json\": nowhere.json cannot be read"));
  CHECK_THAT(complaints(folder, "number.json"), Catch::Contains("found 5, expected the name of a scenario file"));
  CHECK_THAT(complaints(folder, "on_cut.json"), Catch::StartsWith("cut.json:2:10: found the end of the file"));
}

TEST_CASE("a wrong name in a repeated fault is told once") {
  const Folder folder;
  folder.write("base.json", base);
  folder.write("top.json", R"({"extends": "base.json",
    "faults": [{"at": "1s", "fault": "crash", "target": {"role": "leadr"}, "every": "1s", "times": 3}]})");
  const std::string all = complaints(folder, "top.json");
  CHECK_THAT(all, Catch::Contains("found the role \"leadr\""));
  CHECK(std::count(all.begin(), all.end(), '\n') == 1);
}
