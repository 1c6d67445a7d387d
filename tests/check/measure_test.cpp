// What a run is measured by, compared with what its records say.
#include <algorithm>
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "check/measure/recorder.hpp"
#include "protocols/catalog.hpp"
#include "protocols/replication/ports.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace {
using namespace faultline;
using namespace std::chrono_literals;

/// The answers of a service as its records have them, and the time for which each client waited.
struct Answers final : Sink {
  struct Answer {
    Time at;
    ProcessId client;
    Duration waited;
  };
  void add(const Record& r) override {
    if (r.kind == Kind::Request) asked[r.process] = r.at - Duration{static_cast<std::int64_t>(r.number)};
    if (r.kind == Kind::Crash) asked.erase(r.process);
    if (r.kind == Kind::Indication && asked.contains(r.process)) {
      all.push_back({r.at, r.process, r.at - asked[r.process]});
      asked.erase(r.process);
    }
    if (r.kind == Kind::Send) ++messages[names.innermost(r.type, r.body).type];
  }
  std::map<ProcessId, Time> asked;
  std::vector<Answer> all;
  std::map<std::uint32_t, int> messages;
  MessageNames names;
};

struct Both final : Sink {
  Both(Sink& one, Sink& other) : one(one), other(other) {}
  void add(const Record& r) override { one.add(r), other.add(r); }
  Sink &one, &other;
};

struct Measured {
  Measurements measured;
  Answers answers;
};
/// Registers all protocols and checkers. Returns empty measurements.
Measured know_all() {
  know_protocols();
  know_checkers();
  return {};
}

void measure(const std::string& text, Measured& result) {
  const auto read = read_scenario(text, "a test");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
  const Scenario& scenario = std::get<Scenario>(read);
  const Deployment deployment = deploy(scenario);
  RunRecorder recorder(scenario, deployment);
  Both sink(recorder, result.answers);
  JudgedRunOptions options;
  options.sink = &sink;
  options.before = [&](const Simulator& run) { recorder.watch(run); };
  judged_run(scenario, deployment, options);
  result.measured = recorder.finish();
}

const std::string store = R"("processes": 5, "protocol": {"algorithm": "LogStateMachine",
  "uses": {"ReplicatedLog": "Raft", "StateMachine": "KeyValueStore"}}, )";
/// A write of a register asks all processes and waits for a majority, so it takes two messages one after the other.
const std::string reg = R"("processes": 3, "protocol": {"algorithm": "MajorityVotingRegularRegister",
  "uses": {"PerfectLink": "DirectLink"}}, "network": {"latency": "5ms"}, )";

}  // namespace

TEST_CASE("quantiles are values that occurred, and exact") {
  std::vector<Duration> values;
  for (int i = 1000; i > 0; --i) values.push_back(Duration(i));
  const Latencies l = latencies_of(values);
  CHECK(l.p50 == Duration(500));
  CHECK(l.p90 == Duration(900));
  CHECK(l.p99 == Duration(990));
  CHECK(l.p999 == Duration(999));
  CHECK(l.max == Duration(1000));
  CHECK(latencies_of({Duration(7)}).p50 == Duration(7));
  CHECK(latencies_of({Duration(7)}).p999 == Duration(7));
}

TEST_CASE("with a constant delay of 5 ms a write of a register takes exactly 10 ms") {
  Measured run = know_all();
  measure("{" + reg + R"("workload": [{"request": "Write", "by": 0, "think": "1ms", "count": 50}], "until": "2s"})",
          run);
  const std::vector<OperationSummary> kinds = summarize(run.measured);
  REQUIRE(kinds.size() == 1);
  CHECK(kinds[0].kind == "Write");
  CHECK(kinds[0].succeeded == 50);
  CHECK(kinds[0].failed + kinds[0].refused + kinds[0].unknown + kinds[0].open == 0);
  CHECK(kinds[0].latency.p50 == 10ms);
  CHECK(kinds[0].latency.max == 10ms);
}

