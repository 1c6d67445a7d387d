// Stores: what remains of a text or an object when processes are cut off, and when disks lose what they hold.
#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "protocols/storage/erasure_code.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "protocols/storage/ring.hpp"
#include "protocols/storage/versions.hpp"
#include "sim/process/item.hpp"
#include "sim/process/world.hpp"
#include "tests/support/processes.hpp"

using namespace faultline;

namespace {

using Texts = std::set<std::string>;

/// A key-value store whose clients get their answers at once, unless processes are cut off.
class TextStore {
 public:
  explicit TextStore(std::size_t processes, std::map<std::string, std::string> parameters = {})
      : world_((know_protocols(), processes), {"QuorumStore", {}, std::move(parameters)}) {}

  bool put(ProcessId p, const std::string& key, const std::string& text) {
    return ask(p, KeyValue::Put{key, text}).has_value();
  }
  /// Returns nothing if the store is unavailable.
  std::optional<Texts> get(ProcessId p, const std::string& key) {
    const auto response = ask(p, KeyValue::Get{key});
    return response ? std::optional(response->as<Siblings>().value().texts) : std::nullopt;
  }
  /// From now on these processes and the others do not reach each other.
  void cut_off(std::set<ProcessId> side) { side_ = std::move(side); }
  void run(std::size_t rounds) {
    while (rounds-- > 0) {
      for (ProcessId from : world_.ids())
        for (ProcessId to : world_.ids())
          if (side_.contains(from) != side_.contains(to)) world_.lose(from, to);
      world_.round();
    }
  }
  World& world() { return world_; }

 private:
  std::optional<Payload> ask(ProcessId p, const Payload& command) {
    using P = EventuallyConsistentStore;
    const std::size_t answered = world_.indications<P::Output>(p).size();
    const std::size_t refused = world_.indications<P::Unavailable>(p).size();
    world_.request(p, P::Execute{command});
    for (int rounds = 0; rounds < 1000; ++rounds) {
      run(1);
      if (world_.indications<P::Output>(p).size() > answered) return world_.indications<P::Output>(p).back().response;
      if (world_.indications<P::Unavailable>(p).size() > refused) return {};
    }
    throw std::logic_error("the store does not answer");
  }

  World world_;
  std::set<ProcessId> side_;
};

/// A key that has `home` among its three replicas, if `wanted`, and otherwise not.
std::string key_at(const World& world, ProcessId home, bool wanted) {
  for (int i = 0;; ++i) {
    const std::string key = "k" + std::to_string(i);
    const auto ring = ring_from(key, world.ids());
    if ((std::ranges::find(ring, home) - ring.begin() < 3) == wanted) return key;
  }
}

}  // namespace

TEST_CASE("a put replaces what its client has read, and texts of clients that did not know of each other both stay") {
  TextStore store(3);
  CHECK(store.get(p0, "k") == Texts{});
  CHECK(store.put(p0, "k", "a"));
  CHECK(store.put(p1, "k", "b"));
  CHECK(store.get(p2, "k") == Texts{"a", "b"});
  CHECK(store.put(p2, "k", "c"));
  CHECK(store.get(p0, "k") == Texts{"c"});
}

TEST_CASE("strict quorums refuse the smaller side of a cut, and sloppy quorums let both sides go on") {
  const bool is_sloppy = GENERATE(false, true);
  TextStore store(5, {{"QuorumStore.sloppy", is_sloppy ? "true" : "false"}});
  const std::string key = key_at(store.world(), p0, true);
  const std::set<ProcessId> side{p0, ring_from(key, store.world().ids()).back()};  // one replica, and one that is none
  store.cut_off(side);
  CHECK(store.put(p0, key, "small") == is_sloppy);
  ProcessId other = p1;
  while (side.contains(other)) other = ProcessId{index(other) + 1};
  CHECK(store.put(other, key, "large"));
  CHECK(store.get(other, key) == Texts{"large"});
  if (!is_sloppy) return;
  CHECK(store.get(p0, key) == Texts{"small"});
  store.cut_off({});
  store.run(500);  // the stand-in hands over what it has kept
  for (ProcessId p : store.world().ids()) CHECK(store.get(p, key) == Texts{"small", "large"});
}

