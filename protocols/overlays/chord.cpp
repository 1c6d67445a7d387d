// Chord: lookup on a ring of identifiers (Stoica et al., SIGCOMM 2001), with the ring maintenance of Zave, "Reasoning
// about Identifier Spaces: How to Make Chord Correct", IEEE TSE 2017.
//
// Model: fail-stop. Guarantees CH1 and CH2 for any number of crashes. Guarantees KL1 and CH3 if at most r - 1 processes
// crash and the ring starts with at least r + 1 members, or with all processes. A lookup that overlaps a join or a
// repair may return another process than the owner.
// Cost: about log2(N) / 2 queries per lookup. In each period, a process sends 3 messages to stabilize, and looks up one
// finger.
//
// A key belongs to its successor, the first process at or after it on the ring. Finger i of a process is the successor
// of its identifier plus 2^i. Fingers only shorten lookups; correctness depends on the successor lists. The first
// `base` processes start as an ideal ring, and the others join through them at startup.
//
// Differences from the papers:
// - Identifiers have 64 bits, and their hash is not cryptographic. No values are stored.
// - A perfect failure detector replaces the timeouts of queries. It monitors all processes, so its heartbeats, unlike
//   Chord's own messages, grow with N^2. ChordWithTimeouts scales, and lets a process rejoin.
// - A crashed process leaves all pointers as soon as it is detected, and a short successor list is not padded.
// - Zave assumes that every member keeps a live successor, and that r + 1 members remain that no successor list skips.
//   The bound of r - 1 crashes replaces those assumptions, so her proof does not cover this variant.
// - Stabilization follows predecessors until none is closer, instead of following one in each period.
#include <algorithm>
#include <bit>

