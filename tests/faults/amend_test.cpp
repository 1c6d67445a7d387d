// Changing the scenario of a running simulation. tests/machines/compare_branches.cpp does the same with real programs.
#include "check/check.hpp"
#include "faults/workers/trial.hpp"
#include "sim/engine/divergence.hpp"
#include "sim/scenario/file/check_triggers.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/reseed.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

Scenario scenario_to_amend(std::string_view text) {
  test::our_algorithms();
  know_checkers();
  return std::get<Scenario>(read_scenario(text, "test.json"));
}

Scenario raft_to_amend() {
  return scenario_to_amend(R"({"processes": 3, "protocol": "Raft", "network": {"latency": ["1ms", "5ms"]},
      "workload": [{"request": "Append", "every": "100ms"}], "until": "2s"})");
}

/// Makes random changes around the present. Many lie in the past, and can_amend() must reject those that matter.
class RandomAmender {
 public:
  explicit RandomAmender(std::uint64_t seed) : draws_(Key(seed, stream("amendments"))) {}

  Scenario changed(Scenario s, Time now) {
    const Time at = std::min(s.until, time_near(now));
    const std::uint64_t kind = draws_.below(s.faults.empty() ? 3 : 8);
    const auto line =
        s.faults.begin() + static_cast<std::ptrdiff_t>(draws_.below(std::max<std::size_t>(s.faults.size(), 1)));
    if (kind == 0) set_reseed(s, at, draws_.below(3));
    else if (kind <= 2) s.faults.push_back(new_fault(s, at));
    else if (kind == 3) s.faults.erase(line);
    else if (kind == 4) line->at = at;
    else if (kind == 5) line->when = new_trigger(s);
    else if (kind == 6 && line->lasts) *line->lasts *= 2;
    else if (!s.reseeds.empty()) s.reseeds.pop_back();
    remove_orphans(s.faults);
    return s;
  }

 private:
  Time time_near(Time now) {
    constexpr std::array<Duration, 7> distances{-1ms, 0ms, 1ns, 1ns, 1ms, 20ms, 300ms};
    return std::max(Time{}, now + distances[draws_.below(distances.size())]);
  }

  FaultTrigger new_trigger(const Scenario& s) {
    using enum TriggerEvent;
    constexpr std::array events{Sends, Receives, Request, Answers, Stores, Timer, Leads, Crashes, Restarts};
    FaultTrigger trigger{.event = events[draws_.below(events.size())], .nth = 1ULL << (2 * draws_.below(4))};
    if (draws_.below(3) == 0) trigger.delay = 10ms;
    if (!s.faults.empty() && draws_.below(3) == 0) trigger.after = s.faults.back().name;
    return trigger;
  }

  Fault new_fault(const Scenario& s, Time at) {
    static const std::vector<Fault> samples = scenario_to_amend(R"({"processes": 2, "protocol": "Raft", "until": "1s",
        "faults": [{"at": 0, "fault": "crash", "target": {"random": 1}, "for": "30ms"},
                   {"at": 0, "fault": "pause", "target": {"random": 1}, "for": "50ms"},
                   {"at": 0, "fault": "slow", "target": 0, "step": "1ms", "for": "50ms"},
                   {"at": 0, "fault": "disk", "target": 1, "errors": 0.5, "for": "100ms"},
                   {"at": 0, "fault": "link", "loss": 0.3, "for": "100ms"},
                   {"at": 0, "fault": "hold", "from": 0, "for": "20ms"},
                   {"at": 0, "fault": "replay"}]})")
                                                  .faults;
    Fault fault = samples[draws_.below(samples.size())];
    fault.at = at;
    fault.name = "added" + std::to_string(++names_);
    if (draws_.below(2) == 0) fault.when = new_trigger(s);
    if (fault.lasts && draws_.below(4) == 0) fault.until = new_trigger(s);
    return fault;
  }

  Draws draws_;
  int names_ = 0;
};

std::vector<std::string> comparable_results(const JudgedRun& run) {
  std::vector<std::string> all{std::to_string(run.digest), json::encode(run.counts), json::encode(run.went_on_until)};
  for (const FaultReport& report : run.faults) all.push_back(json::encode(report));
  for (const Finding& f : run.findings)
    all.push_back(f.module + f.check + json::encode(f.verdict) + std::to_string(f.judged) + f.text);
  return all;
}

std::uint64_t digest_before(const Scenario& s, Time time) {
  Simulator run(s, deploy(s));
  while (run.next_due() < time && run.step()) continue;
  return run.digest();
}

}  // namespace

TEST_CASE("an amended run equals a run from the start", "[amend]") {
  constexpr std::uint64_t seeds = 40, most_events = 1500, events_between_changes = 23;
  test::our_algorithms();
  know_checkers();
  int accepted = 0, rejected = 0, past_static_time = 0;
  for (const char* name : {"Raft", "TwoPhaseCommit", "FloodingConsensus", "LoggedMajorityAckUniformReliableBroadcast"})
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      Scenario running = random_scenario(*catalog().algorithm(name), seed, {.most = 4, .swarm = seed % 2 == 0});
      if (seed % 3 == 0) running.faults.clear();
      RandomAmender amender(seed);
      const JudgedRunOptions plain{.go_on = GoOn::Never, .most_events = most_events};
      JudgedRunOptions amending = plain;
      amending.between_events = [&](Simulator& run) {
        if (run.counts().events % events_between_changes != 0) return;
        const Scenario other = amender.changed(running, run.now());
        if (other == running || !check_triggers(other).empty()) return;
        const bool is_early = run.now() < divergence_time(running, other);
        if (!run.can_amend(other)) {
          REQUIRE_FALSE(is_early);
          ++rejected;
          return;
        }
        run.amend(running, other);
        REQUIRE(running == other);
        ++accepted;
        past_static_time += is_early ? 0 : 1;
      };
      const JudgedRun amended = judged_run(running, deploy(running), amending);
      INFO(to_json(running));
      REQUIRE(comparable_results(amended) == comparable_results(judged_run(running, deploy(running), plain)));
    }
  CHECK(accepted > 1000);
  CHECK(rejected > 1000);
  CHECK(past_static_time > 20);
}

