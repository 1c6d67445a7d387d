// faultline run --regression, from outside.
#include <catch2/catch.hpp>

#include "tests/tools/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

TEST_CASE("a saved failure fails as a regression until its bug is gone") {
  const Folder folder;
  const std::string saved = folder / "FloodingConsensus-CAGR.json";
  REQUIRE(call("fuzz FloodingConsensus --model outside --property CAGR --jobs 1 --out " + (folder / "")).code == 1);
  CHECK(call("run " + saved).code == 0);

  const Ran red = call("run " + saved + " scenarios/first.json --regression --junit " + (folder / "j.xml"));
  CHECK(red.code == 1);
  CHECK_THAT(red.out, Contains("not fixed: CAGR is violated") && Contains("1 as expected, 1 not as expected"));
  CHECK_THAT(read(folder / "j.xml"), Contains(R"(tests="2" failures="1")") && Contains(" --regression</failure>"));

  const Ran green = call("run " + saved + " --regression --quiet --set faults=[] --set network={} --set until=5s");
  CHECK(green.code == 0);
  CHECK(green.out == "fixed: nothing is violated\n");
}

TEST_CASE("a regression is one run") {
  const Ran ran = call("run scenarios/first.json --regression --seeds 1..2");
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("--regression and --seeds cannot be combined"));
}

TEST_CASE("a regression whose schedule is no longer possible is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "1s",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}],
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}},
    "schedule": {"events": [{"request": 0}, {"message": 7, "from": 0, "to": 1}]}})");
  const Ran ran = call("run " + file + " --regression --quiet");
  CHECK(ran.code == 3);
  CHECK_THAT(ran.out, Contains("explore the scenario again"));
}

TEST_CASE("a counterexample whose run has never shown its violation does not pass as a regression") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "1s",
    "about": ["`faultline explore` has found this run.", "So LINKVAL is violated"], "expect": "ok",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}],
    "schedule": {"events": [{"request": 0}, {"message": 1, "from": 0, "to": 1}]}})");
  CHECK(call("run " + file).code == 0);
  const Ran open = call("run " + file + " --regression --quiet");
  CHECK(open.code == 3);
  CHECK_THAT(open.out, Contains("it cannot show that the bug is gone"));
  const Ran stale = call("run " + file + " --regression --quiet --set schedule.events.1.message=7");
  CHECK(stale.code == 3);
  CHECK_THAT(stale.out, Contains("no longer possible"));
}

TEST_CASE("a regression that ends before its schedule is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "1s",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}],
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}},
    "schedule": {"events": [{"request": 0}, {"message": 1, "from": 0, "to": 1}]}})");
  CHECK(call("run " + file + " --regression --quiet").code == 0);
  const Ran cut = call("run " + file + " --regression --quiet --set until=100ms");
  CHECK(cut.code == 3);
  CHECK_THAT(cut.out, Contains("before the last event of its schedule"));
}

TEST_CASE("a regression that does not exercise its property is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "1s",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}],
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const std::string run = "run " + file + " --regression --quiet";
  CHECK(call(run).out == "fixed: nothing is violated\n");
  CHECK(call(run + " --set until=100ms").out == "fixed: nothing is violated\n");  // in a longer run
  const Ran cut = call(run + " --set workload=[] --junit " + (folder / "j.xml"));
  CHECK(cut.code == 3);
  CHECK_THAT(cut.out, Contains("inconclusive: NODUP was not exercised") && Contains(R"(a later "until")"));
  CHECK_THAT(read(folder / "j.xml"), Contains(R"(failures="1")") && Contains("NODUP was not exercised"));
  CHECK(call(run + " --set expect.properties.ALWAYS=violated").code == 3);
  CHECK(call(run + " --set expect.properties.UNREACHABLE=violated").code == 0);
  CHECK(call(run + " --set expect.properties.PROGRESS=violated").code == 0);
}

TEST_CASE("a violation that has only moved behind the end of a regression is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "300ms",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"},
                 {"request": "Send", "by": 1, "to": 0, "at": "200ms"}],
    "network": {"links": [{"from": 1, "to": 0, "duplication": "100%", "latency": "10ms"}]},
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const std::string run = "run " + file + " --regression --quiet --set network.links.0.latency=2s";
  const Ran late = call(run);
  CHECK(late.code == 1);
  CHECK(late.out == "not fixed: NODUP is violated in a longer run; reproduce it with --set until=2.4s\n");
  CHECK(call(run + " --set until=2.4s").out == "not fixed: NODUP is violated\n");
  CHECK(call(run + " --set network.links.0.duplication=0").out == "fixed: nothing is violated\n");
}

TEST_CASE("a violation that has only moved to other seeds is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "1s",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}], "network": {"duplication": "100%"},
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const std::string run = "run " + file + " --regression --quiet --set network.duplication=3%";
  REQUIRE(call(run + " --nearby 1").out == "fixed: nothing is violated\n");
  const Ran rare = call(run);
  CHECK(rare.code == 1);
  REQUIRE_THAT(rare.out, Contains("not fixed: NODUP is violated in nearby run"));
  const std::size_t options = rare.out.find(" --seed ");
  CHECK(call(run + rare.out.substr(options, rare.out.size() - options - 1)).out == "not fixed: NODUP is violated\n");
}

TEST_CASE("a regression whose property is open only in the longer run is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 1, "protocol": "LogStateMachine", "until": "1s",
    "workload": [{"start": "500ms", "think": "100ms"}],
    "faults": [{"when": {"event": "request", "nth": 20}, "fault": "crash", "target": "all"}],
    "expect": {"verdict": "violated", "properties": {"RESP": "violated"}}})");
  const Ran open = call("run " + file + " --regression --quiet");
  CHECK(open.code == 3);
  CHECK(open.out ==
        "inconclusive: RESP is inconclusive in a longer run (no progress); reproduce it with --set until=60s\n");
  CHECK(call("run " + file + " --regression --quiet --set faults=[]").out == "fixed: nothing is violated\n");
}

TEST_CASE("the longer run of a regression stops before it has too many faults") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "300ms",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}],
    "faults": [{"at": "1ms", "fault": "pause", "target": 1, "for": "1ms", "every": "5ms"}],
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const Ran ran = call("run " + file + " --regression --quiet");
  CHECK(ran.code == 0);
  CHECK(
      ran.out ==
      "fixed: nothing is violated up to 38.4s; a longer run cannot be loaded: found \"5ms\", which generates more than "
      "10,000 faults; set \"times\" or a longer interval\n");
}

TEST_CASE("the longer run of a regression stops at its limit of events, and says where", "[no_sanitize]") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "20s",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "1s"},
                 {"request": "Send", "by": 0, "to": 1, "start": "19999ms", "every": "1us"}],
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const Ran ran = call("run " + file + " --regression --quiet");
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("fixed: nothing is violated up to 20.499") && Contains("has too many events"));
}

TEST_CASE("a schedule that breaks only an inner module leaves a regression open") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "until": "1s",
    "protocol": {"algorithm": "EagerReliableBroadcast", "uses": {"PerfectLink": "DirectLink"}},
    "workload": [{"by": 0, "at": "100ms"}], "network": {"duplication": "100%"},
    "expect": {"verdict": "violated", "properties": {"AGREE": "violated"}}})");
  const std::string run = "run " + file + " --regression --quiet";
  CHECK(call(run).code == 1);
  const Ran scheduled = call(run + R"( --set 'schedule.events=[{"request": 0}]')");
  CHECK(scheduled.code == 3);
  CHECK_THAT(scheduled.out, Contains("perhaps because the schedule no longer fits"));
}
