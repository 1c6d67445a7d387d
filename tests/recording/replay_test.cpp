// Tests of replays. A replay repeats the recordings of ranks exactly, or reports why it cannot.
#include <catch2/catch.hpp>

#include "sim/recording/recorded_plan.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/recording/recorded_run.hpp"

using namespace faultline;
using namespace faultline::testing;
using Catch::Matchers::Contains;

namespace {

struct Outcome {
  std::optional<ReplayDivergence> divergence;
  std::vector<Finding> findings;
  std::vector<FaultReport> faults;
  RunCounts counts;
  RunFacts facts;
  std::uint64_t digest = 0;
  std::variant<Schedule, std::string> schedule;
};

Outcome replayed(const RecordedRun& recorded, std::vector<Recording> recordings) {
  Judge judge(recorded.deployment, recorded.scenario.processes.count);
  Replay replay(recorded.scenario, recorded.deployment, std::move(recordings),
                {.observer = &judge, .layers = judge.wants_layers()});
  while (replay.step()) {}
  if (replay.divergence())
    return {.divergence = replay.divergence(), .findings = {}, .faults = {}, .counts = {}, .facts = {}, .schedule = {}};
  const RunFacts facts = replay.facts();
  return {{}, judge.finish(facts), replay.faults(), replay.counts(), facts, replay.digest(), replay.schedule()};
}

/// The run of an ordinary scenario file that has the schedule of the replay.
ScenarioRun scheduled(const RecordedRun& recorded, const Outcome& replay, Judge& judge) {
  Scenario written = recorded.scenario;
  written.schedule = std::get<Schedule>(replay.schedule);
  const std::string text = to_json(written);
  const auto read = read_scenario(text, "written");
  REQUIRE(std::get<Scenario>(read) == written);
  return run_scenario(std::get<Scenario>(read), recorded.deployment, judge, judge.wants_layers());
}

}  // namespace

TEST_CASE("every scenario can run apart, and its recordings are replayed exactly and judged as it expects", "[slow]") {
  for (const auto& [file, scenario] : scenarios()) {
    if (scenario.processes.count > 10 || scenario.until > Time(std::chrono::seconds(40)) || file.find('/') != file.npos)
      continue;
    INFO("scenarios/" << file);
    const RecordedRun recorded(scenario);
    const Outcome first = replayed(recorded, recorded.recordings());
    if (first.divergence)
      FAIL(first.divergence->what << "\n" << first.divergence->recorded << "\n" << first.divergence->replayed);
    CHECK(first.counts.sent > 0);
    for (const Finding& f : first.findings) {
      INFO(f.check << ": " << f.text);
      CHECK((f.verdict != Verdict::Violated || scenario.expect.verdict == Verdict::Violated ||
             !scenario.expect.properties.empty()));
    }
    for (const FaultReport& fault : first.faults) {
      INFO(fault.fault);
      CHECK(fault.began);
    }
    // And the scenario with its schedule is the same run, without the recordings.
    Judge judge(recorded.deployment, recorded.scenario.processes.count);
    const ScenarioRun again = scheduled(recorded, first, judge);
    CHECK(again.digest == first.digest);
    const auto findings = judge.finish(again.facts);
    REQUIRE(findings.size() == first.findings.size());
    for (std::size_t i = 0; i < findings.size(); ++i) {
      INFO(findings[i].check);
      CHECK(findings[i].verdict == first.findings[i].verdict);
      CHECK(findings[i].text == first.findings[i].text);
    }
    CHECK(again.counts.delivered == first.counts.delivered);
    CHECK(again.counts.sent == first.counts.sent);
  }
}

