// The checkers that compare the pointers and lookups of overlays with the live processes.
#include <catch2/catch.hpp>

#include "protocols/overlays/ports.hpp"
#include "sim/process/item.hpp"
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

TEST_CASE("the owner that an overlay with timeouts returns must be alive, and right once its routing is stable") {
  using namespace std::chrono_literals;
  const std::string algorithm = GENERATE("ChordWithTimeouts", "KademliaWithTimeouts");
  const KeyLookup::Lookup lookup{Item{p0, 1, "key"}};
  const auto distance = [&](ProcessId p) {
    const peer_overlay::Id id = peer_overlay::id_of(p), key = peer_overlay::id_of(lookup.key);
    return algorithm.starts_with("Chord") ? id - key : id ^ key;
  };
  std::vector all{p0, p1, p2};
  std::ranges::sort(all, {}, distance);
  const auto verdicts = [&](ProcessId owner, std::optional<ProcessId> down, bool changes) {
    const RunFacts run = Script<KeyLookup>(3).run;
    const auto checker = make_checker(algorithm, 3);
    const auto see = [&]<class E>(Duration at, const E& event) {
      checker->see({.at = Time{at}, .record = 0, .process = all[2], .type = &type_of<E>, .value = &event});
    };
    if (down) checker->crash(*down, Time{1ms});
    see(10ms, lookup);
    if (changes) see(11ms, peer_overlay::RoutingChanged{});
    see(12ms, KeyLookup::Found{owner, 1});
    const auto found = checker->finish(run).findings(algorithm, catalog().algorithm(algorithm)->properties, {}, run);
    return std::tuple(found.at(0).verdict, found.at(1).verdict, found.at(1).reason);
  };
  using enum Verdict;
  CHECK(verdicts(all[0], {}, false) == std::tuple(Ok, Ok, Reason::None));
  CHECK(verdicts(all[1], {}, false) == std::tuple(Ok, Violated, Reason::None));
  CHECK(verdicts(all[1], {}, true) == std::tuple(Ok, Inconclusive, Reason::Undecided));
  CHECK(verdicts(all[1], all[0], false) == std::tuple(Ok, Ok, Reason::None));
  CHECK(verdicts(all[0], all[0], false) == std::tuple(Violated, Violated, Reason::None));
}
