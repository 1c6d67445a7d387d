// The cases in which several downgrade rules match one finding.
#include "check/judge/downgrades.hpp"

#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "check/judge/progress.hpp"
#include "check/machines/default_checks.hpp"

namespace faultline {
namespace {

std::vector<Finding> one_liveness_finding(Verdict verdict) {
  return {
      {.port = "Store", .check = std::string(check_of_recovery), .kind = PropertyKind::Liveness, .verdict = verdict}};
}

TEST_CASE("the earliest downgrade that matches a violation gives the reason") {
  const auto [first_rule, reason] = GENERATE(table<int, Reason>({{0, Reason::Retired},
                                                                 {1, Reason::Gap},
                                                                 {2, Reason::BrokenAssumption},
                                                                 {3, Reason::TooShort},
                                                                 {4, Reason::Undecided},
                                                                 {5, Reason::None}}));
  CAPTURE(first_rule);
  std::vector<RunExcuse> excuses;
  if (first_rule <= 2) excuses.push_back({RunExcuse::Cause::Disk, {}, 1, "a disk failed"});
  if (first_rule <= 1) excuses.push_back({RunExcuse::Cause::Gap, {}, 2, "a syscall is missing"});
  RunFacts facts;
  if (first_rule <= 4) facts.early_finish = EarlyFinish{};
  const Scenario scenario{};

  auto findings = one_liveness_finding(Verdict::Violated);
  apply_downgrades(DowngradeStage::Module, findings, {.may_retire = first_rule == 0});
  apply_downgrades(DowngradeStage::Excuses, findings, {.excuses = excuses});
  if (first_rule <= 3) apply_downgrades(DowngradeStage::EarlyEnd, findings, {});
  apply_downgrades(DowngradeStage::Result, findings, {.facts = &facts, .scenario = &scenario});
  CHECK(findings[0].reason == reason);
  CHECK(findings[0].verdict == (reason == Reason::None ? Verdict::Violated : Verdict::Inconclusive));
}

TEST_CASE("a lack of progress precedes a lack of requests, and concerns only one finding") {
  auto findings = one_liveness_finding(Verdict::Ok);
  findings.push_back({.port = "Store", .check = "KEPT", .verdict = Verdict::Ok});
  const LackOfProgress lack{findings.data(), "no process is correct", 7, false};
  apply_downgrades(DowngradeStage::Service, findings, {.lack = &lack, .is_idle = true});
  CHECK(findings[0].reason == Reason::NoProgress);
  CHECK(findings[0].record == 7U);
  CHECK(findings[1].reason == Reason::NotExercised);
}

TEST_CASE("an extension that served nothing shows no progress, although it was also too short") {
  JudgedRun longer;
  longer.ended = EndReason::Limit;
  longer.counts.indications = GENERATE(0U, 1U);
  auto findings = one_liveness_finding(Verdict::Violated);
  apply_downgrades(DowngradeStage::Extension, findings, {.extension = &longer});
  CHECK(findings[0].reason == (longer.counts.indications == 0 ? Reason::NoProgress : Reason::TooShort));
}

TEST_CASE("a partly checked run is never ok, but its violation stands") {
  const Verdict found = GENERATE(Verdict::Ok, Verdict::Violated);
  const Verdict if_partial = found == Verdict::Ok ? Verdict::Inconclusive : Verdict::Violated;
  JudgedRun run;
  run.findings = one_liveness_finding(found);
  CHECK(verdict_of_run(run, false) == found);
  CHECK(verdict_of_run(run, true) == if_partial);
  run.ended = EndReason::Interrupted;
  CHECK(verdict_of_run(run, false) == if_partial);
}

}  // namespace
}  // namespace faultline
