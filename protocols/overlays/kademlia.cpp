// Kademlia: iterative lookup by the XOR metric (Maymounkov and Mazieres, IPTPS 2002).
//
// Model: fail-stop. Guarantees KL1 for any number of crashes, and KD1 if at most k - 1 processes crash.
// Cost: O(log N) hops per lookup, with up to `alpha` concurrent queries, and at least k - 1 queries if N >= k.
//
// The distance between two identifiers is their XOR, and a key belongs to the closest process. Bucket i of a process
// contains up to k contacts at a distance from 2^i to below 2^(i + 1). If any process is closer to a key, so is its
// whole bucket, and one contact in that bucket is alive. Each response therefore leads closer, until the owner
// responds.
//
// Differences from the paper:
// - Identifiers have 64 bits, and their hash is not cryptographic. There is only FIND_NODE; no values are stored.
// - There is no join and no bucket refresh. Each process fills its buckets at startup from the list of all processes.
// - A perfect failure detector replaces timeouts and PING, so buckets need no order by last contact. As in the paper,
//   a live contact is never evicted. The detector monitors all processes, so its heartbeats grow with N^2.
//   KademliaWithTimeouts scales, and lets a process rejoin.
// - A lookup never has more than `alpha` queries outstanding, even if a round finds no closer process.
#include <bit>

#include "protocols/detectors/ports.hpp"
#include "protocols/links/ports.hpp"
#include "protocols/overlays/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

struct Kademlia {
  using Port = KeyLookup;
  static constexpr About about{
      .title = "Kademlia",
      .source = "Maymounkov and Mazieres, IPTPS 2002",
      .model = Model::FailStop,
      .tolerates = "2",  // k - 1 for the default k
      .messages = "",
      .steps = "",
      .needs = Needs::Fair | Needs::Synchrony,
      .outside = {{.without = {Assumption::Synchrony, Assumption::Links},
                   .breaks = "KAD-CLOSEST",
                   .why = "a live process is reported, and lookups ignore it"},
                  {.without = {Assumption::Stop},
                   .breaks = "KAD-CLOSEST",
                   .why = "a restarted process is not heard, and lookups ignore it"},
                  {.without = {Assumption::Faults},
                   .breaks = "KAD-CLOSEST",
                   .why = "all contacts of a bucket crash, and lookups miss the other processes in its range",
                   .scenario = "outside/kademlia-empty-bucket"}},
      .summary = "Finds the process closest to a key by XOR distance, by querying ever closer contacts in parallel.",
      .parameters = {{.name = "alpha", .tries = {"", "1"}}},
      .known_as = "distributed hash table, DHT, structured overlay, peer-to-peer, P2P, k-buckets, XOR metric"};
  static constexpr Property properties[] = {
      {"KD1", "KAD-CLOSEST", PropertyKind::Safety,
       "A lookup returns a process that was alive when it began, and no live process is closer to the key."}};

  using Id = peer_overlay::Id;
  struct FindNode {
    std::uint64_t number;
    Id target;
  };
  struct Nodes {
    std::uint64_t number;
    std::vector<ProcessId> closest;
  };
  using Messages = types<FindNode, Nodes>;

  enum class Status : std::uint8_t { New, Asked, Responded };
  struct Candidate {
    ProcessId process;
    std::uint64_t hops;
    Status status;
  };
  struct Search {
    Id target;
    std::map<Id, Candidate> candidates{};  // by distance to the target
  };

  Use<PerfectLink> pl;
  Shared<PerfectFailureDetector> detector;
  Param<std::uint64_t> k{3,
                         "The size of a bucket and of a response, at least 1. Lookups stay correct with k - 1 crashes. "
                         "The paper suggests 20."};
  Param<std::uint64_t> alpha{3, "The number of concurrent queries of a lookup, at least 1."};
  std::map<std::uint32_t, std::set<ProcessId>> buckets;
  std::optional<Search> search;
  std::uint64_t lookups = 0;
  std::set<ProcessId> crashed;

