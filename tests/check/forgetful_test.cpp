// Checkers forget old messages. Their memory does not grow with the run, and no finding changes.
#include <catch2/catch.hpp>

#include "check/forgetful.hpp"
#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/check/forgetful_runs.hpp"

namespace faultline::testing {

/// Links over the network with one mistake at process 1, which concerns the first message that it gets from process 0.
template <class P> struct LinkWithMistake {
  using Port = P;
  static constexpr std::string_view name = std::is_same_v<P, PerfectLink> ? "MistakenPerfectLink" : "MistakenLossyLink";
  static constexpr About about{.title = "Link with a mistake",
                               .source = "a test",
                               .model = Model::CrashStop,
                               .tolerates = "N",
                               .messages = "",
                               .steps = "",
                               .needs = Needs::Fair | Needs::Lossless,
                               .summary = "Repeats, creates, loses or delays one message."};
  enum class Mistake : std::uint8_t { Repeats, Creates, Loses, Delays };
  struct Data {
    Payload message;
  };
  using Messages = types<Data>;
  struct Late {
    Payload message;
  };
  using Timers = types<Late>;
  Param<Mistake> mistake{Mistake::Repeats};
  bool has_erred = false;

  void on(Context& ctx, const typename Port::Send& e) { ctx.send(e.to, Data{e.message}); }
  void on(Context& ctx, ProcessId from, const Data& m) {
    const bool errs = index(ctx.self()) == 1 && index(from) == 0 && !std::exchange(has_erred, true);
    if (errs && mistake != Mistake::Loses) ctx.set_timer(std::chrono::seconds(29), Late{m.message});
    if (!errs || mistake == Mistake::Repeats || mistake == Mistake::Creates)
      ctx.trigger(typename Port::Deliver{from, m.message});
  }
  void on(Context& ctx, const Late& t) {
    ctx.trigger(typename Port::Deliver{ProcessId{mistake == Mistake::Creates ? 2U : 0U}, t.message});
  }
};

}  // namespace faultline::testing

namespace faultline {
template const Algorithm& algorithm<testing::LinkWithMistake<PerfectLink>>();
template const Algorithm& algorithm<testing::LinkWithMistake<FairLossLink>>();
}  // namespace faultline

namespace faultline::forgetful_test {
using namespace forgetful_runs;
namespace {

Scenario scenario_in(const std::string& text) {
  know<testing::LinkWithMistake<PerfectLink>, testing::LinkWithMistake<FairLossLink>>();
  return scenario_from(text);
}
/// Each of three processes makes a request every 30 ms, and the run ends a second after the last one.
Scenario scenario_of(const std::string& protocol, int seconds, const std::string& faults = "") {
  const std::string text = R"({"processes": 3, "protocol": )" + protocol + R"(, "faults": [)" + faults +
                           R"(], "network": {"latency": ["1ms", "90ms"]}, "workload": [{"every": "30ms", "count": )" +
                           std::to_string(seconds * 1000 / 30) + R"(}], "until": ")" + std::to_string(seconds + 1) +
                           R"(s"})";
  return scenario_in(text);
}
std::string over_direct_links(const std::string& algorithm) {
  return R"({"algorithm": ")" + algorithm + R"(", "uses": {"PerfectLink": "DirectLink"}})";
}
std::string broadcast_whose_link(const std::string& mistake) {
  return R"({"algorithm": "BasicBroadcast", "uses": {"PerfectLink": "MistakenPerfectLink"}, )"
         R"("parameters": {"MistakenPerfectLink.mistake": ")" +
         mistake + R"("}})";
}
std::string lossy_link_that(const std::string& mistake) {
  return R"({"algorithm": "MistakenLossyLink", "parameters": {"MistakenLossyLink.mistake": ")" + mistake + R"("}})";
}
constexpr const char* early_crash = R"({"at": "1s", "fault": "crash", "target": 2})";

}  // namespace

TEST_CASE("the checkers of a run that is ten times as long take the same memory", "[memory][no_sanitize]") {
  const auto check = [](const std::string& protocol, const std::string& faults) {
    CAPTURE(protocol, faults);
    const OneRun brief = run_once(scenario_of(protocol, 40, faults), Checkers::Forget);
    const OneRun longer = run_once(scenario_of(protocol, 400, faults), Checkers::Forget);
    CHECK(verdict(longer.findings) == Verdict::Ok);
    CHECK_FALSE(longer.has_forgotten_too_much);
    CHECK(longer.bytes_of_judge < brief.bytes_of_judge * 5 / 4);
  };
  check(over_direct_links("BasicBroadcast"), "");
  check(over_direct_links("WaitingCausalBroadcast"), early_crash);
}

