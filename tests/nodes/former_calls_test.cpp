// What a program could write against the headers of nodes/ in the release a9898f9.
#include <catch2/catch.hpp>
#include <set>

#include "nodes/native_program.hpp"
#include "nodes/sets.hpp"
#include "nodes/wasm/program.hpp"
#include "sim/process/world.hpp"

namespace faultline::former_calls {

/// Its members have names to which Maelstrom's own workloads give a meaning, and "type" is not first in its request.
struct OwnWorkload {
  static constexpr std::string_view name = "OwnWorkload";
  using Port = EchoService;
  using Commands = types<>;
  static constexpr About about = about_node("Own Workload", "Shouts.");
  std::set<std::string> elements;
  Duration timeout{};

  static std::string body_of(const EchoService::Echo& e) {
    return R"("text":)" + quoted_json(e.text) + R"(,"type":"shout")";
  }
  static bool answer(Context& ctx, const EchoService::Echo& /*request*/, const JsonBody& body) {
    ctx.trigger(EchoService::Echoed{body.get<std::string>("loud").value_or("")});
    return true;
  }
  static void no_answer(Context& ctx, const EchoService::Echo& /*request*/, std::optional<std::int64_t> /*error*/) {
    ctx.trigger(EchoService::Unknown{});
  }
};

struct OwnWords {
  static constexpr std::string_view name = "OwnSet", add = "insert", element = "x", elements = "all";
  static constexpr About about = about_node("Own Set", "Inserts.");
};

template <class Node> void answer_with(Context& ctx, Node& node, std::string_view body) {
  node.hear(ctx, {parse_message(body).value_or(json::Object())});
}

/// Lends its context to nodes whose programs do not run, and answers in their place.
struct Caller {
  using Node = MaelstromNode<OwnWorkload>;
  using Port = EchoService;
  using Reports = Node::Reports;
  using Timers = Node::Timers;
  static constexpr About about = about_node("Caller", "Calls a node.");

  static void shout(Context& ctx, const EchoService::Echo& e) {
    Node node;
    CHECK(*node.timeout == std::chrono::seconds(1));
    node.tell(ctx, R"("type":"init")");
    node.ask(ctx, e);
    CHECK(node.requests == 2);
    CHECK(node.unsent.size() == 2);
    CHECK(node.lines.types.at(2) == "shout");
    answer_with(ctx, node, R"({"type":"init_ok","in_reply_to":1})");
    CHECK(node.greeted == 1);
    answer_with(ctx, node, R"({"type":"done_ok","in_reply_to":2,"loud":"HELLO"})");
  }
  static void read(Context& ctx) {
    MaelstromNode<SetWorkload<OwnWords>> node;
    node.tell(ctx, "");
    node.on(ctx, NodeTimer::Read{});
    CHECK(node.reading_since == ctx.now());
    answer_with(ctx, node, R"({"type":"read_ok","in_reply_to":2,"all":[],"size":0})");
    CHECK(!node.reading_since);
    CHECK(!node.node.has_ended);
  }
  void on(Context& ctx, const EchoService::Echo& e) {
    shout(ctx, e);
    read(ctx);
  }
  void on(Context& /*ctx*/, const NodeTimer::Wake& /*timer*/) {}
  void on(Context& /*ctx*/, const NodeTimer::GiveUp& /*timer*/) {}
  void on(Context& /*ctx*/, const NodeTimer::Read& /*timer*/) {}
};

TEST_CASE("a workload of one's own has the former members of its node, and need not have Maelstrom's shapes") {
  know<Caller>();
  World world(1, "former_calls::Caller");
  world.request(ProcessId{0}, EchoService::Echo{"hello"});
  const auto answers = world.indications<EchoService::Echoed>(ProcessId{0});
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].text == "HELLO");
}

static_assert(requires(Context& ctx, NodeProgram node, nodes::RunningProgram running, std::string file, Draws draws) {
  node.start(ctx, file);
  running.start(file, std::uint64_t{1}, Time{});
  running.go_on(Time{}, file);
  nodes::Instance::make(nodes::Program::load(file), draws);
  nodes::make_native_instance(file, file);
  nodes::System{Time{}, draws, {file}, file};
  { isolation_of<OwnWorkload>() } -> std::same_as<NoIsolation>;
});

}  // namespace faultline::former_calls
