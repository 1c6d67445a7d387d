// The lock of HotStuff matters only against a leader that builds on an old certificate. A leader that follows the
// algorithm learns the highest one from the others. A lie that changes its messages does not help either, because the
// leader then ignores the votes for the changed block. So the lie must change what the liar hears.
#include "faults/generate/generate.hpp"
#include "faults/workers/trial.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/planted/kept.hpp"

namespace faultline {

TEST_CASE("the lock of HotStuff stops a leader that builds on an old certificate") {
  const planted::Bug& bug = *planted::find("UnlockedHotStuff");
  const planted::WithBug planted(bug);
  const std::string link = GENERATE("AuthenticatedPerfectLink", "AuthenticateAndFilter");
  const auto agreement_in = [&](Scenario s) {
    s.protocol.uses["AuthenticatedLink"] = link;
    s.until = Time{std::chrono::seconds(6)};  // soon after the held messages have arrived
    const JudgedRun run = judged_run(s, deploy(s), {.go_on = GoOn::Never});
    CHECK(run.counts.refused == 0);
    const auto finding = std::ranges::find(run.findings, "LOG-AGREE", &Finding::check);
    REQUIRE(finding != run.findings.end());
    return finding->verdict;
  };
  CHECK(agreement_in(planted::kept_scenario(bug)) == Verdict::Violated);
  CHECK(agreement_in(planted::kept_scenario_without(bug)) == Verdict::Ok);
}

TEST_CASE("random scenarios of an aimed search have a leader that builds on an old certificate") {
  const planted::Bug& bug = *planted::find("UnlockedHotStuff");
  const planted::WithBug planted(bug);
  const auto hears_old_certificate = [](const Fault& fault) {
    const auto* lie = std::get_if<LieFault>(&fault.what);
    return lie && lie->hears == LiarHears::Stale && lie->value == "Certificate";
  };
  std::vector<Failure> failures;
  for (std::uint64_t seed = 1; seed <= 5'000 && failures.empty(); ++seed) {
    const Scenario s = random_scenario(*catalog().algorithm(bug.name), seed, {.swarm = true, .aimed = true});
    if (std::ranges::any_of(s.faults, hears_old_certificate)) failures = try_scenario(s, {.liveness = false}).failures;
  }
  REQUIRE_FALSE(failures.empty());
  CHECK(failures.front().check == "LOG-AGREE");
}

}  // namespace faultline
