// node.hpp: a process that runs a program which was written for Maelstrom, and the client of this process.
//
// A crash ends the program, and a restart begins a new one. The client speaks one of Maelstrom's workloads. Each
// workload is a plain struct, which knows how a request of the port is written and what an answer means:
//
//     static constexpr std::string_view name = "MaelstromEcho";
//     using Port = EchoService;
//     std::string body_of(const EchoService::Echo&);                     // the members of the body, as JSON
//     bool answer(Context&, const EchoService::Echo&, const JsonBody&);  // returns false if it is no such answer
//     void no_answer(Context&, const EchoService::Echo&, std::optional<std::int64_t> error);
//
// Each answer must have Maelstrom's shape, and a client waits as long as in Maelstrom.
//
// If it has body_of(const ReadAgain&), the client reads what the process has again and again, so that a checker knows
// it also at the end of the run.
//
// If it has body_of(const NodeProbe&), the client makes a harmless request of its own in each second in which it has no
// new one to make: while it waits, after a failure, and while `bool wants_probe()` says so. So a checker can tell a
// program that is slow from one that is dead or has lost data, also when the workload has ended.
//
// If it has widen(Context&), the client calls that at its start, unless the scenario asks for `legacy_requests`.
//
// A remote client is the same struct without a program (catalog.cpp). It sends its lines to its node.
#pragma once
#include "check/shared/commands.hpp"
#include "nodes/node_clients.hpp"
#include "nodes/node_program.hpp"
#include "nodes/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

/// A request that a client makes for itself.
struct ReadAgain {};
struct NodeProbe {};

/// What all workloads have in common in the catalogue. Maelstrom crashes no node, so no random scenario does that. A
/// scenario may still do it.
constexpr About about_node(std::string_view title, std::string_view summary) {
  return {.title = title,
          .source = "Kingsbury, Maelstrom",
          .model = Model::CrashStop,
          .tolerates = "0",
          .needs = Needs::Fair,
          .summary = summary};
}

inline constexpr std::int64_t most_nodes = 1000;
/// Programs take numbers in place of items. Item 12 of process 3 is the number 12003.
inline std::int64_t number_of_item(const Payload& payload) {
  const auto item = payload.as<Item>();
  if (!item || !item->text.empty() || index(item->origin) >= most_nodes)
    throw std::runtime_error("Maelstrom nodes accept only items without text, from processes 0 to 999");
  return static_cast<std::int64_t>(item->number) * most_nodes + index(item->origin);
}

/// Tells the client that its request has failed if Maelstrom calls the error definite, and else that nothing is known.
inline void indicate_error(Context& ctx, std::optional<std::int64_t> error) {
  constexpr std::int64_t definite[] = {1, 10, 11, 12, 14, 20, 21, 22, 30};
  if (error && std::ranges::count(definite, *error) > 0) ctx.trigger(RequestFailed{*error});
  else ctx.trigger(ReplicatedStateMachine::Unknown{});
}

// Only transactions have the parameter `isolation`, only broadcast has `topology`, and only counters have `clients`.
template <class Workload>
concept HasIsolation = requires { Workload::isolation(); };
template <class Workload>
concept HasTopology = requires { Workload::topology(); };
template <class Workload>
concept HasClients = requires { Workload::clients(); };
struct NoParameter {};
template <class Workload> auto isolation_of() {
  if constexpr (HasIsolation<Workload>) return Workload::isolation();
  else return NoParameter{};
}
template <class Workload> auto topology_of() {
  if constexpr (HasTopology<Workload>) return Workload::topology();
  else return NoParameter{};
}
template <class Workload> auto clients_of() {
  if constexpr (HasClients<Workload>) return Workload::clients();
  else return NoParameter{};
}
template <class Workload> constexpr Duration timeout_of() {
  if constexpr (requires { Workload::timeout; }) return Workload::timeout;
  else return std::chrono::seconds(5);
}

