// Violations: a code that never changes, and a sentence that is made from values.
#include "check/violation.hpp"

#include <catch2/catch.hpp>

#include "check/check.hpp"

using namespace faultline;
using namespace std::chrono_literals;

TEST_CASE("the sentence of a violation has its values in order, and braces in them stay") {
  const Violation v{"decided-twice",
                    "{} decided {} at {}, {} times",
                    {ProcessId{3}, std::string(R"({"Item":{}})"), Time{1500us}, std::uint64_t{2}}};
  CHECK(v.sentence() == R"(process 3 decided {"Item":{}} at 1.5ms, 2 times)");
  CHECK(Violation{"none", "nothing happened"}.sentence() == "nothing happened");
}

TEST_CASE("a sentence with more or fewer places than values is refused") {
  CHECK_THROWS_AS((Violation{"more", "{}", {ProcessId{1}, ProcessId{2}}}.sentence()), std::logic_error);
  CHECK_THROWS_AS((Violation{"fewer", "{} and {}", {ProcessId{1}}}.sentence()), std::logic_error);
}

TEST_CASE("a violation names each process once") {
  const Violation v{"", "{}{}{}{}", {ProcessId{3}, Time{}, ProcessId{1}, ProcessId{3}}};
  CHECK(v.processes() == std::vector{ProcessId{3}, ProcessId{1}});
}

TEST_CASE("a finding has the first violation of its property, and its sentence") {
  constexpr Property once[] = {{"P1", "ONCE", PropertyKind::Safety, "It happens once."}};
  Tally tally;
  tally.judged("ONCE", 2);
  for (const char* code : {"first", "second"})
    tally.broken("ONCE", 7, [&] { return Violation{code, "{} did it", {ProcessId{1}}}; });
  const auto findings = tally.findings("Port", once, Needs::None, {});
  REQUIRE(findings.size() == 1);
  REQUIRE(findings[0].violation);
  CHECK(findings[0].verdict == Verdict::Violated);
  CHECK(findings[0].violation->code == std::string("first"));
  CHECK(findings[0].text == "process 1 did it (the first of 2)");
}

TEST_CASE("a violation may be a plain sentence, and an open property needs no reason") {
  constexpr Property properties[] = {{"P1", "ONCE", PropertyKind::Safety, "It happens once."},
                                     {"P2", "SOON", PropertyKind::Liveness, "It happens."},
                                     {"P3", "FAIR", PropertyKind::Liveness, "It happens to all."}};
  Tally tally;
  tally.broken("ONCE", 7, [] { return std::string("{} came twice"); });
  tally.open("SOON", [] { return "it is on its way"; }, true);
  tally.open("FAIR", [] { return "nobody asked"; });
  const auto findings = tally.findings("Port", properties, Needs::None, {});
  REQUIRE(findings.size() == 3);
  CHECK(findings[0].verdict == Verdict::Violated);
  CHECK(findings[0].text == "{} came twice");
  CHECK(findings[0].record == 7);
  CHECK(findings[1].reason == Reason::TooShort);
  CHECK(findings[2].reason == Reason::NotExercised);
}
