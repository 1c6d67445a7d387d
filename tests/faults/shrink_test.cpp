// Tests of shrinking. The result is a smaller scenario that fails in the same way.
#include "faults/shrinking/shrink.hpp"
#include "check/check.hpp"
#include "faults/search/campaign.hpp"
#include "faults/shrinking/driver.hpp"
#include "faults/target.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;
using namespace faultline::test;
using namespace std::chrono_literals;

TEST_CASE("times are rounded to few digits") {
  CHECK(rounded(123456us, 1) == 100ms);
  CHECK(rounded(123456us, 2) == 120ms);
  CHECK(rounded(1999us, 1) == 2ms);
  CHECK(rounded(-1999us, 1) == -2ms);
  CHECK(rounded(7ns, 1) == 7ns);
  CHECK(rounded(0ns, 1) == 0ns);
}

TEST_CASE("a process that goes takes what was about it alone, and the others move up") {
  our_algorithms();
  Scenario s;
  s.protocol.algorithm = "BasicBroadcast";
  s.processes.count = 4;
  s.processes.groups = {{"rack", {ProcessId{1}}}, {"pair", {ProcessId{0}, ProcessId{3}}}};
  s.workload.resize(3);
  s.workload[0].by = {ProcessId{1}}, s.workload[1].by = {ProcessId{3}};
  s.faults = {{Time{1ms}, {}, CrashFault{std::vector{ProcessId{1}}}},
              {Time{2ms}, {}, CutFault{std::vector{ProcessId{0}, ProcessId{1}}, std::vector{ProcessId{3}}, false}},
              {Time{3ms}, {}, PartitionFault{{std::vector{ProcessId{1}}, std::vector{ProcessId{2}}}}},
              {Time{4ms}, {}, MajorityRingFault{}}};
  const Scenario t = without_process(s, ProcessId{1});
  CHECK(t.processes.count == 3);
  CHECK(t.processes.groups == std::map<std::string, std::vector<ProcessId>>{{"pair", {ProcessId{0}, ProcessId{2}}}});
  REQUIRE(t.workload.size() == 2);
  CHECK(t.workload[0].by == std::vector{ProcessId{2}});
  CHECK(t.workload[1].by.empty());
  REQUIRE(t.faults.size() == 3);
  CHECK(t.faults[0].what ==
        decltype(Fault::what)(CutFault{std::vector{ProcessId{0}}, std::vector{ProcessId{2}}, false}));
  CHECK(t.faults[1].what == decltype(Fault::what)(PartitionFault{{std::vector{ProcessId{1}}}}));
}

TEST_CASE("a remote client or a member goes, and the others are what they were") {
  our_algorithms();
  Scenario s;
  s.protocol.algorithm = "LogStateMachine";
  s.processes.count = 5;
  s.processes.clients = 2;
  const Scenario without_client = without_process(s, ProcessId{3}), without_member = without_process(s, ProcessId{2});
  CHECK(without_client.processes.count == 4);
  CHECK(without_client.processes.clients == 1);
  CHECK(without_member.processes.count == 4);
  CHECK(without_member.processes.clients == 2);
}

TEST_CASE("the members that a parameter or a command names move up like all others") {
  our_algorithms();
  Scenario s;
  s.processes.count = 4;
  s.protocol.algorithm = "LogStateMachine";
  s.protocol.parameters = {{"Raft.members", "[0,1,3]"}, {"LogStateMachine.patience", "3"}};
  const auto ask = [&](const char* command) { s.workload.emplace_back().fields = {{"command", command}}; };
  ask(R"({"ChangeMembers":{"members":[1,2,3]}})");
  ask(R"({"ChangeMembers":{"members":[1]}})");
  ask(R"({"TransferLeadership":{"to":1}})");
  ask(R"({"TransferLeadership":{"to":2}})");
  const Scenario t = without_process(s, ProcessId{1});
  CHECK(t.protocol.parameters ==
        std::map<std::string, std::string>{{"Raft.members", "[0,2]"}, {"LogStateMachine.patience", "3"}});
  REQUIRE(t.workload.size() == 2);
  CHECK(t.workload[0].fields.at("command") == R"({"ChangeMembers":{"members":[1,2]}})");
  CHECK(t.workload[1].fields.at("command") == R"({"TransferLeadership":{"to":1}})");
}

TEST_CASE("a run that is only short has no failure of liveness, and so none that it could be shrunk to") {
  our_algorithms();
  know_checkers();
  Scenario s;
  s.processes.count = 2;
  s.protocol.algorithm = "LogStateMachine";
  s.workload.emplace_back().by = {ProcessId{0}};
  s.workload.back().at = Time{};
  s.until = Time{300ms};
  for (s.seed = 1; s.seed <= 500; ++s.seed) CHECK(try_scenario(s).failures.empty());
}

TEST_CASE("a workload spelled out is the same run") {
  our_algorithms();
  know_checkers();
  for (const char* name : {"EagerReliableBroadcast", "TwoPhaseCommit", "DirectLink", "FloodingConsensus"}) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      Scenario s = random_scenario(*catalog().algorithm(name), seed);
      const auto before = try_scenario(s);
      s.workload = spelled_out(s);
      const auto after = try_scenario(s);
      INFO(to_json(s));
      CHECK(after.counts.requests == before.counts.requests);
      CHECK(after.counts.events == before.counts.events);
    }
  }
}

