// Faults that begin or end at an event: which events count, and what is left of a step that a crash cuts short.
#include "protocols/catalog.hpp"
#include "sim/engine/workload.hpp"
#include "sim/fault/fault.hpp"
#include "sim/recording/scheduled.hpp"
#include "tests/engine/world.hpp"

namespace faultline::test {
namespace {

/// Three actors. At 10, 20 and 30 ms process 0 stores, sends to process 1, and answers. Messages take 1 ms.
Scenario writes_with(const std::string& faults, const std::string& more = "") {
  return actors(R"('processes': 3, 'until': '100ms', 'workload': [{'request': 'Write', 'by': 0, 'to': 1,
      'start': '10ms', 'every': '10ms', 'count': 3, 'text': 'hello', 'fields': {'value': 7}})" +
                more + "], 'faults': [" + faults + "]");
}

std::vector<Time> times_of(const World& world, Kind kind) {
  std::vector<Time> times;
  for (const Event& e : world.all(kind)) times.push_back(e.at);
  return times;
}

Kind cause_of_first(const World& world, Kind kind) { return world.records.at(world.all(kind).at(0).cause).kind; }

}  // namespace

TEST_CASE("a crash at an event loses the messages that its step would send after the event", "[engine][triggers]") {
  struct Left {
    std::string when;
    Kind cause;
    std::uint64_t stored;
    std::size_t heard, answered;
  };
  const auto left = GENERATE(Left{"'request'", Kind::Request, 0, 0, 0}, Left{"'stores'", Kind::Store, 7, 0, 1},
                             Left{"'sends'", Kind::Send, 7, 1, 1}, Left{"'answers'", Kind::Indication, 7, 1, 1},
                             Left{"{'event': 'request', 'delay': '1ns'}", Kind::Request, 7, 1, 1});
  const bool is_slow = GENERATE(false, true);
  INFO(left.when << (is_slow ? " on a slow disk" : ""));
  Scenario s = writes_with("{'when': " + left.when + ", 'fault': 'crash', 'target': 'event.process', 'for': '50ms'}");
  if (is_slow) s.storage.write = Distribution{Constant{1ms}, {}, {}};
  if (is_slow && s.faults[0].when->delay > 0ns) s.faults[0].when->delay = 1ms + 1ns;
  const World world(s);
  CHECK(cause_of_first(world, Kind::Fault) == left.cause);
  CHECK(world.told<Lab::Found>(ProcessId{0}).at(0).value.written == left.stored);
  CHECK(world.told<Lab::Heard>().size() == left.heard);
  CHECK(world.told<Lab::Wrote>().size() == left.answered);
  CHECK(world.sim.facts().lossless == (left.cause != Kind::Store));
}

TEST_CASE("a crash at a send lets only a part of a broadcast out", "[engine][triggers]") {
  know_protocols();
  Scenario s = actors(R"('processes': 5, 'until': '1s', 'workload': [{'by': 0, 'at': 0}],
      'faults': [{'when': {'event': 'sends', 'nth': 2}, 'fault': 'crash', 'target': 'event.process'}])");
  s.protocol.algorithm = "BasicBroadcast";
  std::set<ProcessId> reached;
  for (const Event& e : World(s).all(Kind::Indication)) reached.insert(e.process);
  CHECK(reached == std::set{ProcessId{1}, ProcessId{2}});
}

TEST_CASE("a process that crashes at the start of another one takes no step afterwards", "[engine][triggers]") {
  know_protocols();
  Scenario s = actors(R"('processes': 3, 'until': '1s',
      'faults': [{'when': {'event': 'answers', 'type': 'LeaderElection::Leader'},
                  'fault': 'crash', 'target': [0, 2]}])");
  s.protocol.algorithm = "MonarchicalLeaderElection";
  const World world(s);
  CHECK(times_of(world, Kind::Crash) == std::vector{Time{}, Time{}});
  CHECK(!world.all(Kind::Fire).empty());
  for (const Event& e : world.all(Kind::Fire)) CHECK(e.process == ProcessId{1});
}