#include "protocols/detectors/ports.hpp"
#include "protocols/links/ports.hpp"
#include "protocols/overlays/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct Chord {
  using Port = KeyLookup;
  static constexpr About about{
      .title = "Chord",
      .source = "Stoica et al., SIGCOMM 2001; Zave, IEEE TSE 2017",
      .model = Model::FailStop,
      .tolerates = "2",  // r - 1 for the default r
      .messages = "",
      .steps = "",
      .needs = Needs::Fair | Needs::Synchrony | Needs::Tolerated,
      .outside = {{.without = {Assumption::Synchrony, Assumption::Links},
                   .breaks = "CHORD-BASE",
                   .why = "a live process is reported, and successor lists skip it"},
                  {.without = {Assumption::Stop},
                   .breaks = "CHORD-BASE",
                   .why = "a restarted process is not heard, and successor lists skip it"},
                  {.without = {Assumption::Faults},
                   .breaks = "",
                   .why = "a process may lose all its successors, which only stops repair and lookups"}},
      .summary = "Finds the successor of a key on a ring in O(log N) hops, and repairs the ring periodically.",
      .hooks = {.upon = true},
      .known_as = "distributed hash table, DHT, structured overlay, peer-to-peer, P2P, finger table"};
  static constexpr Property properties[] = {
      {"CH1", "CHORD-BASE", PropertyKind::Safety, "No successor list skips a live initial member."},
      {"CH2", "CHORD-OWNER", PropertyKind::Safety,
       "While every live process has the right successor, a lookup returns the successor of its key."},
      {"CH3", "CHORD-IDEAL", PropertyKind::Liveness,
       "Eventually every correct process has the right predecessor and the right successor list."}};

  using Id = peer_overlay::Id;
  /// One step of the iterative lookup with this number.
  struct FindSuccessor {
    std::uint64_t number;
    Id target;
  };
  /// Names a process closer to the target. If there is none, the first of `successors` owns the target.
  struct NextHop {
    std::uint64_t number;
    std::optional<ProcessId> closer;
    std::vector<ProcessId> successors;
  };
  struct GetPointers {};
  struct Pointers {
    std::optional<ProcessId> predecessor;
    std::vector<ProcessId> successors;
  };
  struct Notify {};
  struct Stabilize {};
  using Messages = types<FindSuccessor, NextHop, GetPointers, Pointers, Notify>;
  using Timers = types<Stabilize>;
  using Reports = types<peer_overlay::RingPointers>;

  enum class Purpose : std::uint8_t { Client, Join, Finger };
  struct Search {
    Purpose purpose;
    Id target;
    std::optional<ProcessId> asked{};  // empty: the search starts again in the next period
    std::uint64_t hops = 0;
  };

  Use<PerfectLink> pl;
  Shared<PerfectFailureDetector> detector;
  Param<std::uint64_t> r{3, "The length of a successor list, from 1 to 64. The ring survives r - 1 crashes."};
  Param<std::uint64_t> base{4,
                            "The number of initial members, at least 1. With fewer than r + 1, as in the original "
                            "protocol, a single crash can destroy the ring."};
  Param<Duration> period{100ms, "The interval between stabilizations and between finger updates, above 0."};
  bool is_member = false;
  std::optional<ProcessId> predecessor;
  std::vector<ProcessId> successors;
  std::map<std::uint32_t, ProcessId> fingers;  // of consecutive equal fingers, only the first
  std::uint32_t next_finger = 0;
  std::optional<ProcessId> stabilizing_from;
  std::map<std::uint64_t, Search> searches;  // by number
  std::uint64_t started = 0;
  std::set<ProcessId> crashed;
  std::optional<peer_overlay::RingPointers> reported;

  void on(Context& ctx, const Start&) {
    ctx.set_timer(period, Stabilize{});
    if (!is_base(ctx.self())) return start_search(ctx, Purpose::Join, peer_overlay::id_of(ctx.self()));
    std::map<Id, ProcessId> ring;  // by clockwise distance, so this process is the last
    for (ProcessId p : ctx.processes())
      if (is_base(p)) ring.emplace(peer_overlay::id_of(p) - peer_overlay::id_of(ctx.self()) - 1, p);
    std::vector<ProcessId> order;
    order.reserve(ring.size());
    for (const auto& [_, p] : ring) order.push_back(p);
    for (std::uint64_t i = 0; i < *r; ++i) successors.push_back(order[i % order.size()]);
    predecessor = order[(2 * order.size() - 2) % order.size()];
    is_member = true;
  }
  void on(Context& ctx, const Stabilize&) {
    ctx.set_timer(period, Stabilize{});
    bool is_fixing_finger = false;
    for (auto& [number, search] : searches) {
      is_fixing_finger = is_fixing_finger || search.purpose == Purpose::Finger;
      if (!search.asked) ask(ctx, number, first_hop(ctx));
    }
    if (successors.empty()) return;
    if (!stabilizing_from) stabilize_from(ctx, successors.front());
    if (!is_fixing_finger) start_search(ctx, Purpose::Finger, peer_overlay::id_of(ctx.self()) + (Id{1} << next_finger));
  }
  void on(Context&, const PerfectFailureDetector::Crash& e) {
    crashed.insert(e.process);
    std::erase(successors, e.process);
    std::erase_if(fingers, [&](const auto& finger) { return finger.second == e.process; });
    if (predecessor == e.process) predecessor.reset();
    if (stabilizing_from == e.process) stabilizing_from.reset();
    for (auto& [_, search] : searches)
      if (search.asked == e.process) search.asked.reset();
  }
  bool upon(Context& ctx) {
    const peer_overlay::RingPointers current{is_base(ctx.self()), *r, predecessor, successors};
    if (!is_member || reported == current) return false;
    reported = current;
    ctx.report(current);
    return true;
  }

  // ---- ring maintenance
  void stabilize_from(Context& ctx, ProcessId p) {
    stabilizing_from = p;
    ctx.trigger(pl, PerfectLink::Send{p, GetPointers{}});
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const GetPointers&) {
    ctx.trigger(pl, PerfectLink::Send{e.from, Pointers{predecessor, successors}});
  }
  /// A process becomes the successor only together with its list, so a crashed candidate cannot displace live entries.
  void on(Context& ctx, const PerfectLink::Deliver& e, const Pointers& m) {
    if (stabilizing_from != e.from) return;
    stabilizing_from.reset();
    successors = {e.from};
    append_successors(m.successors);
    const bool has_closer =
        m.predecessor && !crashed.contains(*m.predecessor) && is_between(ctx.self(), *m.predecessor, e.from);
    if (has_closer) stabilize_from(ctx, *m.predecessor);
    else ctx.trigger(pl, PerfectLink::Send{e.from, Notify{}});
  }
  /// Zave's rectify operation.
  void on(Context& ctx, const PerfectLink::Deliver& e, const Notify&) {
    if (crashed.contains(e.from)) return;
    if (!predecessor || is_between(*predecessor, e.from, ctx.self())) predecessor = e.from;
  }
  void append_successors(const std::vector<ProcessId>& list) {
    for (ProcessId p : list)
      if (successors.size() < *r && !crashed.contains(p)) successors.push_back(p);
  }

  // ---- lookups
  void on(Context& ctx, const KeyLookup::Lookup& e) { start_search(ctx, Purpose::Client, peer_overlay::id_of(e.key)); }
  void start_search(Context& ctx, Purpose purpose, Id target) {
    searches.emplace(++started, Search{purpose, target});
    ask(ctx, started, first_hop(ctx));
  }
  /// A member starts at itself. Any other process starts at an initial member, if one is left.
  std::optional<ProcessId> first_hop(Context& ctx) const {
    if (is_member) return ctx.self();
    for (ProcessId p : ctx.processes())
      if (is_base(p) && !crashed.contains(p)) return p;
    return {};
  }
  void ask(Context& ctx, std::uint64_t number, std::optional<ProcessId> p) {
    if (!p || crashed.contains(*p)) return;
    Search& search = searches.at(number);
    search.asked = p;
    if (p != ctx.self()) ++search.hops;
    ctx.trigger(pl, PerfectLink::Send{*p, FindSuccessor{number, search.target}});
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const FindSuccessor& m) {
    ctx.trigger(pl, PerfectLink::Send{e.from, NextHop{m.number, closest_preceding(ctx, m.target), successors}});
  }
  /// Returns the known process that most closely precedes `target`, or nothing if the successor does not precede it.
  std::optional<ProcessId> closest_preceding(Context& ctx, Id target) const {
    if (successors.empty()) return {};
    ProcessId closest = successors.front();
    if (!peer_overlay::is_between(peer_overlay::id_of(ctx.self()), peer_overlay::id_of(closest), target)) return {};
    for (const auto& [_, finger] : fingers)
      if (peer_overlay::is_between(peer_overlay::id_of(closest), peer_overlay::id_of(finger), target)) closest = finger;
    return closest;
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const NextHop& m) {
    const auto found = searches.find(m.number);
    if (found == searches.end() || found->second.asked != e.from) return;
    found->second.asked.reset();
    if (m.closer) return ask(ctx, m.number, m.closer);
    if (m.successors.empty()) return;
    const Search search = found->second;
    searches.erase(found);
    switch (search.purpose) {
      case Purpose::Client:
        return ctx.trigger(KeyLookup::Found{m.successors.front(), search.hops});
      case Purpose::Join:
        return join_after(e.from, m.successors);
      case Purpose::Finger:
        return set_finger(ctx, m.successors.front());
    }
  }
  void join_after(ProcessId p, const std::vector<ProcessId>& its_successors) {
    is_member = true;
    predecessor = p;
    append_successors(its_successors);
  }
  /// Sets the next finger, and skips the following fingers that have the same owner.
  void set_finger(Context& ctx, ProcessId owner) {
    const Id distance = peer_overlay::id_of(owner) - peer_overlay::id_of(ctx.self());
    const auto end = std::max(next_finger + 1, static_cast<std::uint32_t>(std::bit_width(distance)));
    fingers.erase(fingers.lower_bound(next_finger), fingers.lower_bound(end));
    if (!crashed.contains(owner)) fingers.emplace(next_finger, owner);
    next_finger = end % peer_overlay::id_bits;
  }

  bool is_base(ProcessId p) const { return index(p) < *base; }
  static bool is_between(ProcessId from, ProcessId p, ProcessId to) {
    return peer_overlay::is_between(peer_overlay::id_of(from), peer_overlay::id_of(p), peer_overlay::id_of(to));
  }
  std::optional<std::string> problem(std::uint32_t) const {
    if (*r == 0 || *r > peer_overlay::id_bits) return "Chord.r is " + std::to_string(*r) + ", expected 1 to 64";
    if (*base == 0) return "Chord.base is 0, expected at least 1";
    if (*period <= Duration::zero()) return "Chord.period is 0, expected more than 0";
    return {};
  }
};

template const Algorithm& algorithm<Chord>();

}  // namespace faultline
