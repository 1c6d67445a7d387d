// Convergent data types: which value remains when processes change an object at the same time.
#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "protocols/crdt/commands.hpp"
#include "protocols/crdt/ports.hpp"
#include "sim/process/world.hpp"
#include "tests/support/processes.hpp"

using namespace faultline;

namespace {

/// Three replicas of an object. They get the updates of each other only when they meet.
class Replicas {
 public:
  explicit Replicas(const std::string& type, const std::string& replication = "StateReplication")
      : world_((know_protocols(), 3), {replication, {{"ConvergentDataType", type}}, {}}) {}

  template <class Command> Replicas& update(ProcessId p, const Command& command) {
    world_.request(p, ConvergentObject::Update{command});
    return *this;
  }
  /// Lets the replicas send what they have, until all have everything.
  Replicas& meet() {
    world_.run_rounds(300);
    return *this;
  }
  template <class Value> Value value(ProcessId p) const {
    return world_.indications<ConvergentObject::Changed>(p).back().value.as<Value>().value();
  }
  /// The value after a meeting, which all replicas must have.
  template <class Value> Value common() {
    meet();
    for (ProcessId p : {p1, p2}) CHECK(codec::encode(value<Value>(p)) == codec::encode(value<Value>(p0)));
    return value<Value>(p0);
  }
  std::string text() { return common<Document::Value>().text; }
  World& world() { return world_; }

 private:
  World world_;
};

using Elements = std::set<std::uint64_t>;
using Texts = std::set<std::string>;

}  // namespace

TEST_CASE("counters add up what all processes have counted") {
  const auto replication = GENERATE("StateReplication", "DeltaReplication", "OperationReplication");
  Replicas likes("GCounter", replication);
  likes.update(p0, Counter::Add{2}).update(p1, Counter::Add{3}).update(p0, Counter::Add{4});
  CHECK(likes.value<Counter::Value>(p0).value == 6);
  CHECK(likes.common<Counter::Value>().value == 9);
  Replicas stock("PNCounter", replication);
  stock.update(p0, Counter::Add{2}).update(p1, ConvergentCounter::Subtract{5});
  CHECK(stock.common<ConvergentCounter::Value>().value == -3);
  CHECK(stock.update(p2, Counter::Add{4}).common<ConvergentCounter::Value>().value == 1);
}

TEST_CASE("a counter stops at its limit, and does not wrap") {
  const Counter::Add half{std::uint64_t{1} << 63};
  CHECK(Replicas("GCounter").update(p0, half).update(p0, half).common<Counter::Value>().value == UINT64_MAX);
  CHECK(Replicas("GCounter").update(p0, half).update(p1, half).common<Counter::Value>().value == UINT64_MAX);
  CHECK(Replicas("PNCounter").update(p0, half).common<ConvergentCounter::Value>().value == INT64_MAX);
}

TEST_CASE("a set that only grows has all elements") {
  Replicas set("GSet");
  CHECK(set.update(p0, Set::Add{1}).update(p1, Set::Add{2}).common<Set::Elements>().elements == Elements{1, 2});
}

TEST_CASE("an element that was removed from a 2P-Set never comes back, and to an OR-Set it does") {
  for (const char* type : {"TwoPhaseSet", "ORSet"}) {
    INFO(type);
    Replicas set(type);
    set.update(p0, Set::Add{1}).update(p0, Set::Add{2}).meet();
    CHECK(set.update(p1, Set::Remove{1}).common<Set::Elements>().elements == Elements{2});
    const Elements expected = type == std::string("ORSet") ? Elements{1, 2} : Elements{2};
    CHECK(set.update(p2, Set::Add{1}).common<Set::Elements>().elements == expected);
  }
}

TEST_CASE("in an OR-Set an add wins over a concurrent remove, and a later remove wins over both") {
  Replicas set("ORSet");
  set.update(p0, Set::Add{1}).meet();
  set.update(p1, Set::Remove{1}).update(p2, Set::Add{1});
  CHECK(set.value<Set::Elements>(p1).elements.empty());
  CHECK(set.common<Set::Elements>().elements == Elements{1});
  CHECK(set.update(p0, Set::Remove{1}).common<Set::Elements>().elements.empty());
}

TEST_CASE("an OR-Set does not grow with what was removed") {
  Replicas set("ORSet");
  const auto size = [&] { return set.meet().world().process(p0).bytes().size(); };
  const auto change = [&](int times) {
    for (int i = 0; i < times; ++i) set.update(p0, Set::Add{7}).update(p0, Set::Remove{7});
    return size();
  };
  const auto before = change(10);
  CHECK(change(50) <= before + 4);  // numbers need a byte more
}

