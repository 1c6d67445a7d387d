// Ferry is Raft under other names, as a user's project would have it (rename.sed).
#include <catch2/catch.hpp>

#include "check/judged_run.hpp"
#include "faults/campaign.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"

void know_ferry();

namespace faultline {
namespace {

/// The id of an algorithm is the hash of its name, and it is a part of the key of each random scenario. So the copy
/// gets the id of Raft, and a seed means the same for both.
const Algorithm& ferry() {
  static const Algorithm copy = [] {
    know_protocols();
    know_checkers();
    const Catalog before = catalog();
    know_ferry();
    Algorithm found = *catalog().algorithm("Ferry");
    catalog() = before;
    found.id = id_of("Raft");
    return found;
  }();
  catalog().add(copy);
  return copy;
}
const Algorithm& raft() { return *catalog().algorithm("Raft"); }

std::string with_our_names(std::string text) {
  static const std::pair<std::string, std::string> names[] = {
      {"Ferry", "Raft"},   {"FERRY", "RAFT"},   {"NewCrew", "ChangeMembers"}, {"HandOver", "TransferLeadership"},
      {"crew", "members"}, {"bundle", "batch"}, {"asks_first", "pre_vote"},   {"resigns", "check_quorum"},
      {"tenure", "lease"}};
  for (const auto& [theirs, ours] : names)
    for (auto at = text.find(theirs); at != std::string::npos; at = text.find(theirs, at))
      text.replace(at, theirs.size(), ours);
  return text;
}

/// It is read and written again, because keys stand in the order of their names.
std::string translated(const Scenario& s) {
  return to_json(std::get<Scenario>(read_scenario(with_our_names(to_json(s)), "ferry.json")));
}

std::multiset<std::string> verdicts_of(const JudgedRun& run) {
  std::multiset<std::string> all;
  for (const Finding& f : run.findings)
    all.insert(with_our_names(f.module + " " + f.check) + " " + std::to_string(static_cast<int>(f.verdict)));
  return all;
}

TEST_CASE("the copy of Raft shares no name of a parameter, a command or a property with it") {
  const Algorithm& copy = ferry();
  REQUIRE(copy.parameters.size() == raft().parameters.size());
  REQUIRE(copy.commands.size() == 2);
  REQUIRE(copy.properties.size() == 5);
  for (const ParameterInfo& p : raft().parameters)
    CHECK(std::ranges::count(copy.parameters, p.field, &ParameterInfo::field) == 0);
  for (std::size_t i = 0; i < 2; ++i) CHECK(copy.commands[i].type->name != raft().commands[i].type->name);
  for (std::size_t i = 0; i < 5; ++i) CHECK(copy.properties[i].check != raft().properties[i].check);
}

TEST_CASE("a copy of Raft under other names gets the same random scenarios") {
  const Algorithm& copy = ferry();
  std::string all;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    CAPTURE(seed);
    const GenerateOptions options{.swarm = seed % 4 > 0, .priorities = seed % 4 == 1, .aimed = seed % 4 == 2};
    const Scenario theirs = random_scenario(copy, seed, options);
    const Scenario ours = random_scenario(raft(), seed, options);
    REQUIRE(translated(theirs) == translated(ours));
    all += to_json(theirs);
  }
  for (const char* wanted :
       {"NewCrew", "HandOver", "Ferry.crew", "Ferry.tenure\": \"140ms", "\"leader\"", "\"clock\""}) {
    CAPTURE(wanted);
    CHECK(all.find(wanted) != std::string::npos);
  }
}

TEST_CASE("a copy of Raft under other names has the same runs and verdicts") {
  const Algorithm& copy = ferry();
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    const Scenario theirs = random_scenario(copy, seed, {.swarm = true});
    const Scenario ours = random_scenario(raft(), seed, {.swarm = true});
    const JudgedRun their_run = judged_run(theirs, deploy(theirs));
    const JudgedRun our_run = judged_run(ours, deploy(ours));
    REQUIRE(their_run.counts.events == our_run.counts.events);
    REQUIRE(verdicts_of(their_run) == verdicts_of(our_run));
  }
}

TEST_CASE("each strategy makes the same campaign of a copy of Raft under other names") {
  const Algorithm& copy = ferry();
  for (const Strategy strategy : all_strategies) {
    CAPTURE(name_of(strategy));
    const FuzzOptions options{.runs = 200, .strategy = strategy};
    const FuzzReport theirs = fuzz({.algorithm = &copy, .scenario = {}}, options);
    const FuzzReport ours = fuzz({.algorithm = &raft(), .scenario = {}}, options);
    CHECK(theirs.runs == 200);
    CHECK(theirs.events == ours.events);
    CHECK(theirs.messages == ours.messages);
    CHECK(theirs.judged == ours.judged);
  }
}

}  // namespace
}  // namespace faultline
