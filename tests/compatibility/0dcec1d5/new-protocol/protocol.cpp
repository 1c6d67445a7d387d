// A service that issues unique tickets. Replace the port, the checker and the algorithm with yours.
// To see a bug first, reset the counter on restart: add `void on(Context&, const Recover&) { last_ticket = 0; }`.
#include <faultline/checker.hpp>
#include <faultline/main.hpp>
#include <faultline/protocol.hpp>

// In this namespace, your names hide Faultline's. Scenarios and commands refer to mine::TicketServer.
namespace mine {

using namespace faultline;
using namespace std::chrono_literals;

constexpr ProcessId server{0};

// ---- The port (interface): requests, indications (events reported to the client) and properties

struct TicketService {
  struct Take {};
  struct Taken {
    std::uint64_t ticket;
  };
  using Requests = types<Take>;
  using Indications = types<Taken>;
  // A client has one outstanding request, so reports can show latencies and outages.
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "new-protocol", summary = "Each request gets a unique ticket.";
  static constexpr Property properties[] = {
      {"T1", "UNIQUE", PropertyKind::Safety, "No ticket is taken twice."},
      {"T2", "SERVED", PropertyKind::Liveness,
       "A request eventually gets a response, if its process never crashes and the server is correct."}};
};

// ---- The checker: observes the requests and indications of all processes, and checks the properties

struct TicketChecker : Checker {
  struct Request {
    Time since;
    std::uint64_t record;  // its position in the trace
    bool is_answered = false;
  };
  std::map<ProcessId, std::vector<Request>> requests;
  std::map<std::uint64_t, ProcessId> owners;  // by ticket
  TallyOf<TicketService> tally;

  explicit TicketChecker(std::uint32_t /*processes*/) {}

  void see(const Observation& o) override {
    if (o.as<TicketService::Take>()) requests[o.process].push_back({o.at, o.record});
    if (const auto* taken = o.as<TicketService::Taken>()) see_ticket(o, taken->ticket);
  }

  void see_ticket(const Observation& o, std::uint64_t ticket) {
    if (!requests[o.process].empty()) requests[o.process].back().is_answered = true;
    tally.judged("UNIQUE");
    if (owners.emplace(ticket, o.process).second) return;
    tally.broken("UNIQUE", o.record, [&] {
      return Violation{"taken-twice", "{} took ticket {}, which {} had taken", {o.process, ticket, owners.at(ticket)}};
    });
  }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally, run, "SERVED");
    for (const auto& of_client : requests) {
      const ProcessId client = of_client.first;
      if (!was_always_up(run, client) || !is_correct(run, server)) continue;
      for (const Request& request : of_client.second)
        goals.add(request.since, request.is_answered, request.record, [&] {
          return Violation{"no-ticket", "{} asked at {} and never got a ticket", {client, request.since}};
        });
    }
    goals.close("no process asked for a ticket");
    return tally;
  }
};

// ---- The algorithm: the server counts in stable storage, and a client retries until it gets a response

struct TicketServer {
  using Port = TicketService;
  static constexpr About about{.title = "Tickets from one server",
                               .source = "new-protocol",
                               .model = Model::FailRecovery,
                               .tolerates = "N - 1",
                               .messages = "2",
                               .steps = "2",
                               .needs = Needs::Fair,
                               .summary = "A server counts the tickets in stable storage."};

  struct Ask {
    std::uint64_t request;
  };
  struct Answer {
    std::uint64_t request, ticket;
  };
  using Messages = types<Ask, Answer>;
  struct Retry {
    std::uint64_t request;
  };
  using Timers = types<Retry>;

  Param<Duration> retry{50ms, "How long a client waits before it retries."};
  Stable<std::uint64_t> last_ticket;   // of the server
  Stable<std::uint64_t> last_request;  // of a client; stable, because an old response may arrive after a restart
  bool is_waiting = false;

  void on(Context& ctx, const TicketService::Take&) {
    ++*last_request;
    is_waiting = true;
    ask(ctx);
  }
  void on(Context& ctx, const Retry& timer) {
    if (waits_for(timer.request)) ask(ctx);
  }
  void on(Context& ctx, ProcessId from, const Ask& message) {
    ++*last_ticket;
    ctx.send(from, Answer{message.request, last_ticket.get()});
  }
  void on(Context& ctx, ProcessId /*from*/, const Answer& message) {
    if (!waits_for(message.request)) return;
    is_waiting = false;
    ctx.trigger(TicketService::Taken{message.ticket});
  }

  bool waits_for(std::uint64_t request) const { return is_waiting && request == last_request.get(); }
  void ask(Context& ctx) const {
    ctx.send(server, Ask{last_request.get()});
    ctx.set_timer(retry, Retry{last_request.get()});
  }
};

}  // namespace mine

int main(int argc, char** argv) {
  faultline::know<mine::TicketServer>();
  faultline::know_checker<mine::TicketService, mine::TicketChecker>();
  return faultline::tools::main(argc, argv);
}
