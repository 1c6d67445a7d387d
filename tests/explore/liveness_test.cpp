// Runs that never end, and schedules that prevent something for ever.
#include "check/judge/judged_run.hpp"
#include "protocols/consensus/ports.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/explore/explored.hpp"

using namespace faultline;
using namespace faultline::testing;

TEST_CASE("a message that goes round for ever, and is never delivered, is a violation with a cycle") {
  const Exploration e = explored(scenario("NobodyStops", 3, one_broadcast), {});
  REQUIRE(e.violation);
  CHECK(e.violation->kind == PropertyKind::Liveness);
  REQUIRE(e.repeats_from);
  CHECK(e.events.size() - *e.repeats_from == 3);  // once around
  REQUIRE(e.scenario);
  CHECK(e.scenario->schedule.events.size() >= 30);  // ten times
}

TEST_CASE("a timer that fires for ever violates nothing if everything was delivered") {
  const Exploration e = explored(scenario("EagerReliableBroadcast", 2, one_broadcast), {});
  check_sound(e);
  CHECK(e.endless_runs == EndlessRuns::Judged);
}

TEST_CASE("an adversary keeps Ben-Or's consensus undecided for ever if its coin always says 0") {
  const std::string proposals =
      "{'request': 'Propose', 'by': 0, 'fields': {'value': false}, 'at': 0},"
      "{'request': 'Propose', 'by': [1, 2], 'fields': {'value': true}, 'at': 0}";
  const Scenario s = scenario("BenOr", 3, proposals);
  const auto found = prevent(s, "PTERM", false);
  REQUIRE(found);
  REQUIRE(found->returned);
  CHECK(found->returned->growth >= 1);
  // Nobody has decided at the end of the schedule. Then the run goes on as usual, and everybody decides.
  const JudgedRun run = judged_run(found->scenario, deploy(found->scenario));
  CHECK(run.failure.empty());
  for (const ExploredEvent& e : found->events)
    CHECK(std::ranges::none_of(e.indications, &Payload::is<RandomizedBinaryConsensus::Decide>));
}

TEST_CASE("the adversary finds nothing against a broadcast, and refuses a property of safety") {
  CHECK_THROWS_WITH(prevent(scenario("EagerReliableBroadcast", 3, one_broadcast), "NODUP", true),
                    Catch::Contains("not a liveness property"));
  CHECK_FALSE(prevent(scenario("EagerReliableBroadcast", 3, one_broadcast), "VALSELF", true));
}

TEST_CASE("a run is not fair if a timer never fires, even if it has to wait for messages again and again") {
  const Exploration e = explored(scenario("ExcludeOnTimeout", 3, ""), {.crashes = 1});
  check_sound(e);
  CHECK(e.endless_runs == EndlessRuns::Judged);
}
