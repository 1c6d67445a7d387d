// The exact probability that a randomized consensus has decided after some rounds.
#include "tests/explore/explored.hpp"

using namespace faultline;
using namespace faultline::testing;

TEST_CASE("two processes with different proposals decide when both coins agree") {
  const Scenario s = scenario("BenOr", 2,
                              "{'request': 'Propose', 'by': 0, 'fields': {'value': false}, 'at': 0},"
                              "{'request': 'Propose', 'by': 1, 'fields': {'value': true}, 'at': 0}");
  // Nobody sees a majority in the first round, so both toss a coin. If the coins agree, the next round decides.
  CHECK(chance_to_decide(s, 1) == 0.0);
  CHECK(chance_to_decide(s, 2) == 0.5);
  CHECK(chance_to_decide(s, 3) == 0.75);
  CHECK(chance_to_decide(s, 4) == 0.875);
}

TEST_CASE("processes with the same proposal decide in the first round") {
  CHECK(chance_to_decide(scenario("BenOr", 2, "{'request': 'Propose', 'fields': {'value': true}, 'at': 0}"), 1) == 1.0);
}

TEST_CASE("an algorithm without rounds has no such probability") {
  CHECK_THROWS_AS(chance_to_decide(scenario("BasicBroadcast", 2, one_broadcast), 1), std::invalid_argument);
}
