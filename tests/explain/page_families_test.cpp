// What the story of a page tells of each family of protocols.
#include <catch2/catch.hpp>
#include <cmath>

#include "explain/html/story/values.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::command {
namespace {

struct FamilyPage {
  std::string headline, story, opening;  // a row of a table is "\nlabel\tvalue"
  nlohmann::json lines{};                // by their text
};

/// `scenario` is a file with options, or the JSON of a scenario.
FamilyPage family_page(const std::string& scenario) {
  const Folder folder;
  const std::string file = scenario.starts_with('{') ? folder.write("s.json", scenario) : scenario;
  const Ran ran = call("report " + file + " -o " + (folder / "page.html"));
  INFO(ran.err);
  REQUIRE(ran.code == 0);
  const nlohmann::json data = data_of(read(folder / "page.html"));
  FamilyPage page{data["headline"].get<std::string>(), "", ""};
  for (std::size_t i = 0; i < data["story"].size(); ++i) {
    std::string text;
    for (const auto& part : data["story"][i]["parts"]) text += part["text"].get<std::string>();
    if (data["opening"] == i) page.opening = text;
    page.lines[text] = data["story"][i];
    page.story += text + "\n";
  }
  return page;
}

}  // namespace

TEST_CASE("the story of replicas has their values when they are apart, and at the end", "[page_families]") {
  const auto counter = [](const std::string& lasts, const std::string& expect) {
    const std::string run = R"({"processes": 2, "until": "3s", "network": {"latency": "10ms"},
      "protocol": {"algorithm": "StateReplication", "uses": {"ConvergentDataType": "GCounter"}},
      "workload": [{"by": 0, "at": "200ms", "fields": {"command": {"Add": {"amount": 5}}}},
                   {"by": 1, "at": "300ms", "fields": {"command": {"Add": {"amount": 7}}}}],
      "faults": [{"at": "100ms", "fault": "partition", "groups": [[0]])";
    return family_page(run + lasts + R"(}], "expect": ")" + expect + "\"}");
  };
  const FamilyPage healed = counter(R"(, "for": "1s")", "ok");
  CHECK(healed.headline == "The replicas diverged to 5 and 7, and converged on 12.");
  CHECK_THAT(healed.opening, Catch::EndsWith("after 2 updates:\nprocess 0\t5\nprocess 1\t7"));
  const FamilyPage apart = counter("", "inconclusive");
  CHECK(apart.headline == "The replicas diverged to 5 and 7, and still had 2 values at the end.");
  CHECK_THAT(apart.story, !Catch::Contains("same value"));
}

TEST_CASE("the story of an overlay has its metrics, and a lookup that moves clockwise to its owner",
          "[page_families]") {
  const FamilyPage page = family_page("scenarios/chord-paths.json --set workload.0.count=20");
  CHECK_THAT(page.story, Catch::Contains("\nhops\tmean 2."));
  const auto lookup = std::ranges::find_if(page.lines, [](const auto& line) { return line.contains("ring"); });
  REQUIRE(lookup != page.lines.end());
  const auto path = (*lookup)["ring"]["path"].get<std::vector<std::pair<int, double>>>();
  REQUIRE(path.size() > 3);
  CHECK_THAT(page.story, Catch::Contains("led from process " + std::to_string(path.front().first) + " to process " +
                                         std::to_string(path.back().first)));
  double turns = 0;
  for (std::size_t i = 1; i < path.size(); ++i) turns += std::fmod(path[i].second - path[i - 1].second + 1, 1);
  CHECK(turns <= 1.000001);
  CHECK((*lookup)["ring"]["places"].size() == 64);
}