TEST_CASE("a schedule says who was killed, and which messages came late or never") {
  const RecordedRun recorded(scenarios().at("raft_partition.json"), std::chrono::milliseconds(40));
  auto recordings = recorded.recordings();
  auto& whole = recordings[2].entries;
  while (!std::holds_alternative<Batch>(whole.back())) whole.pop_back();
  whole.pop_back();  // the one at the end of the run
  const Outcome outcome = replayed(recorded, recordings);
  const auto& schedule = std::get<Schedule>(outcome.schedule);
  CHECK(schedule.processes[2].killed);
  CHECK(std::ranges::any_of(schedule.processes, [](const ProcessSchedule& t) { return !t.late.empty(); }));
  Judge judge(recorded.deployment, recorded.scenario.processes.count);
  const ScenarioRun again = scheduled(recorded, outcome, judge);
  CHECK(again.digest == outcome.digest);
  CHECK(again.facts.crashed == outcome.facts.crashed);
}

TEST_CASE("a store that failed is nothing that a schedule could say") {
  const RecordedRun recorded(scenarios().at("raft_partition.json"), std::chrono::microseconds(200), 20);
  const Outcome outcome = replayed(recorded, recorded.recordings());
  CHECK_FALSE(outcome.divergence);
  REQUIRE(std::holds_alternative<std::string>(outcome.schedule));
  CHECK(std::get<std::string>(outcome.schedule) == "a disk write by process 1 failed");
}

TEST_CASE("where a schedule says nothing, all goes as without") {
  Scenario scenario = scenarios().at("first.json");
  const Deployment deployment = deploy(scenario);
  Judge plain(deployment, scenario.processes.count), own_time(deployment, scenario.processes.count);
  const ScenarioRun a = run_scenario(scenario, deployment, plain, plain.wants_layers());
  scenario.schedule.processes.resize(scenario.processes.count);
  const ScenarioRun b = run_scenario(scenario, deployment, own_time, own_time.wants_layers());
  CHECK(a.digest == b.digest);
  CHECK(a.counts.sent == b.counts.sent);
  CHECK(a.counts.delivered == b.counts.delivered);
  CHECK(a.ended == b.ended);
  CHECK(a.facts.end == b.facts.end);
}

namespace {

/// Do messages leave at the moment at which a fault begins or ends? Then what happens at that very moment has another
/// order where each process runs in a simulator of its own.
bool has_messages_at_once(const Scenario& s) {
  return std::ranges::any_of(s.faults, [](const Fault& f) {
    return std::holds_alternative<HoldFault>(f.what) || std::holds_alternative<ReplayFault>(f.what);
  });
}

std::uint64_t digest_of_replay(const Scenario& s) {
  const RecordedRun recorded(s, Duration{});
  Replay replay(recorded.scenario, recorded.deployment, recorded.recordings(), {});
  while (replay.step()) {}
  if (replay.divergence()) FAIL(replay.divergence()->what);
  CHECK(replay.ended() == EndReason::Until);
  return replay.digest();
}

}  // namespace

TEST_CASE("a run has the same digest whether one simulator has all processes or each process has its own", "[slow]") {
  std::size_t scheduled = 0, recorded = 0;
  for (const auto& [file, written] : scenarios()) {
    const bool is_long = written.processes.count > 10 || written.until > Time(std::chrono::seconds(40));
    if (is_long || file.find('/') != file.npos || has_messages_at_once(written)) continue;
    INFO("scenarios/" << file);
    const Deployment deployment = deploy(written);
    Simulator first(written, deployment);
    first.run();
    Scenario scenario = written;
    scenario.faults = first.resolved();  // a target such as the leader depends on all processes
    Simulator simulated(scenario, deployment);
    const EndReason ended = simulated.run();
    CHECK(simulated.digest() == first.digest());

    if (ended == EndReason::Until) {  // a process alone never knows that nothing else will come
      CHECK(digest_of_replay(scenario) == simulated.digest());
      ++recorded;
    }
    scenario.schedule.processes.resize(scenario.processes.count);
    ScheduledRun merged(scenario, deployment, {});
    while (merged.step()) {}
    CHECK(merged.ended() == ended);
    CHECK(merged.digest() == simulated.digest());
    ++scheduled;
  }
  CHECK(scheduled >= 20);
  CHECK(recorded >= 5);
}

