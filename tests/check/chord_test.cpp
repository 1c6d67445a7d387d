// Tests that CHORD-IDEAL compares each pointer with the ring of live processes, and reports both.
#include <catch2/catch.hpp>

#include "protocols/overlays/ports.hpp"
#include "tests/check/script.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

/// The finding for a ring of two processes in which process 1 has the ideal pointers.
Finding check_ring(std::optional<ProcessId> predecessor, const std::vector<ProcessId>& successors) {
  using peer_overlay::RingPointers;
  const RunFacts run = Script<KeyLookup>(2).run;
  const auto checker = make_checker("Chord", 2);
  const RingPointers first{true, 2, predecessor, successors}, second{true, 2, p0, {p0, p1}};
  checker->see({.at = {}, .record = 0, .process = p0, .type = &type_of<RingPointers>, .value = &first});
  checker->see({.at = {}, .record = 1, .process = p1, .type = &type_of<RingPointers>, .value = &second});
  const auto all = checker->finish(run).findings("Chord", catalog().algorithm("Chord")->properties, Needs::None, run);
  const auto found = std::ranges::find(all, "CHORD-IDEAL", &Finding::check);
  REQUIRE(found != all.end());
  return *found;
}

}  // namespace

TEST_CASE("a Chord ring is ideal only with the right predecessor and a complete successor list") {
  CHECK(check_ring(p1, {p1, p0}).verdict == Verdict::Ok);
  CHECK(check_ring(p0, {p1, p0}).verdict == Verdict::Violated);
  CHECK(check_ring(p1, {p1, p1}).verdict == Verdict::Violated);
  CHECK(check_ring(p1, {p1}).verdict == Verdict::Violated);
  CHECK_THAT(check_ring({}, {p1}).text, Catch::Contains("no predecessor and successors [1]") &&
                                            Catch::Contains("expected predecessor 1 and successors [1, 0]"));
}
