// Every planted bug is found, by the property that it breaks, in few runs, and becomes small.
#include <catch2/catch.hpp>

#include "check/check.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/planted/hard.hpp"
#include "tests/planted/kept.hpp"

using namespace faultline;
using namespace faultline::planted;

namespace {

/// Does a run violate this property because of the bug? It is the bug's own scenario, or else one of `runs` random
/// ones.
bool is_seen_violated(const std::string& check, const planted::Bug& bug, std::uint64_t runs) {
  const WithBug planted(bug);
  if (has_kept_scenario(bug)) return !try_scenario(kept_scenario(bug), {.properties = {check}}).failures.empty();
  FuzzTarget target;
  target.algorithm = catalog().algorithm(bug.name);
  const auto is_violation = [&](const faultline::Bug& found) { return found.failure.check == check; };
  return std::ranges::any_of(fuzz(target, {.runs = runs, .strategy = Strategy::Swarm, .properties = {check}}).bugs,
                             is_violation);
}

/// Tries the bugs that claim to break the property. Few runs come first, because they are mostly enough for one bug.
bool is_seen_violated(const std::string& check) {
  for (const std::uint64_t runs : {std::uint64_t{30}, easy_runs})
    for (const planted::Bug* bug : bugs())
      if (breaks(*bug, check) && is_seen_violated(check, *bug, runs)) return true;
  return false;
}

void require_easy_bugs_found(const Demands& demands) {
  INFO(name_of(demands.strategy));
  std::vector<std::size_t> faults, processes;
  std::vector<double> percent_gone;  // below 0 where a crash that was not needed spared work
  for (const planted::Bug* bug : bugs()) {
    if (demands.is_hard(*bug) || !demands.can_show(*bug)) continue;
    INFO(bug->name);
    const Hunt hunt = hunt_for(*bug, {.runs = easy_runs, .strategy = demands.strategy}, at_most_trials(300));
    CHECK(hunt.found);
    if (!hunt.found) continue;
    INFO(name_of(hunt.shrunk.failure) << ": " << hunt.shrunk.failure.text << "\n" << to_json(hunt.shrunk.scenario));
    CHECK(hunt.is_predicted);
    CHECK_THAT(hunt.shrunk.failure.code, !Catch::Contains("too-many-liars"));
    CHECK(hunt.shrunk.scenario.processes.count <= hunt.scenario.processes.count);
    CHECK(hunt.shrunk.scenario.until <= hunt.scenario.until);
    faults.push_back(hunt.shrunk.scenario.faults.size());
    processes.push_back(hunt.shrunk.scenario.processes.count);
    percent_gone.push_back(100 - 100 * static_cast<double>(hunt.shrunk.events_after) /
                                     static_cast<double>(hunt.shrunk.events_before));
  }
  std::printf("%zu bugs shrink to a median of %zu faults and %zu processes, and %.0f %% of the events are gone\n",
              faults.size(), median(faults), median(processes), median(percent_gone));
  CHECK(faults.size() >= 40);
  CHECK(median(faults) <= 4);
  CHECK(median(processes) <= 5);
  CHECK(median(percent_gone) >= 90);
}

}  // namespace

TEST_CASE("each planted bug is found within a thousand runs, and shrinks to few faults and processes", "[.][aimed]") {
  require_easy_bugs_found(of_aimed);
}

TEST_CASE("the strategy swarm finds and shrinks each planted bug too", "[.][swarm]") {
  require_easy_bugs_found(of_swarm);
}

TEST_CASE("the default strategy finds a bug that needs several faults in a row, and swarm does not in as many runs") {
  const planted::Bug& bug = *find("FigureEightRaft");
  FuzzOptions options{.runs = 500};
  CHECK(hunt_for(bug, options, at_most_trials(1)).is_predicted);
  options.strategy = Strategy::Swarm;
  CHECK_FALSE(hunt_for(bug, options, at_most_trials(1)).found);
}

TEST_CASE("the default strategy finds a dead service although its clients soon give up") {
  const WithBug planted(*find("AbdicatingRaft"));
  const auto read = read_scenario(R"({"processes": 2, "until": "6s", "seed": 10004770,
    "protocol": {"algorithm": "LogStateMachine", "uses": {"ReplicatedLog": "AbdicatingRaft"},
                 "parameters": {"AbdicatingRaft.pre_vote": false, "LogStateMachine.patience": 2}},
    "workload": [{"request": "Execute", "by": 1, "at": "400ms",
                  "fields": {"command": {"ChangeMembers": {"members": [0]}}}},
                 {"by": 0, "think": "100ms", "count": 40, "commands": ["Put"]}]})",
                                  "a test");
  Scenario scenario = std::get<Scenario>(read);
  scenario.until = Time{std::chrono::seconds(GENERATE(6, 100))};
  const FuzzReport report = fuzz({.scenario = scenario}, {.runs = 300, .properties = {"RESP"}});
  REQUIRE(report.bugs.size() == 1);
  CHECK(report.bugs.front().recipe.aimed.value().insists);
}

TEST_CASE("every safety property is seen violated by some planted bug") {
  know_protocols();
  std::set<std::string> checks;
  const auto add = [&](std::span<const Property> properties) {
    for (const Property& property : properties)
      if (property.kind == PropertyKind::Safety) checks.emplace(property.check);
  };
  for (const PortInfo* port : catalog().ports()) add(port->properties);
  for (const Algorithm* algorithm : catalog().algorithms()) add(algorithm->properties);
  for (const std::string& check : checks) {
    INFO(check);
    CHECK(is_seen_violated(check));
  }
}

TEST_CASE("the bugs that take longer are planted ones, in order of name") {
  const Demands demands = GENERATE(of_swarm, of_aimed);
  CHECK(std::ranges::is_sorted(demands.hard));
  for (std::string_view name : demands.hard) {
    INFO(name);
    CHECK(find(name));
  }
  for (std::string_view name : demands.beyond_search) CHECK(std::ranges::count(demands.hard, name) == 1);
}

TEST_CASE("each invariant of Raft fails in a run in which its checker finds the same property violated") {
  const auto [name, check, invariant] = GENERATE(
      table<std::string, std::string, std::string>({{"HalfVotesRaft", "RAFT-ELECTION", "Election Safety"},
                                                    {"HeadstrongRaft", "RAFT-APPEND", "Leader Append-Only"},
                                                    {"KeepingRaft", "RAFT-MATCH", "Log Matching"},
                                                    {"UnrestrictedRaft", "RAFT-COMPLETE", "Leader Completeness"},
                                                    {"CredulousCommitRaft", "RAFT-SAFETY", "State Machine Safety"}}));
  INFO(name);
  const WithBug planted(*find(name));
  const FuzzTarget target{.algorithm = catalog().algorithm(name), .scenario = {}, .invariants = true};
  const FuzzReport report = fuzz(target, {.runs = easy_runs, .strategy = Strategy::Swarm, .properties = {check}});
  REQUIRE(report.bugs.size() == 1);
  const std::vector<Failure> failures = try_scenario(target.make(report.bugs[0].recipe)).failures;
  CHECK(std::ranges::count(failures, invariant, &Failure::code) == 1);
}
