// SPREAD of replicas that indicate nothing after their restart.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "protocols/crdt/commands.hpp"
#include "protocols/crdt/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline {
namespace {

/// Sends each update once. Its value is always the same.
struct PartlyStoredReplica {
  using Port = ConvergentObject;
  static constexpr About about{.title = "Partly stored", .model = Model::FailRecovery, .tolerates = "N"};
  struct Seen {
    VersionVector updates;
  };
  struct Answer {};
  using Messages = types<Seen>;
  using Timers = types<Answer>;

  VersionVector seen;
  Stable<VersionVector> stored;
  Param<std::string> loses{"nothing", "The updates that it does not store: own, foreign or later."};
  Param<bool> waits{false, "It answers an update in a later step."};
  Param<bool> repeats{false, "It indicates its replica after a restart, and again before it makes an update."};

  void on(Context& ctx, const Recover&) {
    seen = stored.get();
    if (*repeats) ctx.trigger(ConvergentObject::Changed{seen, Seen{}});
  }
  void on(Context& ctx, const ConvergentObject::Update&) {
    if (*repeats && !seen.empty()) ctx.trigger(ConvergentObject::Changed{seen, Seen{}});
    if (*waits) ctx.set_timer(std::chrono::milliseconds(1), Answer{});
    else on(ctx, Answer{});
  }
  void on(Context& ctx, const Answer&) {
    ++seen[ctx.self()];
    if (*loses != "own" && (*loses != "later" || stored.get().empty())) stored = seen;
    ctx.send(ProcessId{1 - index(ctx.self())}, Seen{seen});
    ctx.trigger(ConvergentObject::Changed{seen, Seen{}});
  }
  void on(Context& ctx, ProcessId, const Seen& m) {
    raise_to(seen, m.updates);
    if (*loses != "foreign") stored = seen;
    ctx.trigger(ConvergentObject::Changed{seen, Seen{}});
  }
};

/// A correct counter of one process. It shows its old value when it is asked, and makes the update a little later.
struct DeferringCounter {
  using Port = ConvergentObject;
  static constexpr About about{.title = "Deferring counter", .model = Model::FailRecovery, .tolerates = "N"};
  struct Apply {
    Counter::Add add;
  };
  using Commands = types<Counter::Add>;
  using Timers = types<Apply>;

  Stable<VersionVector> seen;
  Stable<Counter::Value> sum;

