// faultline run --regression, from outside.
#include <catch2/catch.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;
using Catch::Matchers::EndsWith;
using Catch::Matchers::StartsWith;

static void check_fixed(const std::string& arguments) {
  const Ran ran = call(arguments);
  INFO(arguments);
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, StartsWith("fixed: nothing is violated in "));
}

/// The options of the command that reproduces a longer or nearby run.
static std::string options_in(const Ran& ran) {
  const std::size_t options = ran.out.find(" --seed ");
  return ran.out.substr(options, ran.out.size() - options - 1);
}

TEST_CASE("a saved failure fails as a regression until its bug is gone") {
  const Folder folder;
  const std::string saved = folder / "FloodingConsensus-CAGR.json";
  REQUIRE(call("fuzz FloodingConsensus --model outside --property CAGR --jobs 1 --out " + (folder / "")).code == 1);
  CHECK(call("run " + saved).code == 0);

  const Ran red = call("run " + saved + " scenarios/first.json --regression --junit " + (folder / "j.xml"));
  CHECK(red.code == 1);
  CHECK_THAT(red.out, Contains("not fixed: CAGR is violated") && Contains("1 as expected, 1 not as expected"));
  CHECK_THAT(read(folder / "j.xml"), Contains(R"(tests="2" failures="1")") && Contains(" --regression</failure>"));

  const Ran without_faults =
      call("run " + saved + " --regression --quiet --set faults=[] --set network={} --set until=5s");
  CHECK(without_faults.code == 3);
  CHECK(without_faults.out == "inconclusive: --set has changed the faults or stalls that showed the bug\n");
}

TEST_CASE("a failure that is not shrunk expects its violations too") {
  const Folder folder;
  const std::string saved = folder / "FloodingConsensus-CAGR.json";
  const std::string fuzz = "fuzz FloodingConsensus --model outside --property CAGR --jobs 1 --no-shrink --out ";
  REQUIRE(call(fuzz + (folder / "")).code == 1);
  CHECK(call("run " + saved).code == 0);
  CHECK(call("run " + saved + " --regression").code == 1);
  CHECK(call("run " + saved + R"( --set 'expect.signatures.0="CAGR: another-code"')").code == 1);
}

TEST_CASE("a bug whose timeouts have changed is not called fixed") {
  const std::string run =
      "run examples/store/lost-write.json --regression --quiet --set protocol.parameters.ViewstampedReplication.";
  for (const std::string tick : {"20ms", "100ms", "130ms"}) {
    const Ran moved = call(run + "tick=" + tick);
    INFO(tick << ": " << moved.out);
    REQUIRE(moved.code == 1);
  }
  check_fixed(run + "keeps_log=true");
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
  check_fixed(run);
  check_fixed(run + " --set until=100ms");  // in a longer run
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
  CHECK_THAT(late.out, StartsWith("not fixed: NODUP is violated in a longer run\n") && EndsWith(" until=2400ms\n"));
  CHECK(call(run + " --set until=2.4s").out == "not fixed: NODUP is violated\n");
  check_fixed(run + " --set network.links.0.duplication=0");
}

TEST_CASE("a violation that has only moved to other seeds is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "1s",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}], "network": {"duplication": "100%"},
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const std::string run = "run " + file + " --regression --quiet --set network.duplication=3%";
  check_fixed(run + " --nearby 1");
  const Ran rare = call(run);
  CHECK(rare.code == 1);
  REQUIRE_THAT(rare.out, Contains("not fixed: NODUP is violated in nearby run"));
  CHECK(call("run " + file + " --regression --quiet" + options_in(rare)).out == "not fixed: NODUP is violated\n");
}

TEST_CASE("a regression whose property is open only in the longer run is not called fixed") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 1, "protocol": "LogStateMachine", "until": "1s",
    "workload": [{"start": "500ms", "think": "100ms"}],
    "faults": [{"when": {"event": "request", "nth": 20}, "fault": "crash", "target": "all"}],
    "expect": {"verdict": "violated", "properties": {"RESP": "violated"}}})");
  const Ran open = call("run " + file + " --regression --quiet");
  CHECK(open.code == 3);
  CHECK_THAT(open.out, StartsWith("inconclusive: in a longer run, RESP is inconclusive (no progress)\n") &&
                           EndsWith(" until=1min\n"));
  const std::string text = std::regex_replace(read(file), std::regex(R"("faults".*)"), "");
  check_fixed("run " + folder.write("saved.json", text) + " --regression --quiet");
}

TEST_CASE("the longer run of a regression stops before it has too many faults") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "300ms",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "100ms"}],
    "faults": [{"at": "1ms", "fault": "pause", "target": 1, "for": "1ms", "every": "5ms"}],
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const Ran ran = call("run " + file + " --regression --quiet");
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("(up to 38.4 s)") && Contains(R"(a longer run cannot be loaded: found "5ms")"));
}

TEST_CASE("the longer run of a regression stops at its limit of events, and says where", "[no_sanitize]") {
  const Folder folder;
  const std::string file = folder.write("saved.json", R"({"processes": 2, "protocol": "DirectLink", "until": "20s",
    "workload": [{"request": "Send", "by": 0, "to": 1, "at": "1s"},
                 {"request": "Send", "by": 0, "to": 1, "start": "19999ms", "every": "1us"}],
    "expect": {"verdict": "violated", "properties": {"NODUP": "violated"}}})");
  const Ran ran = call("run " + file + " --regression --quiet --nearby 1");
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("(up to 20.5 s)") && Contains("a longer run has too many events"));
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
