// Chord as in Stoica et al., SIGCOMM 2001: a process is dropped if a query to it times out, and may join again.
//
// Model: fail-recovery without stable storage, fair-loss links. Guarantees KL1 and OW1 for any number of crashes, and
// KL2 and OW2 once round trips stay shorter than `timeout`.
// Cost: about log2(N) / 2 hops per lookup, and one more query to the owner. In each period, a process sends 3 messages
// to stabilize, and makes about log2 N lookups.
//
// A key belongs to its successor, the first process at or after it on the ring. Finger i of a process is the successor
// of its identifier plus 2^i.
//
// Differences from the paper:
// - Identifiers have 64 bits, and their hash is not cryptographic. No values are stored.
// - The run begins with a correct ring and correct fingers, for which each process scans all identifiers. Only a
//   restarted process joins.
// - As in the paper's simulator, each period updates all fingers. Unlike there, a lookup goes on after a timeout.
// - A lookup ends with a query to the owner, which may refer it to a predecessor that has just joined.
// - A process repeats its join in each period, through a random process. That merges the rings that a partition leaves.
// - A predecessor is checked only when another process claims its place.
#include <algorithm>
#include <array>
#include <bit>

#include "protocols/overlays/contact.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct ChordWithTimeouts {
  using Port = KeyLookup;
  static constexpr About about{
      .title = "Chord with Timeouts",
      .source = "Stoica et al., SIGCOMM 2001",
      .model = Model::FailRecovery,
      .tolerates = "N",
      .needs = Needs::Gst,
      .summary = "Finds the successor of a key on a ring in O(log N) hops, while processes leave and join again.",
      .parameters = {{.name = "r", .tries = {"", "1", "2"}}},
      .hooks = {.problem = true, .synchrony_bound = true},
      .known_as = "Chord under churn"};
  static constexpr Property properties[] = {
      peer_overlay::live_owner,
      {"OW2", "OWNER-RIGHT", PropertyKind::Liveness,
       "Once the membership is stable, a lookup returns the successor of its key."}};

  using Id = peer_overlay::Id;
  struct FindSuccessor {
    std::uint64_t number;
    Id target;
    bool is_final;               // the receiver has been named as the owner
    std::set<ProcessId> failed;  // the lookup avoids these
  };
  struct NextHop {
    std::uint64_t number;
    std::optional<ProcessId> next;  // empty: the sender knows no way
    bool is_owner;
  };
  struct GetPointers {
    std::uint64_t number;
  };
  struct Pointers {
    std::uint64_t number;
    std::optional<ProcessId> predecessor;
    std::vector<ProcessId> successors;
  };
  struct Notify {};
  struct Stabilize {};
  struct NoResponse {
    std::uint64_t number;
  };
  using Messages = types<FindSuccessor, NextHop, GetPointers, Pointers, Notify>;
  using Timers = types<Stabilize, NoResponse>;
  using Reports = types<peer_overlay::RoutingChanged, peer_overlay::LookupTimeouts>;

  enum class Purpose : std::uint8_t { Client, Join, Finger };
  struct Search {
    Purpose purpose;
    Id target;
    std::set<ProcessId> failed{};
    std::vector<ProcessId> path{};  // the processes that have named a next hop
    ProcessId asked{};
    bool is_final = false;
    std::uint64_t timeouts = 0;
  };

  Param<std::uint64_t> r{8, "The length of a successor list, from 1 to 64."};
  Param<Duration> period{1s, "The mean interval between stabilizations, above 0. The paper's simulations use 30 s."};
  Param<Duration> timeout{600ms, "How long a process waits for a response. It must be longer than a round trip."};
  std::optional<ProcessId> predecessor;
  std::vector<ProcessId> successors;
  std::map<std::uint32_t, ProcessId> fingers;  // of consecutive equal fingers, only the last
  std::map<std::uint64_t, Search> searches;    // by the number of their open query
  std::map<std::uint64_t, ProcessId> probes;   // open GetPointers, by number
  std::uint64_t queries = 0;

  void on(Context& ctx, const Start&) {
    set_period(ctx);
    const Id own = peer_overlay::id_of(ctx.self());
    std::map<Id, ProcessId> nearest;              // by clockwise distance
    std::array<Id, peer_overlay::id_bits> least;  // the distance of each finger
    least.fill(~Id{0});
    Id farthest = 0, limit = ~Id{0};
    for (const ProcessId p : ctx.processes()) {
      const Id distance = peer_overlay::id_of(p) - own;
      if (distance == 0) continue;
      const auto finger = static_cast<std::uint32_t>(std::bit_width(distance)) - 1;
      if (distance < least[finger]) least[finger] = distance, fingers[finger] = p;
      if (distance > farthest) farthest = distance, predecessor = p;
      if (distance > limit) continue;
      nearest.emplace(distance, p);
      if (nearest.size() > *r) limit = nearest.extract(std::prev(nearest.end())).key();
    }
    for (const auto& [_, p] : nearest) successors.push_back(p);
  }
  /// The numbers differ from those before the crash, to which responses may still arrive.
  void on(Context& ctx, const Recover&) {
    queries = ctx.random_id() << 32;
    set_period(ctx);
    join(ctx);
  }
  void on(Context& ctx, const Stabilize&) {
    set_period(ctx);
    if (!is_searching(Purpose::Join)) join(ctx);
    if (successors.empty()) return;
    probe(ctx, successors.front());
    if (!is_searching(Purpose::Finger)) start(ctx, Purpose::Finger, peer_overlay::id_of(ctx.self()) + 1);
  }
  void set_period(Context& ctx) const { ctx.set_timer(ctx.random(*period / 2, *period * 3 / 2), Stabilize{}); }
  bool is_searching(Purpose purpose) const {
    return std::ranges::any_of(searches, [&](const auto& entry) { return entry.second.purpose == purpose; });
  }

  // ---- timeouts
  std::uint64_t await_response(Context& ctx) {
    ctx.set_timer(timeout, NoResponse{++queries});
    return queries;
  }
  void on(Context& ctx, const NoResponse& timer) {
    if (auto probed = probes.extract(timer.number)) forget(ctx, probed.mapped());
    auto open = searches.extract(timer.number);
    if (!open) return;
    Search& search = open.mapped();
    ++search.timeouts;
    forget(ctx, search.asked);
    avoid(ctx, search.asked, std::move(search));
  }
  void forget(Context& ctx, ProcessId p) {
    const bool was_successor = !successors.empty() && successors.front() == p;
    std::erase(successors, p);
    std::erase_if(fingers, [&](const auto& finger) { return finger.second == p; });
    if (was_successor || predecessor == p) ctx.report(peer_overlay::RoutingChanged{});
    if (predecessor == p) predecessor.reset();
    if (was_successor && !successors.empty()) probe(ctx, successors.front());
  }

  // ---- ring maintenance
  void probe(Context& ctx, ProcessId p) {
    const std::uint64_t number = await_response(ctx);
    probes.emplace(number, p);
    ctx.send(p, GetPointers{number});
  }
  void on(Context& ctx, ProcessId from, const GetPointers& m) {
    ctx.send(from, Pointers{m.number, predecessor, successors});
  }
  void on(Context& ctx, ProcessId from, const Pointers& m) {
    if (probes.erase(m.number) == 0 || !may_be_successor(ctx, from)) return;
    if (successors.empty() || successors.front() != from) ctx.report(peer_overlay::RoutingChanged{});
    successors = {from};
    for (const ProcessId p : m.successors)
      if (successors.size() < *r && is_between(successors.back(), p, ctx.self())) successors.push_back(p);
    ctx.send(from, Notify{});
    if (m.predecessor && is_between(ctx.self(), *m.predecessor, from)) probe(ctx, *m.predecessor);
  }
  void on(Context& ctx, ProcessId from, const Notify&) {
    if (successors.empty()) probe(ctx, from);
    if (predecessor == from) return;
    if (predecessor && !is_between(*predecessor, from, ctx.self())) return probe(ctx, *predecessor);
    predecessor = from;
    ctx.report(peer_overlay::RoutingChanged{});
  }
  bool may_be_successor(const Context& ctx, ProcessId p) const {
    return successors.empty() || p == successors.front() || is_between(ctx.self(), p, successors.front());
  }
  /// Looks up its successor among the others.
  void join(Context& ctx) { avoid(ctx, ctx.self(), Search{Purpose::Join, peer_overlay::id_of(ctx.self())}); }
  /// Also sets the following fingers with the same owner. Returns the target of the next finger, if there is one.
  std::optional<Id> set_finger(const Context& ctx, Id target, ProcessId owner) {
    const Id own = peer_overlay::id_of(ctx.self());
    const auto width = [&](Id id) { return static_cast<std::uint32_t>(std::bit_width(id - own)); };
    const std::uint32_t first = width(target) - 1, end = width(peer_overlay::id_of(owner));
    fingers.erase(fingers.lower_bound(first), end > first ? fingers.lower_bound(end) : fingers.end());
    if (end <= first) return {};  // the owner is this process or follows it
    fingers.emplace(end - 1, owner);
    return end < peer_overlay::id_bits ? std::optional(own + (Id{1} << end)) : std::nullopt;
  }

  // ---- lookups
  void on(Context& ctx, const KeyLookup::Lookup& e) { start(ctx, Purpose::Client, peer_overlay::id_of(e.key)); }
  void start(Context& ctx, Purpose purpose, Id target) { ask(ctx, ctx.self(), false, Search{purpose, target}); }
  void ask(Context& ctx, ProcessId p, bool is_final, Search&& search) {
    search.asked = p;
    search.is_final = is_final;
    FindSuccessor query{0, search.target, is_final, search.failed};
    if (p == ctx.self()) return follow(ctx, route(ctx, query), std::move(search));
    query.number = await_response(ctx);
    ctx.send(p, query);
    searches.emplace(query.number, std::move(search));
  }
  void on(Context& ctx, ProcessId from, const FindSuccessor& m) { ctx.send(from, route(ctx, m)); }
  NextHop route(const Context& ctx, const FindSuccessor& m) const {
    const auto is_usable = [&](ProcessId p) { return !m.failed.contains(p); };
    const auto owns = [&](ProcessId before, ProcessId p) {
      return peer_overlay::is_between(peer_overlay::id_of(before), m.target, peer_overlay::id_of(p) + 1);
    };
    if (m.is_final) {
      const bool refers = predecessor && is_usable(*predecessor) && !owns(*predecessor, ctx.self());
      return {m.number, refers ? *predecessor : ctx.self(), true};
    }
    const auto successor = std::ranges::find_if(successors, is_usable);
    if (successor == successors.end()) return {m.number, {}, false};
    if (owns(ctx.self(), *successor)) return {m.number, *successor, true};
    ProcessId closest = *successor;
    for (const auto& [_, finger] : fingers)
      if (is_usable(finger) &&
          peer_overlay::is_between(peer_overlay::id_of(closest), peer_overlay::id_of(finger), m.target))
        closest = finger;
    return {m.number, closest, false};
  }
  void on(Context& ctx, ProcessId, const NextHop& m) {
    if (auto open = searches.extract(m.number)) follow(ctx, m, std::move(open.mapped()));
  }
  void follow(Context& ctx, const NextHop& hop, Search&& search) {
    const ProcessId from = search.asked;
    const bool founds_ring = !hop.next && search.purpose == Purpose::Join && successors.empty();
    if (founds_ring || hop.next == from) return finish(ctx, from, search);
    if (!hop.next) return avoid(ctx, from, std::move(search));
    if (!search.is_final) search.path.push_back(from);
    ask(ctx, *hop.next, hop.is_owner, std::move(search));
  }
  /// Asks the previous hop for another way, or else any other process.
  void avoid(Context& ctx, ProcessId failed, Search&& search) {
    search.failed.insert(failed);
    std::erase(search.path, failed);
    if (!search.path.empty()) {
      const ProcessId previous = search.path.back();
      search.path.pop_back();
      return ask(ctx, previous, false, std::move(search));
    }
    const auto contact = peer_overlay::find_contact(ctx, [&](ProcessId p) { return search.failed.contains(p); });
    if (contact) ask(ctx, *contact, false, std::move(search));
    else finish(ctx, ctx.self(), search);
  }
  void finish(Context& ctx, ProcessId owner, const Search& search) {
    if (search.purpose == Purpose::Client) {
      const auto hops = std::ranges::count_if(search.path, [&](ProcessId p) { return p != ctx.self(); });
      ctx.report(peer_overlay::LookupTimeouts{search.timeouts, search.timeouts > 0});
      ctx.trigger(KeyLookup::Found{owner, static_cast<std::uint64_t>(hops)});
    } else if (search.purpose == Purpose::Finger) {
      if (const auto next = set_finger(ctx, search.target, owner)) start(ctx, Purpose::Finger, *next);
    } else if (owner != ctx.self() && (successors.empty() || owner != successors.front())) {
      if (may_be_successor(ctx, owner)) probe(ctx, owner);
      else ctx.send(owner, Notify{});
    }
  }

  static bool is_between(ProcessId from, ProcessId p, ProcessId to) {
    return peer_overlay::is_between(peer_overlay::id_of(from), peer_overlay::id_of(p), peer_overlay::id_of(to));
  }
  std::optional<Duration> synchrony_bound() const { return (*timeout - 1ns) / 2; }
  std::optional<std::string> problem(std::uint32_t) const {
    if (*r == 0 || *r > peer_overlay::id_bits) return "ChordWithTimeouts.r must be from 1 to 64";
    if (*period <= 1ns) return "ChordWithTimeouts.period must be above 1ns";
    if (*timeout <= 0s) return "ChordWithTimeouts.timeout must be above 0";
    return {};
  }
};

template const Algorithm& algorithm<ChordWithTimeouts>();

}  // namespace faultline