TEST_CASE("the story tells how long a fault lasted, and not how long it was planned", "[page_families]") {
  const auto story = [](const std::string& faults) {
    return family_page(R"({"processes": 3, "protocol": "LogStateMachine", "until": "4s", "faults": [)" + faults +
                       R"(], "workload": [{"start": "500ms", "every": "100ms", "count": 30, "by": 0}]})")
        .story;
  };
  const std::string pause = R"({"at": "1s", "fault": "pause", "target": 2, "for": "2s"}, )";
  const std::string down = R"({"at": "900ms", "fault": "crash", "target": 2, "for": "500ms"})";
  CHECK_THAT(story(pause + R"({"at": "1300ms", "fault": "resume", "target": 2})"),
             Catch::Contains("Process 2 is paused, for 300 ms."));
  CHECK_THAT(story(pause + R"({"at": "1300ms", "fault": "crash", "target": 2})"),
             Catch::Contains("Process 2 is paused, for 300 ms, until a crash."));
  CHECK_THAT(story(pause + down),
             Catch::Contains("A pause had no effect, because process 2 was down.") && !Catch::Contains("is paused"));
  CHECK_THAT(story(R"({"at": "1s", "fault": "pause", "target": [1, 2], "for": "50ms"}, )" + down),
             Catch::Contains("for 50 ms, but process 2 was down."));
  CHECK_THAT(story(R"({"at": "1s", "fault": "restart", "target": 2}, )" + down),
             Catch::Contains("Process 2 crashes, for 100 ms."));
}

TEST_CASE("the page does not open at an election long before the end of the outage", "[page_families]") {
  const FamilyPage page = family_page(R"({"processes": 3, "clients": 2, "protocol": "LogStateMachine", "until": "10s",
    "workload": [{"start": "1s", "think": "100ms"}], "faults": [
      {"at": "2s", "fault": "partition", "groups": [[3, 4]], "for": "6s"},
      {"at": "2500ms", "fault": "crash", "target": "leader", "for": "1s"}]})");
  CHECK_THAT(page.opening, Catch::Contains("no client got a response"));
}

TEST_CASE("an outage that lasts to the end is told and drawn to the end", "[page_families]") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "protocol": "LogStateMachine", "until": "9s",
    "workload": [{"start": "500ms", "think": "10ms", "by": 0}], "expect": "inconclusive",
    "faults": [{"at": "1s", "fault": "crash", "target": [1, 2]}]})");
  REQUIRE(call("report " + file + " -o " + (folder / "page.html")).code == 0);
  const nlohmann::json data = data_of(read(folder / "page.html"));
  CHECK_THAT(data["headline"].get<std::string>(), Catch::Contains("No client got a response in the last 8"));
  CHECK(data["lastWork"] == data["end"]);
}

TEST_CASE("the story of a store shows a stale get beside the put that it missed", "[page_families]") {
  const FamilyPage page = family_page("scenarios/two-halves.json");
  CHECK(page.headline == "49 of 304 gets missed a put. A key had up to 5 concurrent values.");
  CHECK_THAT(page.opening,
             Catch::Contains("missed 7 puts") && Catch::EndsWith("\nprocess 0 put\t\"0.28\"\nprocess 4 got\t{}"));
}

TEST_CASE("the story of a broadcast names the processes that lack the message", "[page_families]") {
  const FamilyPage page = family_page(R"({"processes": 5, "protocol": "EagerReliableBroadcast", "until": "1s",
    "network": {"latency": "10ms"}, "workload": [{"by": 0, "at": "100ms", "text": "news"}], "expect": "inconclusive",
    "faults": [{"at": 0, "fault": "partition", "groups": [[3]]}, {"at": 0, "fault": "crash", "target": 4}]})");
  CHECK(page.headline ==
        "The message reached 3 of 4 correct processes within 10 ms, and no other one by the end at 1.000 s.");
  CHECK_THAT(page.story,
             Catch::Contains(
                 "\nafter 10 ms\t3 of 5 had it\nwithout it at the end\tprocess 3\ncrashed without it\tprocess 4\n"));
}

TEST_CASE("a broadcast with one message for each sender is not told as a consensus", "[page_families]") {
  const FamilyPage page = family_page("scenarios/two-stories.json");
  CHECK_THAT(page.story, !Catch::Contains("decided") && !Catch::Contains("proposals"));
  CHECK_THAT(page.opening, Catch::EndsWith("\nprocess 0\t\"attack\"\nits copy\t\"retreat\""));
}

