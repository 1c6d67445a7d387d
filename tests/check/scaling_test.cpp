// The checkers of JobService, ShardedStore and Autoscaler: each kind of violation, and runs that exercise nothing.
#include <catch2/catch.hpp>

#include "check/judge/expected.hpp"
#include "protocols/catalog.hpp"
#include "protocols/scaling/ports.hpp"
#include "protocols/scaling/reports.hpp"
#include "tests/check/script.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

std::string code_or_verdict(const Finding& finding) {
  return finding.violation ? finding.violation->code : std::string(name_of(finding.verdict));
}

/// Like Script, but for the checker of an algorithm's own properties.
class ScalingReports {
 public:
  RunFacts run = Script<JobService>().run;

  explicit ScalingReports(std::string_view algorithm) : algorithm_(algorithm), checker_(make_checker(algorithm, 3)) {}
  template <class E> ScalingReports& at(int ms, ProcessId p, const E& event) {
    checker_->see({.at = Time(std::chrono::milliseconds(ms)), .process = p, .type = &type_of<E>, .value = &event});
    return *this;
  }
  std::string outcome(std::string_view check) {
    know_protocols();
    const auto properties = catalog().algorithm(algorithm_)->properties;
    const auto findings = checker_->finish(run).findings(algorithm_, properties, Needs::None, run);
    return code_or_verdict(*std::ranges::find(findings, check, &Finding::check));
  }

 private:
  std::string_view algorithm_;
  std::unique_ptr<Checker> checker_;
};

}  // namespace

TEST_CASE("a job is executed exactly once before its client is notified") {
  const JobService::Executed executed{p0, 1};
  const JobService::Finished finished{1};
  Script<JobService> s;
  s.at(0, p0, JobService::Submit{});
  const auto once = [](Script<JobService>& script) { return code_or_verdict(script.finding("JOB-ONCE")); };
  SECTION("correct") { CHECK(once(s.at(1, p1, executed).at(2, p0, finished)) == "ok"); }
  SECTION("executed twice") { CHECK(once(s.at(1, p1, executed).at(2, p2, executed)) == "executed-twice"); }
  SECTION("invented") { CHECK(once(s.at(1, p1, JobService::Executed{p0, 2})) == "unknown-job"); }
  SECTION("notified early") { CHECK(once(s.at(1, p0, finished)) == "not-executed"); }
  SECTION("notified twice") {
    CHECK(once(s.at(1, p1, executed).at(2, p0, finished).at(3, p0, finished)) == "notified-twice");
  }
  SECTION("lost") { CHECK(code_or_verdict(s.finding("JOB-DONE")) == "lost"); }
  SECTION("not notified") { CHECK(code_or_verdict(s.at(1, p1, executed).finding("JOB-DONE")) == "not-notified"); }
}

TEST_CASE("a shard has one owner, and only a move shows that") {
  const shard_reports::Served served{7};
  const shard_reports::TakenOver taken_over{7, 1};
  ScalingReports s("ShardedStore");
  s.at(1, p0, served);
  SECTION("no move") { CHECK(s.outcome(GENERATE("SHARD-OWNER", "SHARD-HANDOVER")) == "inconclusive"); }
  SECTION("two first owners") { CHECK(s.at(2, p1, served).outcome("SHARD-OWNER") == "not-the-owner"); }
  SECTION("stranded") {
    CHECK(s.at(2, p0, shard_reports::Frozen{7, 1}).outcome("SHARD-HANDOVER") == "never-taken-over");
  }
  SECTION("a move") {
    s.at(2, p0, shard_reports::Frozen{7, 1}).at(3, p1, taken_over);
    SECTION("correct") { CHECK(s.at(4, p1, served).outcome(GENERATE("SHARD-OWNER", "SHARD-HANDOVER")) == "ok"); }
    SECTION("the old owner serves") { CHECK(s.at(4, p0, served).outcome("SHARD-OWNER") == "not-the-owner"); }
    SECTION("two owners in one epoch") { CHECK(s.at(4, p2, taken_over).outcome("SHARD-OWNER") == "old-epoch"); }
  }
}

TEST_CASE("a pool must follow its load, within its bounds and after its cooldown") {
  const pool_reports::WorkerStarted started;
  const pool_reports::WorkerStopped stopped;
  const pool_reports::JobAccepted accepted;
  const auto ms = [](int count) { return Time(std::chrono::milliseconds(count)); };
  const pool_reports::ScaledDown down{1, ms(60)}, early{1, ms(59)};
  ScalingReports s("Autoscaler");
  s.at(0, p0, pool_reports::Policy{1, 2, 1, 100, std::chrono::milliseconds(50)}).at(1, p0, started).at(2, p0, accepted);
  SECTION("a load that needs only the minimum") {
    CHECK(s.outcome(GENERATE("POOL-BOUNDS", "POOL-GROWS", "POOL-SHRINKS", "POOL-COOLDOWN")) == "inconclusive");
  }
  SECTION("below the minimum") { CHECK(s.at(3, p0, stopped).outcome("POOL-BOUNDS") == "below-minimum"); }
  SECTION("no second worker") { CHECK(s.at(3, p0, accepted).outcome("POOL-GROWS") == "never-grew"); }
  SECTION("a peak") {
    s.at(3, p0, accepted).at(4, p1, started).at(10, p0, pool_reports::JobCompleted{ms(10)});
    SECTION("correct") {
      s.at(60, p0, down).at(61, p1, stopped);
      CHECK(s.outcome(GENERATE("POOL-BOUNDS", "POOL-GROWS", "POOL-SHRINKS", "POOL-COOLDOWN")) == "ok");
    }
    SECTION("above the maximum") { CHECK(s.at(11, p2, started).outcome("POOL-BOUNDS") == "above-maximum"); }
    SECTION("no worker stops") { CHECK(s.outcome("POOL-SHRINKS") == "never-shrank"); }
    SECTION("early") { CHECK(s.at(59, p0, early).outcome("POOL-COOLDOWN") == "early-scale-down"); }
    SECTION("early by a skewed clock") {
      s.run.clocks_true = false;
      CHECK(s.at(59, p0, early).outcome("POOL-COOLDOWN") == "inconclusive");
    }
  }
}
