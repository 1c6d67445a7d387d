// SWIM: what it detects and how fast, how a process objects to a suspicion, and what it costs.
#include <algorithm>
#include <catch2/catch.hpp>

#include "protocols/detectors/ports.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/engine/workload.hpp"
#include "sim/fault/fault.hpp"
#include "tests/protocols/timed_world.hpp"

using namespace faultline;

namespace {

using Suspect = EventuallyPerfectFailureDetector::Suspect;
using Restore = EventuallyPerfectFailureDetector::Restore;
constexpr Duration period = 100ms;  // the default

Choice swim(const char* suspicion = "5", const char* lifeguard = "false") {
  return {"Swim", {}, {{"Swim.suspicion", suspicion}, {"Swim.lifeguard", lifeguard}}};
}

/// Loses every message between the two groups from `from` to `to`.
TestNetwork cut(std::set<ProcessId> group, Time from, Time to) {
  return [=](const Sent& m) {
    const bool is_cut = m.at >= from && m.at < to && group.contains(m.from) != group.contains(m.to);
    return is_cut ? std::vector<Duration>{} : std::vector<Duration>{1ms};
  };
}

/// The processes that each process suspects at the end.
std::map<ProcessId, std::set<ProcessId>> suspects(const TimedWorld& world) {
  std::map<ProcessId, std::set<ProcessId>> all;
  for (const auto& i : world.indications) {
    if (i.type == &type_of<Suspect>) REQUIRE(all[i.process].insert(codec::decode<Suspect>(i.bytes)->process).second);
    if (i.type == &type_of<Restore>) REQUIRE(all[i.process].erase(codec::decode<Restore>(i.bytes)->process) == 1);
  }
  return all;
}

}  // namespace

TEST_CASE("SWIM suspects nobody at delays up to the bound that it declares") {
  TimedWorld world(8, swim("0", GENERATE("false", "true")));
  const auto bound = world[p0].synchrony_bound();
  REQUIRE(bound == 50ms - 1ns);
  world.network = GENERATE(0, 1) ? steady(*bound) : jittery(*bound);
  world.run_until(after(60s));
  CHECK(world.indications.empty());
  CHECK(world.unreadable.empty());
}

TEST_CASE("SWIM reports every crash at every correct process, once and for good") {
  TimedWorld world(8, swim("5", GENERATE("false", "true")));
  world.run_until(after(1030ms));
  world.crash(p1), world.crash(p6);
  world.run_until(after(4s));
  const auto reported = world.indications.size();
  for (ProcessId p : world.ids())
    if (world.is_correct(p)) CHECK(suspects(world)[p] == std::set{p1, p6});
  world.run_until(after(60s));
  CHECK(world.indications.size() == reported);
}

TEST_CASE("in a large SWIM group, e / (e - 1) periods pass on average until a process notices a crash") {
  know_protocols();
  struct FirstReport final : Observer {
    std::optional<Time> at;
    void observe(const Observation& o) override {
      if (!at && o.as<Suspect>()) at = o.at;
    }
  };
  constexpr std::uint64_t runs = 400;
  const Time crash = Time(3 * period) - 1ns;  // just before all processes choose whom to ping
  Scenario s;
  s.processes.count = 100;
  s.network.base.latency = Distribution{Constant{1ms}, {}, {}};
  s.until = Time(10s);
  s.faults = {Fault{crash, {}, CrashFault{std::vector{ProcessId{42}}}}};
  const auto stack = Stack::make(swim("0"));
  double periods = 0;
  for (s.seed = 1; s.seed <= runs; ++s.seed) {
    FirstReport report;
    Simulator run(s, stack, {.observer = &report, .digest = false});
    while (!report.at && run.step()) {}
    REQUIRE(report.at);
    periods += static_cast<double>((*report.at - crash) / period) / runs;
  }
  CHECK(periods == Approx(1.582).margin(0.1));  // e / (e - 1); two standard errors
}

TEST_CASE("a process that SWIM suspects objects in time, and without that time it is reported") {
  const bool has_time = GENERATE(true, false);
  TimedWorld world(5, swim(has_time ? "5" : "0"));
  world.run_until(after(1s));
  world.stall(p2, after(1250ms));
  world.run_until(after(10s));
  CHECK(world.seen<Suspect>().empty() == has_time);
  for (const auto& [_, suspected] : suspects(world)) CHECK(suspected.empty());
}

TEST_CASE("SWIM reaches a process through others if the link to it is cut") {
  const auto n = GENERATE(3u, 5u);  // with 3 processes, only one can help
  TimedWorld world(n, {"Swim", {}, {{"Swim.suspicion", "0"}, {"Swim.helpers", GENERATE("1", "3")}}});
  world.network = [](const Sent& m) {
    const bool is_cut = std::set{m.from, m.to} == std::set{p0, p1};
    return is_cut ? std::vector<Duration>{} : std::vector<Duration>{1ms};
  };
  world.run_until(after(20s));
  CHECK(world.indications.empty());
}

TEST_CASE("after a partition, SWIM takes back what was wrong, and still suspects the process that has crashed") {
  TimedWorld world(7, swim());
  world.network = cut({p0, p1, p2}, after(1s), after(5s));
  world.run_until(after(2s));
  world.crash(p6);
  world.run_until(after(5s));
  CHECK(suspects(world)[p0] == std::set{p3, p4, p5, p6});
  CHECK(suspects(world)[p4] == std::set{p0, p1, p2, p6});
  world.run_until(after(20s));
  for (ProcessId p : world.ids())
    if (world.is_correct(p)) CHECK(suspects(world)[p] == std::set{p6});
}

TEST_CASE("a SWIM process that restarts without its incarnation number is trusted again") {
  TimedWorld world(4, swim());
  for (int times = 0; times < 3; ++times) {
    world.crash(p3);
    world.run_for(3s);
    CHECK(suspects(world)[p0] == std::set{p3});
    world.restart(p3);
    world.run_for(3s);
    for (ProcessId p : {p0, p1, p2}) CHECK(suspects(world)[p].empty());
  }
}

TEST_CASE("with Lifeguard, a process that gets its messages late reports no healthy process") {
  const bool has_lifeguard = GENERATE(false, true);
  TimedWorld world(10, swim("5", has_lifeguard ? "true" : "false"));
  world.network = [](const Sent& m) {
    return std::vector<Duration>{m.to == p3 && m.at > after(1s) && m.at < after(11s) ? Duration(1s) : Duration(1ms)};
  };
  world.run_until(after(20s));
  const auto reports = world.seen<Suspect>();
  CHECK(std::ranges::all_of(reports, [](const auto& report) { return report.event.process == p3; }) == has_lifeguard);
  for (const auto& [_, suspected] : suspects(world)) CHECK(suspected.empty());
}

TEST_CASE("each SWIM process sends two messages in a period, however many there are") {
  for (std::uint32_t n : {2u, 10u, 50u}) {
    TimedWorld world(n, swim());
    world.run_until(after(1050ms));  // ten periods
    CHECK(world.messages.size() == 10 * 2 * n);
  }
}

TEST_CASE("a SWIM time-out that is not shorter than the period is refused") {
  know_protocols();
  Scenario s;
  s.processes.count = 3;
  const auto stack = Stack::make({"Swim", {}, {{"Swim.timeout", "\"100ms\""}}});
  CHECK_THROWS_WITH(check_parameters_together(s, stack),
                    Catch::Contains("Swim.timeout is 100ms; it must be shorter than Swim.period, which is 100ms"));
}
