// Tests of LinearizabilityCheck, which the checkers of users' ports call.
#include "check/linearizability_check.hpp"

#include <catch2/catch.hpp>

namespace faultline::linearizability_check_test {
namespace {

Observation by(std::uint32_t process) { return {.process = ProcessId{process}}; }

Finding finding_of(const LinearizabilityCheck& check) {
  static constexpr Property properties[] = {{"R1", "LIN", PropertyKind::Safety, "It is linearizable."}};
  const RunFacts run{};
  Tally tally;
  check.judge(tally, "LIN", run);
  return tally.findings("Cell", properties, Needs::None, run).at(0);
}

TEST_CASE("a read must return a write that has returned, and no write that has failed", "[linearizability_check]") {
  const bool has_failed = GENERATE(false, true), is_seen = GENERATE(false, true);
  LinearizabilityCheck check("register");
  check.invoke(by(0), "write", 7);
  if (has_failed) check.fails(by(0));
  else check.returns(by(0));
  CHECK(finding_of(check).reason == Reason::NotExercised);
  check.invoke(by(1), "read");
  check.returns(by(1), is_seen ? history::Value(7) : history::Value());
  CHECK(finding_of(check).verdict == (is_seen != has_failed ? Verdict::Ok : Verdict::Violated));
}

TEST_CASE("a violation states which responses were expected", "[linearizability_check]") {
  const auto [writers, ending] = GENERATE(table<std::uint32_t, std::string>(
      {{1, "1"}, {2, "(1 or 2|2 or 1)"}, {4, "[1-4] or [1-4] or [1-4], for example"}}));
  LinearizabilityCheck check("register");
  for (std::uint32_t i = 1; i <= writers; ++i) check.invoke(by(i), "write", static_cast<int>(i));
  for (std::uint32_t i = 1; i <= writers; ++i) check.returns(by(i));
  check.invoke(by(0), "read");
  check.returns(by(0));
  CHECK_THAT(finding_of(check).text, Catch::Matches(".*; expected " + ending));
}

TEST_CASE("a write whose client gave up takes effect at any later time, but stays then", "[linearizability_check]") {
  LinearizabilityCheck check("register");
  check.invoke(by(0), "write", 7);
  check.gives_up(ProcessId{0});
  for (const history::Value& value : {history::Value(), history::Value(7)}) {
    check.invoke(by(0), "read");
    check.returns(by(0), value);
  }
  CHECK(finding_of(check).verdict == Verdict::Ok);
  check.invoke(by(0), "read");
  check.returns(by(0));
  CHECK(finding_of(check).verdict == Verdict::Violated);
  CHECK(check.history().history->operations.size() == 4);
}

TEST_CASE("a late answer belongs to the operation that its client gave up", "[linearizability_check]") {
  const bool is_seen = GENERATE(false, true);
  LinearizabilityCheck check("register");
  check.invoke(by(0), "write", 7);
  check.gives_up(ProcessId{0});
  check.invoke(by(1), "read");
  check.returns(by(1));
  check.returns(by(0));
  check.invoke(by(0), "read");
  check.returns(by(0), is_seen ? history::Value(7) : history::Value());
  CHECK(finding_of(check).verdict == (is_seen ? Verdict::Ok : Verdict::Violated));
  check.returns(by(0), 7);
  CHECK(finding_of(check).verdict == Verdict::Violated);
}

TEST_CASE("a late answer after the next request is neither ok nor a violation", "[linearizability_check]") {
  LinearizabilityCheck check("register");
  check.invoke(by(1), "write", 7);
  check.returns(by(1));
  check.invoke(by(0), "write", 7);
  check.gives_up(ProcessId{0});
  check.invoke(by(0), "read");
  check.returns(by(0));
  check.returns(by(0), 7);
  CHECK(finding_of(check).verdict == Verdict::Inconclusive);
}

TEST_CASE("a violation before a client asks again stays a violation", "[linearizability_check]") {
  const bool is_stale = GENERATE(false, true), has_given_up = GENERATE(false, true);
  LinearizabilityCheck check("register");
  check.invoke(by(1), "write", 1);
  check.returns(by(1));
  check.invoke(by(2), "read");
  check.returns(by(2), is_stale ? history::Value() : history::Value(1));
  check.invoke(by(0), "write", 7);
  if (has_given_up) check.gives_up(ProcessId{0});
  check.invoke(by(0), "write", 8);
  check.returns(by(0));
  check.returns(by(0));
  CHECK(finding_of(check).verdict == (is_stale ? Verdict::Violated : Verdict::Inconclusive));
}

TEST_CASE("a read that returns after a client has asked again may see the new request", "[linearizability_check]") {
  LinearizabilityCheck check("register");
  check.invoke(by(1), "read");
  check.invoke(by(0), "write", 7);
  check.gives_up(ProcessId{0});
  check.invoke(by(0), "write", 8);
  check.returns(by(1), 8);
  check.returns(by(0));
  check.returns(by(0));
  CHECK(finding_of(check).verdict == Verdict::Inconclusive);
  CHECK_THAT(finding_of(check).text, Catch::Contains("must omit its response"));
}

TEST_CASE("answers that cannot be matched with requests are never ok", "[linearizability_check]") {
  LinearizabilityCheck check("register");
  check.invoke(by(0), "read");
  SECTION("two answers") {
    check.returns(by(0));
    check.returns(by(0));
    CHECK(finding_of(check).verdict == Verdict::Violated);
  }
  SECTION("two requests") {
    check.invoke(by(0), "read");
    check.returns(by(0));
    CHECK(finding_of(check).reason == Reason::NoChecker);
  }
}

TEST_CASE("an unknown model or function is refused with its name", "[linearizability_check]") {
  CHECK_THROWS_WITH(LinearizabilityCheck("regster"), Catch::Contains("regster") && Catch::Contains("key-value"));
  CHECK_THROWS_AS(LinearizabilityCheck("set-full"), std::invalid_argument);
  LinearizabilityCheck check("register");
  check.invoke(by(0), "fetch");
  check.returns(by(0), 1);
  CHECK_THROWS_WITH(finding_of(check), Catch::Contains("fetch"));
}

}  // namespace
}  // namespace faultline::linearizability_check_test