  /// Each process starts after itself in the list, so that different processes have different contacts.
  void on(Context& ctx, const Start&) {
    for (std::uint64_t i = 1; i < ctx.N(); ++i) add_contact(ctx, ctx.processes()[(index(ctx.self()) + i) % ctx.N()]);
  }
  void on(Context& ctx, const KeyLookup::Lookup& e) {
    ++lookups;
    search = Search{peer_overlay::id_of(e.key)};
    search->candidates.emplace(distance(ctx.self(), search->target), Candidate{ctx.self(), 0, Status::Responded});
    add_candidates(closest_contacts(search->target), 1);
    advance(ctx);
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const FindNode& m) {
    add_contact(ctx, e.from);
    ctx.trigger(pl, PerfectLink::Send{e.from, Nodes{m.number, closest_contacts(m.target)}});
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const Nodes& m) {
    add_contact(ctx, e.from);
    if (!search || m.number != lookups) return;
    const auto sender = search->candidates.find(distance(e.from, search->target));
    if (sender == search->candidates.end()) return;
    sender->second.status = Status::Responded;
    add_candidates(m.closest, sender->second.hops + 1);
    advance(ctx);
  }
  void on(Context& ctx, const PerfectFailureDetector::Crash& e) {
    if (e.process == ctx.self()) return;
    crashed.insert(e.process);
    for (auto& [_, bucket] : buckets) bucket.erase(e.process);
    if (!search) return;
    search->candidates.erase(distance(e.process, search->target));
    advance(ctx);
  }

  /// Queries the k closest candidates, and ends the lookup when all of them have responded.
  void advance(Context& ctx) {
    std::uint64_t outstanding = 0;
    for (const auto& [_, candidate] : search->candidates) outstanding += candidate.status == Status::Asked;
    bool is_complete = true;
    std::uint64_t rank = 0;
    for (auto& [_, candidate] : search->candidates) {
      if (++rank > *k) break;
      is_complete = is_complete && candidate.status == Status::Responded;
      if (candidate.status != Status::New || outstanding >= *alpha) continue;
      candidate.status = Status::Asked;
      ++outstanding;
      ctx.trigger(pl, PerfectLink::Send{candidate.process, FindNode{lookups, search->target}});
    }
    if (!is_complete) return;
    const Candidate owner = search->candidates.begin()->second;
    search.reset();
    ctx.trigger(KeyLookup::Found{owner.process, owner.hops});
  }
  void add_candidates(const std::vector<ProcessId>& processes, std::uint64_t hops) {
    for (ProcessId p : processes)
      if (!crashed.contains(p))
        search->candidates.emplace(distance(p, search->target), Candidate{p, hops, Status::New});
  }
  void add_contact(Context& ctx, ProcessId p) {
    if (crashed.contains(p)) return;
    const auto width = static_cast<std::uint32_t>(std::bit_width(distance(p, peer_overlay::id_of(ctx.self()))));
    std::set<ProcessId>& bucket = buckets[width - 1];
    if (bucket.size() < *k) bucket.insert(p);
  }
  std::vector<ProcessId> closest_contacts(Id target) const {
    std::map<Id, ProcessId> by_distance;
    for (const auto& [_, bucket] : buckets)
      for (ProcessId p : bucket) by_distance.emplace(distance(p, target), p);
    std::vector<ProcessId> closest;
    for (const auto& [_, p] : by_distance)
      if (closest.size() < *k) closest.push_back(p);
    return closest;
  }
  static Id distance(ProcessId p, Id target) { return peer_overlay::id_of(p) ^ target; }

  std::optional<std::string> problem(std::uint32_t) const {
    if (*k == 0) return "Kademlia.k is 0, expected at least 1";
    if (*alpha == 0) return "Kademlia.alpha is 0, expected at least 1";
    return {};
  }
};

template const Algorithm& algorithm<Kademlia>();

}  // namespace faultline
