// What it proves that the clients of a replicated service give up their requests.
#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "protocols/replication/commands.hpp"
#include "protocols/replication/ports.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/check/script.hpp"

namespace faultline::give_up_test {
namespace {
using namespace std::chrono_literals;
using namespace faultline::testing;

/// The service answers one request, and none of those that begin at 20 s. The judge's patience is 900 ms without
/// losses.
struct Clients {
  int requests = 1, every_ms = 250, wait_ms = 200;
  Duration delay = 1ms;
  Probability loss = 0;
};
Finding answers_to(const Clients& clients) {
  Script<ReplicatedStateMachine> h;
  h.run.end = Time(80s);
  h.run.shortest_timer = 50ms;
  h.run.longest_timer = 300ms;
  h.run.worst_delay_since_disturbance = clients.delay;
  h.run.worst_loss = clients.loss;
  const ReplicatedStateMachine::Execute add{Counter::Add{1}};
  h.at(1, p0, add).at(2, p0, ReplicatedStateMachine::Output{Done{}});
  for (int i = 0; i < clients.requests; ++i) {
    const int asked = 20'000 + i * clients.every_ms;
    h.at(asked, p0, add).at(asked + clients.wait_ms, p0, ReplicatedStateMachine::Unknown{});
  }
  return h.finding("RESP");
}

Finding answers_in(const std::string& text) {
  know_protocols();
  know_checkers();
  const Scenario s = std::get<Scenario>(read_scenario(text, "a test"));
  const auto findings = judged_run(s, deploy(s)).findings;
  CHECK(verdict(findings) == Verdict::Inconclusive);
  REQUIRE(findings.front().check == "RESP");
  return findings.front();
}

}  // namespace

TEST_CASE("a service is dead if its clients wait in vain for long") {
  CHECK(answers_to({.requests = 40}).verdict == Verdict::Violated);
  CHECK(answers_to({.requests = 5, .every_ms = 3000}).verdict == Verdict::Violated);
  CHECK(answers_to({.wait_ms = 9000}).verdict == Verdict::Violated);
  CHECK(answers_to({.requests = 130, .loss = 0.1}).verdict == Verdict::Violated);
}

TEST_CASE("a service whose clients give up too soon is neither dead nor ok") {
  CHECK(answers_to({}).reason == Reason::NoProgress);
  CHECK(answers_to({.requests = 30}).reason == Reason::NoProgress);
  CHECK(answers_to({.requests = 2, .every_ms = 20'000}).reason == Reason::NoProgress);
  CHECK(answers_to({.requests = 150, .delay = 30ms}).reason == Reason::NoProgress);
  CHECK(answers_to({.requests = 150, .wait_ms = 1}).reason == Reason::NoProgress);
  CHECK(answers_to({.requests = 40, .loss = 0.1}).reason == Reason::NoProgress);
}

TEST_CASE("a client that gives up during a long election does not accuse Raft") {
  const Finding f = answers_in(R"({"processes": 2, "network": {"latency": "34ms"}, "until": "1900ms",
      "protocol": {"algorithm": "LogStateMachine", "parameters": {"LogStateMachine.patience": 2}},
      "workload": [{"by": 0, "at": "1s", "fields": {"command": {"TransferLeadership": {"to": 0}}}}]})");
  CHECK(f.reason == Reason::NoProgress);
  CHECK_THAT(f.text, Catch::Contains("process 0 gave up") && Catch::Contains("after 200ms"));
}

TEST_CASE("clients that give up sooner than the network can answer do not accuse Multi-Paxos") {
  const Finding f = answers_in(R"({"processes": 3, "network": {"latency": "40ms", "loss": "2%"}, "until": "30s",
      "protocol": {"algorithm": "LogStateMachine", "uses": {"ReplicatedLog": "MultiPaxos"},
                   "parameters": {"LogStateMachine.patience": 1, "LogStateMachine.retry": "70ms"}},
      "workload": [{"by": 1, "start": "1s", "think": "10ms", "count": 300, "commands": ["Put"]}]})");
  CHECK(f.reason == Reason::NoProgress);
}

}  // namespace faultline::give_up_test
