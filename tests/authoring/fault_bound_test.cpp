#include <catch2/catch.hpp>
#include <faultline/protocol.hpp>
#include <faultline/simulation.hpp>

#include "explore/explore.hpp"
#include "sim/fault/fault.hpp"

namespace mine {
using namespace faultline;
using namespace std::chrono_literals;

struct Keeping {
  using Requests = types<>;
  using Indications = types<>;
  static constexpr std::string_view source = "mine", summary = "Some process always has the secret.";
  static constexpr std::array<Property, 0> properties{};
};

/// It has no disk. After a restart, it gets the secret from another process.
template <bool is_bounded> struct Keeper {
  using Port = Keeping;
  static constexpr std::string_view name = is_bounded ? "BoundedKeeper" : "UnboundedKeeper";
  static constexpr About about{
      .title = "Keeper", .model = Model::FailRecovery, .tolerates = "N - 1", .down_at_once = is_bounded ? "N - 1" : ""};
  struct Ask {};
  struct Secret {};
  using Messages = types<Ask, Secret>;
  bool has_secret = false;

  bool is_recovering() const { return !has_secret; }
  void on(Context& /*ctx*/, const Start& /*e*/) { has_secret = true; }
  void on(Context& ctx, const Recover& /*e*/) {
    for (const ProcessId q : ctx.processes()) ctx.send(q, Ask{});
  }
  void on(Context& ctx, ProcessId from, const Ask& /*m*/) {
    if (has_secret) ctx.send(from, Secret{});
  }
  void on(Context& /*ctx*/, ProcessId /*from*/, const Secret& /*m*/) { has_secret = true; }

  struct Invariants {
    void check(const ClusterState<Keeper>& all) {
      all.template always<"the secret survives">(std::ranges::any_of(all, [](const auto& p) { return p->has_secret; }));
    }
  };
};

namespace {
Scenario keepers(const std::string& algorithm, const std::string& faults = "") {
  know<Keeper<true>, Keeper<false>>();
  return load_scenario_text(R"({"processes": 2, "network": {"latency": "10ms"}, "until": "1s", "protocol": ")" +
                            algorithm + R"(", "faults": [)" + faults + "]}");
}
const std::string first_restarts = R"({"at": "100ms", "fault": "crash", "target": 0, "for": "1ms"}, )";

TEST_CASE("a process counts as down until its recovery has ended") {
  const auto run_with = [](const std::string& second) {
    return simulate_scenario(
        keepers("BoundedKeeper", first_restarts + R"({"fault": "crash", "target": 1, )" + second + "}"));
  };
  const SimulationResult beyond = run_with(R"("at": "105ms")");
  CHECK(beyond.finding("ALWAYS").broken_assumptions == Needs::FewDown);
  CHECK_THAT(beyond.explanation, Catch::EndsWith("outside the model, because 2 of 2 processes were down or recovering "
                                                 "at a time, and the algorithm tolerates 1"));
  const SimulationResult spared = run_with(R"("at": "105ms", "within_bound": true)");
  CHECK(spared.verdict == Verdict::Ok);
  CHECK(spared.is_up == std::vector{true, true});
  const SimulationResult later = run_with(R"("at": "125ms", "within_bound": true)");
  CHECK(later.verdict == Verdict::Ok);
  CHECK(later.is_up == std::vector{true, false});
}

TEST_CASE("a recovery ends only when its last step is complete") {
  Scenario scenario = keepers(
      "BoundedKeeper", first_restarts + R"({"at": "133ms", "fault": "crash", "target": 1, "within_bound": true})");
  scenario.processes.step = std::chrono::milliseconds(5);
  const SimulationResult run = simulate_scenario(scenario);
  CHECK(run.verdict == Verdict::Ok);
  CHECK(run.is_up == std::vector{true, true});
}

TEST_CASE("a campaign does not blame a protocol if its crashes overlap those of the scenario") {
  const Scenario scenario = keepers("BoundedKeeper", R"(
      {"at": "500ms", "fault": "crash", "target": 0, "for": "50ms"},
      {"at": "800ms", "fault": "crash", "target": 1, "for": "50ms"})");
  const CampaignResult result = fuzz_scenario(scenario, {.runs = 1'500});
  INFO(result.explanation);
  CHECK(result.verdict == Verdict::Ok);
}

TEST_CASE("a campaign reports a scenario that exceeds the bound by itself") {
  const Scenario scenario = keepers("BoundedKeeper", R"({"at": "500ms", "fault": "crash", "target": [0, 1]})");
  CHECK_THAT(fuzz_scenario(scenario, {.runs = 10}).explanation, Catch::Contains("outside the model"));
}

TEST_CASE("crashes beyond the bound do not excuse an earlier violation") {
  Scenario scenario = load_scenario_file("bench/protocols/scenarios/vr-state-transfer.json");
  scenario.faults.push_back(
      {Time{std::chrono::milliseconds(1'900)}, {}, CrashFault{std::vector{ProcessId{0}, ProcessId{1}}}});
  const SimulationResult run = simulate_scenario(scenario);
  const std::string check = GENERATE("LIN", "SM-SAME");  // judged at the end, and in an inner module
  CHECK(run.finding(check).verdict == Verdict::Violated);
  CHECK(run.finding(check).broken_assumptions == Needs::None);
}

TEST_CASE("campaigns keep a declared bound, and otherwise restart all processes at once") {
  const CampaignResult bounded = fuzz_scenario(keepers("BoundedKeeper"), {.runs = 1'500});
  INFO(bounded.explanation);
  CHECK(bounded.verdict == Verdict::Ok);
  CHECK(fuzz_scenario(keepers("UnboundedKeeper")).property == "ALWAYS");
}

TEST_CASE("explore keeps a declared bound") {
  ExploreOptions options;
  options.faults = {.crashes = 2, .restarts = 2};
  CHECK(explore(keepers("BoundedKeeper"), options).verdict_on("ALWAYS") == "ok");
  CHECK(explore(keepers("UnboundedKeeper"), options).verdict_on("ALWAYS") == "violated");
}

}  // namespace
}  // namespace mine
