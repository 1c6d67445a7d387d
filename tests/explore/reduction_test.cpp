// States that make no difference are left out, and the result stays the same.
#include "tests/explore/explored.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

Exploration explored_with(const Scenario& s, FaultBudget faults, bool use_local_graph, bool use_symmetry) {
  ExploreOptions options;
  options.faults = faults;
  options.use_local_graph = use_local_graph;
  options.use_symmetry = use_symmetry;
  options.use_partial_order = false;
  return explore(s, options);
}

/// Explores the scenario with each reduction. All of them must agree with the search of all states.
void compare(const Scenario& s, FaultBudget faults, std::size_t symmetries) {
  INFO(s.protocol.algorithm << " with " << faults.crashes << " crashes");
  const Exploration all = explored_with(s, faults, false, false);
  for (const bool drop : {false, true})
    for (const bool symmetry : {false, true}) {
      INFO("idle messages " << drop << ", symmetry " << symmetry);
      const Exploration reduced = explored_with(s, faults, drop, symmetry);
      CHECK(reduced.is_complete() == all.is_complete());
      CHECK(reduced.violation.has_value() == all.violation.has_value());
      if (all.violation && reduced.violation) CHECK(reduced.violation->check == all.violation->check);
      CHECK(reduced.states <= all.states);
      if (symmetry) CHECK(reduced.symmetries == symmetries);
      if (symmetry && !drop && all.is_complete()) {
        CHECK(reduced.states < all.states);
        CHECK(reduced.states * (symmetries + 1) >= all.states);  // no class of symmetric states has more members
      }
    }
}

}  // namespace

TEST_CASE("idle messages and symmetry change no result of a correct broadcast") {
  compare(scenario("EagerReliableBroadcast", 3, one_broadcast), {}, 1);  // processes 1 and 2 are alike
  compare(scenario("EagerReliableBroadcast", 3, one_broadcast), {.crashes = 1}, 1);
  compare(scenario("EagerReliableBroadcast", 2, "{'request': 'Broadcast', 'at': 0}"), {.crashes = 1}, 1);
}

TEST_CASE("idle messages and symmetry hide no violation") {
  compare(scenario("NobodyRelays", 3, one_broadcast), {.crashes = 1}, 1);
  compare(scenario("BasicBroadcast", 3, one_broadcast, "'PerfectLink': 'DirectLink'"), {.duplicates = 1}, 1);
}

TEST_CASE("a leader cannot be exchanged with other processes") {
  const Exploration e = explored(scenario("TwoPhaseCommit", 3, "{'request': 'Propose', 'at': 0}"), {}, 100'000);
  CHECK(e.symmetries <= 1);  // processes 1 and 2 may be alike, and process 0 is the coordinator
}

TEST_CASE("the partial order and the local graph keep every history, and every end of a run", "[slow]") {
  const std::string write_and_read = "{'request': 'Write', 'by': 0, 'at': 0}, {'request': 'Read', 'by': 1, 'at': 0}";
  const std::string proposals = "{'request': 'Propose', 'at': 0}";
  const std::pair<Scenario, FaultBudget> systems[] = {
      {scenario("MajorityAckUniformReliableBroadcast", 3, one_broadcast), {.crashes = 1}},
      {scenario("MajorityVotingRegularRegister", 3, write_and_read), {.crashes = 1}},
      {scenario("HierarchicalConsensus", 3, proposals), {.crashes = 1}},
      {scenario("AuthenticatedEchoBroadcast", 3, one_broadcast), {}},
      {scenario("TwoPhaseCommit", 2, proposals), {.crashes = 1, .restarts = 1, .losses = 1, .duplicates = 1}}};
  for (const auto& [s, faults] : systems) {
    INFO(s.protocol.algorithm);
    ExploreOptions options;
    options.faults = faults;
    options.most_timers = 1;
    options.use_symmetry = options.use_local_graph = options.use_partial_order = false;
    const Exploration all = explore(s, options);
    check_sound(all);
    options.use_partial_order = true;
    for (const bool use_local_graph : {false, true}) {
      options.use_local_graph = use_local_graph;
      const Exploration reduced = explore(s, options);
      CHECK(reduced.judged == all.judged);  // each history is judged once, and once more if a run ends with it
    }
  }
}

TEST_CASE("the partial order and the local graph each leave out most orders of the echoes of four processes") {
  const Scenario s = scenario("AuthenticatedEchoBroadcast", 4, one_broadcast);
  ExploreOptions options;
  options.use_symmetry = options.use_local_graph = options.use_partial_order = false;
  const Exploration all = explore(s, options);
  for (const bool use_partial_order : {false, true}) {
    options.use_partial_order = use_partial_order;
    options.use_local_graph = !use_partial_order;
    const Exploration reduced = explore(s, options);
    CHECK(reduced.judged == all.judged);
    CHECK(2 * reduced.states < all.states);
  }
}