template <class Workload> struct MaelstromNode {
  static constexpr std::string_view name = Workload::name;
  using Port = typename Workload::Port;
  using Commands = typename Workload::Commands;
  static constexpr About about = Workload::about;
  static constexpr bool is_set = requires(Workload& w) { w.delivered; };
  static constexpr auto properties = [] {
    if constexpr (is_set) return std::array{NodeReport::runs, NodeReport::stays, NodeReport::answers};
    else return std::array{NodeReport::runs, NodeReport::answers};
  }();
  using Reports =
      types<NodeReport::Started, NodeReport::Ended, NodeReport::Promised, NodeReport::Read, NodeReport::UsedService,
            NodeReport::Asked, NodeReport::Answered, NodeReport::Found, NodeReport::ReadsRarely, NodeReport::UsesNode,
            NodeReport::Relayed, NodeReport::RepeatsValues, KeyOfCommand>;
  using Messages = types<NodeMessage>;
  using Timers = types<NodeTimer::Wake, NodeTimer::GiveUp, NodeTimer::Read>;
  using Purpose = NodeReport::Asked::Purpose;
  using Outcome = NodeReport::Answered::Outcome;

  Param<std::string> program{"", "The program that each process runs: WebAssembly, a Linux binary, or a script."};
  Param<Duration> timeout{timeout_of<Workload>(),
                          "How long a client waits for a response. After that, the outcome of the request is unknown, "
                          "and the client sends the next one."};
  Param<Duration> read_every{
      std::chrono::milliseconds(100),
      "The interval between the reads of a polling client. A shorter interval reveals a process's "
      "state sooner, but sends more messages to its program."};
  decltype(isolation_of<Workload>()) isolation = isolation_of<Workload>();
  NodeProgram node;
  std::uint64_t requests = 0;                   // made so far; a request has its number as msg_id
  std::map<std::uint64_t, Payload> open;        // those without an answer
  std::uint64_t greeted = 0;                    // the number of greetings that the program has answered
  std::map<std::uint64_t, std::string> unsent;  // bodies of requests that wait for these answers, or for a client
  std::vector<std::string> early;               // lines of other nodes that wait for them too
  std::optional<Time> reading_since;            // a read has no answer yet
  std::vector<Payload> refused;                 // the client asks again, because an element may be added twice
  Workload workload;
  decltype(topology_of<Workload>()) topology = topology_of<Workload>();
  decltype(clients_of<Workload>()) clients = clients_of<Workload>();
  Param<std::string> arguments{"", "The program's arguments, separated by spaces."};
  Param<std::uint32_t> most_messages{10'000,
                                     "How many messages a program may send per second, in addition to 100 per client "
                                     "request and one per received message. A program that sends more is "
                                     "terminated for flooding the network."};
  NodeClients lines;
  LastReadOfNode last_read;
  LastRequestOfNode last_request;
  Param<bool> legacy_requests{false,
                              "Whether clients send the narrower requests of earlier releases, which the saved "
                              "failures of those releases need."};

  static constexpr bool has_topology = HasTopology<Workload>;
  static constexpr std::uint64_t greetings = has_topology ? 2 : 1;  // the first requests set the program up
  static constexpr bool reads_again = requires(Workload& w) { w.body_of(ReadAgain{}); };
  static constexpr bool has_probes = requires(Workload& w) { w.body_of(NodeProbe{}); };
  static constexpr bool is_sequential = detail::usage_of<Port>() == Usage::Sequential;
  /// No timer of a client is longer, because the longest timer of a run tells the judge how slow the program may be.
  static constexpr Duration tick = std::chrono::seconds(1);

  std::optional<std::string> problem(std::uint32_t) const {
    if constexpr (HasIsolation<Workload>) {
      if (auto wrong = Workload::problem_of(*isolation)) return wrong;
    }
    if constexpr (HasTopology<Workload>) {
      if (auto wrong = Workload::problem_of(*topology)) return wrong;
    }
    if constexpr (HasClients<Workload>) {
      if (*clients == 0) return "`clients` must be at least 1";
    }
    return problem_of_program(*program);
  }

  void on(Context& ctx, const Start&) {
    if constexpr (requires { workload.widen(ctx); }) {
      if (!*legacy_requests) workload.widen(ctx);
    }
    if (is_sequential && is_remote_client(ctx)) return start_as_client(ctx);
    if constexpr (HasIsolation<Workload>) ctx.report(Workload::promise(*isolation));
    node.most_messages = *most_messages;
    hear(ctx, node.route(ctx, node.start(ctx, *program, *arguments)));
    begin(ctx, body_of_init(ctx), Purpose::Greeting);
    if constexpr (HasTopology<Workload>) begin(ctx, Workload::after_init(*topology, ctx.N()), Purpose::Greeting);
    if constexpr (reads_again) ctx.set_timer(*read_every, NodeTimer::Read{});
  }
  /// The numbers of its requests begin at the time, so that no answer from before a crash fits a later request.
  void start_as_client(Context& ctx) {
    const Duration time = std::max(node.monotonic_time(ctx).time_since_epoch(), Duration{});
    greeted = greetings;
    requests = greetings + static_cast<std::uint64_t>(time / std::chrono::microseconds(1));
    ctx.report(NodeReport::UsesNode{node_of_client(ctx)});
  }
  void on(Context& ctx, ProcessId from, const NodeMessage& m) {
    if (is_sequential && !m.for_client && is_from_remote_client(ctx, from, m.line.text())) {
      if (!lines.admit(ctx, from, m.line.text())) return;
      if (greeted < greetings) return early.push_back(m.line.text());
      return hear(ctx, node.hear_remote_request(ctx, m.line.text()));
    }
    if (has_topology && greeted < greetings && index(from) < ctx.N() && !m.for_client)
      return early.push_back(m.line.text());
    if (!m.for_client) return hear(ctx, node.hear_message(ctx, m.line.text()));
    if (is_sequential && lines.relay(ctx, m.line.text())) return;
    const auto message = parse_message(m.line.text());
    if (const auto body = message ? JsonBody(*message).get<json::Object>("body") : std::nullopt) hear(ctx, {*body});
  }
  void on(Context& ctx, const NodeTimer::Wake& t) { hear(ctx, node.route(ctx, node.wake(ctx, t))); }

  // ---- the clients
  template <class Request>
    requires listed<Request, typename Port::Requests>
  void on(Context& ctx, const Request& e) {
    if constexpr (is_sequential) {
      last_request = {.number = requests + 1, .time_left = *timeout};
      wait(ctx);
    }
    if constexpr (reads_again) {
      if (reads_rarely()) read(ctx);
    }
    ask(ctx, e);
  }
  void wait(Context& ctx) {
    const Duration time = std::min(last_request.time_left, tick);
    last_request.time_left -= time;
    ctx.set_timer(time, NodeTimer::GiveUp{last_request.number});
  }
  void on(Context& ctx, const NodeTimer::GiveUp& t) {
    if (t.request != last_request.number) return;
    const bool waits = open.contains(t.request) && last_request.time_left > Duration{};
    if (waits) wait(ctx);
    else end(ctx, t.request, nullptr);
    if constexpr (has_probes) {
      if (node.has_ended || (!waits && !last_request.has_failed && !workload.wants_probe())) return;
      ask(ctx, NodeProbe{});
      if (!waits) ctx.set_timer(tick, t);
    }
  }

  /// Each read of seq-kv takes its client nearer to the newest state. So frequent reads would hide that a counter
  /// answers with stale values. Its client reads as in Maelstrom: between the additions, and after a long silence.
  bool reads_rarely() const { return !is_set && !node.is_native && node.used_services.contains("seq-kv"); }
  void on(Context& ctx, const NodeTimer::Read&) {
    if constexpr (reads_again) {
      for (const Payload& request : std::exchange(refused, {})) ask_again(ctx, request, typename Port::Requests{});
      const bool is_rare = reads_rarely();
      if (is_rare) ctx.report(NodeReport::ReadsRarely{});
      if (!is_rare || !last_read.is_served || node.monotonic_time(ctx) - last_read.at >= silence_before_final_read)
        read(ctx);
      ctx.set_timer(is_rare ? tick : *read_every, NodeTimer::Read{});
    }
  }
  void read(Context& ctx) {
    if constexpr (reads_again) {
      const Time now = node.monotonic_time(ctx);
      const bool waits = reading_since && now - *reading_since < std::min(*timeout, tick);
      if (waits || unsent.contains(last_read.number)) return;  // a late answer still counts
      last_read = {.number = requests + 1, .at = now};
      reading_since = now;
      ask(ctx, ReadAgain{});
    }
  }

  template <class Request> void ask_again(Context& ctx, const Payload& request, types<Request>) {
    ask(ctx, request.as<Request>().value());
  }
  template <class Request> void ask(Context& ctx, const Request& e) {
    std::vector<std::string> keys;
    if constexpr (requires { workload.choose_key(ctx); }) workload.choose_key(ctx);
    if constexpr (requires { workload.keys_of(e); }) keys = workload.keys_of(e);
    begin(ctx, workload.body_of(e), std::is_same_v<Request, NodeProbe> ? Purpose::Probe : Purpose::Work,
          std::move(keys));
    open.emplace(requests, e);
  }
  /// Makes a request whose answer ANSWERS judges. `body` has the members of its body.
  void begin(Context& ctx, const std::string& body, Purpose purpose, std::vector<std::string> keys = {}) {
    unsent[++requests] = body;
    lines.begin(ctx, requests, body, purpose, std::move(keys));
  }
  bool upon(Context& ctx) {
    if (greeted == greetings)
      for (const std::string& line : std::exchange(early, {})) hear(ctx, node.hear_message(ctx, line));
    if (unsent.empty() || (greeted < greetings && unsent.begin()->first > greeted + 1)) return false;
    std::uint32_t most_clients = ~std::uint32_t{0};
    if constexpr (HasClients<Workload>) most_clients = *clients;
    const auto line = lines.take_line(ctx, unsent, node.monotonic_time(ctx), *timeout, most_clients);
    if (line && is_sequential && is_remote_client(ctx))
      ctx.send(node_of_client(ctx), NodeMessage{JsonLine(*line), false});
    else if (line) hear(ctx, node.hear_request(ctx, *line));
    return line.has_value();
  }
  void hear(Context& ctx, const NodeProgram::Answers& answers) {
    for (std::size_t i = 0; i < answers.size(); ++i) {
      if (is_sequential && i < answers.lines.size() && lines.relay(ctx, answers.lines[i])) continue;
      const JsonBody body(answers[i]);
      if (const auto request = body.get<std::int64_t>("in_reply_to"))
        end(ctx, static_cast<std::uint64_t>(*request), &body);
    }
  }
  /// Ends a request. `body` is the answer, or null if there was none in time.
  void end(Context& ctx, std::uint64_t number, const JsonBody* body) {
    if (number <= greetings) greeted = std::max(greeted, number);
    const auto type = lines.end(number);
    if (!type) return;
    const bool is_error = body && body->type() == "error";
    if (body && (!is_error || number <= greetings)) {
      const std::string wrong = problem_of_answer(*type, *body, field_of_read());
      if (!wrong.empty()) return node.end(ctx, wrong, true);
    }
    const bool is_served = body && (!is_error || is_result(*type, *body));
    ctx.report(NodeReport::Answered{number, is_served ? Outcome::Served : body ? Outcome::Refused : Outcome::TimedOut});
    const auto at = open.find(number);
    if (at == open.end()) return;
    const Payload request = std::move(at->second);
    open.erase(at);
    last_request.has_failed = !is_served;
    if (request.is<ReadAgain>()) {
      reading_since.reset();
      if (number == last_read.number) last_read.is_served = is_served;
      else last_read.number = 0;  // the next read need not wait for the last one
      std::erase_if(open, [&](const auto& older) { return older.first < number && older.second == request; });
    } else if (is_set && is_error) refused.push_back(request);
    end(ctx, request, body, typename Port::Requests{});
    if constexpr (reads_again) end(ctx, request, body, types<ReadAgain>{});
    if constexpr (has_probes) {
      if (!request.is<NodeProbe>() || !is_served) return;
      if (workload.answer_probe(ctx, *body) && workload.wants_probe()) ask(ctx, NodeProbe{});
    }
  }
  template <class... Request> void end(Context& ctx, const Payload& request, const JsonBody* body, types<Request...>) {
    (end<Request>(ctx, request, body), ...);
  }
  template <class Request> void end(Context& ctx, const Payload& request, const JsonBody* body) {
    const auto e = request.as<Request>();
    if (!e) return;
    if (!body) workload.no_answer(ctx, *e, {});
    else if (body->type() == "error") workload.no_answer(ctx, *e, body->template get<std::int64_t>("code"));
    else if (!workload.answer(ctx, *e, *body))
      node.end(ctx, "its answer \"" + body->type() + "\" lacks a field, or has a field of the wrong type", true);
  }
  static std::string_view field_of_read() {
    if constexpr (is_set) return Workload::elements;
    else return "value";
  }
  /// Is this error a result of the request, such as that a key does not exist?
  static bool is_result(const std::string& type, const JsonBody& error) {
    if constexpr (requires { Workload::is_result(type, 0); })
      return Workload::is_result(type, error.get<std::int64_t>("code"));
    else return false;
  }
};

}  // namespace faultline
