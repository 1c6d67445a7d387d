// Merkle trees: audit proofs, the traffic of a comparison, and messages that the network corrupts.
#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "protocols/gossip/merkle_tree.hpp"
#include "protocols/gossip/ports.hpp"
#include "sim/process/item.hpp"
#include "sim/process/world.hpp"

using namespace faultline;

namespace {

/// The bytes that two processes with `shared` common messages exchange until `missing` further ones have arrived.
std::size_t merkle_traffic(std::uint64_t shared, std::uint64_t missing) {
  know_protocols();
  World world(2, "MerkleAntiEntropy");
  const ProcessId sender{0}, receiver{1};
  std::uint64_t sent = 0;
  const auto spread = [&](std::uint64_t count) {
    for (std::uint64_t i = 0; i < count; ++i)
      world.request(sender, ProbabilisticBroadcast::Broadcast{Item{sender, ++sent, "x"}});
    std::size_t bytes = 0;
    // Two periods and a half: the first comparisons finish, and later ones find equal roots.
    for (int round = 0; round < 125; ++round) {
      for (const auto& waiting : world.waiting())
        if (!waiting.due) bytes += waiting.wire.size();
      REQUIRE(world.round());
    }
    REQUIRE(world.indications<ProbabilisticBroadcast::Deliver>(receiver).size() == sent);
    return bytes;
  };
  spread(shared);
  return spread(missing);
}

}  // namespace

TEST_CASE("an audit proof is valid only for its own leaf, position and root") {
  const auto key = [](int i) { return MerkleTree::key_of(std::to_string(i)); };
  const auto leaf = [](int i) { return MerkleTree::leaf_hash(std::to_string(i)); };
  const int size = GENERATE(1, 2, 3, 50);
  MerkleTree tree, reversed;
  for (int i = 0; i < size; ++i) {
    tree.insert(key(i), leaf(i));
    reversed.insert(key(size - 1 - i), leaf(size - 1 - i));
  }
  const MerkleTree::Hash root = tree.hash(MerkleTree::root);
  CHECK(reversed.hash(MerkleTree::root) == root);
  for (int i = 0; i < size; ++i) {
    const MerkleTree::Proof proof = tree.prove(key(i));
    CHECK(MerkleTree::verify(root, key(i), leaf(i), proof));
    CHECK_FALSE(MerkleTree::verify(root, key(i), leaf(i + 1), proof));
    CHECK_FALSE(MerkleTree::verify(root + 1, key(i), leaf(i), proof));
    if (size > 1) CHECK_FALSE(MerkleTree::verify(root, key(i) ^ (MerkleTree::first_key / 2), leaf(i), proof));
    for (std::size_t changed = 0; changed < proof.size(); ++changed) {
      MerkleTree::Proof wrong = proof;
      ++wrong[changed];
      CHECK_FALSE(MerkleTree::verify(root, key(i), leaf(i), wrong));
    }
  }
  CHECK_FALSE(MerkleTree::verify(root, key(0), leaf(0), MerkleTree::Proof(MerkleTree::height + 1)));
}

TEST_CASE("the traffic of Merkle anti-entropy grows with the difference, and only logarithmically with the data") {
  const std::size_t little_data = merkle_traffic(32, 2), much_data = merkle_traffic(512, 2);
  const std::size_t large_difference = merkle_traffic(512, 32);
  CAPTURE(little_data, much_data, large_difference);
  CHECK(much_data < 3 * little_data);       // 16 times the data
  CHECK(large_difference > 6 * much_data);  // 16 times the difference
  CHECK(merkle_traffic(512, 0) == merkle_traffic(32, 0));
}

TEST_CASE("Merkle anti-entropy rejects a corrupted message") {
  know_protocols();
  World world(2, "MerkleAntiEntropy");
  const ProcessId sender{0}, receiver{1};
  const Payload message = Item{sender, 1, "original"};
  world.request(sender, ProbabilisticBroadcast::Broadcast{message});
  const auto is_transfer = [](const World::Waiting& w) { return w.wire.contains("original"); };
  while (std::ranges::none_of(world.waiting(), is_transfer)) REQUIRE(world.round());
  std::string wire = std::ranges::find_if(world.waiting(), is_transfer)->wire;
  const bool is_corrupted = GENERATE(false, true);
  if (is_corrupted) wire[wire.find("original")] = 'O';

  Process process = world.process(receiver);
  Step step;
  step.self = receiver;
  step.processes = world.ids();
  process.receive(step, sender, wire);
  const auto count = [&](Effect::Kind kind) { return std::ranges::count(step.effects, kind, &Effect::kind); };
  CHECK(count(Effect::Kind::Unreadable) == 0);
  CHECK(count(Effect::Kind::Indication) == (is_corrupted ? 0 : 1));
}