TEST_CASE("the story of a transaction says which processes wait for which", "[page_families]") {
  const std::string file = "scenarios/questions/coordinator-dies.json";
  const FamilyPage blocked = family_page(file);
  CHECK(blocked.headline == "Blocked: 4 participants wait for process 0 since 1.22 s.");
  CHECK_THAT(blocked.story, Catch::Contains("Processes 1 to 4 voted, and had not decided at the end."));
  CHECK(blocked.opening == "Process 0 crashes.");
  const auto [from, to] = blocked.lines.at(blocked.opening).at("window").get<std::pair<double, double>>();
  CHECK(from <= 1.2e9);  // the votes
  CHECK(to < 1.4e9);
  const FamilyPage restarted = family_page(file + " --set faults.0.for=2s --set expect=ok");
  CHECK_THAT(restarted.headline,
             Catch::StartsWith("The transaction was blocked for 2 s while process 0 was down. All 5"));
}

TEST_CASE("a transaction is blocked only by a fault for whose end a process waited", "[page_families]") {
  const auto with = [](const std::string& fault) {
    return family_page(R"({"processes": 5, "protocol": "TwoPhaseCommit", "network": {"latency": "10ms"}, "until": "10s",
      "workload": [{"request": "Propose", "at": "1200ms", "fields": {"commit": true}}], "faults": [)" +
                       fault + "]}");
  };
  const FamilyPage harmless = with(R"({"at": "1211ms", "fault": "crash", "target": 3, "for": "8ms"})");
  CHECK(harmless.headline == "All 5 processes decided COMMIT within 30 ms.");
  CHECK_THAT(harmless.story, !Catch::Contains("did not know"));
  const FamilyPage split = with(R"({"at": "1215ms", "fault": "partition", "groups": [[0]], "for": "3s"})");
  CHECK_THAT(split.headline,
             Catch::StartsWith("The transaction was blocked for 3 s while the network was partitioned."));
  CHECK_THAT(split.opening, Catch::StartsWith("Processes 1 to 4 had voted"));
  CHECK_THAT(with(R"({"at": "1215ms", "fault": "pause", "target": 0, "for": "1s"})").headline,
             Catch::StartsWith("The transaction was blocked for 1 s while process 0 was paused."));
}

TEST_CASE("a replica that may have lost its value has not converged, nor has one alone", "[page_families]") {
  const auto with = [](const std::string& faults, const std::string& expect) {
    return family_page(R"({"processes": 2, "until": "3s", "network": {"latency": "10ms"},
      "protocol": {"algorithm": "StateReplication", "uses": {"ConvergentDataType": "GCounter"}},
      "workload": [{"by": 0, "at": "200ms", "fields": {"command": {"Add": {"amount": 5}}}}],
      "faults": [)" + faults +
                       R"(], "expect": ")" + expect + "\"}");
  };
  const std::string crash = R"({"at": "1s", "fault": "crash", "target": 1, "for": "200ms"})";
  const std::string cut = R"(, {"at": "900ms", "fault": "partition", "groups": [[1]]})";
  const std::string wipe = R"(, {"at": "1100ms", "fault": "disk", "target": 1, "wiped": true})";
  const FamilyPage lost = with(crash + cut + wipe, "inconclusive");
  CHECK(lost.headline == "Process 1 may have lost updates in a crash, and showed no value after it.");
  CHECK_THAT(lost.story, Catch::Contains("process 1 has not shown since its restart which updates it has"));
  CHECK(with(crash + cut, "ok").headline == "The replicas converged on 5.");
  const FamilyPage healed = with(crash + wipe, "ok");
  CHECK(healed.headline == "The replicas converged on 5.");
  CHECK(healed.story.find("the same value") < healed.story.find("properties held"));
  CHECK(with(R"({"at": "1s", "fault": "crash", "target": 1})", "ok").headline == "Only process 0 was up at the end.");
}

