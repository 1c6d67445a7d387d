// Processes that lie, and processes that exist twice.
#include "tests/engine/world.hpp"

#include "sim/fault/fault.hpp"

namespace faultline::test {
namespace {

/// Process 0 says six things, in turn to processes 1 and 2; latency 1 ms.
World talk_of_liar(const std::string& fault, const std::string& more = "") {
  return World(
      "'processes': 3, 'network': {'latency': '1ms'}, 'workload': [{'request': 'Say', 'by': 0, 'to': [1, 2], "
      "'start': '10ms', 'every': '10ms', 'count': 6}], 'until': '1s', 'faults': [" +
      fault + "]" + more);
}
/// The texts and numbers that a process heard, in order.
std::vector<std::string> heard(const World& world, ProcessId p) {
  std::vector<std::string> all;
  for (const auto& told : world.told<Lab::Heard>(p)) {
    const auto item = told.value.text.as<Item>();
    all.push_back(item ? std::to_string(item->number) + item->text : "nonsense");
  }
  return all;
}
using Texts = std::vector<std::string>;

}  // namespace

TEST_CASE("a liar says nothing to some, and the truth to others", "[engine]") {
  World world = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'to': 1, 'says': 'nothing'}");
  CHECK(heard(world, p1) == Texts{});
  CHECK(heard(world, p2) == Texts{"2", "4", "6"});
  CHECK(world.sim.faults()[0].effects == 3);
  CHECK(world.sim.counts().withheld == 3);
  CHECK(world.sim.counts().lost == 0);
}

TEST_CASE("a liar tells another story, always the same one", "[engine]") {
  const World world = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'to': 1, 'says': 'other'}");
  CHECK(heard(world, p1) == Texts{"1'", "3'", "5'"});
  CHECK(heard(world, p2) == Texts{"2", "4", "6"});
}

TEST_CASE("the trace has what a liar wanted to say, and what it said", "[engine]") {
  const World world = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'to': 1, 'says': 'other'}");
  for (const Event& e : world.all(Kind::Deliver, p1)) {
    CHECK(e.number == 1);
    CHECK(e.type == world.records[e.cause].type);
    CHECK(e.body != world.records[e.cause].body);
  }
  for (const Event& e : world.all(Kind::Deliver, p2)) CHECK(e.body.empty());
}

TEST_CASE("a random value is different, and can be read", "[engine]") {
  const World world = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'says': 'random'}");
  CHECK(world.all(Kind::Unreadable).empty());
  CHECK(heard(world, p1).size() == 3);
  CHECK(heard(world, p1) != Texts{"1", "3", "5"});
}

TEST_CASE("a forged message names another process, but the network tells the true sender", "[engine]") {
  const World world = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'says': 'forged'}");
  REQUIRE(heard(world, p1).size() == 3);
  for (const auto& told : world.told<Lab::Heard>(p1)) {
    CHECK(told.value.from == p0);
    CHECK(told.value.text.as<Item>().value().origin != p0);
  }
}

TEST_CASE("an old message comes again in place of a new one", "[engine]") {
  const World world = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'to': 1, 'says': 'old'}");
  const Texts all = heard(world, p1);
  REQUIRE(all.size() == 3);
  CHECK(all[0] == "1");  // there was none before
  CHECK(all[1] == "1");
}

TEST_CASE("a lie may be late, and be about some messages only", "[engine]") {
  const World late = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'to': 1, 'late': '5ms'}");
  CHECK(late.told<Lab::Heard>(p1)[0].at == Time{16ms});
  CHECK(late.told<Lab::Heard>(p2)[0].at == Time{21ms});
  const World some =
      talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'to': 1, 'says': 'nothing', 'first': 2, 'count': 1}");
  CHECK(heard(some, p1) == Texts{"1", "5"});
  const World other = talk_of_liar("{'at': 0, 'fault': 'lie', 'target': 0, 'says': 'nothing', 'type': 'Lab::Say'}");
  CHECK(heard(other, p1).size() == 3);
}

TEST_CASE("a process that lies at any time is never correct", "[engine]") {
  World world = talk_of_liar("{'at': '900ms', 'fault': 'lie', 'target': 0, 'says': 'nothing', 'for': '1ms'}");
  const RunFacts facts = world.sim.facts();
  CHECK(facts.correct == std::vector{false, true, true});
  CHECK(facts.liars == 1);
  CHECK(facts.lossless);
}

TEST_CASE("who lies must be known before the run", "[engine]") {
  const std::string file =
      R"({"protocol": "Actor", "processes": 3, "until": "1s", "faults": [{"at": 0, "fault": "lie", )";
  for (const char* target : {R"("random")", R"("leader")", R"({"random": 2})"}) {
    const auto read = read_scenario(file + R"("target": )" + target + R"(, "says": "nothing"}]})", "test.json");
    REQUIRE(std::holds_alternative<std::vector<Problem>>(read));
    CHECK_THAT(std::get<std::vector<Problem>>(read)[0].message, Catch::Contains("must be known before the run"));
  }
  const auto truth = read_scenario(file + R"("target": 0}]})", "test.json");
  REQUIRE(std::holds_alternative<std::vector<Problem>>(truth));
  CHECK_THAT(std::get<std::vector<Problem>>(truth)[0].message, Catch::Contains("changes nothing"));
  const auto word = read_scenario(file + R"("target": 0, "says": "lies"}]})", "test.json");
  REQUIRE(std::holds_alternative<std::vector<Problem>>(word));
  CHECK_THAT(std::get<std::vector<Problem>>(word)[0].message,
             Catch::Contains("truth, nothing, other, random, old, forged or stale"));
}

TEST_CASE("both copies of a process get its messages, and others take both for it", "[engine]") {
  World world(
      "'processes': 3, 'twins': [0], 'network': {'latency': '1ms'}, 'until': '1s', 'workload': ["
      "{'request': 'Say', 'by': 1, 'to': 0, 'at': '10ms'}, {'request': 'Say', 'by': 0, 'to': 2, 'at': '20ms'}, "
      "{'request': 'Say', 'by': 3, 'to': 2, 'at': '30ms'}, {'request': 'Say', 'by': 3, 'to': 0, 'at': '40ms'}]");
  CHECK(heard(world, p0).size() == 1);
  CHECK(heard(world, p3).size() == 2);  // a message to itself does not reach the other copy
  const auto told = world.told<Lab::Heard>(p2);
  REQUIRE(told.size() == 2);
  for (const auto& t : told) CHECK(t.value.from == p0);
  const Deployment deployment = deploy(world.scenario);
  CHECK(deployment.members(4) == 3);
  CHECK(world.sim.facts().liars == 1);
  CHECK(world.sim.facts().correct == std::vector{false, true, true, false});
}

}  // namespace faultline::test
