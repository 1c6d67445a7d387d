// Ferry is Raft under other names, as a user's project would have it (rename.sed).
//
// Both get the same scenarios. Their single runs differ by luck, because the delay of a message is drawn from a hash of
// its bytes, which begin with a hash of the name of its type. So runs are compared in their sums.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "faults/search/campaign.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"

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

/// The properties of all modules. None may be violated.
std::multiset<std::string> properties_of(const Scenario& s) {
  std::multiset<std::string> all;
  for (const Finding& f : judged_run(s, deploy(s)).findings) {
    REQUIRE(f.verdict != Verdict::Violated);
    all.insert(with_our_names(f.module + " " + f.check));
  }
  return all;
}

bool is_within(std::uint64_t percent, std::uint64_t a, std::uint64_t b) {
  return 100 * (std::max(a, b) - std::min(a, b)) < percent * std::max(a, b);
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
    CHECK(all.contains(wanted));
  }
}

TEST_CASE("a copy of Raft under other names is judged by the same properties, and keeps them") {
  const Algorithm& copy = ferry();
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    CAPTURE(seed);
    REQUIRE(properties_of(random_scenario(copy, seed, {.swarm = true})) ==
            properties_of(random_scenario(raft(), seed, {.swarm = true})));
  }
}

TEST_CASE("each strategy tries as much with a copy of Raft under other names") {
  const Algorithm& copy = ferry();
  for (const Strategy strategy : all_strategies) {
    CAPTURE(name_of(strategy));
    // A strategy that learns from its runs also gets other scenarios by luck. The sums of the others come close.
    const bool learns = strategy != Strategy::Swarm && strategy != Strategy::Priorities;
    const FuzzOptions options{.runs = learns ? 300U : 1'500U, .strategy = strategy};
    const FuzzReport theirs = fuzz({.algorithm = &copy, .scenario = {}}, options);
    const FuzzReport ours = fuzz({.algorithm = &raft(), .scenario = {}}, options);
    CHECK(theirs.bugs.empty());
    CHECK(theirs.runs == options.runs);
    for (std::size_t i = 0; i < copy.messages.size(); ++i) {  // TimeoutNow needs a HandOver that has reached the log
      CAPTURE(copy.messages[i]->name);
      const bool is_sent = theirs.tried.sent.contains(copy.messages[i]->id);
      CHECK(is_sent == ours.tried.sent.contains(raft().messages[i]->id));
      CHECK((is_sent || strategy == Strategy::Priorities));  // which requests no change of the leader
    }
    const std::uint64_t percent = learns ? 30 : 3;
    CAPTURE(theirs.events, ours.events, theirs.judged, ours.judged);
    CHECK(is_within(percent, theirs.events, ours.events));
    CHECK(is_within(percent, theirs.judged, ours.judged));
  }
}

}  // namespace
}  // namespace faultline