TEST_CASE("latency counts from the time at which a request was due, not from when it was sent") {
  Measured run = know_all();  // a request each 4 ms, and each takes 10 ms: number i waits for i times 6 ms
  measure("{" + reg +
              R"("workload": [{"request": "Write", "by": 0, "start": "100ms", "every": "4ms", "count": 20}],
             "until": "2s"})",
          run);
  REQUIRE(run.measured.operations.size() == 20);
  for (std::size_t i = 0; i < 20; ++i)
    CHECK(run.measured.operations[i].latency() == 10ms + 6ms * static_cast<std::int64_t>(i));
}

TEST_CASE("a leader that is cut off gives the outage that the records show") {
  Measured run = know_all();
  measure("{" + store + R"("network": {"latency": ["500us", "3ms"]},
    "workload": [{"request": "Execute", "start": "1s", "think": "10ms", "count": 900, "commands": ["Put"]}],
    "faults": [{"at": "3s", "fault": "partition", "groups": ["leader"], "for": "3s"}], "until": "9s"})",
          run);
  const auto& answers = run.answers.all;
  REQUIRE(answers.size() > 1000);

  Duration longest{};
  Time from{};
  std::map<ProcessId, Duration> longest_wait;
  for (std::size_t i = 0; i < answers.size(); ++i) {
    longest_wait[answers[i].client] = std::max(longest_wait[answers[i].client], answers[i].waited);
    if (i > 0 && answers[i].at - answers[i - 1].at > longest) {
      longest = answers[i].at - answers[i - 1].at;
      from = answers[i - 1].at;
    }
  }
  CHECK(longest > 100ms);
  const Outage outage = longest_outages(run.measured, 1).at(0);
  CHECK(outage.length() == longest);
  CHECK(outage.from == from);
  CHECK(outage.ended);
  CHECK(outage.fault == 0u);

  const std::vector<Outage> clients = longest_outage_of_each_client(run.measured);
  REQUIRE(clients.size() == 5);
  CHECK(clients[0].length() > 2900ms);  // the client beside the old leader
  for (const Outage& o : clients) CHECK(o.length() == longest_wait[*o.client]);

  const std::vector<Leadership>& leaders = run.measured.leaderships;
  REQUIRE(leaders.size() == 2);
  CHECK(leaders[0].leader == *clients[0].client);
  CHECK(leaders[0].to > Time{3s});  // it resigns when it has not heard from a majority for a while
  CHECK(leaders[0].to < Time{4s});
  CHECK(leaders[1].from > Time{3s});
  CHECK(leaders[1].from < outage.to);
  CHECK(*leaders[0].term < *leaders[1].term);
  CHECK(leaders[1].to == run.measured.end);
}

TEST_CASE("an outage names its fault also if all requests waited for its end") {
  Measured run = know_all();
  measure(R"({"processes": 4, "protocol": "TwoPhaseCommit", "network": {"latency": "10ms"},
    "workload": [{"at": "1s", "fields": {"commit": true}}],
    "faults": [{"at": "1015ms", "fault": "crash", "target": 0, "for": "2s"}], "until": "9s"})",
          run);
  const Outage outage = longest_outages(run.measured, 1).at(0);
  CHECK(outage.length() > 2s);
  CHECK(outage.fault == 0u);
}

TEST_CASE("a leader that never resigns takes itself for the leader until the partition is over") {
  Measured run = know_all();
  measure(R"({"processes": 5, "protocol": {"algorithm": "LogStateMachine",
    "uses": {"ReplicatedLog": "Raft", "StateMachine": "KeyValueStore"}, "parameters": {"Raft.check_quorum": false}},
    "workload": [{"request": "Execute", "start": "1s", "every": "100ms", "count": 50, "commands": ["Put"]}],
    "faults": [{"at": "3s", "fault": "partition", "groups": ["leader"], "for": "3s"}], "until": "9s"})",
          run);
  const std::vector<Leadership>& leaders = run.measured.leaderships;
  REQUIRE(leaders.size() == 2);
  CHECK(leaders[0].to > Time{6s});
  CHECK(leaders[0].to < Time{7s});
  CHECK(leaders[1].from < Time{4s});
}