TEST_CASE("losses by chance become lines that lose the same messages, and nothing else is named") {
  our_algorithms();
  know_checkers();
  Scenario s = random_scenario(*catalog().algorithm("EagerReliableBroadcast"), 1);
  s.faults.clear();
  s.network.base.loss = 0.2;
  s.faults.push_back({Time{}, {}, DropFault{std::vector{ProcessId{0}}, std::vector{ProcessId{1}}, {}, 1, 2}});
  const auto before = try_scenario(s);
  REQUIRE(before.counts.lost > 2);
  const Scenario named = with_losses_named(s);
  CHECK_FALSE(named.network.base.loss);
  CHECK(named.faults.size() == before.counts.lost);
  CHECK(try_scenario(named).counts.lost == before.counts.lost);
  CHECK(with_losses_named(named) == named);
}

TEST_CASE("what is shrunk fails in the same way, with a tenth of the events", "[slow]") {
  our_algorithms();
  know_checkers();
  FuzzTarget target;
  target.algorithm = catalog().algorithm("FloodingConsensus"), target.outside = true;
  for (std::uint64_t seed : {1u, 1000u, 2000u}) {
    const FuzzReport report = fuzz(target, {.seed = seed, .runs = 1000, .properties = {"CAGR"}});
    REQUIRE(report.bugs.size() == 1);
    const Bug& bug = report.bugs.front();
    const Scenario found = target.make(bug.recipe);
    const Shrunk shrunk = shrink(found, bug.failure);
    INFO(to_json(shrunk.scenario));
    CHECK(shrunk.finished);
    CHECK(shrunk.failure.is_like(bug.failure));
    CHECK(shrunk.scenario.faults.size() <= 2);
    CHECK(shrunk.scenario.processes.count <= 3);
    CHECK(shrunk.events_after * 10 <= shrunk.events_before);
    CHECK(shrunk.scenario.expect == Expect{Verdict::Violated, {{"CAGR", Verdict::Violated}}});
    const Trial again = try_scenario(shrunk.scenario);
    CHECK(std::ranges::any_of(again.failures, [&](const Failure& f) { return f.is_like(bug.failure); }));
    CHECK(shrink(found, bug.failure).scenario == shrunk.scenario);
  }
}

TEST_CASE("shrinking ends after the given number of trials, and the failure stays") {
  our_algorithms();
  know_checkers();
  FuzzTarget target;
  target.algorithm = catalog().algorithm("FloodingConsensus");
  target.outside = true;
  const FuzzReport report = fuzz(target, {.properties = {"CAGR"}});
  REQUIRE(report.bugs.size() == 1);
  const Bug& bug = report.bugs.front();
  const Shrunk shrunk = shrink(target.make(bug.recipe), bug.failure, {.most_trials = 10});
  CHECK(shrunk.trials == 10);
  CHECK_FALSE(shrunk.finished);
  CHECK(shrunk.failure.is_like(bug.failure));
}

TEST_CASE("shrinking never makes a run larger, wherever it stops", "[slow]") {
  our_algorithms();
  know_checkers();
  FuzzTarget target;
  target.algorithm = catalog().algorithm(GENERATE("FloodingConsensus", "LazyReliableBroadcast", "TwoPhaseCommit"));
  target.outside = true;
  const FuzzReport report = fuzz(target, {.seed = GENERATE(1u, 1000u, 2000u)});
  REQUIRE(report.bugs.size() == 1);
  const Bug& bug = report.bugs.front();
  Scenario given = target.make(bug.recipe);
  for (const std::uint64_t trials : {15, 50, 150}) {  // each result leaves less room for the next
    INFO(to_json(given));
    const std::uint64_t events = try_scenario(given).counts.events;
    const auto check_size = [&](const Scenario& kept, std::uint64_t) {
      CHECK(try_scenario(kept).counts.events <= events);
      CHECK(kept.until <= given.until);
      CHECK(kept.processes.count <= given.processes.count);
    };
    given = shrink(given, bug.failure, {.progress = check_size, .most_trials = trials}).scenario;
  }
}

TEST_CASE("the driver rejects a larger run that has the same failure, and does not run it twice") {
  our_algorithms();
  know_checkers();
  FuzzTarget target;
  target.algorithm = catalog().algorithm("FloodingConsensus");
  target.outside = true;
  const Bug bug = fuzz(target, {.properties = {"CAGR"}}).bugs.at(0);
  const Scenario small = shrink(target.make(bug.recipe), bug.failure, {.most_trials = 20}).scenario;
  Scenario longer = small;
  longer.until += 1s;
  REQUIRE_FALSE(try_scenario(longer, {.properties = {"CAGR"}}).failures.empty());
  ShrinkDriver driver(describe_target(small), small, bug.failure, {});
  REQUIRE(driver.confirm());
  for (int i = 0; i < 2; ++i) CHECK_FALSE(driver.attempt([&](Scenario& s) { s = longer; }));
  CHECK(driver.result().trials == 2);
}

TEST_CASE("two failures are the same bug if their codes are, whatever their sentences say") {
  const Failure one{"A.b[]", "CAGR", "different-decisions", "process 1 decided 2"};
  CHECK(one.is_like({"A.b[]", "CAGR", "different-decisions", "another sentence"}));
  CHECK_FALSE(one.is_like({"A.b[]", "CAGR", "decided-twice", one.text}));
  CHECK_FALSE(one.is_like({"A.c[]", "CAGR", one.code, one.text}));
  CHECK_FALSE(one.is_like({"A.b[]", "CINT", one.code, one.text}));
}

TEST_CASE("a scenario that does not fail cannot be shrunk") {
  our_algorithms();
  know_checkers();
  const Scenario s = random_scenario(*catalog().algorithm("BasicBroadcast"), 1);
  CHECK_THROWS_AS(shrink(s, Failure{"", "NODUP", "delivered-too-often"}), std::invalid_argument);
}
