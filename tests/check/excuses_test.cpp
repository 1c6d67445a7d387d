#include "check/judge/excuses.hpp"

#include <catch2/catch.hpp>

#include "check/judged_position.hpp"

namespace faultline {
namespace {

/// A violation that names record 1, and that a checker finds at this position of the trace, or at the end.
Finding finding_after_excuses(std::optional<std::uint64_t> found_at, const std::vector<RunExcuse>& excuses) {
  static constexpr Property properties[] = {{"P1", "KEPT", PropertyKind::Safety, "No write is lost."}};
  Tally tally;
  {
    const JudgedPosition position(found_at);
    tally.broken("KEPT", 1, [] { return std::string("a write was lost"); });
  }
  std::vector<Finding> findings = tally.findings("Store", properties, Needs::None, {});
  excuse_violations(findings, excuses);
  return findings.at(0);
}

TEST_CASE("a violation stands only if it was certain before the first excuse") {
  const std::vector<RunExcuse> excuses{{RunExcuse::Cause::Disk, {}, 5, "a disk failed"},
                                       {RunExcuse::Cause::Gap, {}, 8, "a call is missing"}};
  CHECK(finding_after_excuses(4, excuses).verdict == Verdict::Violated);
  CHECK(finding_after_excuses(5, excuses).reason == Reason::BrokenAssumption);
  CHECK(finding_after_excuses(7, excuses).text == "a write was lost; that proves nothing, because a disk failed");
  CHECK(finding_after_excuses(8, excuses).reason == Reason::Gap);
  CHECK(finding_after_excuses({}, excuses).verdict == Verdict::Inconclusive);
  CHECK(finding_after_excuses({}, {}).verdict == Verdict::Violated);
}

}  // namespace
}  // namespace faultline
