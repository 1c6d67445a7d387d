#include "check/judge/expected.hpp"

#include <catch2/catch.hpp>

#include "check/judge/judge.hpp"
#include "protocols/catalog.hpp"

using namespace faultline;

namespace {

using Names = std::vector<std::string>;

Finding finding(std::string module, std::string check, Verdict verdict) {
  Finding f;
  f.module = std::move(module), f.port = "APort", f.check = std::move(check), f.verdict = verdict;
  return f;
}

/// A module that keeps its promises over one that does not, and a detector that errs.
std::vector<Finding> run() {
  Finding readable{.check = "READABLE", .verdict = Verdict::Inconclusive};
  return {finding("", "NODUP", Verdict::Ok),
          finding("", "AGREE", Verdict::Inconclusive),
          finding("Detector", "FD-ACC", Verdict::Violated),
          finding("Top.pl", "NODUP", Verdict::Violated),
          finding("Top.pl", "LINKVAL", Verdict::Inconclusive),
          readable};
}

}  // namespace

TEST_CASE("a file that names no property speaks of the run") {
  CHECK(surprises({.verdict = Verdict::Violated, .properties = {}}, run()) ==
        Names{R"(2 properties are violated, expected one; to accept that, set "expect" to {"verdict": "violated", )"
              R"("properties": {"Detector.FD-ACC": "violated", "Top.pl.NODUP": "violated"}})"});
  CHECK(surprises({}, run()) == Names{"the run is violated, expected ok"});
  CHECK(surprises({}, std::vector{finding("", "NODUP", Verdict::Ok)}) == Names{});
}

TEST_CASE("a run is ok, violated or inconclusive, and a file that expects nothing expects ok") {
  const auto reasoned = [](std::string check, Reason reason) {
    Finding f = finding("", std::move(check), Verdict::Inconclusive);
    f.reason = reason;
    return f;
  };
  const Finding ok = finding("", "LIN", Verdict::Ok), broken = finding("", "LIN", Verdict::Violated);
  const Finding below = finding("Top.pl", "NODUP", Verdict::Violated);
  const Finding idle = reasoned("RESP", Reason::NotExercised);
  struct Row {
    std::vector<Finding> findings;
    Verdict verdict;
    bool as_ok, as_inconclusive, as_violated;
  };
  const Row table[] = {
      {{ok}, Verdict::Ok, true, false, false},
      {{ok, idle}, Verdict::Ok, true, true, false},         // some of it was not exercised
      {{idle}, Verdict::Inconclusive, false, true, false},  // nothing was
      {{ok, broken}, Verdict::Violated, false, false, true},
      {{ok, below}, Verdict::Violated, false, false, true},
      {{ok, reasoned("RESP", Reason::BrokenAssumption)}, Verdict::Inconclusive, false, true, false},
      {{ok, reasoned("RESP", Reason::Blocked)}, Verdict::Inconclusive, false, true, false},
      {{ok, reasoned("RESP", Reason::Undecided)}, Verdict::Inconclusive, false, true, false},
      {{ok, reasoned("RESP", Reason::TooShort)}, Verdict::Inconclusive, false, true, false},
      {{ok, reasoned("RESP", Reason::NoChecker)}, Verdict::Inconclusive, false, true, false},
  };
  for (const Row& row : table) {
    INFO("row " << &row - table);
    CHECK(verdict(row.findings) == row.verdict);
    const auto is_met = [&](Verdict v) { return surprises({.verdict = v, .properties = {}}, row.findings).empty(); };
    CHECK(is_met(Verdict::Ok) == row.as_ok);
    CHECK(is_met(Verdict::Inconclusive) == row.as_inconclusive);
    CHECK(is_met(Verdict::Violated) == row.as_violated);
  }
}

TEST_CASE("a property that is named has to be exercised, one that is not named may be left out") {
  Finding idle = finding("", "RESP", Verdict::Inconclusive);
  idle.reason = Reason::NotExercised;
  const std::vector run{finding("", "LIN", Verdict::Ok), idle};
  const auto expect = [](std::string name) { return Expect{Verdict::Ok, {{std::move(name), Verdict::Ok}}}; };
  CHECK(surprises(expect("LIN"), run) == Names{});
  CHECK(surprises(expect("RESP"), run) == Names{"RESP is inconclusive, expected ok"});
}