TEST_CASE("the ballot of a leader of Multi-Paxos is its term") {
  Measured run = know_all();
  measure(R"({"processes": 3, "protocol": {"algorithm": "LogStateMachine",
    "uses": {"ReplicatedLog": "MultiPaxos", "StateMachine": "KeyValueStore"}},
    "workload": [{"request": "Execute", "start": "1s", "every": "100ms", "count": 50, "commands": ["Put"]}],
    "faults": [{"at": "3s", "fault": "crash", "target": "leader"}], "until": "9s"})",
          run);
  const std::vector<Leadership>& leaders = run.measured.leaderships;
  REQUIRE(leaders.size() == 2);
  CHECK(leaders[0].to == Time{3s});
  REQUIRE(leaders[0].term);
  REQUIRE(leaders[1].term);
  CHECK(*leaders[0].term < *leaders[1].term);
  CHECK(run.measured.down == std::vector{leaders[0].leader});
}

TEST_CASE("what becomes of operations is counted once, and their latencies are those of the records") {
  Measured run = know_all();
  measure("{" + store + R"("network": {"latency": ["500us", "3ms"]},
    "workload": [
      {"request": "Execute", "start": "1s", "every": "20ms", "count": 100, "commands": ["Put", "CompareAndSet"]}
    ],
    "faults": [{"at": "2s", "fault": "crash", "target": 1, "for": "500ms"}], "until": "4s"})",
          run);
  std::vector<Duration> waited;
  for (const auto& answer : run.answers.all) waited.push_back(answer.waited);
  std::vector<Duration> measured;
  for (const ClientOperation& o : run.measured.operations)
    if (o.is_answered()) measured.push_back(o.latency());
  std::ranges::sort(waited);
  std::ranges::sort(measured);
  CHECK(waited == measured);

  std::uint64_t all = 0;
  for (const OperationSummary& k : summarize(run.measured)) {
    all += k.answered() + k.refused + k.unknown + k.open;
    if (k.kind == "CompareAndSet") CHECK(k.failed > 0);  // another value than expected
    if (k.kind == "Put") CHECK(k.failed == 0);
  }
  CHECK(all == run.measured.operations.size());
  CHECK(all == 500);

  std::uint64_t requests = 0, ended = 0, messages = 0, sent = 0;
  for (const SeriesRow& row : time_series(run.measured)) {
    requests += row.requests, ended += row.answers + row.failures, messages += row.messages;
  }
  for (const auto& [_, count] : run.answers.messages) sent += static_cast<std::uint64_t>(count);
  CHECK(requests == all);
  CHECK(ended == all);
  CHECK(messages == sent);
}

TEST_CASE("a message inside the messages of links counts by its own name") {
  Measured run = know_all();
  measure(R"({"processes": 4, "protocol": "TwoPhaseCommit", "network": {"latency": "1ms"},
    "workload": [{"request": "Propose", "at": "1s", "fields": {"commit": true}}], "until": "3s"})",
          run);
  std::map<std::string, int> messages;
  for (const auto& [type, count] : run.answers.messages) messages[std::string(find_type(type)->name)] = count;
  const std::map<std::string, int> expected = {{"TwoPhaseCommit::Prepare", 3},
                                               {"TwoPhaseCommit::Vote", 3},
                                               {"TwoPhaseCommit::Decision", 3},
                                               {"TwoPhaseCommit::Ack", 3}};
  CHECK(messages == expected);
  REQUIRE(run.measured.operations.size() == 4);
  for (const ClientOperation& o : run.measured.operations) CHECK(o.result == OperationResult::Succeeded);
}

TEST_CASE("both copies of a primary that exists twice are leaders") {
  Measured run = know_all();
  measure(R"({"processes": 4, "twins": 0, "until": "10ms",
    "protocol": {"algorithm": "LogStateMachine", "uses": {"ReplicatedLog": "Pbft"}}})",
          run);
  std::set<ProcessId> leaders;
  for (const Leadership& l : run.measured.leaderships) leaders.insert(l.leader);
  CHECK(leaders == std::set{ProcessId{0}, ProcessId{4}});
}