TEST_CASE("a replica that was down gets what it has missed, although nobody reads it") {
  TextStore store(3);
  store.world().crash(p2);
  CHECK(store.put(p0, "k", "a"));
  store.world().restart(p2);
  store.run(500);
  store.world().crash(p0);
  CHECK(store.get(p2, "k") == Texts{"a"});
}

TEST_CASE("if a process joins the ring, keys move only to this process") {
  const std::vector<ProcessId> few{p0, p1, p2, p3}, more{p0, p1, p2, p3, p4};
  int moved = 0;
  for (int i = 0; i < 1000; ++i) {
    const std::string key = std::to_string(i);
    auto after = ring_from(key, more);
    moved += after.front() == p4;
    std::erase(after, p4);
    CHECK(after == ring_from(key, few));
  }
  CHECK(moved > 100);  // 200 if all had the same share
  CHECK(moved < 300);
}

TEST_CASE("merging versions keeps those that no other version includes") {
  Versions versions{{{{p0, 1}}, "a"}};
  merge(versions, {{{{p1, 1}}, "b"}});
  CHECK(versions.size() == 2);
  merge(versions, {{{{p0, 1}, {p2, 1}}, "c"}});
  CHECK(versions == Versions{{{{p1, 1}}, "b"}, {{{p0, 1}, {p2, 1}}, "c"}});
  merge(versions, {{{{p0, 1}}, "a"}});  // comes late
  CHECK(versions.size() == 2);
}

TEST_CASE("any choice of enough blocks gives the object back") {
  const std::string object = "forty-two bytes, which 5 does not divide..";
  for (const ErasureCode code : {ErasureCode{1, 2}, ErasureCode{4, 1}, ErasureCode{5, 3}, ErasureCode{20, 4}}) {
    const auto blocks = code.encode(object);
    REQUIRE(blocks.size() == code.data + code.parity);
    Draws draws(Key(1, stream("blocks")));
    for (int i = 0; i < 200; ++i) {
      std::map<std::uint64_t, std::string> left;
      while (left.size() < code.data) {
        const auto at = draws.below(blocks.size());
        left.emplace(at, blocks[at]);
      }
      REQUIRE(code.decode(left, object.size()) == object);
    }
  }
  CHECK(ErasureCode{1, 2}.encode(object) == std::vector<std::string>(3, object));  // replication
  const auto raid = ErasureCode{2, 1}.encode("ab");
  CHECK(raid[2][0] == ('a' ^ 'b'));
}

TEST_CASE("a replica and its stand-in have one copy together") {
  know_protocols();
  const auto answers = [](std::uint64_t crashed) {
    World world(5, {"QuorumStore", {}, {{"QuorumStore.sloppy", "true"}}});
    const std::vector<ProcessId> ring = ring_from("k", world.ids());
    const ProcessId client = ring[0];
    for (std::uint64_t i = 1; i <= crashed; ++i) world.crash(ring[i]);
    world.request(client, EventuallyConsistentStore::Execute{KeyValue::Put{"k", "a"}});
    world.run_rounds(1000);
    return world.indications<EventuallyConsistentStore::Output>(client).size();
  };
  CHECK(answers(1) == 1);
  CHECK(answers(3) == 1);  // a stand-in has the second copy
  CHECK(answers(4) == 0);
}

TEST_CASE("a process that lacks a block makes it of the blocks of others") {
  know_protocols();
  World world(5, "CodedStore");
  const Payload object = Item{p0, 1, "a text that is cut into three blocks"};
  world.request(p0, ObjectStore::Store{object});
  for (int i = 0; i < 2; ++i) world.round();  // asks whether the number is free
  world.lose(p0, p4);
  world.round();
  world.crash(p0);  // it does not send the block again
  world.run_rounds(300);
  world.crash(p1);  // three blocks are left, with the one that process 4 has made
  world.request(p2, ObjectStore::Fetch{0});
  world.run_rounds(20);
  REQUIRE(world.indications<ObjectStore::Fetched>(p2).size() == 1);
  CHECK(world.indications<ObjectStore::Fetched>(p2).front().object == object);
}
