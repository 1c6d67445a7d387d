// A user's protocol that says `always` and `unreachable`, in all commands.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "sim/process/world.hpp"
#include "tests/cli/marked_broadcast.hpp"
#include "tests/recording/recorded_run.hpp"

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;

nlohmann::json run_marked(const std::string& mistake, const std::string& more = "") {
  const Folder folder;
  return nlohmann::json::parse(
      call_marked({"run", folder.write("s.json", marked_scenario(mistake, more)), "--json"}).out);
}

std::vector<nlohmann::json> findings_on(const std::string& check, const nlohmann::json& report) {
  std::vector<nlohmann::json> found;
  for (const nlohmann::json& finding : report.at("properties"))
    if (finding.at("check") == check) found.push_back(finding);
  return found;
}

}  // namespace

TEST_CASE("marks that hold change no digest, and count once if each step runs twice", "[marks]") {
  const auto marked = run_marked("none"), plain = run_marked("no marks");
  CHECK(marked["verdict"] == "ok");
  CHECK(marked["digest"] == plain["digest"]);
  CHECK(findings_on("ALWAYS", plain).empty());
  CHECK(findings_on("ALWAYS", marked).at(0)["verdict"] == "ok");
  CHECK(findings_on("ALWAYS", marked).at(0)["judged"] == 8);

  const Folder folder;
  const Ran verified = call_marked({"run", folder.write("s.json", marked_scenario("none")), "--verify", "--json"});
  CHECK(findings_on("ALWAYS", nlohmann::json::parse(verified.out)).at(0)["judged"] == 8);
}

TEST_CASE("a violated mark has its name, its process and its time, in each report", "[marks]") {
  const auto [mistake, check, name, text] = GENERATE(table<std::string, std::string, std::string, std::string>(
      {{"always", "ALWAYS", "at most one message comes", "is false in process 1 at 20ms (marked_broadcast.hpp:"},
       {"throw", "ALWAYS", "at most one message comes", "is false in process 1 at 20ms"},
       {"unreachable", "UNREACHABLE", "process 1 gets a message", "is reached in process 1 at 12ms"}}));
  const auto findings = findings_on(check, run_marked(mistake));
  REQUIRE(findings.size() == 1);
  CHECK(findings[0]["verdict"] == "violated");
  CHECK(findings[0]["mark"] == name);
  CHECK(findings[0]["processes"] == nlohmann::json::array({1}));
  CHECK_THAT(findings[0]["text"].get<std::string>(), Contains(name) && Contains(text));

  const Folder folder;
  const std::string file = folder.write("s.json", marked_scenario(mistake));
  const Ran ran = call_marked({"run", file, "--junit", folder / "r.xml"});
  CHECK(ran.code == 1);
  CHECK_THAT(ran.out, Contains(name) && Contains("violated: " + check));
  CHECK_THAT(read(folder / "r.xml"), Contains(name) && Contains(text));
  CHECK(call_marked({"run", file, "--seeds", "1..3", "--jobs", "1", "--junit", folder / "seeds.xml"}).code == 1);
  CHECK_THAT(read(folder / "seeds.xml"), Contains(name));
  CHECK(call_marked({"report", file, "--out", folder / "r.html"}).code == 1);
}

TEST_CASE("the marks of a liar do not count", "[marks]") {
  const std::string lie = R"("faults": [{"at": "900ms", "fault": "lie", "says": "nothing", "target": )";
  CHECK(findings_on("UNREACHABLE", run_marked("unreachable", lie + "1}],")).empty());
  CHECK(findings_on("UNREACHABLE", run_marked("unreachable", lie + "0}],")).size() == 1);
}

TEST_CASE("a file can expect a verdict on marks", "[marks]") {
  const auto fits = [](const std::string& mistake, const std::string& properties) {
    return run_marked(mistake, R"("expect": {"properties": )" + properties + "},")["exit"] == 0;
  };
  CHECK(fits("none", R"({"ALWAYS": "ok", "UNREACHABLE": "ok"})"));
  CHECK(fits("always", R"({"ALWAYS": "violated"})"));
  CHECK_FALSE(fits("none", R"({"UNREACHABLE": "violated"})"));
  CHECK_FALSE(fits("no marks", R"({"ALWAYS": "ok"})"));
  CHECK_FALSE(fits("unreachable", R"({"ALWAYS": "ok"})"));
}