TEST_CASE("a loss of power at an answer loses what the disk had only in its cache", "[engine][triggers]") {
  const World world(writes_with(R"({'at': 0, 'fault': 'disk', 'target': 0, 'forgets': '1us'},
      {'when': {'event': 'answers', 'type': 'Wrote'}, 'fault': 'crash', 'target': 'event.process', 'for': '50ms'})"));
  CHECK(world.told<Lab::Wrote>().size() == 1);
  CHECK(world.told<Lab::Found>().at(0).value.written == 0);
}

TEST_CASE("a fault of links at a send hits that message", "[engine][triggers]") {
  const std::string second = "{'when': {'event': 'sends', 'type': 'Data', 'nth': 2}, 'for': '5ms', ";
  const auto arrivals = [&](const std::string& rest) {
    return times_of(World(writes_with(second + rest + "}")), Kind::Deliver);
  };
  CHECK(arrivals("'fault': 'drop', 'to': 'event.peer'") == std::vector{at(11ms), at(31ms)});
  CHECK(arrivals("'fault': 'partition', 'groups': ['event.process']") == std::vector{at(11ms), at(31ms)});
  CHECK(arrivals("'fault': 'hold', 'from': 'event.process'") == std::vector{at(11ms), at(25ms), at(31ms)});
  CHECK(arrivals("'fault': 'pause', 'target': 'event.peer'") == std::vector{at(11ms), at(25ms), at(31ms)});
}

TEST_CASE("a crash at a message or a timer leaves nothing of its step", "[engine][triggers]") {
  const World message(writes_with("{'when': 'receives', 'fault': 'crash', 'target': 'event.process'}"));
  CHECK(message.all(Kind::Deliver).size() == 1);
  CHECK(message.told<Lab::Heard>().empty());
  const World timer(writes_with("{'when': {'event': 'timer', 'type': 'Ring'}, 'fault': 'crash', 'target': 2}",
                                ", {'request': 'Wait', 'by': 2, 'at': '1ms', 'fields': {'after': '3ms'}}"));
  CHECK(times_of(timer, Kind::Crash) == std::vector{at(4ms)});
  CHECK(timer.told<Lab::Rang>().empty());
}

TEST_CASE("only the events count that a trigger describes", "[engine][triggers]") {
  const auto begins = [](const std::string& trigger, const std::string& from = "0") {
    const World world(writes_with("{'at': " + from + ", 'when': {" + trigger + "}, 'fault': 'away', 'target': 2}"));
    return world.sim.faults().at(0).began_at;
  };
  CHECK(begins("'event': 'sends', 'process': 0, 'peer': 1, 'text': 'hello'") == at(10ms));
  CHECK(begins("'event': 'sends'", "'15ms'") == at(20ms));
  CHECK(begins("'event': 'receives', 'type': 'test::Actor::Data', 'nth': 3, 'delay': '2ms'") == at(33ms));
  CHECK(begins("'event': 'sends', 'nth': 2, 'latest': '20ms'") == at(20ms));
  CHECK(begins("'event': 'sends', 'process': 'follower'") == at(10ms));
  CHECK(begins("'event': 'receives', 'text': 'hello'") == at(11ms));
  CHECK(begins("'event': 'answers', 'text': 'value'") == at(10ms));
  CHECK(begins("'event': 'answers', 'process': 1, 'type': 'Heard'") == at(11ms));
  for (const char* never :
       {"'event': 'answers', 'process': 1", "'event': 'sends', 'process': 1", "'event': 'sends', 'peer': 2",
        "'event': 'sends', 'text': 'bye'", "'event': 'sends', 'type': 'Ring'",
        "'event': 'sends', 'nth': 3, 'latest': '29ms'", "'event': 'sends', 'process': 'leader'",
        "'event': 'stores', 'nth': 2", "'event': 'restarts'"}) {
    INFO(never);
    CHECK_FALSE(begins(never));
  }
}

TEST_CASE("the report says how often the event of a fault came", "[engine][triggers]") {
  const World world(writes_with("{'when': {'event': 'sends', 'nth': 5}, 'fault': 'crash', 'target': 1}"));
  const FaultReport report = world.sim.faults().at(0);
  CHECK_FALSE(report.began);
  CHECK(report.when.is_missed());
  CHECK(report.when.seen == 3);
}

TEST_CASE("a fault can hit all processes but that of its event", "[engine][triggers]") {
  const World world(writes_with("{'when': 'receives', 'fault': 'crash', 'target': 'event.others'}"));
  CHECK(resolved(std::get<CrashFault>(world.sim.resolved().at(0).what).target) ==
        std::vector{ProcessId{0}, ProcessId{2}});
  CHECK(world.told<Lab::Heard>().size() == 1);
}

TEST_CASE("a fault can wait for a line that a module logs", "[engine][triggers]") {
  know_protocols();
  Scenario s = actors(R"('processes': 2, 'until': '20s', 'faults': [
      {'at': '1s', 'fault': 'pause', 'target': 1, 'for': '5s'},
      {'when': {'event': 'logs', 'text': 'a suspect is alive'}, 'fault': 'crash', 'target': 'event.process'}])");
  s.protocol.algorithm = "IncreasingTimeout";
  const World world(s);
  CHECK(world.records.at(world.all(Kind::Fault).at(1).cause).kind == Kind::Note);
  CHECK(world.all(Kind::Crash).size() == 1);
}

