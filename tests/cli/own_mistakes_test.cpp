// A user's program whose handlers crash, or whose lists of messages lack a type.
#include <fcntl.h>

#include <catch2/catch.hpp>
#include <iostream>

#include "check/check.hpp"
#include "faults/workers/rehearsal.hpp"
#include "faults/workers/trial.hpp"
#include "protocols/catalog.hpp"
#include "run/console/program.hpp"
#include "run/console/standby.hpp"
#include "run/load/load.hpp"
#include "sim/recording/recording.hpp"
#include "tests/cli/clumsy_broadcast.hpp"
#include "tests/cli/command.hpp"
#include "tests/cli/own_process.hpp"

namespace faultline {

struct Gong {
  struct Strike {};
  using Requests = types<Strike>;
  using Indications = types<>;
  static constexpr std::string_view source = "these tests", summary = "Its checker throws.";
  static constexpr std::span<const Property> properties{};
};

struct MuffledGong {
  using Port = Gong;
  static constexpr About about = ClumsyBroadcast::about;
  void on(Context&, const Gong::Strike&) {}
};

struct ThrowingGongChecker : Checker {
  explicit ThrowingGongChecker(std::uint32_t /*processes*/) {}
  void see(const Observation& /*event*/) override { throw std::out_of_range("no such strike"); }
  Tally finish(const RunFacts& /*run*/) override { return {}; }
};

/// Its checker has the mistake that a test sets.
struct CrackedGong {
  using Port = Gong;
  static constexpr About about = ClumsyBroadcast::about;
  static constexpr Property properties[] = {{"G1", "RINGS", PropertyKind::Safety, "It rings."}};
  void on(Context&, const Gong::Strike&) {}
};

struct CrackedGongChecker : Checker {
  static inline void (*mistake)() = nullptr;
  static inline bool is_in_constructor = false;
  explicit CrackedGongChecker(std::uint32_t /*processes*/) {
    if (is_in_constructor) mistake();
  }
  void see(const Observation& /*event*/) override {}
  Tally finish(const RunFacts& /*run*/) override {
    mistake();
    return {};
  }
};

}  // namespace faultline

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;

Ran in_own_process(const std::function<int()>& work) {
  return in_fork([&] {
    know<ClumsyBroadcast, MuffledGong, CrackedGong>();
    know_checker<CrackedGong, CrackedGongChecker>();
    know_checker<Gong, ThrowingGongChecker>();
    return work();
  });
}

Ran call_clumsy(const std::vector<std::string>& words) {
  return in_own_process([&] { return main_with("clumsy", words); });
}

}  // namespace

TEST_CASE("a crash in a handler names the process, the time and the event") {
  const auto [place, text] = GENERATE(table<std::string, std::string>(
      {{"start", "at 0s: the handler of ClumsyBroadcast for its start"},
       {"request", "at 20ms: the handler of ClumsyBroadcast for Broadcast{"},
       {"link", "at 12ms: the handler of ClumsyBroadcast for Deliver{"},
       {"direct", "at 12ms: the handler of ClumsyBroadcast for the message Direct{\"number\":7} from"},
       {"timer", "at 50ms: the handler of ClumsyBroadcast for the timer Tick{}"}}));
  const Folder folder;
  const Ran ran = call_clumsy({"run", folder.write("s.json", clumsy_scenario("segfault", place)), "--quiet"});
  CHECK(ran.code == 1);
  CHECK(ran.out == "violated: FAILURE\n");
  CHECK_THAT(ran.err, Contains("process 1 " + text) && Contains("crashed: ended by the signal Segmentation fault"));
}

TEST_CASE("a handler that ends the program is reported as a crash, however it does that") {
  const auto [mistake, how] =
      GENERATE(table<std::string, std::string>({{"_exit", "the process exited with code 0"},
                                                {"_Exit", "the process exited with code 0"},
                                                {"quick_exit", "the process exited with code 0"},
                                                {"kill", "ended by the signal Killed"},
                                                {"raise", "ended by the signal Killed"}}));
  CAPTURE(mistake);
  const Folder folder;
  const std::string file = folder.write("s.json", clumsy_scenario(mistake, "start"));
  const auto names_it = Contains("the handler of ClumsyBroadcast for its start crashed: " + how);
  const Ran ran = call_clumsy({"run", file, "scenarios/first.json", "--junit", folder / "j.xml"});
  CHECK(ran.code == 1);
  CHECK_THAT(ran.err, Contains("process 1 at 0s") && names_it);
  CHECK_THAT(read(folder / "j.xml"), Contains(R"(tests="2" failures="1" errors="0")"));
  CHECK(call_clumsy({"run", file, "--seeds", "1..8", "--jobs", "8"}).code == 1);
  CHECK(call_clumsy({"report", file, "--out", folder / "s.html"}).code == 1);
  const Ran search = call_clumsy({"explore", file});
  CHECK(search.code == 3);
  CHECK_THAT(search.err, names_it);
}