TEST_CASE("replicas that agree without some updates say so, and are apart only until then", "[page_families]") {
  const auto with = [](const std::string& faults, const std::string& expect) {
    return family_page(R"({"processes": 3, "until": "3s", "network": {"latency": "10ms"},
      "protocol": {"algorithm": "StateReplication", "uses": {"ConvergentDataType": "GCounter"}},
      "workload": [{"by": 0, "at": "200ms", "fields": {"command": {"Add": {"amount": 5}}}},
                   {"by": 1, "at": "300ms", "fields": {"command": {"Add": {"amount": 7}}}}],
      "faults": [{"at": "100ms", "fault": "partition", "groups": [[0]], "for": "1500ms"}, )" +
                       faults + R"(], "expect": ")" + expect + "\"}");
  };
  const FamilyPage lost = with(R"({"at": "1s", "fault": "crash", "target": 0, "for": "200ms"},
    {"at": "1100ms", "fault": "disk", "target": 0, "wiped": true})",
                               "inconclusive");
  CHECK(lost.headline == "The replicas diverged to 5 and 7, and converged on 7, but updates were lost.");
  const auto& equal =
      lost.lines.at("All replicas had the same value, but processes 0 to 2 lacked some updates:\nprocesses 0 to 2\t7");
  CHECK(lost.lines.at(lost.opening).at("span").at(1) == equal.at("at"));
  const FamilyPage gone = with(R"({"at": "1s", "fault": "crash", "target": 0})", "ok");
  CHECK_THAT(gone.headline, Catch::EndsWith("that were up at the end converged on 7, without some updates."));
  const auto& rest = gone.lines.at(
      "All replicas that were up had the same value, but processes 1 and 2 lacked some updates:\nprocesses 1 and 2\t7");
  CHECK(rest.at("at") == 1e9);
  CHECK(gone.lines.at(gone.opening).at("span").at(1) == 1e9);
}

TEST_CASE("the band of a pause ends with a crash of its process", "[page_families]") {
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 3, "protocol": "IncreasingTimeout", "until": "5s",
    "faults": [{"at": "1s", "fault": "pause", "target": [1]}, {"at": "1s", "fault": "pause", "target": 2, "for": "3s"},
               {"at": "2s", "fault": "crash", "target": [1, 2], "for": "1s"},
               {"at": "2500ms", "fault": "pause", "target": 1}]})");
  call("report " + file + " -o " + (folder / "page.html"));
  const nlohmann::json bands = data_of(read(folder / "page.html"))["bands"];
  std::vector<double> ends;
  for (const auto& band : bands) ends.push_back(band["to"].get<double>());
  CHECK(ends == std::vector{2e9, 2e9, 3e9, 2.5e9});
}

TEST_CASE("an outage that ends without an answer says so, and a refused request is counted", "[page_families]") {
  const std::string run = R"({"processes": 3, "protocol": "ReadImposeWriteMajority", "network": {"latency": "10ms"},)";
  const FamilyPage outage = family_page(run + R"("until": "3s",
    "workload": [{"request": "Read", "by": 0, "start": "100ms", "every": "100ms", "count": 5},
                 {"request": "Read", "by": 0, "at": "2s"}],
    "faults": [{"at": "450ms", "fault": "crash", "target": [1, 2], "for": "1s"},
               {"at": "1200ms", "fault": "crash", "target": 0, "for": "100ms"}]})");
  CHECK_THAT(outage.story,
             Catch::Contains("For 700 ms no client got a response. This counts only the time that clients waited, "
                             "from 0.500 s to 1.200 s. The next response came at 2.040 s."));
  const FamilyPage refused = family_page(run + R"("until": "2s",
    "workload": [{"request": "Read", "start": "100ms", "think": "50ms"}],
    "faults": [{"at": "500ms", "fault": "crash", "target": 2}]})");
  CHECK_THAT(refused.story,
             Catch::Contains("at process 2. 1 of these was rejected. 2 more had only just been invoked."));
}

TEST_CASE("a request that waited for an earlier answer is told with both of its times", "[page_families]") {
  const FamilyPage page = family_page(R"({"processes": 4, "protocol": "ReadImposeWriteMajority", "until": "3s",
    "network": {"latency": "100ms"}, "faults": [{"at": "1s", "fault": "crash", "target": [2, 3]}],
    "workload": [{"request": "Read", "by": 0, "start": "100ms", "every": "100ms", "count": 3},
                 {"request": "Read", "by": 1, "start": "110ms", "every": "100ms", "count": 3}],
    "expect": "inconclusive"})");
  CHECK_THAT(page.story, Catch::Contains("2 of 6 requests, due from 0.300 s to 0.310 s, had no response at the end") &&
                             Catch::Contains("so the first one was invoked only at 0.900 s."));
}

