// Campaigns of machines as trees of runs. No program runs here: the planner gets made-up feedback.
#include <catch2/catch.hpp>
#include <set>

#include "faults/search/planner.hpp"
#include "faults/summary/stalls.hpp"
#include "sim/engine/divergence.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/faults/machine_targets.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

constexpr Time tree_boot_end{2s}, tree_deadline{13s};

FuzzTarget tree_target(const std::string& more_machines = "") {
  const std::string text =
      R"({"until": "22s", "machines": {"server": {"count": 3, "command": "true", "leader": "leads"},
                               "client": {"command": "true", "history": "set-full", "finally": "true"})" +
      more_machines + "}}";
  return {.scenario = std::get<Scenario>(read_scenario(text, "tree.json"))};
}

struct TreeRun {
  Recipe recipe;
  Scenario scenario;
};

/// The runs after the first. Each branch reports a new feature, 300 ms after its branch point.
std::vector<TreeRun> runs_of_tree(const FuzzTarget& target, std::uint64_t boot_work = 5'000) {
  const FuzzOptions options = options_for_target({.runs = 400}, target);
  SearchPlanner planner(options);
  std::vector<TreeRun> runs;
  for (std::uint32_t run = 0; run < options.runs; ++run) {
    const Recipe recipe = planner.plan(run).recipe;
    const Scenario s = target.make(recipe);
    if (run == 0) REQUIRE(s == *target.scenario);
    else runs.push_back({recipe, s});
    RunFeedback feedback{.activity = MachineActivity{}};
    for (Time at = tree_boot_end; at < Time{17s}; at += 250ms) feedback.activity->answers.push_back(at);
    feedback.activity->kinds = {
        {.event = TriggerEvent::Syncs, .text = "/wal", .times = feedback.activity->answers, .count = 900},
        {.event = TriggerEvent::Renames, .text = "/snap", .count = 1, .needs_fault = true}};
    const std::uint64_t work = (s.finish_from ? 10'000 : 60'000) + (s.reseeds.empty() ? boot_work : 0);
    feedback.branch = {
        .ready = tree_boot_end, .can_be_trunk = !s.finish_from, .boot_work = boot_work, .own_work = work};
    if (!s.reseeds.empty())
      feedback.survey.sightings = {
          {Aspect::Step, run, {.at = s.reseeds.back().at + 300ms, .process = ProcessId{run % 4}}}};
    planner.learn(feedback);
  }
  return runs;
}

bool has_fault_in_boot(const TreeRun& run) {
  return std::ranges::any_of(run.scenario.faults, [](const Fault& fault) { return fault.at < tree_boot_end; });
}

void check_spares_client_and_recovery(const Fault& fault, const Scenario& s) {
  CHECK(latest_beginning(fault, s.until) + fault.lasts.value() <= tree_deadline);
  if (const auto* stop = std::get_if<CrashFault>(&fault.what)) CHECK_FALSE(may_name_client(stop->target, fault));
  if (const auto* pause = std::get_if<PauseFault>(&fault.what)) CHECK_FALSE(may_name_client(pause->target, fault));
}

TEST_CASE("most runs of machines are episodes that share a few prefixes", "[tree]") {
  const auto runs = runs_of_tree(tree_target());
  std::map<std::uint64_t, std::map<Time, Scenario>> first_branches;  // by trunk and branch point
  std::size_t episodes = 0;
  for (const auto& [recipe, s] : runs) {
    INFO(to_json(s));
    REQUIRE(std::holds_alternative<Scenario>(read_scenario(to_json(s), "tree.json")));
    for (const Fault& fault : s.faults) check_spares_client_and_recovery(fault, s);
    if (s.reseeds.size() != 1 || !s.finish_from) continue;
    ++episodes;
    const Time branch = s.reseeds.front().at;
    const Scenario& sibling = first_branches[s.seed].try_emplace(branch, s).first->second;
    CHECK(divergence_time(s, sibling) >= branch - 2ms);
    for (const Fault& fault : s.faults)
      if (fault.when) CHECK(fault.when->latest.value() - fault.at < 2500ms);
  }
  CHECK(episodes > runs.size() * 3 / 4);
  CHECK(std::ranges::count_if(runs, [](const TreeRun& run) { return !run.scenario.finish_from; }) >= 5);
  Time oldest{};
  for (const auto& [_, points] : first_branches) {
    CHECK(points.size() <= 8);
    CHECK(points.begin()->first == tree_boot_end);
    oldest = std::max(oldest, points.rbegin()->first);
  }
  CHECK(oldest > Time{8s});
}

