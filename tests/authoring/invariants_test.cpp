#include <catch2/catch.hpp>
#include <faultline/testing.hpp>

#include "explore/explore.hpp"
#include "sim/fault/fault.hpp"
#include "tests/authoring/election.hpp"

namespace mine {
namespace {
using Catch::Contains;
constexpr ProcessId p0{0}, p1{1}, p2{2};

TEST_CASE("an invariant with history names the step that broke it, and shows its values") {
  Scenario scenario = two_candidates({forgets_vote});
  if (GENERATE(false, true)) scenario.schedule.processes.resize(3);  // one simulator per process, as in a replay
  const SimulationResult run = simulate_scenario(scenario);
  CHECK(run.verdict == Verdict::Violated);
  CHECK(run.finding("ALWAYS").mark == "one winner");
  CHECK_THAT(run.explanation,
             Contains("always \"one winner\" is false after a step of process 2 at 102ms: process 0 and "
                      "process 2 won with [1,2]"));
  CHECK(run.state<Election>(p2).has_won);
  CHECK(run.is_up == std::vector{false, true, true});
  CHECK_THROWS_WITH(run.state<Election>(ProcessId{7}), "the run has no process 7");
}

TEST_CASE("invariants see the disk of a crashed process, and change no digest") {
  const SimulationResult run =
      simulate_scenario(two_candidates({R"(faults=[{"at": "10ms", "fault": "crash", "target": [1, 2]}])"}));
  CHECK(run.state<Election>(p0).has_won);
  CHECK(run.verdict == Verdict::Ok);
  CHECK(run.finding("ALWAYS").judged > 0);

  const SimulationResult unchecked = simulate_scenario(two_candidates({forgets_vote, "protocol.invariants=false"}));
  CHECK(unchecked.verdict == Verdict::Inconclusive);
  CHECK_THROWS_WITH(unchecked.finding("ALWAYS"), "the run has no property ALWAYS");
  CHECK(unchecked.digest == simulate_scenario(two_candidates({forgets_vote})).digest);
}

TEST_CASE("a step that a crash interrupts never counts") {
  const std::string crash = GENERATE(
      R"({"at": 0, "fault": "slow", "target": 0, "step": "10ms"}, {"at": "35ms", "fault": "crash", "target": 0})",
      R"({"when": {"event": "receives", "process": 0, "type": "Grant"}, "fault": "crash", "target": [0, 2]})");
  // A slow process 0 has handled its second vote by then, but has not released the result.
  const std::string faults = R"(faults=[{"at": 0, "fault": "cut", "from": 0, "to": 2},
      {"at": "42ms", "fault": "crash", "target": 1, "for": "1ms"}, )" +
                             crash + R"(,
      {"at": "60ms", "fault": "restart", "target": 2}])";
  const SimulationResult run = simulate_scenario(two_candidates({forgets_vote, faults}));
  CHECK(run.state<Election>(p0).has_won);
  CHECK(run.state<Election>(p2).has_won);
  CHECK(run.finding("ALWAYS").verdict == Verdict::Ok);
}

TEST_CASE("a campaign finds and shrinks a violated invariant") {
  const CampaignResult result = fuzz_scenario(two_candidates({forgets_vote, "faults=[]", "about=no faults"}));
  CHECK(result.property == "ALWAYS");
  REQUIRE(result.shrunk);
  CHECK(result.shrunk->about.empty());
  CHECK(result.shrunk->faults.size() <= 3);
  CHECK(simulate_scenario(*result.shrunk).verdict == Verdict::Violated);
}

TEST_CASE("explore checks invariants, with their history") {
  const auto explore_with = [](const std::string& setting) {
    ExploreOptions options;
    options.faults = {.crashes = 1, .restarts = 1};
    options.threads = GENERATE(1U, 2U);
    return explore(two_candidates({setting, "faults=[]"}), options);
  };
  const Exploration wrong = explore_with(forgets_vote);
  REQUIRE(wrong.violation);
  CHECK(wrong.violation->mark == "one winner");
  CHECK(wrong.is_confirmed);
  CHECK_THAT(wrong.violation->text, Contains("won with"));
  CHECK(explore_with("seed=1").verdict_on("ALWAYS") == "ok");
}

TEST_CASE("a World checks invariants, and shows typed states") {
  know<Election>();
  World world(3, Choice{"mine::Election", {}, {{"mine::Election.stores_vote", "false"}}});
  world.request(p0, Candidacy::Stand{});
  world.lose(p0, p2);
  world.run();
  CHECK(world.state<Election>(p0).voters == std::set{p0, p1});
  world.crash(p0);
  world.crash(p1);
  world.restart(p1);
  world.request(p2, Candidacy::Stand{});
  CHECK_THROWS_WITH(world.run(), Contains("\"one winner\" is false after step") && Contains("process 0 and process 2"));
}

TEST_CASE("a campaign takes a buggify branch, and shrinking keeps only that fault") {
  const CampaignResult result = fuzz_scenario(two_candidates({"faults=[]"}));
  REQUIRE(result.shrunk);
  REQUIRE(result.shrunk->faults.size() == 1);
  CHECK(std::get<BuggifyFault>(result.shrunk->faults[0].what).branch == "vote again");
}

TEST_CASE("a buggify fault applies only to its branch, its target and its time") {
  const auto verdict_with = [](const std::string& fields) {
    return simulate_scenario(two_candidates({R"(faults=[{"at": 0, "fault": "buggify", )" + fields + "}]"})).verdict;
  };
  CHECK(verdict_with(R"("branch": "vote again", "target": [1, 2])") == Verdict::Violated);
  CHECK(verdict_with(R"("branch": "vote again", "target": [1, 2], "for": "50ms")") == Verdict::Inconclusive);
  CHECK(verdict_with(R"("branch": "vote again", "target": 2)") == Verdict::Ok);
  CHECK_THROWS_WITH(verdict_with(R"("branch": "vote agin", "target": [1, 2])"),
                    Contains("did you mean \"vote again\""));
  Scenario another = two_candidates({"faults=[]"});
  another.faults.push_back({{}, {}, BuggifyFault{std::vector{p1, p2}, "another"}});
  CHECK(simulate_scenario(another).verdict == Verdict::Inconclusive);
}

TEST_CASE("Raft's invariants run on request") {
  const std::string file = "scenarios/raft_partition.json";
  CHECK_THROWS(simulate_scenario(load_scenario_file(file)).finding("ALWAYS"));
  const SimulationResult run = simulate_scenario(load_scenario_file(file, {"protocol.invariants=true", "until=3s"}));
  CHECK(run.finding("ALWAYS").verdict == Verdict::Ok);
}

TEST_CASE("the API names the place of bad input") {
  CHECK_THROWS_WITH(load_scenario_text(R"({"processes": 3, "protocol": "Raftt", "until": "1s"})"),
                    Contains("scenario:1:") && Contains("Raftt"));
  CHECK_THROWS_WITH(fuzz_algorithm("Raftt"), Contains("no algorithm is called Raftt"));
  const CampaignResult result = fuzz_algorithm("EagerReliableBroadcast", {.runs = 20});
  CHECK(result.verdict == Verdict::Ok);
  CHECK(result.runs == 20);
}

}  // namespace
}  // namespace mine