TEST_CASE("a command that is ended without a standby does not succeed") {
  const auto end = GENERATE(as<void (*)(int)>{}, std::exit, std::quick_exit, std::_Exit, _exit);
  const Ran ran = in_own_process([&] {
    const WatchedCommand watched;
    end(0);
    return 0;
  });
  CHECK(ran.code == 4);
  CHECK_THAT(ran.err, Contains("exited the program before the command finished"));
}

TEST_CASE("a checker that fails while a scenario is loaded is named, and the other files go on") {
  const auto [mistake, text] =
      GENERATE(table<void (*)(), std::string>({{+[] { std::raise(SIGSEGV); }, "ended by the signal Segmentation fault"},
                                               {+[] { _exit(0); }, "the process exited with code 0"},
                                               {+[] { throw std::out_of_range("no such crack"); }, "no such crack"}}));
  CrackedGongChecker::mistake = mistake;
  CrackedGongChecker::is_in_constructor = GENERATE(false, true);
  const Folder folder;
  const std::string file = folder.write("s.json", R"({"processes": 1, "protocol": "CrackedGong", "until": "1s"})");
  const std::string again = folder.write("again.json", read(file)), good = "scenarios/first.json";
  const auto call = [&, &how = text](const std::vector<std::string>& words) {
    const Ran ran = call_clumsy(words);
    CAPTURE(words);
    CHECK(ran.code == 4);
    CHECK_THAT(ran.err, Contains("the checker of CrackedGong") && Contains(how) && !Contains("Please report"));
    return ran.out;
  };
  CHECK_THAT(call({"run", file, good, again, "--junit", folder / "j.xml"}), Contains("1 as expected, 2 crashed"));
  CHECK_THAT(read(folder / "j.xml"), Contains(R"(tests="3" failures="0" errors="2")") && Contains(text));
  call({"run", file, "--junit", folder / "one.xml"});
  CHECK_THAT(read(folder / "one.xml"), Contains(text));
  CHECK_THAT(call({"report", file, good, "--out", folder / "s.html"}), Contains("s.html in a browser"));
  CHECK_THAT(call({"check", file, good}), Contains("first.json: ok"));
  call({"explore", file});
  call({"fuzz", file, "--runs", "1", "--out", folder / "", "--junit", folder / "fuzz.xml"});
  CHECK_THAT(read(folder / "fuzz.xml"), Contains(R"(errors="1")") && Contains(text));
}

TEST_CASE("the files after a crash still run, and JUnit and the page have each of them") {
  const Folder folder, results;
  for (const std::string mistake : {"assert", "exit", "none", "segfault"})
    folder.write(mistake + ".json", clumsy_scenario(mistake));
  const Ran ran = call_clumsy({"run", folder / "", "--junit", results / "j.xml"});
  CHECK(ran.code == 1);
  CHECK_THAT(ran.out, Contains("4 scenarios: 1 as expected, 3 not as expected"));
  CHECK_THAT(read(results / "j.xml"), Contains(R"(tests="4" failures="3" errors="0")") && Contains("is_sane") &&
                                          Contains("exited with code 0") && Contains("Segmentation fault"));
  CHECK(call_clumsy({"report", folder / "", "--out", results / "all.html"}).code == 1);
  CHECK_THAT(read(results / "all.html"), Contains("</html>"));
}

TEST_CASE("a run that crashes has its events up to the crash, and has each of them once") {
  const Folder folder;
  const std::string file = folder.write("s.json", clumsy_scenario("assert", "timer"));
  const Ran ran = call_clumsy({"run", file, "--trace", folder / "t", "--log", "info", "--verify"});
  CHECK(ran.code == 1);
  CHECK_THAT(ran.out, Contains("2 requests, 4 indications") && Contains("because a handler failed"));
  CHECK(ran.out.find("2 processes of ClumsyBroadcast") == ran.out.rfind("2 processes of ClumsyBroadcast"));
  CHECK_THAT(call_clumsy({"export", folder / "t", "--format", "jsonl"}).out, Contains("is_sane"));
  CHECK(call_clumsy({"report", folder / "t", "--out", folder / "t.html"}).code == 1);

  const Ran seeds = call_clumsy({"run", file, "--seeds", "1..3", "--jobs", "2"});
  CHECK(seeds.code == 1);
  CHECK_THAT(seeds.out, Contains("FAILURE") && Contains("--seed 1"));
}

TEST_CASE("a crash that fuzz finds has its story, and fails as a regression until the bug is gone") {
  const Folder folder;
  const std::string file = folder.write("s.json", clumsy_scenario("segfault")), saved = folder / "s-CRASH.json";
  const Ran found = call_clumsy({"fuzz", file, "--runs", "20", "--jobs", "1", "--out", folder / ""});
  CHECK(found.code == 1);
  CHECK_THAT(found.out, !Contains(" 0 of 0 events"));
  CHECK_THAT(read(saved),
             Contains("receives a request: Broadcast") && Contains("process 1 fails: the handler of Clumsy"));
  CHECK(call_clumsy({"run", saved}).code == 0);
  CHECK(call_clumsy({"run", saved, "--set", "protocol.parameters.ClumsyBroadcast.mistake=assert"}).code == 1);

  const Ran red = call_clumsy({"run", saved, "--regression", "--quiet"});
  CHECK(red.code == 1);
  CHECK(red.out == "not fixed: FAILURE is violated\n");
  const Ran green = call_clumsy(
      {"run", saved, "--regression", "--quiet", "--set", "protocol.parameters.ClumsyBroadcast.mistake=none"});
  CHECK(green.code == 0);
  CHECK_THAT(green.out, Catch::StartsWith("fixed: nothing is violated in "));
}

