// Clients that think between their requests, and clients that go away and come back.
#include "protocols/catalog.hpp"
#include "protocols/registers/ports.hpp"
#include "sim/engine/workload.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/engine/world.hpp"

namespace faultline::test {
namespace {

/// At which milliseconds process 0 was asked, or (`Kind::Skipped`) would have been.
std::vector<std::int64_t> times(const World& world, Kind kind = Kind::Request) {
  std::vector<std::int64_t> all;
  for (const Event& e : world.all(kind, p0)) all.push_back(e.at.time_since_epoch() / 1ms);
  return all;
}
/// Process 0 is told to say something each 10 ms from 10 ms on, eight times.
World talk(const std::string& faults) {
  return World(
      actors("'processes': 2, 'workload': [{'request': 'Say', 'by': 0, 'to': 1, 'start': '10ms', "
             "'every': '10ms', 'count': 8}], 'until': '1s', 'faults': [" +
             faults + "]"));
}
/// A scenario of the library's protocols from the members of a JSON object; single quotes stand for double ones.
Scenario scenario_of(std::string members) {
  know_protocols();
  std::ranges::replace(members, '\'', '"');
  auto read = read_scenario("{" + members + "}", "test.json");
  REQUIRE(std::holds_alternative<Scenario>(read));
  return std::get<Scenario>(std::move(read));
}
const std::string a_register =
    "'processes': 3, 'protocol': {'algorithm': 'ReadImposeWriteMajority', 'uses': "
    "{'PerfectLink': 'DirectLink'}}, 'network': {'latency': '1ms'}, ";
/// A client at process 0 writes to a register of three, which takes 2 ms, and thinks for 10 ms; five times.
World write(const std::string& faults) {
  return World(scenario_of(a_register +
                           "'workload': [{'request': 'Write', 'by': 0, 'start': '10ms', 'think': '10ms', "
                           "'count': 5}], 'until': '1s', 'faults': [" +
                           faults + "]"));
}
/// What is wrong with a line of a workload; empty if nothing.
std::string problem(const std::string& protocol, const std::string& line) {
  const Scenario s =
      scenario_of("'processes': 3, 'until': '1s', 'protocol': " + protocol + ", 'workload': [" + line + "]");
  const Deployment deployment = deploy(s);
  try {
    plan_workload(s, deployment);
    return {};
  } catch (const std::invalid_argument& e) {
    return e.what();
  }
}
using Times = std::vector<std::int64_t>;

}  // namespace

TEST_CASE("a client that is away asks nothing, and what it would have asked is lost", "[engine]") {
  const World world = talk("{'at': '35ms', 'fault': 'away', 'target': 0, 'for': '30ms'}");
  CHECK(times(world) == Times{10, 20, 30, 70, 80});
  CHECK(times(world, Kind::Skipped) == Times{40, 50, 60});
  CHECK(world.sim.counts().requests == 5);
  CHECK(world.sim.counts().skipped == 0);  // no process was down
  CHECK(world.sim.faults()[0].effects == 3);
  CHECK(world.sim.faults()[0].what == "requests not made in time");
  for (const Event& e : world.all(Kind::Skipped)) CHECK(e.number == 1);
}

TEST_CASE("a client away for good does not come back, and one of another process is not missed", "[engine]") {
  CHECK(times(talk("{'at': '35ms', 'fault': 'away', 'target': 0}")) == Times{10, 20, 30});
  const World world = talk("{'at': '35ms', 'fault': 'away', 'target': 1}");
  CHECK(times(world).size() == 8);
  CHECK(world.sim.faults()[0].effects == 0);
}

TEST_CASE("of two absences the later one counts", "[engine]") {
  CHECK(times(talk("{'at': '15ms', 'fault': 'away', 'target': 0, 'for': '20ms'}, "
                   "{'at': '25ms', 'fault': 'away', 'target': 0, 'for': '30ms'}")) == Times{10, 60, 70, 80});
}

TEST_CASE("a client that thinks goes on when it is back", "[engine]") {
  const Times undisturbed = times(write(""));
  REQUIRE(undisturbed.size() == 5);
  const auto round = undisturbed[1] - undisturbed[0];
  const World world = write("{'at': '15ms', 'fault': 'away', 'target': 0, 'for': '85ms'}");
  CHECK(times(world) == Times{10, 100, 100 + round, 100 + 2 * round, 100 + 3 * round});
  CHECK(times(world, Kind::Skipped).empty());
  CHECK(world.sim.faults()[0].effects == 1);
}

TEST_CASE("load that clients cannot offer is counted, and a request tells for how long it was due", "[engine]") {
  const World world(scenario_of(a_register + "'until': '100ms', 'workload': ["
                                             "{'request': 'Write', 'by': 0, 'every': '1ms', 'count': 1000}]"));
  const auto asked = world.all(Kind::Request);
  const auto round = asked[1].at - asked[0].at;  // a write and its answer
  REQUIRE(round > 1ms);
  CHECK(asked.size() + world.sim.counts().overdue == 101);  // one was due each millisecond
  for (std::size_t i = 0; i < asked.size(); ++i) {
    CHECK(asked[i].at == at(round * i));
    CHECK(Duration(static_cast<std::int64_t>(asked[i].number)) == (round - 1ms) * i);
  }
  CHECK(write("").sim.counts().overdue == 0);  // a client that thinks asks as fast as it is answered
}

TEST_CASE("a request with a time of its own does not wait behind open load, and a crash leaves it open", "[engine]") {
  const std::string load =
      "'workload': [{'request': 'Write', 'by': 0, 'every': '1ms', 'count': 1000}, "
      "{'request': 'Read', 'by': 0, 'at': '50ms'}], 'until': '100ms'";
  const World world(scenario_of(a_register + load));
  std::optional<Time> read;
  for (const Event& e : world.all(Kind::Request))
    if (e.type == type_of<AtomicRegister::Read>.id) read = e.at;
  REQUIRE(read);
  CHECK(*read < at(60ms));
  const std::string crash = ", 'faults': [{'at': '10500us', 'fault': 'crash', 'target': 0}]";
  const World crashed(scenario_of(a_register + load + crash));
  CHECK(crashed.sim.counts().abandoned == 1);
}

TEST_CASE("keys of a workload work, or are refused where they would do nothing", "[engine]") {
  const std::string store = "{'algorithm': 'LogStateMachine', 'uses': {'StateMachine': 'KeyValueStore'}}",
                    counter = "{'algorithm': 'LogStateMachine', 'uses': {'StateMachine': 'CounterMachine'}}";
  CHECK(problem("'BasicBroadcast'", "{'size': '1KiB', 'text': 'hello'}") == "");
  CHECK(problem("'BasicBroadcast'", "{'to': 1}") ==
        "/workload/0/to: it has no effect, because Broadcast names no process");
  CHECK(problem("'BasicBroadcast'", "{'keys': 3}") ==
        "/workload/0/keys: it has no effect, because no state machine commands are generated");
  CHECK(problem("'NetworkLink'", "{'to': 1}") == "");
  CHECK(problem(store, "{'size': '1KiB', 'keys': 3, 'skew': 1}") == "");
  CHECK(problem(store, "{'text': 'hello'}") ==
        "/workload/0/text: it has no effect, because the commands are generated randomly; write a command in full in "
        "\"fields\"");
  CHECK(problem(store, "{'commands': ['Get'], 'size': '1KiB'}") ==
        "/workload/0/size: it has no effect, because none of these commands has a string field");
  CHECK(problem(counter, "{'skew': 1}") ==
        "/workload/0/skew: it has no effect, because none of these commands has a key");
  CHECK(problem(store, "{'fields': {'command': {'Get': {'key': 'k1'}}}, 'keys': 3}") ==
        "/workload/0/keys: it has no effect, because no state machine commands are generated");
}

TEST_CASE("the size of a command's text is as asked", "[engine]") {
  const World world(
      scenario_of("'processes': 1, 'until': '1s', 'protocol': 'LogStateMachine', "
                  "'workload': [{'commands': ['Put'], 'size': '500B'}]"));
  REQUIRE(world.all(Kind::Request).size() == 1);
  CHECK(world.all(Kind::Request)[0].body.size() > 500);
  CHECK(world.all(Kind::Request)[0].body.size() < 550);
}

TEST_CASE("a client that is away hears the answer, and is away after a restart too", "[engine]") {
  const World world = write(
      "{'at': '10500us', 'fault': 'away', 'target': 0, 'for': '489500us'}, "
      "{'at': '100ms', 'fault': 'crash', 'target': 0, 'for': '10ms'}");
  CHECK(world.all(Kind::Indication, p0).size() == 5);
  CHECK(times(world)[0] == 10);
  CHECK(times(world)[1] == 500);
}

}  // namespace faultline::test
