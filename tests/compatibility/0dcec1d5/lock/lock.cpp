// A lock service: one process at a time has the lock. This file has the port, its checker, two algorithms, a test, and
// a program with every command of `faultline`. docs/guide/own_protocol.md explains it.
#include <faultline/checker.hpp>
#include <faultline/main.hpp>
#include <faultline/protocol.hpp>
#include <faultline/testing.hpp>
#include <iostream>

using namespace faultline;
using namespace std::chrono_literals;

namespace {  // in here, a name of yours hides the same name of Faultline, such as Item

// ---- The port: what clients of a lock may ask, and what they are promised

constexpr ProcessId server{0};

struct LockService {
  struct Acquire {};   // a request: "I want the lock"
  struct Acquired {};  // an indication: "you have the lock"
  struct Released {};  // an indication: "you no longer have it"
  using Requests = types<Acquire>;
  using Indications = types<Acquired, Released>;
  static constexpr Usage usage = Usage::Sequential;  // a client waits for the answer before it asks again
  using Answers = types<Acquired>;
  static constexpr std::string_view source = "mine", summary = "One process at a time has the lock.";
  static constexpr Property properties[] = {
      {"L1", "MUTEX", PropertyKind::Safety, "No process acquires the lock while another one has it."},
      {"L2", "GRANTED", PropertyKind::Liveness,
       "A process that asks for the lock acquires it in the end, if neither this process nor the server crashes."}};
};

// ---- The checker: sees the requests and indications of all processes, and judges the properties

struct LockChecker : Checker {
  struct Wish {
    ProcessId client;
    Time since;
    std::uint64_t record;  // its position in the trace
    bool granted = false;
  };
  std::vector<Wish> wishes;
  std::optional<ProcessId> holder;
  TallyOf<LockService> tally;

  explicit LockChecker(std::uint32_t /*processes*/) {}

  void see(const Observation& o) override {
    if (o.as<LockService::Acquire>()) wishes.push_back({o.process, o.at, o.record});
    if (o.as<LockService::Acquired>()) acquired(o);
    if (o.as<LockService::Released>()) released(o.process);
  }
  void crash(ProcessId p, Time) override { released(p); }

  void acquired(const Observation& o) {
    tally.judged("MUTEX");
    if (holder && holder != o.process)
      tally.broken("MUTEX", o.record, [&] {
        return Violation{"two-holders", "{} acquired the lock while {} had it", {o.process, *holder}};
      });
    holder = o.process;
    for (Wish& wish : wishes) {
      if (wish.client != o.process || wish.granted) continue;
      wish.granted = true;
      break;
    }
  }
  void released(ProcessId p) {
    if (holder == p) holder.reset();
  }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally, run, "GRANTED");
    for (const Wish& wish : wishes) {
      if (!is_correct(run, wish.client) || !is_correct(run, server)) continue;
      goals.add(wish.since, wish.granted, wish.record, [&] {
        return Violation{"never-acquired", "{} asked for the lock at {} and never got it", {wish.client, wish.since}};
      });
    }
    goals.close("no process asked for the lock");
    return tally;
  }
};

// ---- An algorithm: the server lends the lock for a time, so that a client that crashes does not block the others

struct LeaseLock {
  using Port = LockService;
  static constexpr About about{.title = "Lock with leases",
                               .source = "mine",
                               .model = Model::FailSilent,
                               .tolerates = "N - 1",
                               .messages = "3",
                               .steps = "2",
                               .needs = Needs::Fair,
                               .summary = "A server lends the lock to one process after the other."};

  struct Ask {};
  struct Grant {
    std::uint64_t turn;
  };
  struct Return {
    std::uint64_t turn;
  };
  using Messages = types<Ask, Grant, Return>;

  struct LeaseOver {
    std::uint64_t turn;
  };
  struct WorkDone {
    std::uint64_t turn;
  };
  using Timers = types<LeaseOver, WorkDone>;

  enum class Phase : std::uint8_t { Idle, Working };

  Use<PerfectLink> pl;
  Param<Duration> lease{100ms, "How long the server lends the lock. A client works for 20 ms."};
  Phase phase{};                   // of a client
  std::vector<ProcessId> waiting;  // the rest is the state of the server
  std::uint64_t turn = 0;
  bool is_lent = false;

  void on(Context& p, const LockService::Acquire&) { p.trigger(pl, PerfectLink::Send{server, Ask{}}); }
  void on(Context& p, const PerfectLink::Deliver&, const Grant& m) {
    phase = Phase::Working;
    p.trigger(LockService::Acquired{});
    p.set_timer(20ms, WorkDone{m.turn});
  }
  void on(Context& p, const WorkDone& t) {
    phase = Phase::Idle;
    p.trigger(LockService::Released{});
    p.trigger(pl, PerfectLink::Send{server, Return{t.turn}});
  }

