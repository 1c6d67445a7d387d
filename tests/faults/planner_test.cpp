#include "faults/search/planner.hpp"

#include <catch2/catch.hpp>

#include "machines/search/activity.hpp"
#include "sim/core/codec.hpp"
#include "sim/fault/machine_event.hpp"
#include "tests/faults/conformance.hpp"
#include "tests/faults/machine_targets.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

std::vector<Recipe> planned_recipes(const FuzzOptions& options, const std::function<RunFeedback(std::uint64_t)>& of) {
  SearchPlanner planner(options);
  std::vector<Recipe> recipes;
  for (std::uint64_t run = 0; run < options.runs; ++run) {
    recipes.push_back(planner.plan(run).recipe);
    planner.learn(of(run));
  }
  return recipes;
}

/// A server logs "serving" before and after a fault at 1 s. Then it notes `last` at 3 s.
RunFeedback feedback_of_notes(const std::string& last) {
  Scenario scenario;
  scenario.until = Time{10s};
  scenario.machines.emplace_back();
  MachineActivityWatch watch(scenario);
  const auto note = [&](Duration at, std::string_view text) {
    Record record{.at = Time{at}, .kind = Kind::Note, .process = ProcessId{0}};
    record.body = text;
    watch.add(record);
  };
  note(0s, "serving");
  watch.add({.at = Time{1s}, .kind = Kind::Fault, .process = nobody});
  note(2s, "serving");
  if (!last.empty()) note(3s, last);
  RunFeedback feedback{.activity = watch.sample()};
  feedback.survey.sightings = watch.take_sightings();
  return feedback;
}

TEST_CASE("the default campaign of a Byzantine protocol contains the runs of swarm in their order", "[planner]") {
  test::our_algorithms();
  const FuzzTarget target{.algorithm = catalog().algorithm("Pbft"), .scenario = {}};
  RunFeedback byzantine;
  byzantine.survey.is_for_liars = true;
  FuzzOptions options{.seed = 7, .runs = 1'040, .second_seed = independent_second_seed(7)};
  std::vector<Recipe> replayed = planned_recipes(options, [&](auto) { return byzantine; });
  std::erase_if(replayed, [](const Recipe& recipe) { return !recipe.aimed->is_plain_swarm; });
  REQUIRE(replayed.size() == 20);
  options.strategy = Strategy::Swarm;
  const SearchPlanner swarm(options);
  for (std::size_t run = 0; run < replayed.size(); ++run)
    CHECK((target.make(replayed[run]) == target.make(swarm.plan(run).recipe)));
}

TEST_CASE("storms come between the other runs of a campaign, and never change them", "[planner]") {
  const auto other_runs = [](bool allows_storms) {
    const FuzzOptions options{.seed = 7};
    SearchPlanner planner(options);
    std::vector<std::string> recipes;
    std::uint64_t run = 0;
    for (; recipes.size() < 1'500; ++run) {
      if (!planner.is_next_storm()) recipes.push_back(codec::encode(planner.plan(run).recipe));
      RunFeedback feedback{.allows_storms = allows_storms};
      feedback.survey.sightings = feedback_of_notes(std::string(1 + recipes.size() % 97, 'a')).survey.sightings;
      planner.learn(feedback);
    }
    CHECK(run == (allows_storms ? 1'999 : 1'500));
    return recipes;
  };
  CHECK((other_runs(true) == other_runs(false)));
}

TEST_CASE("a run of machines with a new kind of log line or event is mutated at that moment", "[planner]") {
  const std::string rare = GENERATE(std::string("repairing the log"), note_of({TriggerEvent::Renames, "/a to /b"}));
  constexpr std::uint64_t rare_run = 5;
  const auto recipes = planned_recipes({.runs = 600, .has_machines = true},
                                       [&](auto run) { return feedback_of_notes(run == rare_run ? rare : ""); });
  std::map<Time, int> mutations;
  for (const Recipe& recipe : std::span(recipes).subspan(1)) {
    const Time at = recipe.aimed->aims.back().moment.at;
    ++mutations[at];
    if (at != Time{3s}) continue;
    CHECK(recipe.seed == recipes[rare_run].seed);
    CHECK(recipe.activity->kinds.size() == recipes[rare_run].activity->kinds.size());
  }
  CHECK(mutations[Time{3s}] > 20);
  CHECK(mutations[Time{3s}] > 2 * mutations[Time{2s}]);
}

TEST_CASE("log lines that differ only in their numbers are one feature", "[planner]") {
  CHECK(feedback_of_notes("serving 17").survey.sightings.size() == 1);
  CHECK(feedback_of_notes("stopping 17").survey.sightings.size() == 2);
}

TEST_CASE("the planner learns from coverage and activity", "[planner]") {
  const FuzzOptions of_mixed{.strategy = Strategy::Mixed};
  SearchPlanner mixed(of_mixed);
  int mutated = 0;
  for (std::uint32_t run = 0; run < 300; ++run) {
    REQUIRE(mixed.may_plan(run));
    const bool needs_coverage = mixed.guidance_of(run) == Guidance::Coverage;
    const Recipe recipe = mixed.plan(run).recipe;
    CHECK(needs_coverage == (run % 3 == 1));
    CHECK(recipe.priorities == (run % 3 == 2));
    mutated += !recipe.changes.empty();
    RunFeedback feedback;
    if (needs_coverage) feedback.survey.sightings.push_back({Aspect::Step, run});
    mixed.learn(feedback);
  }
  CHECK(mixed.count_features() == 100);
  CHECK(mutated > 20);

  const FuzzOptions of_machines{.has_machines = true};
  SearchPlanner machines(of_machines);
  CHECK_FALSE(machines.may_plan(1));
  machines.learn({.activity = MachineActivity{.answers = {Time{1s}}}});
  CHECK(machines.plan(1).recipe.activity.value().answers.size() == 1);
}

}  // namespace
}  // namespace faultline
