// A user's port that does not say which indication answers a request.
#include <catch2/catch.hpp>

#include "check/judge/progress.hpp"
#include "protocols/catalog.hpp"
#include "run/single/run_scenario.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

struct Doorbell {
  struct Press {};
  struct Rang {};
  using Requests = types<Press>;
  using Indications = types<Rang>;
  static constexpr std::string_view source = "these tests";
  static constexpr std::string_view summary = "For these tests.";
  static constexpr std::string_view by_default = "";
  static constexpr Property properties[] = {{"DB1", "NODUP", PropertyKind::Safety, "It rings once for each press."}};
};

struct PromptDoorbell {
  using Port = Doorbell;
  static constexpr About about{.title = "Prompt Doorbell",
                               .source = "these tests",
                               .model = Model::CrashStop,
                               .tolerates = "N",
                               .messages = "0",
                               .steps = "0",
                               .needs = Needs::None,
                               .summary = "Answers at once."};
  void on(Context& ctx, const Doorbell::Press&) { ctx.trigger(Doorbell::Rang{}); }
};

template const Algorithm& algorithm<PromptDoorbell>();

/// It tells a client two things for one request.
struct Turnstile {
  struct Push {};
  struct Opened {};
  struct Closed {};
  struct Jammed {};
  using Requests = types<Push>;
  using Indications = types<Opened, Closed, Jammed>;
  static constexpr Usage usage = Usage::Sequential;
  using Answers = types<Opened, Jammed>;
  static constexpr std::string_view source = "these tests", summary = "For these tests.";
  static constexpr auto& properties = Doorbell::properties;
};

struct SlowTurnstile {
  using Port = Turnstile;
  static constexpr About about = PromptDoorbell::about;
  struct Turn {
    bool opens;
  };
  using Timers = types<Turn>;
  std::uint32_t pushes = 0;
  void on(Context& ctx, const Turnstile::Push&) {
    if (++pushes > 3) ctx.trigger(Turnstile::Jammed{});
    else ctx.set_timer(std::chrono::milliseconds(10), Turn{true});
  }
  void on(Context& ctx, const Turn& turn) {
    if (!turn.opens) return ctx.trigger(Turnstile::Closed{});
    ctx.trigger(Turnstile::Opened{});
    ctx.set_timer(std::chrono::milliseconds(1), Turn{false});
  }
};

}  // namespace faultline

TEST_CASE("a limit of latency names the line that a port lacks") {
  using namespace faultline;
  know<PromptDoorbell>();
  const auto loaded = load_text(R"({"processes": 2, "protocol": "PromptDoorbell", "until": "1s",
    "workload": [{"every": "10ms", "count": 5}], "expect": {"latency": {"Press": {"p99": "< 1s"}}}})",
                                "a test");
  REQUIRE(std::holds_alternative<Loaded>(loaded));
  const RunResult run = run_scenario(std::get<Loaded>(loaded), {});
  REQUIRE(run.limits.size() == 1);
  CHECK_FALSE(run.limits[0].holds);
  CHECK_THAT(run.limits[0].measured,
             Catch::Matchers::Contains("the port Doorbell does not declare which indication responds to Press") &&
                 Catch::Matchers::Contains("Usage usage = Usage::Sequential;"));
}

TEST_CASE("only the Answers of a port end the wait of a client, and a refusal is no success") {
  using namespace faultline;
  know<SlowTurnstile>();
  know_refusal<Turnstile::Jammed>();
  const auto loaded = load_text(R"({"processes": 1, "protocol": "SlowTurnstile", "until": "1s",
    "workload": [{"start": "0s", "every": "1ms", "count": 4}]})",
                                "a test");
  REQUIRE(std::holds_alternative<Loaded>(loaded));
  ScenarioRunOptions options;
  options.measure = true;
  const RunResult run = run_scenario(std::get<Loaded>(loaded), options);
  std::vector<std::string> ends;
  for (const ClientOperation& o : run.measured->operations) ends.push_back(json::to_text(o.ended.time_since_epoch()));
  CHECK(ends == std::vector<std::string>{"10ms", "20ms", "30ms", "30ms"});
  CHECK(summarize_all(*run.measured).succeeded == 3);
  CHECK(summarize_all(*run.measured).failed == 1);
}
