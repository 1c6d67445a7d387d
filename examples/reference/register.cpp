// A register at one server: a user-defined port, its checker, and an algorithm with stable storage.
// docs/reference/api.md explains them. With hooks.cpp and traits.cpp, this is one program.
#include <faultline/algorithm.hpp>
#include <faultline/checker.hpp>
#include <faultline/main.hpp>

using namespace faultline;
using namespace std::chrono_literals;

void know_hook_examples();  // hooks.cpp

namespace {

constexpr ProcessId server{0};

struct Cell {
  struct Write {
    std::uint64_t value;
  };
  struct Read {};
  struct Written {};
  struct Found {
    std::optional<std::uint64_t> value;
  };
  using Requests = types<Write, Read>;
  using Indications = types<Written, Found>;
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "mine", summary = "One number that all processes read and write.";
  static constexpr Property properties[] = {
      {"C1", "LIN", PropertyKind::Safety, "Each operation takes effect between its request and its response."},
      {"C2", "RETURNS", PropertyKind::Liveness, "With a correct server, a client that stays up gets a response."}};
};

struct CellChecker : Checker {
  TallyOf<Cell> tally;
  LinearizabilityCheck operations{"register"};
  struct Request {
    ProcessId client;
    Time at;
    std::uint64_t record;
    bool is_answered = false;
  };
  std::vector<Request> requests;
  std::map<ProcessId, std::size_t> last;  // the last request of each client

  explicit CellChecker(std::uint32_t /*processes*/) {}

  void see(const Observation& o) override {
    if (const auto* write = o.as<Cell::Write>()) operations.invoke(o, "write", write->value);
    if (o.as<Cell::Read>()) operations.invoke(o, "read");
    if (o.as<Cell::Written>()) operations.returns(o);
    if (const auto* found = o.as<Cell::Found>()) operations.returns(o, found->value ? *found->value : history::Value{});

    if (o.request) {
      last[o.process] = requests.size();
      requests.push_back({o.process, o.at, o.record});
    } else if (last.contains(o.process)) requests[last[o.process]].is_answered = true;
  }
  void crash(ProcessId process, Time) override { operations.gives_up(process); }

  Tally finish(const RunFacts& run) override {
    operations.judge(tally, "LIN", run);

    Goals goals(tally, run, "RETURNS");
    for (const Request& r : requests) {
      if (!was_always_up(run, r.client) || !is_correct(run, server)) continue;
      goals.add(r.at, r.is_answered, r.record,
                [&] { return Violation{"no-answer", "{} got no response to its request at {}", {r.client, r.at}}; });
    }
    goals.close("no correct process made a request");
    return tally;
  }
  std::optional<ClientHistory> history() const override { return operations.history(); }
};

struct OneServer {
  using Port = Cell;
  static constexpr About about{.title = "Register at One Server",
                               .source = "mine",
                               .model = Model::FailRecovery,
                               .tolerates = "N - 1",
                               .messages = {{"Write", "2"}, {"Read", "2"}},
                               .steps = "2",
                               .needs = Needs::Fair | Needs::Recovery,
                               .summary = "Process 0 keeps all writes on its disk. Clients retry until it responds.",
                               .parameters = {{.name = "retry", .tries = {"20ms", "50ms", "50ms", "200ms"}}},
                               .hooks = {.problem = true},
                               .known_as = "central server"};

  struct Ask {
    std::uint64_t number;
    std::optional<std::uint64_t> write;
  };
  struct Reply {
    std::uint64_t number;
    std::optional<std::uint64_t> value;
  };
  using Messages = types<Ask, Reply>;
  struct Retry {
    std::uint64_t number;
  };
  using Timers = types<Retry>;

  struct Entry {
    ProcessId client;
    std::uint64_t number, value;
  };
  Param<Duration> retry{50ms, "How long a client waits before it retries."};
  Stable<std::uint64_t> numbers;              // of a client, so that it uses no number twice
  Journal<Entry> writes;                      // of the server
  std::map<ProcessId, std::uint64_t> latest;  // the number of the last write of each client; lost in a crash
  std::optional<Ask> asked;

  void on(Context& ctx, const Cell::Write& e) { begin(ctx, e.value); }
  void on(Context& ctx, const Cell::Read&) { begin(ctx, std::nullopt); }
  void begin(Context& ctx, std::optional<std::uint64_t> write) {
    asked = Ask{++*numbers, write};
    on(ctx, Retry{asked->number});
  }
  void on(Context& ctx, const Retry& timer) {
    if (!asked || asked->number != timer.number) return;
    ctx.send(server, *asked);
    ctx.set_timer(retry, timer);
  }
  void on(Context& ctx, ProcessId /*from*/, const Reply& m) {
    if (!asked || asked->number != m.number) return;
    if (asked->write) ctx.trigger(Cell::Written{});
    else ctx.trigger(Cell::Found{m.value});
    asked.reset();
  }

  void on(Context& ctx, ProcessId from, const Ask& m) {
    if (ctx.self() != server) ctx.unreachable<"a client receives a request">();
    ctx.sometimes<"a write is retransmitted">(m.write && m.number <= latest[from]);
    if (m.write && m.number > latest[from]) {
      writes.append({from, m.number, *m.write});
      latest[from] = m.number;
    }
    if (ctx.buggify<"withhold the reply">()) return;  // the client retries
    ctx.send(from, Reply{m.number, writes.empty() ? std::nullopt : std::optional(writes[writes.last()].value)});
  }
  void on(Context&, const Recover&) {
    for (std::uint64_t at = writes.first(); at <= writes.last(); ++at) latest[writes[at].client] = writes[at].number;
  }

  std::optional<std::string> problem(std::uint32_t /*processes*/) const {
    if (*retry <= 0s) return "retry must be above 0";
    return std::nullopt;
  }
};

}  // namespace

int main(int argc, char** argv) {
  know<OneServer>();
  know_checker<Cell, CellChecker>();
  know_hook_examples();
  return tools::main(argc, argv);
}