TEST_CASE("the extension of an amended run uses the new scenario", "[amend]") {
  const Scenario late = scenario_to_amend(R"({"processes": 2, "protocol": "BasicBroadcast", "until": "1s",
      "workload": [{"at": "999ms"}], "faults": [{"at": "500ms", "fault": "link", "latency": "300ms"}]})");
  Scenario running = late;
  running.faults.clear();
  const JudgedRun amended =
      judged_run(running, deploy(running), {.between_events = [&](Simulator& run) { run.amend(running, late); }});
  CHECK(amended.went_on_until);
  CHECK(comparable_results(amended) == comparable_results(judged_run(late, deploy(late))));
}

TEST_CASE("an impossible amendment is rejected and changes nothing", "[amend]") {
  const Scenario original = raft_to_amend();
  Scenario running = original, other = original;
  Simulator plain(running, deploy(running)), run(running, deploy(running), {.is_amendable = true});
  while (run.now() < Time{1s}) REQUIRE((run.step() && plain.step()));
  CHECK_FALSE(plain.can_amend(original));
  CHECK_THROWS_AS(run.amend(other, original), std::logic_error);
  set_reseed(other, run.now(), 1);
  CHECK_THROWS_AS(run.amend(running, other), std::logic_error);
  other = original;
  other.faults.push_back({Time{1900ms}, {}, CrashFault{}, FaultTrigger{.after = "missing"}});
  CHECK_THROWS_AS(run.amend(running, other), std::invalid_argument);
  CHECK(running == original);
  CHECK(run.run() == plain.run());
  CHECK(run.digest() == plain.digest());
  CHECK_FALSE(run.can_amend(original));
}

TEST_CASE("a reseed changes a run from its time on", "[amend]") {
  const Scenario plain = raft_to_amend();
  Scenario one = plain, two = plain;
  set_reseed(one, Time{1s}, 1);
  set_reseed(two, Time{1s}, 2);
  CHECK(scenario_to_amend(to_json(one)) == one);
  CHECK(digest_before(one, Time{1s}) == digest_before(plain, Time{1s}));
  CHECK(digest_before(one, Time{1200ms}) != digest_before(plain, Time{1200ms}));
  CHECK(digest_before(one, Time{1200ms}) != digest_before(two, Time{1200ms}));
  set_reseed(one, Time{1500ms}, 1);
  CHECK(std::set{seed_at(one, Time{}), seed_at(one, Time{1s}), seed_at(one, Time{2s})}.size() == 3);
}

TEST_CASE("two scenarios diverge at the first effect of a difference", "[amend]") {
  Scenario base = scenario_to_amend(R"({"until": "10s", "faults": [{"at": "3s", "fault": "crash", "target": "db"}],
      "machines": {"db": {"command": "true", "stalls": {"one_in": 9, "for": "98ms", "from": "2s", "to": "5s"}},
                   "client": {"workload": "register", "to": "db:1", "resp": true, "start": "500ms"}}})");
  base.machines[1].workload->requests = {{.at = Time{1s}}, {.at = Time{2s}}, {.at = Time{4s}}};
  const auto after = [&](const auto& change) {
    Scenario other = base;
    change(other);
    CHECK(divergence_time(base, other) == divergence_time(other, base));
    return divergence_time(base, other).time_since_epoch();
  };
  CHECK(after([](Scenario& s) { s.name = s.about = "other"; }) == Duration::max());
  CHECK(after([](Scenario& s) { s.expect.verdict = Verdict::Violated; }) == Duration::max());
  CHECK(after([](Scenario& s) { ++s.seed; }) == 0s);
  CHECK(after([](Scenario& s) { ++s.machines[0].cpus; }) == 0s);
  CHECK(after([](Scenario& s) { s.machines.pop_back(); }) == 0s);
  CHECK(after([](Scenario& s) { s.faults[0].what = ReplayFault{}; }) == 0s);
  CHECK(after([](Scenario& s) { s.faults[0].lasts = 1s; }) == 3s);
  CHECK(after([](Scenario& s) { set_reseed(s, Time{4s}, 7); }) == 4s);
  CHECK(after([](Scenario& s) { s.finish_from = Time{6s}; }) == 6s);
  CHECK(after([](Scenario& s) { s.until = Time{20s}; }) == 6900ms);
  CHECK(after([](Scenario& s) { s.machines[0].stalls = {}; }) == 1998ms);
  CHECK(after([](Scenario& s) { s.machines[0].stalls.to = Time{4s}; }) == 3900ms);
  CHECK(after([](Scenario& s) { s.machines[1].workload->requests->pop_back(); }) == 2s);
  CHECK(after([](Scenario& s) { s.machines[1].workload->requests.reset(); }) == 500ms);
}