TEST_CASE("a branch at a feature equals its parent until then, and mostly hits that server at once", "[tree]") {
  FuzzTarget target = tree_target();
  const bool restarts = GENERATE(false, true);
  target.custom = CustomModel{.crashes = 1, .restarts = restarts, .late = true};
  int children = 0, immediate = 0;
  for (auto [recipe, child] : runs_of_tree(target)) {
    const RunMoment moment = recipe.aimed->aims.back().moment;
    if (moment.process == nobody) continue;
    ++children;
    recipe.aimed->aims.pop_back();
    Scenario parent = target.make(recipe);
    parent.finish_from = child.finish_from;
    INFO(to_json(child));
    CHECK(divergence_time(parent, child) >= moment.at - 2ms);
    bool is_immediate = false;
    for (const Fault& fault : child.faults) {
      if (fault.at <= moment.at) continue;
      const auto* stop = std::get_if<CrashFault>(&fault.what);
      check_spares_client_and_recovery(fault, child);
      CHECK((!stop || restarts));
      const bool hits =
          !stop || moment.process == client_of_machines || stop->target == Target{std::vector{moment.process}};
      is_immediate = is_immediate || (hits && fault.at <= moment.at + 21ms);
    }
    immediate += is_immediate ? 1 : 0;
  }
  CHECK(children > 20);
  CHECK(immediate > children / 2);
}

TEST_CASE("episodes isolate a responding server, and interrupt a catch-up at a disk change", "[tree]") {
  int isolations = 0, catch_ups = 0;
  for (const auto& [_, s] : runs_of_tree(tree_target())) {
    if (s.faults.empty()) continue;
    const Fault& first = s.faults.front();
    const auto* cut = std::get_if<CutFault>(&first.what);
    if (cut && first.when && first.when->peer == Target{std::vector{client_of_machines}})
      isolations += cut->to == first.when->process ? 1 : 0;
    const auto interrupts = [&](const Fault& fault) {
      return fault.when && fault.when->text == "/snap" && resolved(fault.when->process).size() == 1 &&
             fault.at == first.at + first.lasts.value();
    };
    const auto interruptions = std::ranges::count_if(s.faults, interrupts);
    catch_ups += interruptions == 2 && s.faults.size() == 4 ? 1 : 0;
  }
  CHECK(isolations > 10);
  CHECK(catch_ups > 10);
}

TEST_CASE("trunks change often if a boot is cheap, and rarely if it is expensive", "[tree]") {
  const auto count_trunks = [](std::uint64_t boot_work) {
    std::set<std::uint64_t> seeds;
    for (const TreeRun& run : runs_of_tree(tree_target(), boot_work))
      if (!run.scenario.reseeds.empty()) seeds.insert(run.scenario.seed);
    return seeds.size();
  };
  CHECK(count_trunks(1'000) >= 5);
  CHECK(count_trunks(1'000'000) <= 2);
}

TEST_CASE("later trunks vary the boot settings that the user and the fault model leave open", "[tree]") {
  const auto variations = [](const FuzzTarget& target) {
    std::set<BootVariation> all;
    for (const auto& [_, s] : runs_of_tree(target)) {
      if (s.seed == target.scenario->seed) CHECK(s.randomize == target.scenario->randomize);
      if (target.scenario->fast_from) CHECK(s.fast_from == target.scenario->fast_from);
      all.insert(s.randomize.begin(), s.randomize.end());
    }
    return all;
  };
  FuzzTarget target = tree_target();
  CHECK(variations(target).size() == all_boot_variations.size());
  target.custom = CustomModel{.restarts = true};
  CHECK(variations(target) == std::set{BootVariation::DirectoryOrder, BootVariation::Pid, BootVariation::Clock});
  target.scenario->randomize = {BootVariation::Pid};
  target.scenario->fast_from = Time{20s};
  CHECK(variations(target) == std::set{BootVariation::Pid});
}

TEST_CASE("a batch of race episodes follows the planned runs, and has stalls but no other fault", "[tree]") {
  const FuzzTarget target = tree_target();
  const FuzzOptions options = options_for_target({}, target);
  SearchPlanner planner(options);
  planner.learn({.activity = MachineActivity{}, .branch = {.ready = tree_boot_end}});
  std::uint64_t first = 1;
  while (planner.may_plan(first)) ++first;
  const std::uint64_t end = planner.plan_race_episodes();
  REQUIRE(end == first + 24);
  std::set<std::string> different;
  for (std::uint64_t run = first; run < end; ++run) {
    const Scenario s = target.make(planner.plan(run).recipe);
    CHECK(s.faults.empty());
    CHECK(has_stalls(s));
    different.insert(to_json(s));
  }
  CHECK(different.size() == end - first);
}

TEST_CASE("some faults hit the boot, unless a setup command could fail because of them", "[tree]") {
  CHECK(std::ranges::any_of(runs_of_tree(tree_target()), has_fault_in_boot));
  for (const char* machines : {R"(, "standby": {"setup": "true", "command": "true"})",
                               R"(, "init": {"command": "true", "client": true},
                                    "load": {"command": "true", "client": true, "after": "init"})"})
    CHECK(std::ranges::none_of(runs_of_tree(tree_target(machines)), has_fault_in_boot));
}

TEST_CASE("a branch and its ancestors together stop only a minority if the model says so", "[tree]") {
  FuzzTarget target = tree_target();
  target.custom = CustomModel{.restarts = true, .lost = true, .minority = true};
  for (const auto& [_, s] : runs_of_tree(target)) {
    std::set<ProcessId> stopped;
    for (const Fault& fault : s.faults)
      if (const auto* stop = std::get_if<CrashFault>(&fault.what))
        stopped.insert(resolved(stop->target).begin(), resolved(stop->target).end());
    CHECK(stopped.size() <= 1);
  }
}

}  // namespace
}  // namespace faultline