TEST_CASE("faults form chains", "[engine][triggers]") {
  const World world(writes_with(R"(
      {'name': 'first', 'when': 'sends', 'fault': 'crash', 'target': 'event.peer', 'for': '4ms'},
      {'when': {'event': 'ends', 'fault': 'first', 'delay': '1ms'}, 'fault': 'away', 'target': 'event.peer'},
      {'when': {'event': 'sends', 'after': 'first', 'process': 'event.process'}, 'fault': 'drop', 'count': 1},
      {'when': 'restarts', 'fault': 'crash', 'target': 'event.process'},
      {'when': {'event': 'crashes', 'nth': 2, 'delay': '2ms'}, 'fault': 'restart', 'target': 'event.process'})"));
  std::vector<std::optional<Time>> began;
  for (const FaultReport& report : world.sim.faults()) began.push_back(report.began_at);
  CHECK(began == std::vector<std::optional<Time>>{at(10ms), at(15ms), at(20ms), at(14ms), at(16ms)});
  CHECK(times_of(world, Kind::Restart) == std::vector{at(14ms), at(16ms)});
  CHECK(world.told<Lab::Found>().size() == 1);  // the first recovery was cut short
  CHECK(times_of(world, Kind::Deliver) == std::vector{at(31ms)});

  Scenario again = world.scenario;
  again.faults = world.sim.resolved();
  CHECK(World(again).records == world.records);
}

TEST_CASE("a fault ends at its event, or when its time is over", "[engine][triggers]") {
  const auto hold = [](const std::string& length, const std::string& leader) {
    return writes_with("{'when': 'sends', 'fault': 'hold', 'count': 1, 'for': '" + length +
                           "', 'until': {'event': 'leads', 'process': 'event.others'}}",
                       ", {'request': 'Follow', 'at': '50ms', 'by': " + leader + ", 'to': " + leader + "}");
  };
  const World other(hold("80ms", "2")), late(hold("30ms", "2")), same(hold("80ms", "0"));
  CHECK(times_of(other, Kind::Heal) == std::vector{at(50ms)});
  CHECK(times_of(other, Kind::Deliver).back() == at(50ms));
  CHECK(cause_of_first(other, Kind::Heal) == Kind::Request);
  CHECK(other.sim.facts().last_disturbance == at(50ms));
  CHECK(times_of(late, Kind::Heal) == std::vector{at(40ms)});
  CHECK(late.sim.faults().at(0).until.is_missed());
  CHECK(times_of(same, Kind::Heal) == std::vector{at(90ms)});
}

TEST_CASE("no fault begins while a run goes on after its end", "[engine][triggers]") {
  const auto trigger = GENERATE(as<std::string>{}, "'timer'", "{'event': 'sends', 'delay': '95ms'}");
  const World world(writes_with("{'when': " + trigger + ", 'fault': 'crash', 'target': 1}",
                                ", {'request': 'Wait', 'by': 2, 'at': '1ms', 'fields': {'after': '150ms'}}"),
                    RunOptions{.extension = 1s});
  CHECK(world.told<Lab::Rang>().size() == 1);
  CHECK(world.all(Kind::Fault).empty());
}

TEST_CASE("a trigger that never fires leaves the run as it is", "[engine][triggers]") {
  CHECK(World(writes_with("{'when': 'leads', 'fault': 'crash', 'target': 1}")).records ==
        World(writes_with("")).records);
}

TEST_CASE("a plan that waits for a missing fault is refused", "[engine][triggers]") {
  Scenario s = writes_with("{'when': 'sends', 'fault': 'crash', 'target': 1}");
  s.faults[0].when->after = "gone";
  CHECK_THROWS_AS(World(s), ScenarioError);
}

TEST_CASE("processes that run alone have the same faults as in one simulator", "[engine][triggers]") {
  const World world(writes_with(R"(
      {'when': {'event': 'sends', 'process': 0}, 'fault': 'hold', 'from': 'event.process', 'to': 'event.peer',
       'until': {'event': 'request', 'process': 'event.process', 'nth': 2}},
      {'when': {'event': 'receives', 'process': 1, 'nth': 2}, 'fault': 'crash', 'target': 1, 'for': '5ms'})"));
  Scenario s = world.scenario;
  s.schedule.processes.resize(3);
  ScheduledRun run(s, deploy(s), {});
  while (run.step()) {}
  CHECK(world.sim.faults().at(1).began_at == at(30ms));
  CHECK(run.digest() == world.sim.digest());
  CHECK(run.resolved() == world.sim.resolved());
  CHECK(run.faults().at(1).when.process == ProcessId{1});
  CHECK(run.facts().fair);
}

}  // namespace faultline::test
