// Tests of the strategy `aimed`: what it learns from a run, which runs it chooses, and what their scenarios may have.
#include "check/check.hpp"
#include "check/judge/judge.hpp"
#include "faults/search/campaign.hpp"
#include "faults/search/planner.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/faults/conformance.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

Scenario scenario_to_aim_at(const std::string& text) {
  test::our_algorithms();
  know_checkers();
  auto read = read_scenario(text, "test.json");
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
  return std::get<Scenario>(std::move(read));
}

FuzzTarget algorithm_to_aim_at(const char* name) {
  test::our_algorithms();
  know_checkers();
  return {.algorithm = catalog().algorithm(name), .scenario = {}};
}

RunSurvey survey_of(const Scenario& s) {
  Surveyor surveyor(*deploy(s).main(), s.processes.count, 1);
  try_scenario(
      s, {.liveness = false, .sink = &surveyor, .after_event = [&](const Simulator& run) { surveyor.see_state(run); }});
  return surveyor.take();
}

std::set<std::uint32_t> features_of(const RunSurvey& survey, Aspect aspect) {
  std::set<std::uint32_t> features;
  for (const Sighting& seen : survey.sightings)
    if (seen.aspect == aspect) features.insert(seen.feature);
  return features;
}

/// The recipes of the first runs of a campaign.
std::vector<Recipe> aimed_recipes(const FuzzTarget& target, std::uint64_t runs) {
  const FuzzOptions options;
  SearchPlanner search(options);
  std::vector<Recipe> recipes;
  for (std::uint64_t run = 0; run < runs; ++run) {
    recipes.push_back(search.plan(run).recipe);
    search.learn({survey_of(target.make(recipes.back()))});
  }
  return recipes;
}

/// When the processes of a run got which input, before a time.
std::vector<std::tuple<Time, Kind, ProcessId>> inputs_before(const Scenario& s, Time end) {
  struct Inputs final : Sink {
    std::vector<std::tuple<Time, Kind, ProcessId>> all;
    void add(const Record& r) override {
      if (r.kind == Kind::Deliver || r.kind == Kind::Fire) all.emplace_back(r.at, r.kind, r.process);
    }
  } inputs;
  try_scenario(s, {.liveness = false, .sink = &inputs});
  std::erase_if(inputs.all, [&](const auto& input) { return std::get<Time>(input) >= end; });
  return inputs.all;
}

const std::string slow_election = R"({"processes": 3, "network": {"latency": "7ms"}, "until": "5s",
  "protocol": {"algorithm": "LogStateMachine", "uses": {"ReplicatedLog": "Raft"},
               "parameters": {"Raft.election_low": "1500ms", "Raft.election_high": "2s", "Raft.heartbeat": "500ms"}},
  "workload": [{"think": "400ms"}], "faults": [{"at": "4s", "fault": "pause", "target": 1, "for": "1ms"}]})";

TEST_CASE("a run shows its latency, its timers, its first answer and its kinds of event") {
  const RunSurvey survey = survey_of(scenario_to_aim_at(slow_election));
  CHECK(survey.scale.latency == 7ms);
  CHECK((survey.scale.timer >= 1500ms && survey.scale.timer <= 2s));
  CHECK((survey.scale.ready > Time{1500ms} && survey.scale.ready < Time{3s}));
  CHECK(std::ranges::count(survey.events, EventClass{TriggerEvent::Leads, 0}) == 1);
  CHECK(std::ranges::count(survey.events, EventClass{TriggerEvent::Sends, id_of("Raft::Vote")}) == 1);
  CHECK(std::ranges::count(survey.events, EventClass{TriggerEvent::Sends, id_of("Raft::TimeoutNow")}) == 0);
  CHECK(std::ranges::count(survey.events, EventClass{TriggerEvent::Restarts, 0}) == 0);
}