  void show(Context& ctx) const { ctx.trigger(ConvergentObject::Changed{seen.get(), sum.get()}); }
  void on(Context& ctx, const Recover&) { show(ctx); }
  void on(Context& ctx, const ConvergentObject::Update& update) {
    show(ctx);
    ctx.set_timer(std::chrono::milliseconds(1), Apply{update.command.as<Counter::Add>().value_or(Counter::Add{})});
  }
  void on(Context& ctx, const Apply& apply) {
    seen = VersionVector{{ctx.self(), number_of(seen.get(), ctx.self()) + 1}};
    sum = Counter::Value{sum.get().value + apply.add.amount};
    show(ctx);
  }
};

Scenario scenario_of(const std::string& text) {
  know_protocols();
  know_checkers();
  know<PartlyStoredReplica>();
  return std::get<Scenario>(read_scenario(text, "a test"));
}

Finding spread_of(const Scenario& scenario) {
  const JudgedRun run = judged_run(scenario, deploy(scenario));
  const auto spread = std::ranges::find(run.findings, "SPREAD", &Finding::check);
  REQUIRE(spread != run.findings.end());
  return *spread;
}

/// Process 0 makes two updates. Then both processes crash, and restart. Then process 0 makes `later` updates.
Finding spread_after_restarts(const std::string& loses, const std::string& waits = "false", int later = 0,
                              const std::string& more_faults = "") {
  const std::string text =
      R"({"processes": 2, "until": "3s", "workload": [{"by": 0, "at": "100ms"}, {"by": 0, "at": "200ms"}],
    "protocol": {"algorithm": "PartlyStoredReplica", "parameters": {"PartlyStoredReplica.loses": ")" +
      loses + R"(", "PartlyStoredReplica.waits": )" + waits +
      R"(}}, "faults": [{"at": "1s", "fault": "crash", "target": "all", "for": "200ms"})" + more_faults + "]}";
  Scenario scenario = scenario_of(text);
  for (int i = 0; i < later; ++i) {
    Work work = scenario.workload.front();
    work.first() += std::chrono::milliseconds(1500 + 100 * i);
    scenario.workload.push_back(work);
  }
  return spread_of(scenario);
}

TEST_CASE("a silent replica violates SPREAD after its restart if it has not stored all of its updates") {
  CHECK(spread_after_restarts("nothing").verdict == Verdict::Ok);
  for (const auto& [loses, process] :
       {std::pair("own", "process 0"), std::pair("foreign", "process 1"), std::pair("later", "process 0")}) {
    const Finding spread = spread_after_restarts(loses);
    CHECK(spread.verdict == Verdict::Violated);
    CHECK_THAT(spread.text, Catch::Contains(std::string(process) + " has lost updates in a crash"));
  }
}

TEST_CASE("a restarted replica that gives the numbers of lost updates to new ones violates SPREAD") {
  const std::string waits = GENERATE("false", "true");
  CHECK(spread_after_restarts("nothing", waits, 3).verdict == Verdict::Ok);
  const Finding spread = spread_after_restarts("own", waits, 3);
  CHECK(spread.verdict == Verdict::Violated);
  CHECK_THAT(spread.text, Catch::Contains("process 0 has made 5 updates, but counts only 3 since its restart"));
  constexpr int up_to_the_end = 14;
  CHECK(spread_after_restarts("nothing", waits, up_to_the_end).verdict == Verdict::Ok);
  CHECK(spread_after_restarts("own", waits, up_to_the_end).verdict == Verdict::Violated);
}

TEST_CASE("another crash does not hide that a replica has reused a number") {
  const std::string waits = GENERATE("false", "true");
  const std::string crash = R"(, {"at": "2s", "fault": "crash", "target": 0, "for": "10ms"})";
  CHECK(spread_after_restarts("nothing", waits, 8, crash).verdict == Verdict::Ok);
  const Finding spread = spread_after_restarts("own", waits, 3, crash);
  CHECK(spread.verdict == (waits == "true" ? Verdict::Inconclusive : Verdict::Violated));
}

TEST_CASE("a replica that reuses a number just before the end violates SPREAD, also if it has not caught up") {
  const auto spread = [](const std::string& loses) {
    return spread_of(scenario_of(R"({"processes": 2, "until": "5s",
      "protocol": {"algorithm": "PartlyStoredReplica", "parameters": {"PartlyStoredReplica.loses": ")" +
                                 loses + R"("}},
      "workload": [{"by": 0, "start": "100ms", "every": "100ms", "count": 3}, {"by": 0, "at": "4990ms"}],
      "faults": [{"at": "4980ms", "fault": "crash", "target": 0, "for": "1ms"}]})"));
  };
  CHECK(spread("nothing").verdict == Verdict::Ok);
  CHECK(spread("own").verdict == Verdict::Violated);
}

TEST_CASE("a replica that has shown its old updates is not suspected if a crash interrupts a new one") {
  const Scenario scenario = scenario_of(R"({"processes": 2, "until": "5s",
    "protocol": {"algorithm": "PartlyStoredReplica",
                 "parameters": {"PartlyStoredReplica.waits": true, "PartlyStoredReplica.repeats": true}},
    "workload": [{"by": 0, "at": "100ms"}, {"by": 0, "at": "2s"}],
    "faults": [{"at": "1s", "fault": "crash", "target": 0, "for": "1ms"},
               {"at": "2000500us", "fault": "crash", "target": 0, "for": "1ms"}]})");
  CHECK(spread_of(scenario).verdict == Verdict::Ok);
}

TEST_CASE("VALUE does not take an old value for the answer of a replica that has shown its old updates") {
  know<DeferringCounter>();
  const Scenario scenario = scenario_of(R"({"processes": 1, "until": "5s", "protocol": "DeferringCounter",
    "workload": [{"at": "100ms"}, {"at": "2s"}],
    "faults": [{"at": "1s", "fault": "crash", "target": 0, "for": "1ms"}]})");
  const JudgedRun run = judged_run(scenario, deploy(scenario));
  const auto value = std::ranges::find(run.findings, "VALUE", &Finding::check);
  REQUIRE(value != run.findings.end());
  CHECK(value->verdict == Verdict::Ok);
}

TEST_CASE("a wiped disk leaves SPREAD open, also if the reuse of a number is late or another crash follows") {
  const std::string crash = R"({"fault": "crash", "target": 0, "for": "100ms", "at": )";
  const auto [at, more] = GENERATE_COPY(
      table<std::string, std::string>({{R"("1s")", ""}, {R"("4400ms")", ""}, {R"("1s")", ", " + crash + R"("2s"})"}}));
  const auto spread = [&, at = at, more = more](const std::string& wipe) {
    const std::string text = R"({"processes": 2, "until": "5s", "network": {"latency": "60ms"},
      "protocol": {"algorithm": "StateReplication", "uses": {"ConvergentDataType": "GCounter"}},
      "workload": [{"start": "100ms", "every": "99ms"}], "faults": [)" +
                             wipe + crash + at + "}" + more + "]}";
    return spread_of(scenario_of(text));
  };
  CHECK(spread("").verdict == Verdict::Ok);
  const Finding wiped = spread(R"({"fault": "disk", "target": 0, "wiped": true, "for": "1ms", "at": )" + at + "}, ");
  CHECK(wiped.verdict == Verdict::Inconclusive);
  CHECK(wiped.reason == Reason::BrokenAssumption);
}

TEST_CASE("a restarted replica that cannot be asked for its updates is not believed") {
  const Finding spread = spread_after_restarts("later", "true");
  CHECK(spread.reason == Reason::Undecided);
  CHECK_THAT(spread.text, Catch::Contains("indicate Changed in Recover"));
}

}  // namespace
}  // namespace faultline
