// Which runs are a failure when they reach the limit of events, and which are only long.
#include <catch2/catch.hpp>

#include "faults/workers/trial.hpp"
#include "protocols/catalog.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline::test {

/// After a request, each timer sets `copies` new ones.
struct RestlessLink {
  using Port = FairLossLink;
  static constexpr About about{.title = "Restless link",
                               .source = "for tests",
                               .model = Model::CrashStop,
                               .tolerates = "N",
                               .messages = "",
                               .steps = "",
                               .summary = "Sets timers for ever."};
  struct Tick {
    std::uint64_t number;
  };
  using Timers = types<Tick>;
  Param<Duration> period{std::chrono::milliseconds(1)};
  Param<std::uint64_t> copies{1};
  std::uint64_t ticks = 0;

  void on(Context& ctx, const Port::Send& /*request*/) { ctx.set_timer(period, Tick{++ticks}); }
  void on(Context& ctx, const Tick& /*tick*/) {
    for (std::uint64_t i = 0; i < copies; ++i) ctx.set_timer(period, Tick{++ticks});
  }
};

}  // namespace faultline::test

namespace faultline {
template const Algorithm& algorithm<test::RestlessLink>();
}  // namespace faultline

namespace faultline::long_run_test {
namespace {

constexpr std::uint64_t limit = 20'000;

Trial cut_trial(const std::string& text, const std::vector<std::string>& properties = {}) {
  know_protocols();
  know_checkers();
  const Catalog before = catalog();
  know<test::RestlessLink>();
  const Scenario s = std::get<Scenario>(read_scenario(text, "a test"));
  Trial trial = try_scenario(s, {.properties = properties, .most_events = limit});
  catalog() = before;
  REQUIRE(trial.counts.events == limit);
  return trial;
}
/// The code of the failure, or nothing.
std::string failure_with(const std::string& period, const std::string& copies) {
  const Trial trial = cut_trial(R"({"processes": 2, "until": "10s", "workload": [{"by": 0, "to": 1, "at": "5s"}],
      "protocol": {"algorithm": "test::RestlessLink", "parameters": {"test::RestlessLink.period": ")" +
                                period + R"(", "test::RestlessLink.copies": )" + copies + "}}}");
  return trial.failures.empty() ? "" : trial.failures.front().code;
}

}  // namespace

TEST_CASE("a run has no end if its time stands still, or if its events multiply") {
  CHECK(failure_with("1ns", "1") == "no-end");
  CHECK(failure_with("100ms", "2") == "no-end");
  CHECK(failure_with("100ms", "3") == "no-end");
}

TEST_CASE("a run with a constant rate of events is only long, also if its work begins late") {
  CHECK(failure_with("10us", "1").empty());
}

TEST_CASE("a run whose links repeat ever more messages is only long, and its liveness is not judged") {
  const std::string text = R"({"processes": 3, "until": "100s", "workload": [{"by": 0, "every": "10ms", "count": 9000}],
      "protocol": {"algorithm": "BasicBroadcast", "uses": {"PerfectLink": "RetransmitUntilAcknowledged"}},
      "faults": [{"at": "1ms", "fault": "crash", "target": 2}]})";
  const Trial trial = cut_trial(text);
  CHECK(trial.failures.empty());
  CHECK(trial.judged > 0);
  CHECK(cut_trial(text, {"VALALL"}).judged == 0);
}

}  // namespace faultline::long_run_test