TEST_CASE("the story counts the requests that were due, but never invoked", "[page_families]") {
  const FamilyPage page = family_page(R"({"processes": 3, "protocol": "ReadImposeWriteMajority", "until": "3s",
    "network": {"latency": "30ms"}, "faults": [{"at": "470ms", "fault": "crash", "target": [0, 2]}],
    "workload": [{"request": "Read", "by": 1, "start": "200ms", "every": "50ms", "count": 5}],
    "expect": "inconclusive"})");
  CHECK_THAT(page.story, Catch::Contains("1 of 3 requests") && Catch::Contains("2 more were due, but never invoked."));
}

TEST_CASE("the story of a broadcast counts all processes that had the message at a time", "[page_families]") {
  const FamilyPage page = family_page(R"({"processes": 20, "protocol": "RumourMongering", "until": "200ms",
    "network": {"latency": "1ms"}, "workload": [{"request": "Broadcast", "by": 0, "at": "0s"}]})");
  CHECK_THAT(page.story, Catch::Contains("\nafter 101 ms\t4 of 20 had it\n") && !Catch::Contains("never"));
  const FamilyPage steps = family_page(R"({"processes": 10, "protocol": "EagerReliableBroadcast", "until": "1s",
    "network": {"latency": "10ms"}, "workload": [{"by": 0, "at": "100ms", "text": "news"}]})");
  CHECK_THAT(steps.story, Catch::Contains("\nafter 10 ms\t10 of 10 had it\n"));
}

TEST_CASE("the story opens at the election that ended an outage, which fills the diagram", "[page_families]") {
  const FamilyPage page = family_page("scenarios/raft_partition.json");
  CHECK_THAT(page.opening, Catch::StartsWith("Process 2 is elected leader for term 2"));
  constexpr double time_out = 3.282e9, elected = 3.314e9;
  const auto [from, to] = page.lines.at(page.opening).at("window").get<std::pair<double, double>>();
  CHECK(from < time_out);
  CHECK(to > elected);
  CHECK(to - from < 2 * (elected - time_out));
}

TEST_CASE("the story opens at the fall of its headline, and tells an outage at its beginning", "[page_families]") {
  const FamilyPage page = family_page("scenarios/outside/raft-forgets.json --no-branching");
  CHECK_THAT(page.opening, Catch::StartsWith(page.headline + "\n1.443 s\t"));
  CHECK(page.lines.at(page.opening).at("window").at(0).get<double>() < 1.443e9);
  CHECK(page.lines.at(page.opening).at("window").at(1).get<double>() > 2.044e9);
  const auto outage =
      page.lines.at("For 435 ms no client got a response. The next response after 1.487 s came at 1.922 s.");
  CHECK(outage.at("at").get<double>() == Approx(1.487e9).margin(0.5e6));
}

TEST_CASE("a violation is told in plain words, without ordinary latencies as outages", "[page_families]") {
  const auto outside = [](const std::string& name) { return family_page("scenarios/outside/" + name + ".json"); };
  const FamilyPage delta = outside("delta-replication");
  CHECK(delta.headline == "Process 1 had the value 4 at 0.800 s, but the value 1 at 0.100 s with the same updates.");
  CHECK_THAT(delta.story + outside("authenticated-echo-broadcast").story, !Catch::Contains("no client got a response"));
  CHECK_THAT(outside("read-impose-write-majority-forgets").headline, Catch::Contains("(from 1.300 s to 1.319 s)"));
  for (const char* name : {"three-phase-commit", "flooding-consensus"})
    CHECK_THAT(outside(name).headline, Catch::Matches("Process . decided .*, but process . (had )?decided .*"));
}

