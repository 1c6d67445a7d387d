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
// If it has body_of(const ReadAgain&), the client reads what the process has again and again, so that a checker knows
// it also at the end of the run.
#pragma once
#include "nodes/node_program.hpp"
#include "nodes/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

/// A request that a client makes for itself.
struct ReadAgain {};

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
    throw std::runtime_error("programs for Maelstrom take items without a text, of the first 1000 processes");
  return static_cast<std::int64_t>(item->number) * most_nodes + index(item->origin);
}

/// Tells the client that its request has failed if Maelstrom calls the error definite, and else that nothing is known.
inline void indicate_error(Context& ctx, std::optional<std::int64_t> error) {
  constexpr std::int64_t definite[] = {1, 10, 11, 12, 14, 20, 21, 22, 30};
  if (error && std::ranges::count(definite, *error) > 0) ctx.trigger(RequestFailed{*error});
  else ctx.trigger(ReplicatedStateMachine::Unknown{});
}

/// Only workloads with transactions have the parameter `isolation`.
template <class Workload>
concept HasIsolation = requires { Workload::isolation(); };
struct NoIsolation {};
template <class Workload> auto isolation_of() {
  if constexpr (HasIsolation<Workload>) return Workload::isolation();
  else return NoIsolation{};
}

template <class Workload> struct MaelstromNode {
  static constexpr std::string_view name = Workload::name;
  using Port = typename Workload::Port;
  using Commands = typename Workload::Commands;
  static constexpr About about = Workload::about;
  static constexpr bool is_set = requires(Workload& w) { w.delivered; };
  static constexpr auto properties = [] {
    if constexpr (is_set) return std::array{NodeReport::runs, NodeReport::stays};
    else if constexpr (listed<RequestFailed, typename Port::Indications>)
      return std::array{NodeReport::runs, NodeReport::answers};
    else return std::array{NodeReport::runs};
  }();
  using Reports = types<NodeReport::Started, NodeReport::Ended, NodeReport::Promised, NodeReport::Read>;
  using Messages = types<NodeMessage>;
  using Timers = types<NodeTimer::Wake, NodeTimer::GiveUp, NodeTimer::Read>;

  Param<std::string> program{"", "The WebAssembly program that each process runs."};
  Param<Duration> timeout{std::chrono::seconds(1),
                          "How long a client waits for an answer. Then it does not know whether its request has taken "
                          "effect, and makes the next one."};
  Param<Duration> read_every{std::chrono::milliseconds(100),
                             "The time between two reads of a client that reads again and again. A shorter time shows "
                             "earlier what a process has, and costs more messages to its program."};
  decltype(isolation_of<Workload>()) isolation = isolation_of<Workload>();
  NodeProgram node;
  std::uint64_t requests = 0;                   // made by the client so far
  std::map<std::uint64_t, Payload> open;        // those without an answer
  std::uint64_t greeted = 0;                    // the number of greetings that the program has answered
  std::map<std::uint64_t, std::string> unsent;  // lines of requests that wait for these answers
  std::vector<std::string> early;               // lines of other nodes that wait for them too
  std::optional<Time> reading_since;            // a read has no answer yet
  std::vector<Payload> refused;                 // the client asks again, because an element may be added twice
  Workload workload;

  static constexpr bool has_topology = requires(Context& ctx) { Workload::after_init(ctx); };
  static constexpr std::uint64_t greetings = has_topology ? 2 : 1;  // the first requests, which set the program up
  static constexpr bool reads_again = requires(Workload& w) { w.body_of(ReadAgain{}); };
  static constexpr bool is_sequential = detail::usage_of<Port>() == Usage::Sequential;

  std::optional<std::string> problem(std::uint32_t) const {
    if constexpr (HasIsolation<Workload>) {
      if (auto wrong = Workload::problem_of(*isolation)) return wrong;
    }
    return problem_of_program(*program);
  }

  void on(Context& ctx, const Start&) {
    if constexpr (HasIsolation<Workload>) ctx.report(Workload::promise(*isolation));
    hear(ctx, node.route(ctx, node.start(ctx, *program)));
    std::string ids;
    for (ProcessId p : ctx.processes()) ids += (ids.empty() ? "" : ",") + quoted_json(NodeProgram::name_of(p));
    const std::string own = quoted_json(NodeProgram::name_of(ctx.self()));
    tell(ctx, "\"type\":\"init\",\"node_id\":" + own + ",\"node_ids\":[" + ids + "]");
    if constexpr (has_topology) tell(ctx, Workload::after_init(ctx));
    if constexpr (reads_again) ctx.set_timer(*read_every, NodeTimer::Read{});
  }
  void on(Context& ctx, ProcessId from, const NodeMessage& m) {
    if (has_topology && greeted < greetings && index(from) < ctx.N() && !m.for_client)
      return early.push_back(m.line.text());
    if (!m.for_client) return hear(ctx, node.hear(ctx, m.line.text()));
    const auto line = json::parse(m.line.text());
    const auto* const message = line ? std::get_if<json::Object>(&line->is) : nullptr;
    if (const auto body = message ? JsonBody(*message).get<json::Object>("body") : std::nullopt) hear(ctx, {*body});
  }
  void on(Context& ctx, const NodeTimer::Wake& t) { hear(ctx, node.route(ctx, node.wake(ctx, t))); }

  // ---- the client
  template <class Request>
    requires listed<Request, typename Port::Requests>
  void on(Context& ctx, const Request& e) {
    if constexpr (is_sequential) ctx.set_timer(*timeout, NodeTimer::GiveUp{requests + 1});
    ask(ctx, e);
  }
  void on(Context& ctx, const NodeTimer::GiveUp& t) { end(ctx, t.request, nullptr); }
  void on(Context& ctx, const NodeTimer::Read&) {
    if constexpr (reads_again) {
      for (const Payload& request : std::exchange(refused, {})) ask_again(ctx, request, typename Port::Requests{});
      if (!reading_since || ctx.now() - *reading_since >= *timeout) {  // a late answer still counts
        reading_since = ctx.now();
        ask(ctx, ReadAgain{});
      }
      ctx.set_timer(*read_every, NodeTimer::Read{});
    }
  }

  template <class Request> void ask_again(Context& ctx, const Payload& request, types<Request>) {
    ask(ctx, request.as<Request>().value());
  }
  template <class Request> void ask(Context& ctx, const Request& e) {
    open.emplace(requests + 1, e);
    tell(ctx, workload.body_of(e));
  }
  /// Writes a message of the client to the program. `body` has the members of its body.
  void tell(Context& ctx, const std::string& body) {
    const std::string number = std::to_string(++requests), self = std::to_string(index(ctx.self()));
    unsent[requests] = "{\"id\":" + number + ",\"src\":\"c" + self + "\",\"dest\":\"n" + self + "\",\"body\":{" + body +
                       ",\"msg_id\":" + number + "}}";
  }
  bool upon(Context& ctx) {
    if (greeted == greetings)
      for (const std::string& line : std::exchange(early, {})) hear(ctx, node.hear(ctx, line));
    if (unsent.empty() || (greeted < greetings && unsent.begin()->first > greeted + 1)) return false;
    hear(ctx, node.hear(ctx, unsent.extract(unsent.begin()).mapped()));
    return true;
  }
  void hear(Context& ctx, const NodeProgram::Answers& answers) {
    for (const json::Object& members : answers) {
      const JsonBody body(members);
      if (const auto request = body.get<std::int64_t>("in_reply_to"))
        end(ctx, static_cast<std::uint64_t>(*request), &body);
    }
  }
  /// Ends a request. `body` is the answer, or null if there was none in time.
  void end(Context& ctx, std::uint64_t number, const JsonBody* body) {
    if (number <= greetings) greeted = std::max(greeted, number);
    const auto at = open.find(number);
    if (at == open.end()) return;
    const Payload request = std::move(at->second);
    open.erase(at);
    if (request.is<ReadAgain>()) {
      reading_since.reset();
      std::erase_if(open, [&](const auto& older) { return older.first < number && older.second == request; });
    } else if (is_set && body && body->type() == "error") refused.push_back(request);
    end(ctx, request, body, typename Port::Requests{});
    if constexpr (reads_again) end(ctx, request, body, types<ReadAgain>{});
  }
  template <class... Request> void end(Context& ctx, const Payload& request, const JsonBody* body, types<Request...>) {
    (end<Request>(ctx, request, body), ...);
  }
  template <class Request> void end(Context& ctx, const Payload& request, const JsonBody* body) {
    const auto e = request.as<Request>();
    if (!e) return;
    const bool is_error = body && body->type() == "error";
    if (!body) workload.no_answer(ctx, *e, {});
    else if (is_error) workload.no_answer(ctx, *e, body->template get<std::int64_t>("code"));
    else if (!body->type().ends_with("_ok"))
      node.end(ctx, "its answer has the type \"" + body->type() + "\", which does not end in _ok", true);
    else if (!workload.answer(ctx, *e, *body))
      node.end(ctx, "its answer \"" + body->type() + "\" lacks a field, or has a field of the wrong type", true);
  }
};

}  // namespace faultline
