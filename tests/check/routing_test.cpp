// The checkers of routing, on a triangle of processes: each kind of wrong output is a violation.
#include <catch2/catch.hpp>

#include "check/judge/expected.hpp"
#include "protocols/routing/ports.hpp"
#include "tests/check/script.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

template <class Port> Script<Port> routing_triangle() {
  using Neighbors = typename Port::Neighbors;
  Script<Port> script;
  script.at(0, p0, Neighbors{{p1, p2}}).at(0, p1, Neighbors{{p0, p2}}).at(0, p2, Neighbors{{p0, p1}});
  return script;
}

/// The code of the violation, or else the verdict.
template <class Port> std::string routing_outcome(Script<Port>& script, std::string_view check) {
  const Finding finding = script.finding(check);
  if (finding.verdict == Verdict::Violated) return finding.violation->code;
  return std::string(name_of(finding.verdict));
}

}  // namespace

TEST_CASE("routes must be possible at once, and shortest at the end") {
  using Route = ShortestPathRouting::Route;
  auto script = routing_triangle<ShortestPathRouting>();
  for (ProcessId p : {p0, p1, p2})
    for (ProcessId q : {p0, p1, p2})
      if (p != q) script.at(1, p, Route{q, q, 1});
  const auto shortest = [](auto& s) { return routing_outcome(s, "ROUTE-SHORTEST"); };
  SECTION("correct") { CHECK(shortest(script) == "ok"); }
  SECTION("detour") { CHECK(shortest(script.at(2, p0, Route{p1, p2, 2})) == "not-shortest"); }
  SECTION("wrong next hop") { CHECK(shortest(script.at(2, p0, Route{p1, p2, 1})) == "not-shortest"); }
  SECTION("removed") { CHECK(shortest(script.at(2, p0, ShortestPathRouting::Unreachable{p1})) == "no-route"); }
  SECTION("lost in a restart") { CHECK(shortest(script.crash(2, p0).restart(3, p0)) == "no-route"); }
  SECTION("crashed destination") { CHECK(shortest(script.crash(2, p0)) == "stale-route"); }
  SECTION("unstable") { CHECK(shortest(script.at(990, p0, Route{p1, p1, 1})) == "route-changed-late"); }
  SECTION("too short") {
    CHECK(routing_outcome(script.at(2, p0, Route{p1, p2, 1}), "ROUTE-VALID") == "impossible-route");
  }
}

TEST_CASE("a spanning tree must have the lowest root, shortest paths and no loop") {
  using Position = SpanningTree::Position;
  auto script = routing_triangle<SpanningTree>();
  script.at(1, p0, Position{p0, 0, {}, {}}).at(1, p1, Position{p0, 1, p0, {}}).at(1, p2, Position{p0, 1, p0, {p1}});
  const auto spans = [](auto& s) { return routing_outcome(s, "TREE-SPANS"); };
  SECTION("correct") { CHECK(spans(script) == "ok"); }
  SECTION("nothing blocked") { CHECK(spans(script.at(2, p2, Position{p0, 1, p0, {}})) == "loop"); }
  SECTION("all blocked") { CHECK(spans(script.at(2, p2, Position{p0, 1, p0, {p0, p1}})) == "tree-link-blocked"); }
  SECTION("detour") { CHECK(spans(script.at(2, p2, Position{p0, 2, p1, {p0}})) == "not-shortest"); }
  SECTION("crashed root") { CHECK(spans(script.crash(2, p0)) == "wrong-root"); }
  SECTION("unstable") { CHECK(spans(script.at(990, p0, Position{p0, 0, {}, {}})) == "position-changed-late"); }
  SECTION("higher root") {
    CHECK(routing_outcome(script.at(2, p1, Position{p2, 1, p2, {}}), "TREE-VALID") == "impossible-position");
  }
}

TEST_CASE("a router that does nothing is not ok") {
  Script<ShortestPathRouting> script;
  SECTION("silent") { CHECK(routing_outcome(script, "ROUTE-SHORTEST") == "no-neighbors"); }
  SECTION("without links") {
    for (ProcessId p : {p0, p1, p2}) script.at(0, p, ShortestPathRouting::Neighbors{});
    CHECK(routing_outcome(script, "ROUTE-SHORTEST") == "inconclusive");
  }
}
