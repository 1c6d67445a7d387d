// The scenario of a violation of liveness shows it, even if the schedule of the search is not synchronous.
#include "explore/shorter_schedule.hpp"

#include "check/judge/judged_run.hpp"
#include "protocols/detectors/ports.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/explore/explored.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

/// Wrong: process 0 sends its message to process 1, and waits for the echo even if it knows that process 1 has crashed.
struct WaitsForEcho {
  using Port = BestEffortBroadcast;
  static constexpr About about{.model = Model::FailStop, .tolerates = "1", .needs = Needs::Fair | Needs::Synchrony};
  struct Question {
    Payload message;
  };
  struct Echo {
    Payload message;
  };
  struct Content {
    Payload message;
  };
  struct Alarm {};
  using Messages = types<Question, Echo, Content, Alarm>;
  Use<PerfectLink> link;
  Shared<PerfectFailureDetector> detector;
  bool is_alarmed = false;

  void on(Context& ctx, const BestEffortBroadcast::Broadcast& e) {
    ctx.trigger(link, PerfectLink::Send{ProcessId{1}, Question{e.message}});
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const Question& m) {
    ctx.trigger(link, PerfectLink::Send{e.from, Echo{m.message}});
  }
  void on(Context& ctx, const PerfectLink::Deliver& /*e*/, const Echo& m) {
    for (const ProcessId p : ctx.processes()) ctx.trigger(link, PerfectLink::Send{p, Content{m.message}});
  }
  void on(Context& ctx, const PerfectLink::Deliver& e, const Content& m) {
    ctx.trigger(BestEffortBroadcast::Deliver{e.from, m.message});
  }
  /// The search lets these messages wait while the timers of process 0 fire.
  void on(Context& ctx, const PerfectFailureDetector::Crash& /*e*/) {
    if (ctx.self() != ProcessId{0}) return;
    for (const ProcessId p : ctx.processes()) ctx.trigger(link, PerfectLink::Send{p, Alarm{}});
  }
  void on(Context& /*ctx*/, const PerfectLink::Deliver& /*e*/, const Alarm& /*m*/) { is_alarmed = true; }
};

}  // namespace

TEST_CASE("a beginning of the schedule shows a violation of liveness that the whole schedule excuses") {
  know<WaitsForEcho>();
  Exploration e = explored(scenario("WaitsForEcho", 3, one_broadcast), {.crashes = 1});
  REQUIRE(e.violation);
  REQUIRE_FALSE(e.is_confirmed);
  confirm_with_shorter_schedule(e);
  CHECK(e.is_confirmed);
  CHECK(e.has_shorter_schedule);
  const Scenario saved = e.scenario.value_or(Scenario{});
  CHECK(saved.expect.verdict == Verdict::Violated);
  CHECK(verdict(judged_run(saved, deploy(saved)).findings) == Verdict::Violated);
}

TEST_CASE("a search crashes all processes but those that it spares", "[slow]") {
  know<WaitsForEcho>();
  const auto is_violated_without = [](std::uint32_t spared) {
    ExploreOptions options;
    options.faults.crashes = 1;
    options.spared = {ProcessId{spared}};
    return explore(scenario("WaitsForEcho", 3, one_broadcast), options).violation.has_value();
  };
  CHECK(is_violated_without(0));
  CHECK_FALSE(is_violated_without(1));
  CHECK(is_violated_without(2));
}