  void on(Context& p, const PerfectLink::Deliver& e, const Ask&) {
    waiting.push_back(e.from);
    lend(p);
  }
  void on(Context& p, const PerfectLink::Deliver&, const Return& m) { end(p, m.turn); }
  void on(Context& p, const LeaseOver& t) { end(p, t.turn); }

  void lend(Context& p) {
    if (is_lent || waiting.empty()) return;
    is_lent = true;
    p.trigger(pl, PerfectLink::Send{waiting.front(), Grant{++turn}});
    p.set_timer(lease, LeaseOver{turn});
    waiting.erase(waiting.begin());
  }
  void end(Context& p, std::uint64_t ended) {
    if (!is_lent || ended != turn) return;
    is_lent = false;
    lend(p);
  }

  struct Invariants {
    static constexpr bool on_request = true;
    void check(const ClusterState<LeaseLock>& all) {
      const auto& lender = *all.begin();  // the server
      const auto is_working = [](const auto& p) { return p->phase == Phase::Working; };
      const auto working = std::ranges::count_if(all, is_working);
      all.always<"clients work only under a lease">(!lender.is_up || working <= (lender->is_lent ? 1 : 0), working,
                                                    "at work in turn", lender->turn, "with is_lent", lender->is_lent);
    }
  };
};

// ---- Another algorithm: the server takes the lock back only from a process that has crashed

struct WatchedLock {
  using Port = LockService;
  static constexpr About about{.title = "Lock with a failure detector",
                               .source = "mine",
                               .model = Model::FailStop,
                               .tolerates = "N - 1",
                               .messages = "3",
                               .steps = "2",
                               .needs = Needs::Synchrony,
                               .summary =
                                   "A server gives the lock to one process after the other, and skips those "
                                   "that have crashed."};

  struct Ask {};
  struct Grant {};
  struct Return {};
  using Messages = types<Ask, Grant, Return>;
  struct WorkDone {};
  using Timers = types<WorkDone>;

  enum class Phase : std::uint8_t { Idle, Working };

  Use<PerfectLink> pl;
  Shared<PerfectFailureDetector> detector;
  Phase phase{};                 // of a client
  std::vector<ProcessId> queue;  // of the server; the first process has the lock
  std::set<ProcessId> crashed;

  void on(Context& p, const LockService::Acquire&) { p.trigger(pl, PerfectLink::Send{server, Ask{}}); }
  void on(Context& p, const PerfectLink::Deliver&, const Grant&) {
    phase = Phase::Working;
    p.trigger(LockService::Acquired{});
    p.set_timer(20ms, WorkDone{});
  }
  void on(Context& p, const WorkDone&) {
    phase = Phase::Idle;
    p.trigger(LockService::Released{});
    p.trigger(pl, PerfectLink::Send{server, Return{}});
  }

  void on(Context& p, const PerfectLink::Deliver& e, const Ask&) {
    queue.push_back(e.from);
    if (queue.size() == 1) give(p);
  }
  void on(Context& p, const PerfectLink::Deliver& e, const Return&) {
    if (!queue.empty() && queue.front() == e.from) next(p);
  }
  void on(Context& p, const PerfectFailureDetector::Crash& e) {
    crashed.insert(e.process);
    if (!queue.empty() && queue.front() == e.process) next(p);
  }

  void next(Context& p) {
    queue.erase(queue.begin());
    give(p);
  }
  void give(Context& p) {
    while (!queue.empty() && crashed.contains(queue.front())) queue.erase(queue.begin());
    if (!queue.empty()) p.trigger(pl, PerfectLink::Send{queue.front(), Grant{}});
  }
};

// ---- A test without the simulator: the test decides what happens, and in which order

int test_crash() {
  know_protocols();
  World world(3, "LeaseLock");
  world.request(ProcessId{1}, LockService::Acquire{});
  world.run_rounds(5);
  world.crash(ProcessId{1});  // while it has the lock
  world.request(ProcessId{2}, LockService::Acquire{});
  world.run_rounds(200);
  const std::size_t acquired = world.indications<LockService::Acquired>(ProcessId{2}).size();
  std::cout << "process 2 acquired the lock " << acquired << " times\n";
  return acquired == 1 ? 0 : 1;
}

}  // namespace

int main(int argc, char** argv) {
  know<LeaseLock, WatchedLock>();
  know_checker<LockService, LockChecker>();
  if (argc == 2 && std::string(argv[1]) == "test") return test_crash();
  return tools::main(argc, argv);
}
