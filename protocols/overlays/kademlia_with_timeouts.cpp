// Kademlia as in Maymounkov and Mazieres, IPTPS 2002: a contact is dropped if a query to it times out, and a process
// joins by looking up its own identifier.
//
// Model: fail-recovery without stable storage, fair-loss links. Guarantees KL1 and OW1 for any number of crashes, and
// KL2 and OW2 once round trips stay shorter than `timeout`.
// Cost: O(log N) hops and at least k queries per lookup. A join or a refresh makes about log2 N lookups.
//
// The distance between two identifiers is their XOR, and a key belongs to the closest process. Bucket i of a process
// contains up to k contacts that share exactly i leading bits with it.
//
// Differences from the paper:
// - Identifiers have 64 bits, and their hash is not cryptographic. There is only FIND_NODE; no values are stored.
// - The run begins with full buckets, for which each process scans all identifiers. Only a restarted process joins.
// - There is no PING. As in section 4.1, only the timeout of a useful query drops a contact, but here the first one
//   does, and the next process that is heard takes the place.
// - A refresh repeats the whole join through a random process. That merges the networks that a partition leaves.
// - A lookup never has more than `alpha` queries outstanding, even if a round finds no closer process.
#include <algorithm>
#include <bit>

#include "protocols/overlays/contact.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct KademliaWithTimeouts {
  using Port = KeyLookup;
  static constexpr About about{
      .title = "Kademlia with Timeouts",
      .source = "Maymounkov and Mazieres, IPTPS 2002",
      .model = Model::FailRecovery,
      .tolerates = "N",
      .needs = Needs::Gst,
      .summary = "Finds the process closest to a key by XOR distance, while processes leave and join again.",
      .parameters = {{.name = "k", .tries = {"", "2", "3"}}, {.name = "alpha", .tries = {"", "1"}}},
      .hooks = {.problem = true, .synchrony_bound = true},
      .known_as = "Kademlia under churn"};
  static constexpr Property properties[] = {
      peer_overlay::live_owner,
      {"OW2", "OWNER-RIGHT", PropertyKind::Liveness,
       "Once the membership is stable, a lookup returns the process that is closest to its key."}};

  using Id = peer_overlay::Id;
  struct FindNode {
    std::uint64_t search;
    Id target;
  };
  struct Nodes {
    std::uint64_t search;
    std::vector<ProcessId> closest;
  };
  struct Refresh {};
  struct NoResponse {
    std::uint64_t search;
    ProcessId process;
  };
  using Messages = types<FindNode, Nodes>;
  using Timers = types<Refresh, NoResponse>;
  using Reports = types<peer_overlay::RoutingChanged, peer_overlay::LookupTimeouts>;

  enum class Purpose : std::uint8_t { Client, Join, Bucket };
  enum class Status : std::uint8_t { New, Asked, Responded, Failed };
  struct Candidate {
    ProcessId process;
    std::uint64_t hops;
    Status status;
  };
  struct Search {
    Purpose purpose;
    Id target;
    std::map<Id, Candidate> candidates{};  // the other processes, by distance to the target
    std::uint64_t outstanding = 0, timeouts = 0;
  };

  Param<std::uint64_t> k{20, "The size of a bucket and of a response, at least 2."};
  Param<std::uint64_t> alpha{3, "The number of concurrent queries of a lookup, at least 1."};
  Param<Duration> refresh{1s, "The mean interval between refreshes of the buckets, above 0. The paper uses an hour."};
  Param<Duration> timeout{600ms, "How long a process waits for a response. It must be longer than a round trip."};
  std::vector<std::vector<ProcessId>> buckets;
  std::map<std::uint64_t, Search> searches;  // by number
  std::uint64_t started = 0;

  /// Each process begins after itself in the list, so that different processes have different contacts.
  void on(Context& ctx, const Start&) {
    set_refresh(ctx);
    const Id own = peer_overlay::id_of(ctx.self());
    const std::size_t after = index(ctx.self()) + 1;
    for (const auto part : {ctx.processes().subspan(after), ctx.processes().first(after - 1)})
      for (const ProcessId p : part)
        if (auto& bucket = bucket_at(distance(p, own)); bucket.size() < *k) bucket.push_back(p);
  }
  /// The numbers differ from those before the crash, to which responses may still arrive.
  void on(Context& ctx, const Recover&) {
    started = ctx.random_id() << 32;
    on(ctx, Refresh{});
  }
  void on(Context& ctx, const Refresh&) {
    set_refresh(ctx);
    const auto is_of_client = [](const auto& entry) { return entry.second.purpose == Purpose::Client; };
    if (std::ranges::all_of(searches, is_of_client)) start(ctx, Purpose::Join, peer_overlay::id_of(ctx.self()));
  }
  void set_refresh(Context& ctx) const { ctx.set_timer(ctx.random(*refresh / 2, *refresh * 3 / 2), Refresh{}); }

  // ---- contacts
  std::vector<ProcessId>& bucket_of(const Context& ctx, ProcessId p) {
    return bucket_at(distance(p, peer_overlay::id_of(ctx.self())));
  }
  std::vector<ProcessId>& bucket_at(Id distance) {
    const auto shared_bits = static_cast<std::size_t>(std::countl_zero(distance));
    if (shared_bits >= buckets.size()) buckets.resize(shared_bits + 1);
    return buckets[shared_bits];
  }
  void add_contact(Context& ctx, ProcessId p) {
    std::vector<ProcessId>& bucket = bucket_of(ctx, p);
    if (bucket.size() >= *k || std::ranges::contains(bucket, p)) return;
    bucket.push_back(p);
    ctx.report(peer_overlay::RoutingChanged{});
  }
  /// Each bucket is a range of distances. It precedes all later buckets if the target differs from `self` in its bit.
  std::vector<ProcessId> closest_contacts(ProcessId self, Id target, ProcessId asking) const {
    std::vector<std::pair<Id, ProcessId>> all;
    const auto add_bucket = [&](std::size_t i, bool if_differs) {
      if (all.size() >= *k || ((distance(self, target) & (first_bit >> i)) != 0) != if_differs) return;
      for (const ProcessId p : buckets[i])
        if (p != asking) all.emplace_back(distance(p, target), p);
    };
    for (std::size_t i = 0; i < buckets.size(); ++i) add_bucket(i, true);
    for (std::size_t i = buckets.size(); i-- > 0;) add_bucket(i, false);
    if (all.size() > *k) std::ranges::sort(all);
    std::vector<ProcessId> closest(std::min<std::size_t>(*k, all.size()));
    for (std::size_t i = 0; i < closest.size(); ++i) closest[i] = all[i].second;
    return closest;
  }
  void on(Context& ctx, ProcessId from, const FindNode& m) {
    add_contact(ctx, from);
    ctx.send(from, Nodes{m.search, closest_contacts(ctx.self(), m.target, from)});
  }

  // ---- lookups
  void on(Context& ctx, const KeyLookup::Lookup& e) { start(ctx, Purpose::Client, peer_overlay::id_of(e.key)); }
  void start(Context& ctx, Purpose purpose, Id target) {
    Search& search = searches.emplace(++started, Search{purpose, target}).first->second;
    if (purpose != Purpose::Join) add_candidates(search, closest_contacts(ctx.self(), target, ctx.self()), 1);
    advance(ctx, started);
  }
  static void add_candidates(Search& search, const std::vector<ProcessId>& processes, std::uint64_t hops) {
    for (const ProcessId p : processes) search.candidates.emplace(distance(p, search.target), Candidate{p, hops, {}});
  }
  /// Returns null unless the search waited for this process.
  const Candidate* end_query(std::uint64_t number, ProcessId p, Status status) {
    const auto open = searches.find(number);
    if (open == searches.end()) return nullptr;
    const auto found = open->second.candidates.find(distance(p, open->second.target));
    if (found == open->second.candidates.end() || found->second.status != Status::Asked) return nullptr;
    --open->second.outstanding;
    found->second.status = status;
    return &found->second;
  }
  void on(Context& ctx, ProcessId from, const Nodes& m) {
    add_contact(ctx, from);
    const Candidate* sender = end_query(m.search, from, Status::Responded);
    if (sender == nullptr) return;
    add_candidates(searches.at(m.search), m.closest, sender->hops + 1);
    advance(ctx, m.search);
  }
  void on(Context& ctx, const NoResponse& timer) {
    if (end_query(timer.search, timer.process, Status::Failed) == nullptr) return;
    if (std::erase(bucket_of(ctx, timer.process), timer.process) > 0) ctx.report(peer_overlay::RoutingChanged{});
    ++searches.at(timer.search).timeouts;
    advance(ctx, timer.search);
  }
  /// Queries the k closest candidates that have not failed, and ends the lookup when all of them have responded.
  void advance(Context& ctx, std::uint64_t number) {
    Search& search = searches.at(number);
    std::optional<Candidate> closest;
    bool is_complete = true;
    std::uint64_t rank = 0;
    for (auto& [_, candidate] : search.candidates) {
      if (candidate.status == Status::Failed) continue;
      if (++rank > *k) break;
      if (!closest) closest = candidate;
      is_complete = is_complete && candidate.status == Status::Responded;
      if (candidate.status != Status::New || search.outstanding >= *alpha) continue;
      candidate.status = Status::Asked;
      ++search.outstanding;
      ctx.send(candidate.process, FindNode{number, search.target});
      ctx.set_timer(timeout, NoResponse{number, candidate.process});
    }
    if (!is_complete) return;
    const auto is_tried = [&](ProcessId p) { return search.candidates.contains(distance(p, search.target)); };
    if (const auto contact = closest ? std::nullopt : peer_overlay::find_contact(ctx, is_tried)) {
      add_candidates(search, {*contact}, 1);
      return advance(ctx, number);
    }
    finish(ctx, searches.extract(number).mapped(), closest);
  }
  void finish(Context& ctx, const Search& search, const std::optional<Candidate>& closest) {
    const Id own = peer_overlay::id_of(ctx.self());
    if (search.purpose == Purpose::Client) {
      const bool is_own = !closest || (own ^ search.target) < distance(closest->process, search.target);
      ctx.report(peer_overlay::LookupTimeouts{search.timeouts, search.timeouts > 0});
      ctx.trigger(is_own ? KeyLookup::Found{ctx.self(), 0} : KeyLookup::Found{closest->process, closest->hops});
    } else if (search.purpose == Purpose::Join && closest) {
      for (std::size_t i = 0, count = buckets.size(); i < count; ++i)
        start(ctx, Purpose::Bucket, own ^ (first_bit >> i));
    }
  }

  static constexpr Id first_bit = Id{1} << (peer_overlay::id_bits - 1);
  static Id distance(ProcessId p, Id target) { return peer_overlay::id_of(p) ^ target; }
  std::optional<Duration> synchrony_bound() const { return (*timeout - 1ns) / 2; }
  std::optional<std::string> problem(std::uint32_t) const {
    if (*k < 2) return "KademliaWithTimeouts.k must be at least 2";
    if (*alpha == 0) return "KademliaWithTimeouts.alpha must be at least 1";
    if (*refresh <= 1ns) return "KademliaWithTimeouts.refresh must be above 1ns";
    if (*timeout <= 0s) return "KademliaWithTimeouts.timeout must be above 0";
    return {};
  }
};

template const Algorithm& algorithm<KademliaWithTimeouts>();

}  // namespace faultline
