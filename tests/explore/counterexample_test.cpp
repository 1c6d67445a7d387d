// The way to a violation is a scenario file whose run does the same.
#include "check/judge/judged_run.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/explore/explored.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

/// Wrong: it delivers its message again after one second.
struct RepeatsLate {
  using Port = ReliableBroadcast;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  struct Tick {};
  using Timers = types<Tick>;
  Param<std::uint64_t> method{0, "0 keeps a time, 1 compares the clock with a fixed time, 2 keeps a duration."};
  Payload message;
  std::optional<Time> begun;
  Duration clock{};

  void on(Context& rb, const ReliableBroadcast::Broadcast& e) {
    message = e.message;
    if (*method == 0) begun = rb.now();
    rb.trigger(ReliableBroadcast::Deliver{rb.self(), message});
    rb.set_timer(std::chrono::milliseconds(100), Tick{});
  }
  void on(Context& rb, const Tick&) {
    Duration age = rb.now() - begun.value_or(Time{});
    if (*method == 2) std::swap(age, clock);
    if (age >= std::chrono::seconds(1)) rb.trigger(ReliableBroadcast::Deliver{rb.self(), message});
    rb.set_timer(std::chrono::milliseconds(100), Tick{});
  }
};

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

TEST_CASE("a violation after a long time is found, however the process measures the time") {
  know<RepeatsLate>();
  Scenario s = scenario("RepeatsLate", 1, one_broadcast);
  s.protocol.parameters["RepeatsLate.method"] = GENERATE("0", "1", "2");
  ExploreOptions options;
  options.most_timers = 12;
  const Exploration e = explore(s, options);
  REQUIRE(e.violation);
  CHECK(e.violation->check == "NODUP");
  CHECK(e.is_confirmed);
}
