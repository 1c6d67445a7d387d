// The plan builder and its random choices.
#include "faults/plan/plan.hpp"

#include <catch2/catch.hpp>

#include "faults/plan/recipe.hpp"
#include "faults/search/aimed_scenario.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;
using namespace std::chrono_literals;

TEST_CASE("a weighted choice follows its weights, and an impossible row passes its weight on") {
  patterns::Choices choices(Key(1, stream("test")));
  std::map<char, int> counts;
  for (int i = 0; i < 10'000; ++i) ++counts[choices.weighted<char>({{1, 'a'}, {0, 'b'}, {2, 'c', false}, {7, 'd'}})];
  CHECK(counts.size() == 2);
  CHECK(counts['a'] == Approx(1'000).margin(200));
  CHECK(counts['d'] == Approx(9'000).margin(200));
}

TEST_CASE("a plan keeps what patterns add inside the fault model and the deadline") {
  const Target node = std::vector{ProcessId{0}};
  const Fault given{Time{1s}, 1h, PauseFault{node}};
  Scenario s;
  s.faults = {given};
  patterns::Plan plan(s, Key(1, stream("test")));
  plan.model = {.lost = true, .only = {"crash", "partition", "slow"}};
  plan.deadline = Time{10s};
  plan.add({Time{2s}, 1s, CrashFault{node}});
  plan.add({Time{2s}, 1s, SlowFault{node, 1ms}});
  plan.add({Time{2s}, 1s, CutFault{node, patterns::everyone(), true}});
  plan.add({Time{2s}, 1h, PartitionFault{{node}}});
  plan.add({Time{2s}, 1h, PartitionFault{{node}}, FaultTrigger{.event = TriggerEvent::Leads, .delay = 1h}});
  plan.finish();
  REQUIRE(s.faults.size() == 3);
  CHECK(s.faults[0] == given);
  CHECK(s.faults[1].lasts == 8s);
  CHECK(latest_beginning(s.faults[2], Time{1h}) + *s.faults[2].lasts <= Time{10s});
}

TEST_CASE("can_insist predicts whether insisting changes the scenario") {
  test::our_algorithms();
  std::set<bool> results;
  for (const std::string_view name : {"Raft", "EagerReliableBroadcast"}) {
    const Algorithm* const algorithm = catalog().algorithm(name);
    Scenario single_request = random_scenario(*algorithm, 1);
    single_request.workload.resize(1);
    single_request.workload.front().at = Time{1ms};
    for (const FuzzTarget& target : {FuzzTarget{algorithm, {}}, FuzzTarget{nullptr, single_request}}) {
      Recipe recipe{.seed = 1, .changes = {}, .aimed = AimedRecipe{}};
      const Scenario before = target.make(recipe);
      recipe.aimed->insists = true;
      CHECK(can_insist(target, before) == (target.make(recipe) != before));
      results.insert(can_insist(target, before));
    }
  }
  CHECK(results.size() == 2);
}
