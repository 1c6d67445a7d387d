// The way to a violation is a scenario file whose run does the same.
#include "check/judged_run.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/write.hpp"
#include "tests/explore/explored.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

/// Explores the scenario, writes the counterexample as a file, and runs the file.
JudgedRun run_of_counterexample(const Scenario& s, FaultBudget faults, const std::string& property) {
  const Exploration e = explored(s, faults);
  REQUIRE(e.violation);
  CHECK(e.violation->check == property);
  REQUIRE(e.scenario);
  const std::string file = to_json(*e.scenario);
  INFO(file);
  const auto read = read_scenario(file, "counterexample.json");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
  const Scenario& again = std::get<Scenario>(read);
  CHECK(again == *e.scenario);
  JudgedRun run = judged_run(again, deploy(again), {.check_determinism = true});
  CHECK(run.failure.empty());
  const auto finding = std::ranges::find(run.findings, property, &Finding::check);
  REQUIRE(finding != run.findings.end());
  CHECK(finding->verdict == Verdict::Violated);
  return run;
}

}  // namespace

TEST_CASE("a crash in the middle of a broadcast happens again in the run of the counterexample") {
  const JudgedRun run = run_of_counterexample(scenario("NobodyRelays", 3, one_broadcast), {.crashes = 1}, "AGREE");
  CHECK(run.counts.lost > 0);
  CHECK(run.facts.crashed[0]);
}

TEST_CASE("a message that comes twice comes twice in the run of the counterexample") {
  const std::string links = "'PerfectLink': 'DirectLink'";
  const JudgedRun run =
      run_of_counterexample(scenario("BasicBroadcast", 2, one_broadcast, links), {.duplicates = 1}, "NODUP");
  CHECK(run.counts.duplicated == 1);
}

TEST_CASE("the run of a counterexample fires the same timers, although others are due after its end") {
  ExploreOptions options;
  options.faults = {.crashes = 1, .losses = 1};
  options.most_timers = 6;
  const Exploration e = explore(scenario("ExcludeOnTimeout", 2, ""), options);
  REQUIRE(e.violation);
  CHECK(e.is_confirmed);
}
