// The checker of batch jobs: each kind of wrong result is a violation.
#include <catch2/catch.hpp>

#include "check/judge/expected.hpp"
#include "protocols/batch/ports.hpp"
#include "tests/check/script.hpp"

using namespace faultline;
using namespace faultline::testing;

TEST_CASE("a job must return the sequential word count exactly once") {
  using Result = WordCountJob::Result;
  Script<WordCountJob> script;
  script.at(0, p0, WordCountJob::Submit{{{"x"}, {"x"}, {"y"}}});
  const Result correct{1, {{"x", 2}, {"y", 1}}};
  const auto outcome = [](Script<WordCountJob>& s, std::string_view check = "JOB-RESULT") {
    const Finding finding = s.finding(check);
    return finding.violation ? finding.violation->code : std::string(name_of(finding.verdict));
  };
  SECTION("correct") { CHECK(outcome(script.at(1, p0, correct)) == "ok"); }
  SECTION("lost task") { CHECK(outcome(script.at(1, p0, Result{1, {{"x", 2}}})) == "wrong-count"); }
  SECTION("repeated task") { CHECK(outcome(script.at(1, p0, Result{1, {{"x", 3}, {"y", 1}}})) == "wrong-count"); }
  SECTION("invented word") {
    CHECK(outcome(script.at(1, p0, Result{1, {{"x", 2}, {"y", 1}, {"z", 1}}})) == "unknown-word");
  }
  SECTION("twice") { CHECK(outcome(script.at(1, p0, correct).at(2, p0, correct)) == "second-result"); }
  SECTION("at another process") { CHECK(outcome(script.at(1, p1, correct)) == "unknown-job"); }
  SECTION("nothing to compare") { CHECK(outcome(script) == "inconclusive"); }
  SECTION("never") { CHECK(outcome(script, "JOB-TERM") == "no-result"); }
  SECTION("crashed master") { CHECK(outcome(script.crash(1, p0), "JOB-TERM") == "inconclusive"); }
}
