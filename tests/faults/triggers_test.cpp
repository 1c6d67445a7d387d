// Faults at events in failing and in random scenarios: shrinking keeps them, and they blame no right algorithm.
#include "check/check.hpp"
#include "faults/search/campaign.hpp"
#include "faults/shrinking/shrink.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;
using namespace faultline::test;
using namespace std::chrono_literals;

namespace {

/// Single quotes stand for double ones.
Scenario scenario_with_triggers(std::string text) {
  our_algorithms();
  know_checkers();
  std::ranges::replace(text, '\'', '"');
  return std::get<Scenario>(read_scenario(text, "test.json"));
}

/// Lets each crash of one process come at an event of this process, and not later than it was planned.
void move_crashes_to_events(Scenario& s, std::uint64_t variant) {
  using enum TriggerEvent;
  constexpr std::array events{Sends, Stores, Answers, Receives, Timer};
  // Such a line lets a process lose its last messages, which only its crash at the planned time would excuse.
  std::erase_if(s.faults, [](const Fault& fault) { return std::holds_alternative<LinkFault>(fault.what); });
  for (Fault& fault : s.faults) {
    const auto* crash = std::get_if<CrashFault>(&fault.what);
    if (crash == nullptr || !std::holds_alternative<std::vector<ProcessId>>(crash->target)) continue;
    ++variant;
    fault.when = {
        .event = events[variant % events.size()], .process = crash->target, .nth = 1 + variant % 7, .latest = fault.at};
    fault.at = Time{};
  }
}

}  // namespace

TEST_CASE("a process that goes takes the faults that wait for it, and their followers", "[triggers]") {
  const Scenario s = scenario_with_triggers(R"({'processes': 4, 'protocol': 'BasicBroadcast', 'until': '1s', 'faults': [
      {'name': 'a', 'when': {'event': 'sends', 'process': 1}, 'fault': 'crash', 'target': 0},
      {'name': 'b', 'when': {'event': 'begins', 'fault': 'a'}, 'fault': 'crash', 'target': 2},
      {'when': {'event': 'sends', 'process': [1, 3], 'peer': 2}, 'fault': 'pause', 'target': 'event.peer',
       'until': {'event': 'timer', 'after': 'b'}}]})");
  const Scenario t = without_process(s, ProcessId{1});
  REQUIRE(t.faults.size() == 1);
  CHECK(t.faults[0].when->process == Target{std::vector{ProcessId{2}}});
  CHECK(t.faults[0].when->peer == Target{std::vector{ProcessId{1}}});
  CHECK_FALSE(t.faults[0].until);
}

TEST_CASE("shrinking keeps the event of a fault, and makes it simpler", "[triggers]") {
  const Scenario s = scenario_with_triggers(R"({'processes': 4, 'protocol': 'Raft', 'until': '3s',
      'workload': [{'request': 'Append', 'start': '1s', 'every': '100ms', 'count': 15}], 'faults': [
      {'at': 0, 'fault': 'disk', 'target': 'all', 'forgets': '10s'},
      {'name': 'idle', 'at': '1100ms', 'fault': 'slow', 'target': 3, 'step': '1us'},
      {'when': {'event': 'answers', 'type': 'Commit', 'nth': 9, 'after': 'idle', 'latest': '2s', 'delay': '1234ns'},
       'fault': 'crash', 'target': 'all', 'for': '10ms'}]})");
  const Trial trial = try_scenario(s);
  REQUIRE_FALSE(trial.failures.empty());
  const Scenario small = shrink(s, trial.failures.front(), {.most_trials = 400}).scenario;
  INFO(to_json(small));
  REQUIRE(small.faults.size() == 2);
  CHECK(small.faults.back().when == FaultTrigger{.event = TriggerEvent::Answers, .what = "Commit"});
}

TEST_CASE("a crash at an event loses no indication of its step", "[triggers]") {
  for (const char* file : {
           R"({'processes': 2, 'protocol': 'VectorClock', 'until': '1s',
               'workload': [{'request': 'Send', 'by': 1, 'to': 0, 'at': 0}],
               'faults': [{'when': 'sends', 'fault': 'crash', 'target': 1}]})",
           R"({'processes': 2, 'protocol': 'LoggedMajorityAckUniformReliableBroadcast', 'until': '1s',
               'workload': [{'request': 'Broadcast', 'by': 0, 'at': 0}],
               'faults': [{'when': {'event': 'stores', 'nth': 3}, 'fault': 'crash', 'target': 1, 'for': '1ns'}]})"}) {
    const Trial trial = try_scenario(scenario_with_triggers(file), {.plan = true});
    CHECK(trial.had_effect == std::vector{true});
    CHECK(trial.failures.empty());
  }
}

TEST_CASE("a crash in the middle of a step violates no property of a right algorithm", "[triggers]") {
  our_algorithms();
  know_checkers();
  std::uint64_t begun = 0;
  for (const char* name :
       {"Raft", "TwoPhaseCommit", "FloodingConsensus", "VectorClock", "LoggedMajorityAckUniformReliableBroadcast"}) {
    for (std::uint64_t seed = 1; seed <= 25; ++seed) {
      Scenario s = random_scenario(*catalog().algorithm(name), seed);
      if (std::ranges::any_of(s.faults, [](const Fault& f) { return std::holds_alternative<DiskFault>(f.what); }))
        continue;
      move_crashes_to_events(s, seed);
      if (std::ranges::none_of(s.faults, has_trigger)) continue;
      const Trial trial = try_scenario(s, {.plan = true});
      for (std::size_t line = 0; line < s.faults.size(); ++line) begun += s.faults[line].when && trial.had_effect[line];
      INFO(to_json(s));
      CHECK(trial.failures.empty());
    }
  }
  CHECK(begun > 20);
}