TEST_CASE("a replay is the same run each time") {
  const RecordedRun recorded(scenarios().at("raft_partition.json"));
  const Outcome first = replayed(recorded, recorded.recordings());
  CHECK_FALSE(first.divergence);
  CHECK(first.digest == replayed(recorded, recorded.recordings()).digest);
}

TEST_CASE("a recording that names an unknown process or fault has no replay and no fault plan") {
  const RecordedRun recorded(scenarios().at("first.json"));
  const Time end = recorded.scenario.until;
  REQUIRE(recorded_plan(recorded.recordings(), end));
  std::vector<Batch> wrong(3);
  wrong[0].resolved_targets = {{0, true, {{ProcessId{99}}}}};
  wrong[1].resolved_targets = {{99, true, {{ProcessId{0}}}}};
  wrong[2].envelopes.emplace_back().from = ProcessId{99};
  for (const Batch& batch : wrong) {
    auto recordings = recorded.recordings();
    recordings[1].entries.front() = batch;
    CHECK_FALSE(recorded_plan(recordings, end));
    CHECK(replayed(recorded, recordings).divergence.value().what ==
          "its recording names a process or fault that the scenario does not have");
  }
}

TEST_CASE("a message that is not the one that was sent is named") {
  const RecordedRun recorded(scenarios().at("first.json"));
  auto recordings = recorded.recordings();
  for (Entry& entry : recordings[1].entries) {
    auto* batch = std::get_if<Batch>(&entry);
    if (!batch || batch->envelopes.empty()) continue;
    batch->envelopes[0].bytes.back() ^= 1;
    break;
  }
  const auto divergence = replayed(recorded, recordings).divergence;
  REQUIRE(divergence);
  CHECK_THAT(divergence->what, Contains("its envelope #") && Contains("to process 1 is not the one"));
  CHECK(divergence->recorded != divergence->replayed);
}

TEST_CASE("a process that does something else is named, with both states") {
  const RecordedRun recorded(scenarios().at("raft_partition.json"));
  auto recordings = recorded.recordings();
  std::size_t batches = 0;
  for (Entry& entry : recordings[3].entries) {
    auto* batch = std::get_if<Batch>(&entry);
    if (batch && ++batches == 30) batch->at += std::chrono::milliseconds(1);  // it reads its clock, and draws time-outs
    if (auto* state = std::get_if<Snapshot>(&entry); state && batches > 30) {
      state->state += 'x';
      break;
    }
  }
  const auto divergence = replayed(recorded, recordings).divergence;
  REQUIRE(divergence);
  CHECK(divergence->process == ProcessId{3});
  CHECK(divergence->batch >= 29);
  CHECK_THAT(divergence->replayed, Contains("Raft"));
}

TEST_CASE("a process whose recording has no end was killed, and the others are judged without it") {
  const RecordedRun recorded(scenarios().at("raft_partition.json"));
  auto recordings = recorded.recordings();
  auto& entries = recordings[2].entries;
  const auto half = entries.begin() + static_cast<std::ptrdiff_t>(entries.size() / 2);
  const bool is_inside_batch = !std::holds_alternative<Batch>(*half);
  entries.erase(half + is_inside_batch, entries.end());
  // What the others have received of it later cannot be explained ...
  const auto unexplained = replayed(recorded, recordings).divergence;
  REQUIRE(unexplained);
  CHECK_THAT(unexplained->what, Contains("of process 2, which that process does not send"));
  // ... and what a rank that is killed has sent is always in its recording, so that this does not happen: a death at
  // the very end is judged.
  recordings = recorded.recordings();
  auto& whole = recordings[2].entries;
  while (!std::holds_alternative<Batch>(whole.back())) whole.pop_back();
  whole.pop_back();  // the one at the end of the run
  const Outcome outcome = replayed(recorded, recordings);
  CHECK_FALSE(outcome.divergence);
  CHECK(outcome.facts.crashed == std::vector{false, false, true, false, false});
  CHECK(outcome.facts.correct[0]);
}