TEST_CASE("a name is that of the outermost module, else of the others, else of one of them by its place") {
  Expect expect{.verdict = Verdict::Ok,
                .properties = {{"AGREE", Verdict::Inconclusive},
                               {"FD-ACC", Verdict::Violated},
                               {"NODUP", Verdict::Ok},
                               {"READABLE", Verdict::Inconclusive},
                               {"Top.pl.NODUP", Verdict::Violated}}};
  CHECK(surprises(expect, run()) == Names{});
  SECTION("otherwise than it is") {
    expect.properties["AGREE"] = Verdict::Violated, expect.properties["Top.pl.NODUP"] = Verdict::Ok;
    CHECK(surprises(expect, run()) ==
          Names{"AGREE is inconclusive, expected violated", "Top.pl.NODUP is violated, expected ok"});
  }
  SECTION("of nobody") {
    expect.properties["UAGREE"] = Verdict::Ok;
    CHECK(surprises(expect, run()) == Names{"no module has a property UAGREE"});
  }
}

TEST_CASE("what is not named is as the verdict says, and no inner module is violated unawares") {
  Expect expect{.verdict = Verdict::Ok, .properties = {{"FD-ACC", Verdict::Violated}}};
  const std::string open = R"(AGREE is inconclusive, expected ok; to accept that, add "AGREE": "inconclusive" )"
                           R"(to "properties" in "expect")";
  const std::string violated = R"(Top.pl.NODUP is violated; to accept that, add "Top.pl.NODUP": "violated" )"
                               R"(to "properties" in "expect")";
  CHECK(surprises(expect, run()) == Names{open, violated});
  expect.verdict = Verdict::Violated;
  CHECK(surprises(expect, run()) == Names{violated});
}

TEST_CASE("PROGRESS names the finding that says no progress, whatever its port calls it") {
  Finding stuck = finding("", "RESP", Verdict::Inconclusive);
  stuck.reason = Reason::NoProgress;
  const Finding safe = finding("", "LIN", Verdict::Ok);
  const auto expect = [](Verdict v) { return Expect{.verdict = Verdict::Ok, .properties = {{"PROGRESS", v}}}; };
  CHECK(surprises(expect(Verdict::Inconclusive), std::vector{stuck, safe}) == Names{});
  CHECK(surprises(expect(Verdict::Ok), std::vector{stuck, safe}) == Names{"PROGRESS is inconclusive, expected ok"});
  CHECK(surprises(expect(Verdict::Ok), std::vector{safe}) == Names{});
  CHECK(surprises(expect(Verdict::Inconclusive), std::vector{safe}) == Names{"PROGRESS is ok, expected inconclusive"});
}

TEST_CASE("the first signature must occur, the others may, and no further one") {
  const auto violated = [](std::string module, const char* code, std::string cause) {
    Finding f = finding(std::move(module), "LIN", Verdict::Violated);
    f.violation = Violation{code, "", {}, std::move(cause)};
    return f;
  };
  const Expect expect{.verdict = Verdict::Violated,
                      .properties = {{"LIN", Verdict::Violated}},
                      .signatures = {"LIN: stale, db", "Top.log[].LIN: lost"}};
  const Finding saved = violated("", "stale", "db\nline 3"), inner = violated("Top.log[7]", "lost", "");
  CHECK(surprises(expect, std::vector{saved}) == Names{});
  CHECK(surprises(expect, std::vector{saved, inner}) == Names{});
  CHECK(surprises(expect, std::vector{saved, violated("Top.log[7]", "stale", "")}).size() == 1);
  CHECK(surprises(expect, std::vector{violated("", "stale", "cache"), inner}).size() == 2);
  Finding twice = saved;
  twice.later.push_back({{"stale", "", {}, "cache"}});
  CHECK(surprises(expect, std::vector{twice}).size() == 1);
}

TEST_CASE("the names that a file may use are those of the stack") {
  know_protocols();
  know_checkers();
  const auto names = property_names(Stack::make(Choice{"LazyReliableBroadcast", {}, {}}));
  for (auto known : {"AGREE", "READABLE", "FD-ACC", "ExcludeOnTimeout.FD-ACC", "LazyReliableBroadcast.beb.pl.LINKVAL"})
    CHECK(names.contains(known));
  CHECK_FALSE(names.contains("UAGREE"));
}
