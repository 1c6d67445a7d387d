// What a campaign without a failure says that it has tried.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "tests/cli/marked_broadcast.hpp"

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;

/// The first fault has an effect in nearly each run. The second one comes after the last message.
const std::string two_faults = R"("faults": [{"at": "5ms", "fault": "pause", "target": 1, "for": "10ms"},
    {"at": "990ms", "fault": "drop", "type": "Rare", "for": "1ms"}],)";

Ran fuzz_marked(const std::vector<std::string>& options) {
  const Folder folder;
  std::vector<std::string> words{
      "fuzz", folder.write("s.json", marked_scenario("none", two_faults)), "--runs", "30", "--out", folder / "found"};
  words.insert(words.end(), options.begin(), options.end());
  return call_marked(words);
}

/// The rows of a list, by the value of one member.
std::map<std::string, nlohmann::json> rows_by(const std::string& key, const nlohmann::json& list) {
  std::map<std::string, nlohmann::json> rows;
  for (const nlohmann::json& row : list) rows[row.at(key)] = row;
  return rows;
}

}  // namespace

TEST_CASE("a campaign counts the runs of each mark, kind of message and fault", "[marks]") {
  const auto tried = nlohmann::json::parse(fuzz_marked({"--json", "--jobs", "1"}).out).at("tried");
  CHECK(tried == nlohmann::json::parse(fuzz_marked({"--json", "--jobs", "3"}).out).at("tried"));

  const auto marks = rows_by("name", tried["marks"]);
  CHECK(marks.at("a message is of another process")["true"] > 0);
  CHECK(marks.at("at most one message comes")["true"] <= 30);
  CHECK(marks.at("the system is huge")["reached"] > 0);
  CHECK(marks.at("the system is huge")["true"] == 0);
  for (const char* name : {"a rare message comes", "a rare message comes late", "a free function is called"})
    CHECK(marks.at(name)["reached"] == 0);
  CHECK(marks.at("process 1 gets a message")["kind"] == "unreachable");
  CHECK_FALSE(marks.contains("the other algorithm runs"));
  CHECK_FALSE(marks.contains("a snapshot is installed"));

  const auto messages = rows_by("type", tried["messages"]);
  CHECK(messages.at("MarkedBroadcast::Data")["sent"] > 0);  // as the payload of a link
  CHECK(messages.at("MarkedBroadcast::Direct")["sent"] > 0);
  CHECK(messages.at("MarkedBroadcast::Rare")["sent"] == 0);

  const auto faults = rows_by("fault", tried["faults"]);
  CHECK(faults.at("pause")["planned"] == 30);
  CHECK(faults.at("pause")["had_effect"] > 0);
  CHECK(faults.at("lie")["planned"] == 0);
  REQUIRE(tried["plan"].size() == 2);
  CHECK(tried["plan"][0]["had_effect"] > 0);
  CHECK(tried["plan"][1]["had_effect"] == 0);
}

TEST_CASE("\"no failure\" comes with what no run has done", "[marks]") {
  const Ran ran = fuzz_marked({"--jobs", "1"});
  CHECK(ran.code == 3);
  const std::string text = std::regex_replace(ran.out, std::regex("\\s+"), " ");
  CHECK_THAT(text, Contains("tried 3 of 7 assertions, ") && Contains("1 of 2 scenario faults"));
  CHECK_THAT(text, Contains("never true sometimes \"the system is huge\" (marked_broadcast.hpp:"));
  CHECK_THAT(text, Contains("never reached sometimes \"a rare message comes\""));
  CHECK_THAT(text, Contains("never reached always \"a rare message comes late\""));
  CHECK_THAT(text, Contains("never sent MarkedBroadcast::Rare") && Contains("no effect /faults/1: "));
  CHECK_THAT(text.substr(text.find("never planned")), Contains(" lie") && !Contains("pause") && !Contains("heal"));
  CHECK_THAT(text, !Contains("/faults/0") && !Contains("another process") && Contains("fault 1 (drop) never began"));
  CHECK_THAT(fuzz_marked({"--jobs", "1", "--set", "faults=[]"}).out,
             Contains("never reached") && Catch::EndsWith("no failure\n"));
}

TEST_CASE("a campaign for marks that the protocol does not have proves nothing", "[marks]") {
  CHECK(fuzz_marked({"--jobs", "1", "--set", "faults=[]", "--property", "ALWAYS"}).code == 0);
  const Ran absent = call("fuzz BasicBroadcast --runs 5 --jobs 1 --property ALWAYS");
  CHECK(absent.code == 3);
  CHECK_THAT(absent.err, Contains("has no assertion `always`"));
  CHECK(fuzz_marked({"--jobs", "1", "--set", "faults=[]", "--property", "UNREACHABLE"}).code == 0);
  CHECK(call("fuzz BasicBroadcast --runs 5 --jobs 1 --property UNREACHABLE").code == 3);
}

TEST_CASE("a campaign knows the marks of Raft, also before a run reaches them", "[marks]") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "protocol": "LogStateMachine", "until": "1ms"})");
  const auto tried = nlohmann::json::parse(call("fuzz " + file + " --runs 1 --json").out).at("tried");
  const auto marks = rows_by("name", tried["marks"]);
  CHECK(marks.at("a snapshot is installed")["reached"] == 0);
  CHECK(rows_by("type", tried["messages"]).at("ClientRequest")["algorithm"] == "LogStateMachine");
  CHECK_FALSE(marks.contains("a new view brings a later checkpoint"));
}

}  // namespace faultline::command