TEST_CASE("two marks are two bugs, and each stays the same bug while it shrinks", "[marks]") {
  const Folder folder;
  const std::string file = folder.write("s.json", marked_scenario("two"));
  const Ran ran = call_marked({"fuzz", file, "--runs", "100", "--jobs", "1", "--keep-going", "--property", "ALWAYS",
                               "--json", "--junit", folder / "r.xml", "--out", folder / "found"});
  CHECK(ran.code == 1);
  const auto failures = nlohmann::json::parse(ran.out).at("failures");
  std::set<std::string> names;
  for (const nlohmann::json& failure : failures) {
    const std::string name = failure["code"];
    names.insert(name);
    CHECK_THAT(failure["text"].get<std::string>(), Contains(name));
    CHECK_THAT(read(folder / "r.xml"), Contains("name=\"ALWAYS &quot;" + name));
    const Ran again = call_marked({"run", failure["file"]});
    CHECK(again.code == 0);
    CHECK_THAT(again.out, Contains("always \"" + name) && Contains("as expected"));
    CHECK(call_marked({"run", failure["file"], "--regression"}).code == 1);
  }
  CHECK(names == std::set<std::string>{"at most one message comes", "process 0 is heard first"});
}

TEST_CASE("explore finds the order of messages that violates a mark", "[marks]") {
  const Folder folder;
  CHECK(run_marked("order")["verdict"] == "ok");
  const auto explore = [&](const std::string& mistake) {
    return call_marked(
        {"explore", folder.write("s.json", marked_scenario(mistake)), "--json", "--out", folder / "found"});
  };
  const Ran ran = explore("order");
  CHECK(ran.code == 1);
  const auto report = nlohmann::json::parse(ran.out);
  CHECK(report.at("violated") == "ALWAYS");
  CHECK(report.at("confirmed") == true);
  CHECK_FALSE(report.contains("seed"));  // the search has found it, and not a run
  CHECK_THAT(report.at("text").get<std::string>(), Contains("\"process 0 is heard first\" is false in process 1 at "));
  CHECK(nlohmann::json::parse(explore("unreachable").out).at("violated") == "UNREACHABLE");
  CHECK(nlohmann::json::parse(explore("throw").out).at("violated") == "ALWAYS");
  CHECK(explore("none").code == 0);
}

TEST_CASE("the replay of the recordings of ranks judges marks", "[marks]") {
  const Ran ran = with_marked_broadcast([] {
    know_protocols();
    know_checkers();
    const testing::RecordedRun ranks(std::get<Scenario>(read_scenario(marked_scenario("always"), "s")), Duration{});
    for (const Finding& f : judged_replay(ranks.scenario, ranks.deployment, ranks.recordings(), {}).run.findings)
      if (f.verdict == Verdict::Violated) std::cout << f.text << '\n';
    return 0;
  });
  CHECK_THAT(ran.out, Catch::StartsWith("always \"at most one message comes\" is false in process 1 at 20ms"));
}

TEST_CASE("a World counts marks, and throws if one is violated", "[marks]") {
  const Ran ran = with_marked_broadcast([] {
    know_protocols();
    World world(2, Choice{"MarkedBroadcast", {}, {{"MarkedBroadcast.mistake", "\"always\""}}});
    try {
      for (const std::uint32_t number : {1U, 2U}) {
        world.request(ProcessId{0}, BestEffortBroadcast::Broadcast{Item{ProcessId{0}, number, ""}});
        world.run_rounds(5);
        std::cout << world.marks.times_true("a message is of another process") << ' '
                  << world.marks.times_true("the system is huge") << '\n';
      }
    } catch (const std::logic_error& error) {
      std::cout << error.what();
    }
    return 0;
  });
  CHECK_THAT(ran.out, Catch::StartsWith("1 0\nprocess 1: always \"at most one message comes\" is false at "));
}

}  // namespace faultline::command
