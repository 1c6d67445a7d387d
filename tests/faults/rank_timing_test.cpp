// Tests of retiming a shrunk failure for MPI ranks. tests/mpi/check runs the results on real ranks.
#include "faults/shrinking/rank_timing.hpp"

#include <catch2/catch.hpp>

#include "check/check.hpp"
#include "protocols/catalog.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/check_triggers.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

struct Letters {
  using Requests = types<>;
  using Indications = types<>;
  static constexpr std::string_view source = "this test", summary = "A letter arrives after the alarm.";
  static constexpr std::array<Property, 0> properties{};
};
/// Fails if the letter to process 0 arrives before its alarm rings, at 200 ms.
struct EarlyLetter {
  using Port = Letters;
  static constexpr std::string_view name = "EarlyLetter";
  static constexpr About about{.title = "Early Letter", .model = Model::FailSilent};
  struct Letter {};
  struct Alarm {};
  using Messages = types<Letter>;
  using Timers = types<Alarm>;
  bool has_rung = false;
  static void on(Context& ctx, const Start& /*e*/) { ctx.set_timer(ctx.self() == ProcessId{0} ? 200ms : 1ms, Alarm{}); }
  void on(Context& ctx, const Alarm& /*e*/) {
    has_rung = true;
    if (ctx.self() != ProcessId{0}) ctx.send(ProcessId{0}, Letter{});
  }
  void on(Context& ctx, ProcessId /*from*/, const Letter& /*m*/) const { ctx.always<"the alarm rang">(has_rung); }
};

Scenario shrunk_scenario(const std::string& text) {
  know_protocols();
  know_checkers();
  return std::get<Scenario>(read_scenario(text, "shrunk.json"));
}

bool fails_in_order_of_ranks(Scenario scenario) {
  scenario.schedule.processes.resize(scenario.processes.count);
  return !try_scenario(scenario).failures.empty();
}

/// Also checks that the result has the same bug.
Scenario retimed(const Scenario& shrunk) {
  const Failure failure = try_scenario(shrunk).failures.at(0);
  const RetimedFailure result = retime_for_ranks(shrunk, failure, [] { return true; }).value();
  CHECK(result.failure.is_like(failure));
  CHECK(try_scenario(result.scenario).failures.at(0).text == result.failure.text);
  return result.scenario;
}

TEST_CASE("a failure at the very end of its run gets time after it, and keeps its other times") {
  const Scenario shrunk = shrunk_scenario(R"({"processes": 2, "until": "200ms",
      "protocol": {"algorithm": "MonarchicalLeaderElection", "uses": {"PerfectLink": "DirectLink"}},
      "faults": [{"at": 0, "fault": "cut", "from": 1, "to": 0}]})");
  const Scenario saved = retimed(shrunk);
  CHECK(saved.until >= Time{220ms});
  CHECK(saved.faults == shrunk.faults);
  CHECK(fails_in_order_of_ranks(saved));
}

TEST_CASE("a failure that needs exact times keeps them") {
  const Scenario shrunk = shrunk_scenario(R"({"processes": 2, "until": "5ms",
      "protocol": {"algorithm": "MajorityVotingRegularRegister", "uses": {"PerfectLink": "DirectLink"}},
      "workload": [{"request": "Write", "by": 0, "at": 0}, {"request": "Read", "by": 1, "at": "2002us"}],
      "faults": [{"at": "2001us", "fault": "crash", "target": [0, 1], "for": "1us"}]})");
  const Scenario saved = retimed(shrunk);
  CHECK(saved.workload == shrunk.workload);
  CHECK(saved.faults == shrunk.faults);
  CHECK(fails_in_order_of_ranks(saved));
}

TEST_CASE("events whose order only one simulator can keep are moved apart") {
  know<EarlyLetter>();  // the held letter and the alarm are due at the same time
  const Scenario shrunk = shrunk_scenario(R"({"processes": 2, "until": "1s", "protocol": "EarlyLetter",
      "network": {"latency": "1ms"}, "faults": [{"at": 0, "fault": "hold", "from": 1, "to": 0, "for": "200ms"}]})");
  REQUIRE_FALSE(fails_in_order_of_ranks(shrunk));
  CHECK(fails_in_order_of_ranks(retimed(shrunk)));
}

TEST_CASE("simulated ranks stop at the limit of events") {
  Scenario scenario = shrunk_scenario(R"({"processes": 3, "until": "60s", "protocol": "LogStateMachine"})");
  scenario.schedule.processes.resize(scenario.processes.count);
  const Trial trial = try_scenario(scenario, {.most_events = 100});
  CHECK(trial.is_cut);
  CHECK(trial.counts.events <= 300);
}

TEST_CASE("triggers that ranks reject are replaced by the times at which they fired") {
  const Scenario shrunk = shrunk_scenario(R"({"processes": 2, "until": "2s",
      "protocol": {"algorithm": "MonarchicalLeaderElection", "uses": {"PerfectLink": "DirectLink"}},
      "faults": [{"at": "300ms", "when": {"event": "sends", "process": 1}, "fault": "cut", "from": "event.process",
                  "to": 0, "until": {"event": "leads", "process": 0}}]})");
  REQUIRE_FALSE(check_triggers_on_ranks(shrunk).empty());
  const Scenario saved = retimed(shrunk);
  CHECK_FALSE(has_trigger(saved.faults.at(0)));
  CHECK(saved.faults.at(0).at >= Time{300ms});
  CHECK(saved.faults.at(0).lasts.has_value());
  CHECK(fails_in_order_of_ranks(saved));
}

TEST_CASE("a trigger stays if ranks accept it, or if no time can replace it") {
  const bool is_accepted = GENERATE(false, true);
  Scenario shrunk = shrunk_scenario(R"({"processes": 3, "until": "3s", "protocol": "TwoGenerals",
      "workload": [{"request": "Propose", "at": 0, "fields": {"commit": true}}],
      "faults": [{"when": {"event": "sends", "process": 0, "nth": 7}, "fault": "crash", "target": "event.process"}]})");
  if (!is_accepted) shrunk.faults[0].when = FaultTrigger{.event = TriggerEvent::Sends, .nth = 19};  // the same message
  REQUIRE(check_triggers_on_ranks(shrunk).empty() == is_accepted);
  CHECK(retimed(shrunk).faults.at(0).when == shrunk.faults[0].when);  // the crash must interrupt a step
}

}  // namespace
}  // namespace faultline
