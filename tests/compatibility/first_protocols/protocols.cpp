// The algorithms that the stored scenarios in e648f02/{cell,gossip,lock,mine} name. A scenario can only run in a
// program that defines its algorithm, requests and parameters. This file follows the current API.
#include <faultline/checker.hpp>
#include <faultline/main.hpp>
#include <faultline/protocol.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

using namespace faultline;
using namespace std::chrono_literals;

namespace {

struct SharedCell {
  struct Put {
    std::uint64_t value;
  };
  struct Delete {};
  struct Shows {
    std::uint64_t value;  // 0 if the cell is empty
  };
  using Requests = types<Put, Delete>;
  using Indications = types<Shows>;
  static constexpr std::string_view source = "mine", summary = "One value that anyone may write or delete.";
  static constexpr Property properties[] = {
      {"C1", "CONVERGE", PropertyKind::Safety, "At the end, all replicas show the same value."}};
};

struct CellChecker : Checker {
  TallyOf<SharedCell> tally;
  std::vector<std::uint64_t> shown;

  explicit CellChecker(std::uint32_t processes) : shown(processes) {}
  void see(const Observation& o) override {
    if (const auto* e = o.as<SharedCell::Shows>()) shown[index(o.process)] = e->value;
  }
  Tally finish(const RunFacts&) override {
    for (std::uint32_t p = 1; p < shown.size(); ++p) {
      tally.judged("CONVERGE");
      if (shown[p] == shown[0]) continue;
      tally.broken("CONVERGE", {}, [&] {
        return Violation{"diverged", "{} shows {}, but process 0 shows {}", {ProcessId{p}, shown[p], shown[0]}};
      });
    }
    return tally;
  }
};

/// The highest write that is not deleted wins. Without `is_correct`, a replica may keep showing a deleted write.
template <bool is_correct> struct Cell {
  using Port = SharedCell;
  static constexpr About about{.title = "Cell", .model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  using Id = std::pair<ProcessId, std::uint64_t>;
  using RankedValue = std::pair<std::uint64_t, std::uint64_t>;
  struct Add {
    Id id;
    RankedValue element;
  };
  struct Remove {
    std::set<Id> ids;
  };
  using Messages = types<Add, Remove>;

  Use<PerfectLink> pl;
  std::uint64_t written = 0;
  std::map<Id, RankedValue> elements;
  std::set<Id> removed;
  RankedValue best;

  void on(Context& ctx, const SharedCell::Put& e) {
    ++written;
    const Add m{{ctx.self(), written}, {best.first + 1, e.value}};
    for (const ProcessId q : ctx.processes()) ctx.trigger(pl, PerfectLink::Send{q, m});
  }
  void on(Context& ctx, const SharedCell::Delete&) {
    Remove m;
    for (const auto& [id, element] : elements) m.ids.insert(id);
    for (const ProcessId q : ctx.processes()) ctx.trigger(pl, PerfectLink::Send{q, m});
  }
  void on(Context& ctx, const PerfectLink::Deliver&, const Add& m) {
    elements.emplace(m.id, m.element);
    if (!removed.contains(m.id)) best = std::max(best, m.element);
    show(ctx);
  }
  void on(Context& ctx, const PerfectLink::Deliver&, const Remove& m) {
    removed.insert(m.ids.begin(), m.ids.end());
    show(ctx);
  }
  void show(Context& ctx) {
    RankedValue alive;
    for (const auto& [id, element] : elements) {
      if (!removed.contains(id)) alive = std::max(alive, element);
    }
    const bool is_empty = alive.first == 0;
    ctx.trigger(SharedCell::Shows{is_correct || is_empty ? alive.second : best.second});
  }
};

struct Rumours {
  struct Tell {
    Payload news;
  };
  struct Hear {
    Payload news;
  };
  using Requests = types<Tell>;
  using Indications = types<Hear>;
  static constexpr std::string_view source = "mine", summary = "All hear what anyone tells.";
  static constexpr Property properties[] = {
      {"R1", "ONCE", PropertyKind::Safety, "Nobody hears a rumour twice."},
      {"R2", "HEARD", PropertyKind::Safety, "At the end, every process has heard every rumour."}};
};

struct RumourChecker : Checker {
  TallyOf<Rumours> tally;
  std::uint32_t processes;
  std::set<Payload> told;
  std::set<std::pair<ProcessId, Payload>> heard;

  explicit RumourChecker(std::uint32_t count) : processes(count) {}
  void see(const Observation& o) override {
    if (const auto* tell = o.as<Rumours::Tell>()) told.insert(tell->news);
    const auto* hear = o.as<Rumours::Hear>();
    if (!hear) return;
    tally.judged("ONCE");
    if (heard.insert({o.process, hear->news}).second) return;
    tally.broken("ONCE", o.record, [&] { return Violation{"twice", "{} heard a rumour twice", {o.process}}; });
  }
  Tally finish(const RunFacts&) override {
    for (const Payload& news : told) {
      for (std::uint32_t p = 0; p < processes; ++p) {
        tally.judged("HEARD");
        if (heard.contains({ProcessId{p}, news})) continue;
        tally.broken("HEARD", {}, [&] { return Violation{"unheard", "{} never heard a rumour", {ProcessId{p}}}; });
      }
    }
    return tally;
  }
};

struct Retold {
  Payload news;
};

/// Sends each new rumour to a random process, once per round.
struct Gossip {
  using Port = Rumours;
  static constexpr About about{.title = "Gossip", .model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  struct Round {
    Payload news;
    std::uint64_t left;
  };
  using Messages = types<Retold>;
  using Timers = types<Round>;
  Param<std::uint64_t> rounds{10, "How often a process passes a rumour on."};
  std::set<Payload> known;

  void learn(Context& ctx, const Payload& news) {
    if (!known.insert(news).second) return;
    ctx.trigger(Rumours::Hear{news});
    ctx.set_timer(0ms, Round{news, rounds});
  }
  void on(Context& ctx, const Rumours::Tell& e) { learn(ctx, e.news); }
  void on(Context& ctx, ProcessId, const Retold& m) { learn(ctx, m.news); }
  void on(Context& ctx, const Round& timer) {
    if (timer.left == 0) return;
    ctx.send(ProcessId{static_cast<std::uint32_t>(ctx.random(ctx.N()))}, Retold{timer.news});
    ctx.set_timer(100ms, Round{timer.news, timer.left - 1});
  }
};

/// Sends each new rumour to the next process.
struct Circle {
  using Port = Rumours;
  static constexpr About about{.title = "Circle", .model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  using Messages = types<Retold>;
  Use<PerfectLink> pl;
  std::set<Payload> known;

  void pass_on(Context& ctx, const Payload& news) {
    const ProcessId next = ctx.processes()[(index(ctx.self()) + 1) % ctx.N()];
    ctx.trigger(pl, PerfectLink::Send{next, Retold{news}});
  }
  void on(Context& ctx, const Rumours::Tell& e) { pass_on(ctx, e.news); }
  void on(Context& ctx, const PerfectLink::Deliver&, const Retold& m) {
    if (!known.insert(m.news).second) return;
    ctx.trigger(Rumours::Hear{m.news});
    pass_on(ctx, m.news);
  }
};

struct LockedStore {
  struct Update {};  // takes the lock, writes to the store, and releases the lock
  struct Locked {};
  struct Unlocked {};
  struct Stored {
    std::uint64_t token;
  };
  using Requests = types<Update>;
  using Indications = types<Locked, Unlocked, Stored>;
  static constexpr std::string_view source = "mine", summary = "One process at a time may write.";
  static constexpr Property properties[] = {
      {"L1", "MUTEX", PropertyKind::Safety, "Nobody gets the lock while another process holds it."},
      {"L2", "FENCE", PropertyKind::Safety, "The store accepts no write with an older token than the last one."}};
};

struct LockChecker : Checker {
  TallyOf<LockedStore> tally;
  std::optional<ProcessId> holder;
  std::uint64_t newest = 0;

  explicit LockChecker(std::uint32_t) {}
  void see(const Observation& o) override {
    if (o.as<LockedStore::Locked>()) {
      tally.judged("MUTEX");
      if (holder && *holder != o.process) {
        tally.broken("MUTEX", o.record,
                     [&] { return Violation{"two", "{} got the lock, but {} held it", {o.process, *holder}}; });
      }
      holder = o.process;
    }
    if (o.as<LockedStore::Unlocked>() && holder == o.process) holder.reset();
    if (const auto* stored = o.as<LockedStore::Stored>()) {
      tally.judged("FENCE");
      if (stored->token < newest) {
        tally.broken("FENCE", o.record,
                     [&] { return Violation{"stale", "token {} was written after {}", {stored->token, newest}}; });
      }
      newest = std::max(newest, stored->token);
    }
  }
  Tally finish(const RunFacts&) override { return tally; }
};

/// Process 0 is the lock server and the store.
struct LeaseLock {
  using Port = LockedStore;
  static constexpr About about{.title = "Lease", .model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  static constexpr ProcessId server{0};
  struct Ask {};
  struct Grant {
    std::uint64_t token;
  };
  struct WriteAndRelease {
    std::uint64_t token;
  };
  struct LeaseOver {
    std::uint64_t token;
  };
  struct WorkDone {
    std::uint64_t token;
  };
  using Messages = types<Ask, Grant, WriteAndRelease>;
  using Timers = types<LeaseOver, WorkDone>;

  Use<PerfectLink> pl;
  Param<Duration> lease{100ms, "How long the server lends the lock. A client works for 20 ms."};
  Param<bool> fencing{false, "Whether the store rejects a write with an old token."};
  std::vector<ProcessId> waiting;
  std::uint64_t token = 0;
  std::uint64_t newest = 0;
  bool is_held = false;

  void grant_next(Context& ctx) {
    if (is_held || waiting.empty()) return;
    is_held = true;
    ++token;
    ctx.trigger(pl, PerfectLink::Send{waiting.front(), Grant{token}});
    waiting.erase(waiting.begin());
    ctx.set_timer(lease, LeaseOver{token});
  }
  void release(Context& ctx, std::uint64_t released) {
    if (released != token) return;
    is_held = false;
    grant_next(ctx);
  }
  void on(Context& ctx, const LockedStore::Update&) { ctx.trigger(pl, PerfectLink::Send{server, Ask{}}); }
  void on(Context& ctx, const PerfectLink::Deliver& e, const Ask&) {
    waiting.push_back(e.from);
    grant_next(ctx);
  }
  void on(Context& ctx, const PerfectLink::Deliver&, const Grant& m) {
    ctx.trigger(LockedStore::Locked{});
    ctx.set_timer(20ms, WorkDone{m.token});
  }
  void on(Context& ctx, const WorkDone& timer) {
    ctx.trigger(pl, PerfectLink::Send{server, WriteAndRelease{timer.token}});
    ctx.trigger(LockedStore::Unlocked{});
  }
  void on(Context& ctx, const PerfectLink::Deliver&, const WriteAndRelease& m) {
    if (!fencing || m.token >= newest) ctx.trigger(LockedStore::Stored{m.token});
    newest = std::max(newest, m.token);
    release(ctx, m.token);
  }
  void on(Context& ctx, const LeaseOver& timer) { release(ctx, timer.token); }
};

}  // namespace

int main(int argc, char** argv) {
  know<Cell<true>, Cell<false>, Gossip, Circle, LeaseLock>();
  know_checker<SharedCell, CellChecker>();
  know_checker<Rumours, RumourChecker>();
  know_checker<LockedStore, LockChecker>();
  return tools::main(argc, argv);
}