TEST_CASE("the checker of a fair-loss link forgets old messages, also those that were lost", "[memory][no_sanitize]") {
  const auto bytes_after = [](std::uint32_t messages) {
    know_checkers();
    const std::size_t before = bytes_in_use();
    const auto checker = make_checker("FairLossLink", 2);
    dynamic_cast<ForgetfulChecker&>(*checker).forgetting.allow(true);
    for (std::uint32_t i = 0; i < messages; ++i) {
      const FairLossLink::Send send{ProcessId{1}, Payload(1, std::to_string(i))};
      checker->see(
          {.at = Time(i * std::chrono::milliseconds(10)), .type = &type_of<FairLossLink::Send>, .value = &send});
    }
    return bytes_in_use() - before;
  };
  CHECK(bytes_after(50'000) < bytes_after(5'000) * 5 / 4);
}

TEST_CASE("checkers that forget nothing take more memory in a longer run", "[memory][no_sanitize]") {
  const std::string protocol = over_direct_links("BasicBroadcast");
  CHECK(run_once(scenario_of(protocol, 100), Checkers::Remember).bytes_of_judge >
        4 * run_once(scenario_of(protocol, 10), Checkers::Remember).bytes_of_judge);
}

TEST_CASE("forgetting changes no finding of a correct protocol") {
  const std::string algorithm = GENERATE("BroadcastWithSequenceNumber", "WaitingCausalBroadcast");
  const std::string faults = GENERATE(as<std::string>{}, "", early_crash);
  CHECK(violated_in(scenario_of(over_direct_links(algorithm), 30, faults)).empty());
}

TEST_CASE("a late duplicate is found, and told from a created message") {
  const auto [mistake, violated] =
      GENERATE(table<std::string, std::string>({{"Repeats", "NODUP NODUP"}, {"Creates", "NOCREATE NOCREATE"}}));
  const Scenario s = scenario_of(broadcast_whose_link(mistake), 30);
  CHECK(violated_in(s) == violated);
  const OneRun first = run_once(s, Checkers::Forget);
  CHECK(first.has_forgotten_too_much);
  CHECK(verdict(first.findings) == Verdict::Violated);
}

TEST_CASE("a message that is missing is not forgotten") {
  const auto [mistake, violated] =
      GENERATE(table<std::string, std::string>({{"Loses", "VALALL LINKVAL"}, {"Delays", ""}}));
  const Scenario s = scenario_of(broadcast_whose_link(mistake), 30);
  CHECK(violated_in(s) == violated);
  CHECK_FALSE(run_once(s, Checkers::Forget).has_forgotten_too_much);
}

TEST_CASE("a fair-loss link may repeat a message that is forgotten, but may not create one") {
  const auto [mistake, violated] =
      GENERATE(table<std::string, std::string>({{"Repeats", ""}, {"Creates", "NOCREATE"}}));
  const Scenario s = scenario_of(lossy_link_that(mistake), 30);
  CHECK(violated_in(s) == violated);
  CHECK(run_once(s, Checkers::Forget).has_forgotten_too_much);
}

TEST_CASE("a restart in a model without restarts has the findings of checkers that forget nothing") {
  const std::string restart = R"({"at": "1s", "fault": "crash", "target": 2, "for": "28s"})";
  const Scenario s = scenario_of(over_direct_links("BasicBroadcast"), 30, restart);
  CHECK(violated_in(s).empty());
  CHECK(run_once(s, Checkers::Forget).has_forgotten_too_much);
}

TEST_CASE("a long run of Raft is repeated if a disk is wiped, and not for a restart") {
  const bool is_wiped = GENERATE(false, true);
  const std::string wipe = R"(, {"at": "5500ms", "fault": "disk", "target": 2, "wiped": true, "for": "1ms"})";
  const std::string text =
      R"({"processes": 3, "protocol": "LogStateMachine", "network": {"latency": "1ms"}, "until": "8s", )"
      R"("workload": [{"every": "6ms", "count": 1000, "commands": {"Put": 1}}], )"
      R"("faults": [{"at": "5400ms", "fault": "crash", "target": 2, "for": "300ms"})" +
      (is_wiped ? wipe : "") + "]}";
  const Scenario s = scenario_in(text);
  CHECK(lines_of(judged_run(s, deploy(s), {.go_on = GoOn::Never}).findings) ==
        lines_of(run_once(s, Checkers::Remember).findings));
  CHECK(run_once(s, Checkers::Forget).has_forgotten_too_much == is_wiped);
}

TEST_CASE("the sink of a run that is repeated gets each record once") {
  struct Counter final : Sink {
    std::uint64_t records = 0;
    void add(const Record& /*record*/) override { ++records; }
  } counter;
  const Scenario s = scenario_of(broadcast_whose_link("Repeats"), 30);
  const JudgedRun run = judged_run(s, deploy(s), {.sink = &counter});
  CHECK(counter.records == run.counts.records);
}

}  // namespace faultline::forgetful_test