TEST_CASE("a story that leaves out faults has their number", "[page_families]") {
  const FamilyPage page = family_page(R"({"processes": 3, "protocol": "Raft", "until": "10s",
    "workload": [{"request": "Append", "start": "1s", "every": "100ms"}],
    "faults": [{"at": "1500ms", "fault": "crash", "target": "leader", "for": "500ms", "every": "1s", "times": 6}]})");
  CHECK_THAT(page.headline, Catch::StartsWith("The leader crashed 6 times. For up to "));
  CHECK_THAT(page.story, Catch::Contains("In total, the run had 6 faults, and a leader was elected 7 times."));
}

TEST_CASE("the story of a consensus has the proposals and the decision", "[page_families]") {
  const FamilyPage page = family_page("scenarios/coin-toss.json");
  CHECK(page.headline == "3 of 5 processes decided false within 21.6 ms. The others crashed.");
  CHECK_THAT(page.story, Catch::Contains("The proposals:\nprocesses 2 to 4\tfalse\nprocesses 0 and 1\ttrue\n"));
}

TEST_CASE("the story of a failure detector has the suspicions that run reports", "[page_families]") {
  const std::string file = "scenarios/slow-is-not-dead.json";
  const FamilyPage page = family_page(file);
  CHECK(page.headline == "14 suspicions were wrong. The crash was noticed within 1.01 s.");
  CHECK_THAT(page.story, Catch::Contains("Process 2 wrongly suspected process 1, for 1 s.") &&
                             Catch::Contains("Process 4 noticed the crash of process 3 after 250 ms"));
  CHECK_THAT(call("run " + file).out,
             Catch::Contains("14 wrong suspicions") && Catch::Contains("first after 250 ms, by all after 1.01 s"));
}

TEST_CASE("the story of a lie has both versions, and says which is forged", "[page_families]") {
  const FamilyPage page = family_page("scenarios/two-faced-leader.json");
  CHECK(page.headline == "Process 0 sent process 3 a forgery of \"attack\" in its Collected.");
  CHECK_THAT(page.opening, Catch::EndsWith("\nprocess 1 got\t\"attack\"\nprocess 3 got\t\"attack'\" (forged)"));
}

TEST_CASE("the story of regions has their processes and their latencies", "[page_families]") {
  const FamilyPage page = family_page(R"({"processes": 3, "protocol": "MajorityVotingRegularRegister", "until": "2s",
    "network": {"regions": {"west": [0, 1], "east": [2]}, "latency": "1ms",
                "between": [{"regions": ["west", "east"], "latency": "50ms"}]},
    "workload": [{"request": "Read", "by": [0, 2], "at": "100ms"}]})");
  CHECK(page.headline == "The median Read took 2.00 ms in region west, and 100 ms in region east.");
  CHECK_THAT(page.story, Catch::Contains("2 regions:\neast\tprocess 2\nwest\tprocesses 0 and 1\n"));
}

TEST_CASE("the story says why a request without an answer violates nothing", "[page_families]") {
  const FamilyPage page = family_page("scenarios/crash-at-a-send.json");
  CHECK_THAT(page.headline, Catch::Contains("27 of 30 requests got a response"));
  CHECK_THAT(page.story, Catch::Contains("No property forbids that: ReplicatedLog may lose a request"));
}

TEST_CASE("the story of a membership has the last view", "[page_families]") {
  CHECK(family_page("scenarios/shrinking-group.json").headline ==
        "From 1.236 s on, 3 processes agreed on View id 2, members {0, 2, 4}.");
}

TEST_CASE("a value in a story has no names of types, and texts do not confuse its fields", "[page_families]") {
  using explain::families::bare_value, explain::families::last_field;
  CHECK(last_field(R"({"from":1,"message":{"text":"a\":{,"}})") == R"({"text":"a\":{,"})");
  CHECK(last_field("{}") == "{}");
  CHECK(bare_value(R"({"Set::Elements":{"elements":[1,4]}})") == "{1, 4}");
  CHECK(bare_value(R"({"value":{"Item":{"origin":2,"number":117,"text":""}}})") == "item 2.117");
}

}  // namespace faultline::command
