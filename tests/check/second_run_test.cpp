// A run is repeated if its checkers have forgotten too much. These are the cases in which that does not help.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline::testing {

/// Delivers its first message again after 29 s, which a fair-loss link may do. `drift` makes each run differ.
struct DriftingLink {
  using Port = FairLossLink;
  static constexpr About about{.title = "Drifting link",
                               .source = "a test",
                               .model = Model::CrashStop,
                               .tolerates = "N",
                               .messages = "",
                               .steps = "",
                               .needs = Needs::Fair,
                               .summary = "Repeats one message, at another time in each run."};
  struct Data {
    Payload message;
  };
  using Messages = types<Data>;
  struct Again {
    ProcessId from;
    Payload message;
  };
  using Timers = types<Again>;
  static inline Duration delay{}, drift{};
  bool has_delivered = false;

  void on(Context& ctx, const Port::Send& e) { ctx.send(e.to, Data{e.message}); }
  void on(Context& ctx, ProcessId from, const Data& m) {
    ctx.trigger(Port::Deliver{from, m.message});
    if (std::exchange(has_delivered, true)) return;
    delay += drift;
    ctx.set_timer(delay, Again{from, m.message});
  }
  void on(Context& ctx, const Again& t) { ctx.trigger(Port::Deliver{t.from, t.message}); }
};

}  // namespace faultline::testing

namespace faultline {
template const Algorithm& algorithm<testing::DriftingLink>();
}  // namespace faultline

namespace faultline::second_run_test {
namespace {
using namespace std::chrono_literals;

Finding creation_with(Duration drift, const JudgedRunOptions& options = {}) {
  know_protocols();
  know_checkers();
  const Catalog before = catalog();
  know<testing::DriftingLink>();
  testing::DriftingLink::delay = 29s;
  testing::DriftingLink::drift = drift;
  const Scenario s = std::get<Scenario>(read_scenario(R"({"processes": 2, "protocol": "testing::DriftingLink",
      "workload": [{"by": 0, "to": 1, "every": "10ms", "count": 2990}], "until": "30s"})",
                                                      "a test"));
  const auto findings = judged_run(s, deploy(s), options).findings;
  catalog() = before;
  const auto found = std::ranges::find(findings, "NOCREATE", &Finding::check);
  REQUIRE(found != findings.end());
  return *found;
}

}  // namespace

TEST_CASE("a checker that has forgotten too much gives no verdict on a protocol that is not deterministic") {
  CHECK(creation_with(0ms).verdict == Verdict::Ok);
  const Finding f = creation_with(1ms);
  CHECK(f.verdict == Verdict::Inconclusive);
  CHECK(f.reason == Reason::Undecided);
  CHECK_THAT(f.text, Catch::Contains("the protocol is not deterministic"));
}

TEST_CASE("a checker that has forgotten too much gives no verdict on a run that was interrupted") {
  std::atomic<bool> stop = false;
  const auto stop_late = [&](const Simulator& run) { stop = run.now() > Time(29500ms); };
  const Finding f = creation_with(0ms, {.stop = &stop, .after_event = stop_late});
  CHECK(f.reason == Reason::Undecided);
  CHECK_THAT(f.text, Catch::Contains("the run was interrupted"));
}

}  // namespace faultline::second_run_test