TEST_CASE("a sweep and a search name the handler that crashes") {
  const Folder folder;
  const std::string file = folder.write("s.json", clumsy_scenario("segfault", "timer"));
  const Ran sweep = call_clumsy({"sweep", file, "--seeds", "1..2", "--jobs", "1", "--vary", "network.latency=2ms,3ms"});
  CHECK(sweep.code == 1);
  CHECK_THAT(sweep.err,
             Contains("with 2ms and seed 1, process 1 at 50ms: the handler of ClumsyBroadcast for the timer"));
  const Ran search = call_clumsy({"explore", folder.write("start.json", clumsy_scenario("segfault", "start"))});
  CHECK(search.code == 3);
  CHECK_THAT(search.err, Contains("process 1: the handler of ClumsyBroadcast for its start crashed"));
}

TEST_CASE("each command that replays the recording of a rank that has crashed names the handler") {
  const Folder folder;
  const std::string recordings = folder / "r";
  std::filesystem::create_directory(recordings);
  for (std::uint32_t rank = 0; rank < 2; ++rank) {
    const std::string name = "/rank-" + std::to_string(rank) + ".recording";
    Recording kept = read_recording("tests/compatibility/a9898f9/recording" + name);
    REQUIRE_FALSE(kept.problem);
    kept.head.scenario = clumsy_scenario("segfault", "start");
    Batch start;
    start.digest = std::get<Batch>(kept.entries.front()).digest;
    RecordingWriter(recordings + name, kept.head).add(start);
  }
  const auto names_handler = Contains("the handler of ClumsyBroadcast for its start crashed");
  const Ran replay = call_clumsy({"replay", recordings});
  CHECK(replay.code == 1);
  CHECK_THAT(replay.err, names_handler);
  CHECK(replay.out.find("2 processes of ClumsyBroadcast") == replay.out.rfind("2 processes of ClumsyBroadcast"));
  CHECK_THAT(call_clumsy({"report", recordings, "--out", folder / "r.html"}).err, names_handler);
  CHECK_THAT(call_clumsy({"export", recordings, "--format", "jsonl"}).out, names_handler);
  CHECK(call_clumsy({"diff", recordings, recordings}).code == 0);
}

TEST_CASE("an exception of a checker names its port and the event, and the other files still run") {
  const Folder folder;
  const std::string file = folder.write(
      "s.json", R"({"processes": 1, "protocol": "MuffledGong", "workload": [{"at": "10ms"}], "until": "1s"})");
  const Ran ran = call_clumsy({"run", file, "scenarios/first.json", "--junit", folder / "j.xml"});
  CHECK(ran.code == 4);
  CHECK_THAT(ran.err, Contains("the checker of Gong has thrown an exception for Gong::Strike") &&
                          Contains("of process 0 at 10ms: no such strike") && !Contains("Please report"));
  CHECK_THAT(read(folder / "j.xml"), Contains(R"(tests="2")"));
}

TEST_CASE("a rehearsal finds the handler that does not end") {
  const Ran ran = in_own_process([] {
    know_protocols();
    const auto read = load_text(clumsy_scenario("hang", "start"), "s.json");
    const Scenario& scenario = std::get<Loaded>(read).scenario;
    const Rehearsal rehearsal([&] { try_scenario(scenario); }, {.limits = {.time = std::chrono::milliseconds(200)}});
    for (const Failure& failure : try_scenario(scenario).failures) std::cout << failure.text << '\n';
    return 0;
  });
  CHECK_THAT(ran.out, Contains("process 1 at 0s: the handler of ClumsyBroadcast for its start") &&
                          Contains("it did not end within 200ms"));
}

TEST_CASE("a type that is missing from Messages or Timers ends the run, and the report has the line to write") {
  const auto [mistake, line] = GENERATE(
      table<std::string, std::string>({{"unlisted over a link", "using Messages = types<Data, Direct, Unlisted>;"},
                                       {"unlisted message", "using Messages = types<Data, Direct, Unlisted>;"},
                                       {"unlisted timer", "using Timers = types<Tick, Unlisted>;"}}));
  const Folder folder;
  const Ran ran = call_clumsy({"run", folder.write("s.json", clumsy_scenario(mistake)), "--quiet"});
  CHECK(ran.code == 1);
  CHECK_THAT(ran.err, Contains("ClumsyBroadcast::Unlisted is missing from the") && Contains(line));
}

}  // namespace faultline::command
