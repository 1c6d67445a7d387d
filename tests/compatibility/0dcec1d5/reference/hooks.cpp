// Small algorithms that show the hooks and handlers of docs/reference/api.md and docs/reference/traits.md.
#include <faultline/checker.hpp>
#include <faultline/main.hpp>
#include <faultline/protocol.hpp>

using namespace faultline;
using namespace std::chrono_literals;

namespace {

// A perfect failure detector, which the modules of a process share.
struct Pinger {
  using Port = PerfectFailureDetector;
  static constexpr About about{.title = "Pinger",
                               .source = "mine",
                               .model = Model::Synchronous,
                               .tolerates = "N - 1",
                               .needs = Needs::Synchrony,
                               .summary = "A process that sends no heartbeat in a period has crashed.",
                               .hooks = {.synchrony_bound = true},
                               .detects_by_heartbeats = true};
  struct Ping {};
  struct Pong {};
  using Messages = types<Ping, Pong>;
  struct Tick {};
  using Timers = types<Tick>;

  Use<PerfectLink> link;
  Param<Duration> period{100ms, "The heartbeat timeout."};
  std::set<ProcessId> silent, crashed;

  void on(Context& ctx, const Start&) { ctx.set_timer(period, Tick{}); }
  void on(Context& ctx, const Tick&) {
    for (ProcessId q : ctx.processes()) {
      if (silent.insert(q).second) ctx.trigger(link, PerfectLink::Send{q, Ping{}});
      else if (crashed.insert(q).second) ctx.trigger(PerfectFailureDetector::Crash{q});
    }
    ctx.set_timer(period, Tick{});
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const Ping&) {
    ctx.trigger(link, PerfectLink::Send{e.from, Pong{}});
  }
  void on(Context&, const PerfectLink::Deliver& e, const Pong&) { silent.erase(e.from); }
  void on(Context& ctx, const Joined&) {
    for (ProcessId q : crashed) ctx.trigger(PerfectFailureDetector::Crash{q});
  }

  Duration synchrony_bound() const { return (*period - 1ns) / 2; }  // a ping and its response fit into a period
};

// A leader election with a property of its own.
struct Succession {
  using Port = LeaderElection;
  static constexpr About about{.title = "Succession",
                               .source = "mine",
                               .model = Model::FailStop,
                               .tolerates = "N - 1",
                               .needs = Needs::Synchrony,
                               .summary = "Process k leads in term k. A term ends when its leader has crashed.",
                               .hooks = {.upon = true, .leader = true, .leader_term = true}};
  struct TermBegan {
    std::uint64_t term;
  };
  using Reports = types<TermBegan>;
  static constexpr Property properties[] = {{"S1", "TERMS-GROW", PropertyKind::Safety, "No term begins twice."}};

  Shared<PerfectFailureDetector> detector;
  std::set<ProcessId> crashed;
  std::uint32_t term = 0;

  void on(Context& ctx, const Start&) { begin_term(ctx); }
  void on(Context& ctx, const Joined&) { ctx.trigger(LeaderElection::Leader{ProcessId{term}}); }
  void on(Context&, const PerfectFailureDetector::Crash& e) { crashed.insert(e.process); }
  bool upon(Context& ctx) {
    if (!crashed.contains(ProcessId{term}) || term + 1 == ctx.N()) return false;
    ++term;
    begin_term(ctx);
    return true;
  }
  void begin_term(Context& ctx) {
    ctx.report(TermBegan{term});
    ctx.trigger(LeaderElection::Leader{ProcessId{term}});
  }

  std::optional<ProcessId> leader() const { return ProcessId{term}; }
  std::uint64_t leader_term() const { return term; }
};

struct SuccessionChecker : Checker {
  TallyOf<Succession> tally;
  std::set<std::pair<ProcessId, std::uint64_t>> begun;

  explicit SuccessionChecker(std::uint32_t /*processes*/) {}
  void see(const Observation& o) override {
    const auto* began = o.as<Succession::TermBegan>();
    if (!began) return;
    tally.judged("TERMS-GROW");
    if (begun.insert({o.process, began->term}).second) return;
    tally.broken("TERMS-GROW", o.record,
                 [&] { return Violation{"term-again", "{} began term {} again", {o.process, began->term}}; });
  }
  Tally finish(const RunFacts&) override { return tally; }
};

// A broadcast with one instance of a port for each sender, and with signatures.
struct SignedBroadcast {
  using Port = BestEffortBroadcast;
  static constexpr About about{.title = "Signed Broadcast",
                               .source = "mine",
                               .model = Model::FailSilent,
                               .tolerates = "N - 1",
                               .needs = Needs::Fair,
                               .summary = "Each process signs its messages, and sends them over links of its own."};
  struct Data {
    Payload message;
  };
  struct Letter {
    Signed<Data> data;
  };
  using Messages = types<Letter>;

  Instances<ProcessId, PerfectLink> links;

  void on(Context& ctx, const BestEffortBroadcast::Broadcast& e) {
    const Letter letter{ctx.sign(Data{e.message})};
    for (ProcessId q : ctx.processes()) ctx.trigger(links, ctx.self(), PerfectLink::Send{q, letter});
  }
  void on(Context& ctx, const ProcessId& key, const PerfectLink::Deliver&, const Letter& m) {
    if (m.data.signer == key && ctx.verify(m.data))
      ctx.trigger(BestEffortBroadcast::Deliver{key, m.data.value.message});
  }
};

// A state machine, which any replicated log can carry.
struct Lamp {
  struct Press {};
  using Commands = types<Press>;
  static constexpr std::string_view title = "Lamp", summary = "A lamp with one button.";
  bool is_on = false;
  Done apply(const Press&) {
    is_on = !is_on;
    return {};
  }
};

}  // namespace

void know_hook_examples() {
  know<Pinger, Succession, SignedBroadcast, Machine<Lamp>>();
  know_checker<Succession, SuccessionChecker>();
}