TEST_CASE("the last write to an LWW-Register wins, also if the process with the smallest id makes it") {
  Replicas status("LWWRegister");
  status.update(p0, Register::Write{1}).update(p2, Register::Write{2});
  CHECK(status.common<Register::Value>().value == 2);
  CHECK(status.update(p0, Register::Write{3}).common<Register::Value>().value == 3);
}

TEST_CASE("an MV-Register keeps concurrent writes until a process has seen them and writes again") {
  Replicas value("MVRegister");
  value.update(p0, Register::Write{1}).update(p2, Register::Write{2});
  CHECK(value.common<ConvergentRegister::Values>().values == Elements{1, 2});
  CHECK(value.update(p1, Register::Write{3}).common<ConvergentRegister::Values>().values == Elements{3});
}

TEST_CASE("of a concurrent put and remove, an LWW-Map keeps the last one and an OR-Map keeps the put") {
  for (const char* type : {"LWWMap", "ORMap"}) {
    INFO(type);
    Replicas map(type);
    map.update(p0, KeyValue::Put{"k", "old"}).update(p0, KeyValue::Put{"other", "text"}).meet();
    map.update(p0, KeyValue::Put{"k", "new"}).update(p2, ConvergentMap::Remove{"k"});
    const auto entries = map.common<ConvergentMap::Value>().entries;
    CHECK(entries.at("other") == Texts{"text"});
    if (type == std::string("ORMap")) CHECK(entries.at("k") == Texts{"new"});
    else CHECK(!entries.contains("k"));  // process 2 has the larger id
    map.update(p0, KeyValue::Put{"k", "a"}).update(p1, KeyValue::Put{"k", "b"});
    const Texts both = type == std::string("ORMap") ? Texts{"a", "b"} : Texts{"b"};
    CHECK(map.common<ConvergentMap::Value>().entries.at("k") == both);
  }
}

TEST_CASE("a shared text has every character where it was typed") {
  Replicas text("SharedText");
  text.update(p0, Document::Insert{0, "hello"}).update(p0, Document::Insert{9, "!"});
  CHECK(text.text() == "hello!");
  text.update(p1, Document::Insert{5, ", wörld"}).update(p1, Document::Delete{0});
  text.update(p1, Document::Insert{0, "H"});
  CHECK(text.text() == "Hello, wörld!");
  text.update(p2, Document::Delete{8}).update(p2, Document::Insert{8, "o"}).update(p0, Document::Delete{12});
  CHECK(text.text() == "Hello, world");
}

TEST_CASE("two words that are typed at one place at the same time do not mix") {
  Replicas text("SharedText");
  text.update(p0, Document::Insert{0, "()"}).meet();
  SECTION("forwards") {
    for (std::uint64_t i = 0; i < 3; ++i) {
      text.update(p1, Document::Insert{1 + i, std::string(1, "abc"[i])});
      text.update(p2, Document::Insert{1 + i, std::string(1, "xyz"[i])});
    }
  }
  SECTION("backwards, where RGA mixes them") {
    for (std::uint64_t i = 0; i < 3; ++i) {
      text.update(p1, Document::Insert{1, std::string(1, "cba"[i])});
      text.update(p2, Document::Insert{1, std::string(1, "zyx"[i])});
    }
  }
  const std::string all = text.text();
  CHECK((all == "(abcxyz)" || all == "(xyzabc)"));
}

TEST_CASE("a process that restarts sends its state and gets what it has missed") {
  const auto replication = GENERATE("StateReplication", "DeltaReplication");
  Replicas likes("GCounter", replication);
  likes.update(p0, Counter::Add{1}).meet();
  likes.update(p1, Counter::Add{2});
  likes.world().crash(p1);
  for (int i = 0; i < 30; ++i) likes.update(p2, Counter::Add{1});  // more than DeltaReplication stores
  likes.meet();
  CHECK(likes.value<Counter::Value>(p0).value == 31);
  likes.world().restart(p1);
  CHECK(likes.common<Counter::Value>().value == 33);
}

TEST_CASE("delta replication sends no state when all processes have the same") {
  Replicas likes("GCounter", "DeltaReplication");
  likes.update(p0, Counter::Add{1}).meet();
  const auto before = likes.world().messages;
  likes.meet();
  CHECK(likes.world().messages == before);
}