TEST_CASE("features do not depend on the ids of the processes, but on what the processes store") {
  const auto with = [](const std::string& first, const std::string& faults) {
    return survey_of(scenario_to_aim_at(R"({"processes": 3, "network": {"latency": "1ms"}, "until": "1s",
      "protocol": {"algorithm": "MultiPaxos", "parameters": {"MultiPaxos.proposers": [)" +
                                        first + R"(]}}, "workload": [{"request": "Append", "at": "110ms", "by": )" +
                                        first + R"(}], "faults": [)" + faults + "]}"));
  };
  const std::string cut = R"({"at": "100ms", "fault": "partition", "groups": [[1]]})";
  CHECK(features_of(with("0", cut), Aspect::Roles) == features_of(with("2", cut), Aspect::Roles));
  CHECK(features_of(with("0", cut), Aspect::Journals) == features_of(with("2", cut), Aspect::Journals));
  CHECK(features_of(with("0", cut), Aspect::Journals) != features_of(with("0", ""), Aspect::Journals));
}

TEST_CASE("a `sometimes` is a feature if it holds") {
  const Scenario s = scenario_to_aim_at(slow_election);
  const auto count_features = [&](MarkKind kind, MarkOutcome outcome) {
    Surveyor surveyor(*deploy(s).main(), s.processes.count, 1);
    const MarkSite site{kind, "a rare case"};
    surveyor.add({.at = {}, .kind = Kind::Start, .process = ProcessId{0}});
    surveyor.observe_mark({.site = &site, .outcome = outcome});
    surveyor.add({.at = {}, .kind = Kind::Start, .process = ProcessId{1}});  // ends the first step
    return surveyor.take().sightings.size();
  };
  const auto without = count_features(MarkKind::Sometimes, MarkOutcome::False);
  CHECK(count_features(MarkKind::Sometimes, MarkOutcome::True) == without + 1);
  CHECK(count_features(MarkKind::Always, MarkOutcome::True) == without);
}

TEST_CASE("more runs go on from a rare feature than from a common one") {
  const FuzzOptions options;
  SearchPlanner search(options);
  const Time common{1s}, rare{2s};
  std::map<Time, int> children;
  for (std::uint64_t run = 0; run < 1'200; ++run) {
    const std::vector<FaultAim> aims = search.plan(run).recipe.aimed.value().aims;
    if (!aims.empty()) ++children[aims.back().moment.at];
    RunSurvey survey;
    survey.sightings.push_back({Aspect::Step, 1, {.at = common}});
    if (run == 0) survey.sightings.push_back({Aspect::Step, 2, {.at = rare}});
    search.learn({survey});
  }
  CHECK(children[rare] > 2 * children[common]);
  CHECK(children[rare] > 50);
  CHECK(search.count_features() == 2);
}

TEST_CASE("a run that goes on from a moment equals the earlier run until then") {
  const FuzzTarget target = algorithm_to_aim_at("Raft");
  std::size_t compared = 0, changed = 0;
  for (Recipe& recipe : aimed_recipes(target, 200)) {
    if (recipe.aimed->aims.empty()) continue;
    const Scenario child = target.make(recipe);
    Time moment = recipe.aimed->aims.back().moment.at;
    recipe.aimed->aims.pop_back();
    const Scenario parent = target.make(recipe);
    for (const Work& work : child.workload)  // some requests come shortly before the moment
      if (std::ranges::count(parent.workload, work) == 0) moment = std::min(moment, work.first());
    INFO(to_json(parent) << to_json(child));
    const auto inputs = inputs_before(parent, moment);
    REQUIRE(inputs_before(child, moment) == inputs);
    compared += inputs.size();
    const Time end = std::min(child.until, parent.until);
    changed += inputs_before(child, end) != inputs_before(parent, end);
  }
  CHECK(compared > 500);
  CHECK(changed > 20);
}

TEST_CASE("each aimed scenario can be written and read again") {
  for (const char* name : {"Raft", "TwoPhaseCommit", "EagerReliableBroadcast"}) {
    const FuzzTarget target = algorithm_to_aim_at(name);
    for (const Recipe& recipe : aimed_recipes(target, 60)) {
      const std::string text = to_json(target.make(recipe));
      INFO(text);
      REQUIRE(to_json(scenario_to_aim_at(text)) == text);
    }
  }
}

TEST_CASE("an aimed scenario has no time above the limit of a file") {
  const FuzzTarget target{.scenario = scenario_to_aim_at(R"({"processes": 3, "until": "870000h",
    "protocol": {"algorithm": "Raft", "parameters": {"Raft.election_low": "100000h", "Raft.election_high": "200000h",
                 "Raft.heartbeat": "50000h"}}, "workload": [{"request": "Append", "by": 0, "at": "800000h"}]})")};
  for (const Recipe& recipe : aimed_recipes(target, 300)) {
    const std::string text = to_json(target.make(recipe));
    REQUIRE(to_json(scenario_to_aim_at(text)) == text);
  }
}

TEST_CASE("aimed faults in a scenario come after its first answers, outlast its timers, and keep what it says") {
  const Scenario given = scenario_to_aim_at(slow_election);
  const FuzzTarget target{.scenario = given};
  std::size_t late_and_long = 0;
  for (const Recipe& recipe : aimed_recipes(target, 60)) {
    const Scenario s = target.make(recipe);
    CHECK(s.workload == given.workload);
    CHECK(s.network == given.network);
    CHECK(s.until >= given.until);
    CHECK(std::ranges::count(s.faults, given.faults.front()) == 1);
    late_and_long += std::ranges::any_of(s.faults, [](const Fault& f) { return f.at > Time{2s} && f.lasts > 2s; });
  }
  CHECK(late_and_long >= 10);
}

TEST_CASE("the search chooses the requests of a scenario whose workload nobody has chosen") {
  const Scenario given = scenario_to_aim_at(slow_election);
  const FuzzTarget target{.scenario = given, .may_change_workload = true};
  const std::vector<Recipe> recipes = aimed_recipes(target, 40);
  CHECK(target.make(recipes.front()).workload == given.workload);
  std::size_t replaced = 0;
  for (const Recipe& recipe : recipes) {
    const Scenario s = target.make(recipe);
    replaced += !s.workload.empty() && std::ranges::count(s.workload, given.workload.front()) == 0;
  }
  CHECK(replaced >= 5);
}

TEST_CASE("clients that insist repeat a series of commands of the user, and no single request") {
  Scenario given = scenario_to_aim_at(slow_election);
  const auto count_works = [&] {
    const Recipe recipe{.seed = 1, .changes = {}, .aimed = AimedRecipe{.is_calm = true, .insists = true}};
    return FuzzTarget{.scenario = given}.make(recipe).workload.size();
  };
  CHECK(count_works() == 2);
  given.workload.front().at = Time{1s};
  CHECK(count_works() == 1);
}

TEST_CASE("aimed faults stay inside the system model") {
  SECTION("a model that names its kinds of fault") {
    const FuzzTarget target{.scenario = scenario_to_aim_at(slow_election),
                            .custom = CustomModel{.lost = true, .only = {"partition"}}};
    std::set<std::string_view> kinds;
    for (const Recipe& recipe : aimed_recipes(target, 60))
      for (const Fault& fault : target.make(recipe).faults)
        if (fault != target.scenario->faults.front()) kinds.insert(about(fault).name);
    CHECK(kinds == std::set<std::string_view>{"partition"});
  }
  SECTION("fail-stop: few processes crash, and only their last messages are lost") {
    const FuzzTarget target = algorithm_to_aim_at("FloodingConsensus");
    std::size_t at_events = 0;
    for (const Recipe& recipe : aimed_recipes(target, 150)) {
      const Scenario s = target.make(recipe);
      INFO(to_json(s));
      std::set<ProcessId> crashing;
      for (const Fault& fault : s.faults) {
        at_events += fault.when.has_value();
        if (const auto* crash = std::get_if<CrashFault>(&fault.what)) {
          CHECK(!fault.lasts);
          crashing.insert(resolved(crash->target).at(0));
          continue;
        }
        const Target& sender = std::get<LinkFault>(fault.what).from;
        CHECK(std::ranges::count(s.faults, Fault{fault.at + fault.lasts.value(), {}, CrashFault{sender}}) > 0);
      }
      CHECK(crashing.size() <= tolerated_by(deploy(s).main()->root(), s.processes.count));
    }
    CHECK(at_events > 10);
  }
}

TEST_CASE("an aimed campaign does not depend on the number of workers") {
  const FuzzTarget target = algorithm_to_aim_at("Raft");
  const FuzzReport one = fuzz(target, {.runs = 150, .jobs = 1, .strategy = Strategy::Aimed});
  const FuzzReport three = fuzz(target, {.runs = 150, .jobs = 3, .strategy = Strategy::Aimed});
  CHECK(one.bugs.empty());
  CHECK(one.features > 100);
  CHECK(one.features == three.features);
  CHECK(one.digest == three.digest);
}

}  // namespace
}  // namespace faultline
