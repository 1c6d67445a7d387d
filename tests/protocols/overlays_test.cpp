// Overlays: the length of lookup paths in Chord and Kademlia, and the reach of a Gnutella query.
#include <catch2/catch.hpp>
#include <cmath>

#include "protocols/overlays/ports.hpp"
#include "sim/process/item.hpp"
#include "tests/protocols/timed_world.hpp"

using namespace faultline;

namespace {

/// Looks up 1,024 keys from all processes in turn, checks each owner, and returns the mean number of hops. The owner
/// of a key is the process with the least `distance(process, key)`.
template <class Distance> double mean_lookup_hops(TimedWorld& world, const Distance& distance) {
  constexpr std::uint64_t lookups = 1'024;
  std::map<ProcessId, std::vector<ProcessId>> owners;  // by client, in order
  for (std::uint64_t i = 0; i < lookups; ++i) {
    const ProcessId client = world.ids()[i % world.ids().size()];
    const Payload key = Item{client, i, ""};
    const auto to_key = [&](ProcessId p) { return distance(peer_overlay::id_of(p), peer_overlay::id_of(key)); };
    owners[client].push_back(std::ranges::min(world.ids(), {}, to_key));
    world.request(client, KeyLookup::Lookup{key});
    if (client == world.ids().back()) world.run_for(30ms);
  }
  std::map<ProcessId, std::vector<ProcessId>> found;
  std::uint64_t hops = 0;
  for (const auto& seen : world.seen<KeyLookup::Found>()) {
    found[seen.process].push_back(seen.event.owner);
    hops += seen.event.hops;
  }
  CHECK(found == owners);
  return static_cast<double>(hops) / lookups;
}

/// An overlay whose failure detector stays silent, because its N^2 heartbeats would dominate the test.
Choice without_heartbeats(const std::string& algorithm) {
  return {algorithm, {}, {{"ExcludeOnTimeout.period", "\"1000s\""}}};
}

/// Process 0 searches for file 0. Returns the holders that it finds.
std::set<std::uint32_t> holders_found(TimedWorld& world) {
  world.request(ProcessId{0}, FileSearch::Search{0});
  world.run_for(1s);
  std::set<std::uint32_t> holders;
  for (const auto& seen : world.seen<FileSearch::Hit>()) CHECK(holders.insert(index(seen.event.holder)).second);
  return holders;
}

}  // namespace

TEST_CASE("the mean path of a Chord lookup is about half of log2 N, as published by Stoica et al.", "[slow]") {
  const std::uint32_t n = GENERATE(16U, 64U, 256U);
  Choice choice = without_heartbeats("Chord");
  choice.parameters["Chord.base"] = std::to_string(n);
  TimedWorld world(n, choice);
  world.run_for(2s);  // 20 periods, each of which sets one of about log2 N distinct fingers
  const double hops = mean_lookup_hops(world, [](peer_overlay::Id p, peer_overlay::Id key) { return p - key; });
  CAPTURE(n);
  CHECK(hops == Approx(std::log2(n) / 2).margin(0.5));
}

TEST_CASE("a Chord ring that 28 processes join at once finds the owner of every key") {
  TimedWorld world(32, without_heartbeats("Chord"));
  world.run_for(5s);
  CHECK(mean_lookup_hops(world, [](peer_overlay::Id p, peer_overlay::Id key) { return p - key; }) < 3);
}

TEST_CASE("a Kademlia lookup finds the closest process in fewer than half of log2 N hops") {
  const std::uint32_t n = GENERATE(16U, 64U, 256U);
  TimedWorld world(n, without_heartbeats("Kademlia"));
  const double hops = mean_lookup_hops(world, [](peer_overlay::Id p, peer_overlay::Id key) { return p ^ key; });
  CAPTURE(n);
  CHECK(hops > 1);
  CHECK(hops < std::log2(n) / 2);
}

TEST_CASE("an overlay with timeouts finds every owner, also after all its processes have restarted at once") {
  const bool is_chord = GENERATE(true, false), restarts = GENERATE(false, true);
  TimedWorld world(32, is_chord ? choose("ChordWithTimeouts")
                                : Choice{"KademliaWithTimeouts", {}, {{"KademliaWithTimeouts.k", "3"}}});
  if (restarts) {
    for (const ProcessId p : world.ids()) world.crash(p);
    for (const ProcessId p : world.ids()) world.restart(p);
    world.run_for(15s);
  }
  const auto distance = [&](peer_overlay::Id p, peer_overlay::Id key) { return is_chord ? p - key : p ^ key; };
  CAPTURE(is_chord, restarts);
  CHECK(mean_lookup_hops(world, distance) < 3);
}

TEST_CASE("a Gnutella query reaches exactly the processes within its TTL") {
  TimedWorld world(
      10, {"Gnutella", {}, {{"Gnutella.distinct_files", "1"}, {"Gnutella.ttl", "2"}, {"Gnutella.shortcuts", "0"}}});
  CHECK(holders_found(world) == std::set<std::uint32_t>{1, 2, 8, 9});
}

TEST_CASE("a Gnutella query that arrives first over a long path does not suppress the copy with a higher TTL") {
  const Choice choice{"Gnutella", {}, {{"Gnutella.distinct_files", "1"}, {"Gnutella.ttl", "4"}}};
  TimedWorld equal_delays(256, choice), random_delays(256, choice);
  random_delays.network = jittery(20ms);
  const std::set<std::uint32_t> holders = holders_found(equal_delays);
  CHECK(holders.size() < 255);
  CHECK(holders_found(random_delays) == holders);
}
