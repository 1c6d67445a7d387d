// Chain replication (van Renesse and Schneider, OSDI 2004) of a key-value store. docs/reference/api.md explains it.
//
// Differences from the paper: a perfect failure detector at each process replaces the master, and a new
// successor gets the whole log.
#include <faultline/main.hpp>
#include <faultline/ports/detectors.hpp>
#include <faultline/ports/links.hpp>
#include <faultline/ports/replication.hpp>

using namespace faultline;

namespace {

struct Chain {
  using Port = ReplicatedStateMachine;
  using Commands = types<KeyValue::Get, KeyValue::Put>;
  static constexpr About about{.title = "Chain Replication",
                               .source = "van Renesse and Schneider, OSDI 2004",
                               .model = Model::FailStop,
                               .tolerates = "N - 1",
                               .needs = Needs::Fair | Needs::Synchrony,
                               .summary = "Writes go from the head to the tail, and the tail responds.",
                               .hooks = {.upon = true, .leader = true}};

  struct Ask {
    ProcessId client;
    std::uint64_t number;
    Payload command;
  };
  struct Pass {
    std::uint64_t position;
    Ask write;
  };
  struct Reply {
    std::uint64_t number;
    Payload response;
  };
  using Messages = types<Ask, Pass, Reply>;

  Use<FifoLink> link;
  Shared<PerfectFailureDetector> detector;
  Param<bool> reads_locally{false, "Whether a client reads locally instead of at the tail, which is a bug."};

  std::set<ProcessId> chain;  // the processes that have not crashed; the head is the first
  std::vector<Ask> waiting;   // writes for the head
  std::vector<Ask> log;
  std::map<ProcessId, std::uint64_t> latest;  // the number of the last write of each client in the log
  std::map<std::string, std::string> values;
  std::optional<Ask> asked;  // of the client at this process
  std::uint64_t requests = 0;

  void on(Context& ctx, const Start&) { chain = {ctx.processes().begin(), ctx.processes().end()}; }

  // The client
  void on(Context& ctx, const ReplicatedStateMachine::Execute& e) {
    asked = Ask{ctx.self(), ++requests, e.command};
    ask(ctx);
  }
  void ask(Context& ctx) {
    const ProcessId reader = reads_locally ? ctx.self() : *chain.rbegin();
    ctx.trigger(link, FifoLink::Send{asked->command.is<KeyValue::Get>() ? reader : *chain.begin(), *asked});
  }
  void on(Context& ctx, const FifoLink::Deliver&, const Reply& m) {
    if (!asked || asked->number != m.number) return;
    asked.reset();
    ctx.trigger(ReplicatedStateMachine::Output{m.response});
  }

  // The servers
  void on(Context& ctx, const FifoLink::Deliver& e, const Ask& m) {
    const auto get = m.command.as<KeyValue::Get>();
    if (get) ctx.trigger(link, FifoLink::Send{e.from, Reply{m.number, KeyValue::Value{values[get->key]}}});
    else waiting.push_back(m);
  }
  bool upon(Context& ctx) {
    if (waiting.empty() || *chain.begin() != ctx.self()) return false;
    for (const Ask& write : std::exchange(waiting, {}))
      if (write.number > latest[write.client]) apply(ctx, write);
    return true;
  }
  void on(Context& ctx, const FifoLink::Deliver& e, const Pass& m) {
    if (!chain.contains(e.from)) return;
    ctx.always<"the log has no gap">(m.position <= log.size());
    if (m.position == log.size()) apply(ctx, m.write);
  }
  void apply(Context& ctx, const Ask& write) {
    if (const auto put = write.command.as<KeyValue::Put>()) values[put->key] = put->value;
    latest[write.client] = write.number;
    log.push_back(write);
    forward(ctx, log.size() - 1);
  }
  void forward(Context& ctx, std::uint64_t position) {
    const Ask& write = log[position];
    const auto next = successor(ctx);
    if (next) ctx.trigger(link, FifoLink::Send{*next, Pass{position, write}});
    else ctx.trigger(link, FifoLink::Send{write.client, Reply{write.number, Done{}}});
  }
  std::optional<ProcessId> successor(Context& ctx) const {
    const auto next = chain.upper_bound(ctx.self());
    return next == chain.end() ? std::nullopt : std::optional(*next);
  }

  // A crash
  void on(Context& ctx, const PerfectFailureDetector::Crash& e) {
    if (e.process == ctx.self()) return;
    const bool was_successor = successor(ctx) == e.process;
    chain.erase(e.process);
    if (was_successor) {
      ctx.note("sends its log again");
      for (std::uint64_t position = 0; position < log.size(); ++position) forward(ctx, position);
    }
    if (asked) ask(ctx);
  }

  std::optional<ProcessId> leader() const { return chain.empty() ? std::nullopt : std::optional(*chain.begin()); }
};

}  // namespace

int main(int argc, char** argv) {
  know<Chain>();
  return tools::main(argc, argv);
}
