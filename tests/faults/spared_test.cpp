// No random crash hits a process that the model spares.
#include "faults/plan/spared.hpp"

#include <catch2/catch.hpp>

#include "check/check.hpp"
#include "faults/search/campaign.hpp"
#include "faults/shrinking/shrink.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/read.hpp"

using namespace faultline;

namespace {

Scenario raft_with_faults(const std::string& faults) {
  know_protocols();
  know_checkers();
  const std::string begin = R"({"processes": 3, "protocol": "Raft", "until": "1s", "faults": [)";
  return std::get<Scenario>(read_scenario(begin + faults + "]}", "spared.json"));
}

class CrashesByProcess final : public Sink {
 public:
  void add(const Record& r) override {
    if (r.kind == Kind::Crash) ++counts[index(r.process)];
  }
  std::map<std::uint32_t, int> counts;
};

}  // namespace

TEST_CASE("the runs of each strategy crash all processes but the spared one") {
  const FuzzTarget target{.scenario = raft_with_faults(""),
                          .custom = CustomModel{.crashes = 1, .restarts = true, .spared = {ProcessId{0}}}};
  Recipe recipe;
  SECTION("swarm") {}
  SECTION("pct") { recipe.priorities = true; }
  SECTION("guided") { recipe.changes = {1, 2}; }
  SECTION("aimed") {
    const std::vector<EventClass> events{{TriggerEvent::Stores, 0}, {TriggerEvent::Receives, 0}};
    recipe.aimed = AimedRecipe{.is_calm = true, .aims = {{.events = events}}};
  }
  CrashesByProcess crashes;
  for (recipe.seed = 1; recipe.seed <= 40; ++recipe.seed) {
    if (recipe.aimed) recipe.aimed->aims.front().seed = recipe.seed;
    try_scenario(target.make(recipe), {.liveness = false, .sink = &crashes});
  }
  CHECK(crashes.counts[0] == 0);
  CHECK(crashes.counts[1] > 0);
  CHECK(crashes.counts[2] > 0);
}

TEST_CASE("a crash at an event waits for a process that is not spared, and a crash of the user stays") {
  const Scenario given = raft_with_faults(R"({"at": 0, "fault": "crash", "target": 0})");
  CHECK(without_crashes_of({ProcessId{0}}, given, given.faults) == given);
  CHECK(without_crashes_of({ProcessId{0}}, given, {}).faults.empty());
  const std::string crash = R"({"fault": "crash", "target": "event.process", "when": {"event": "stores")";
  const Scenario anywhere = raft_with_faults(crash + "}}");
  const Scenario elsewhere = raft_with_faults(crash + R"(, "process": [1, 2]}})");
  CHECK(without_crashes_of({ProcessId{0}}, anywhere, {}) == elsewhere);
  CHECK_FALSE(still_spares({ProcessId{0}}, elsewhere, anywhere));
}

TEST_CASE("a smaller scenario does not give the id of a spared process to one that crashes") {
  const Scenario s = raft_with_faults(R"({"at": 0, "fault": "crash", "target": 1})");
  CHECK_FALSE(still_spares({ProcessId{0}}, s, without_process(s, ProcessId{0})));
  CHECK(still_spares({ProcessId{0}}, s, without_process(s, ProcessId{2})));
  CHECK_FALSE(still_spares({ProcessId{2}}, s, without_process(s, ProcessId{2})));
}
