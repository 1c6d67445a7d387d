// Protocols for processes that lie: their known costs, and what liars can and cannot do to them. Random liars are in
// the tests of tests/faults.
#include <algorithm>

#include <catch2/catch.hpp>

#include "check/judge/judged_run.hpp"
#include "protocols/byzantine/secret_sharing.hpp"
#include "protocols/catalog.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

using namespace faultline;

namespace {

/// Runs and judges a scenario with these members; single quotes stand for double ones.
JudgedRun run(std::string members, Sink* sink = nullptr) {
  know_protocols();
  know_checkers();
  std::ranges::replace(members, '\'', '"');
  auto read = read_scenario("{" + members + "}", "test.json");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()) << "\n" << members);
  const auto& scenario = std::get<Scenario>(read);
  return judged_run(scenario, deploy(scenario), {.sink = sink});
}

Finding finding(const JudgedRun& run, std::string_view check) {
  for (const Finding& f : run.findings)
    if (f.check == check && f.module.empty()) return f;
  FAIL("no property " << check);
  return {};
}

/// Two copies of process 0, of which each tells another half of the others its own message.
std::string two_stories(const std::string& protocol, int n) {
  std::string first, second;
  for (int p = 1; p < n; ++p) {
    std::string& side = p <= (n - 1) / 2 ? first : second;
    side += (side.empty() ? "" : ",") + std::to_string(p);
  }
  const std::string copy = std::to_string(n);
  return "'processes': " + std::to_string(n) + ", 'twins': 0, 'protocol': " + protocol +
         ", 'workload': [{'by': 0, 'at': '10ms'}, {'by': " + copy + ", 'at': '10ms'}], 'until': '2s', 'faults': [" +
         "{'at': 0, 'fault': 'cut', 'from': 0, 'to': [" + second + "]}, {'at': 0, 'fault': 'cut', 'from': " + copy +
         ", 'to': [" + first + "]}]";
}

}  // namespace

TEST_CASE("a command of a client outside costs PBFT 29, 92 and 191 messages with 4, 7 and 10 replicas") {
  const auto [n, f, messages] = GENERATE(std::tuple(4, 1, 29u), std::tuple(7, 2, 92u), std::tuple(10, 3, 191u));
  const JudgedRun result =
      run("'processes': " + std::to_string(n) +
          ", 'clients': 1, 'until': '90ms', 'protocol': {'algorithm': "
          "'LogStateMachine', 'uses': {'ReplicatedLog': 'Pbft', 'PerfectLink': 'DirectLink', 'StateMachine': "
          "'CounterMachine'}, 'parameters': {'RemoteClient.answers': " +
          std::to_string(f + 1) +
          ", 'LogStateMachine.snapshot_every': 0}}, 'workload': [{'at': '10ms', 'commands': ['Add']}]");
  // Client ids begin after those of the replicas, so the client with an id that is a multiple of n asks the primary.
  CHECK(result.counts.sent == messages);
  CHECK(finding(result, "RESP").verdict == Verdict::Ok);
}

TEST_CASE("three times as many processes as liars are too few, and one more is enough") {
  const std::string protocol = GENERATE("'AuthenticatedEchoBroadcast'", "'SignedEchoBroadcast'",
                                        "'AuthenticatedDoubleEchoBroadcast'", "'ChannelOfReliableBroadcasts'");
  INFO(protocol);
  const Finding few = finding(run(two_stories(protocol, 3)), "CONSIST");
  CHECK(few.verdict == Verdict::Violated);
  CHECK_THAT(
      few.text,
      Catch::Contains("this is outside the model, because 1 process is Byzantine, and the algorithm tolerates none"));
  CHECK(finding(run(two_stories(protocol, 4)), "CONSIST").verdict != Verdict::Violated);
}

TEST_CASE("real signatures give the same verdicts as ideal ones") {
  for (int n : {3, 4}) {
    const auto verdicts = [&](const std::string& kind) {
      std::vector<Verdict> all;
      const JudgedRun result =
          run(two_stories("{'algorithm': 'SignedEchoBroadcast', 'signatures': '" + kind + "'}", n));
      for (const Finding& f : result.findings) all.push_back(f.verdict);
      return all;
    };
    CHECK(verdicts("ideal") == verdicts("ed25519"));
  }
}

TEST_CASE("a changed value with the signature of somebody else is refused") {
  const JudgedRun result =
      run("'processes': 4, 'protocol': 'SignedEchoBroadcast', 'until': '2s', 'workload': [{'at': '10ms'}], 'faults': "
          "[{'at': 0, 'fault': 'lie', 'target': 3, 'type': 'Final', 'says': 'other'}]");
  CHECK(result.counts.refused > 0);
  CHECK(finding(result, "VALALL").verdict == Verdict::Ok);
}

TEST_CASE("a crash-stop algorithm promises nothing if a process lies") {
  const JudgedRun result =
      run("'processes': 3, 'protocol': 'EagerReliableBroadcast', 'until': '3s', 'workload': [{'by': 0, 'at': '10ms'}], "
          "'faults': [{'at': 0, 'fault': 'lie', 'target': 0, 'to': 1, 'says': 'nothing'}, "
          "{'at': 0, 'fault': 'lie', 'target': 2, 'says': 'nothing'}]");
  const Finding agreement = finding(result, "AGREE");
  CHECK(agreement.verdict == Verdict::Inconclusive);
}

TEST_CASE("PBFT replaces a primary that says nothing, and one that proposes different orders") {
  const std::string fault = GENERATE(
      "'faults': [{'at': '200ms', 'fault': 'lie', 'target': 0, 'says': 'nothing'}]",
      "'twins': 0, 'faults': [{'at': 0, 'fault': 'cut', 'from': 0, 'to': [2, 3]}, {'at': 0, 'fault': 'cut', 'from': 4, "
      "'to': 1}]");
  const JudgedRun result =
      run("'processes': 4, 'protocol': {'algorithm': 'LogStateMachine', 'uses': {'ReplicatedLog': 'Pbft'}}, 'until': "
          "'10s', "
          "'workload': [{'by': [1, 2, 3], 'start': '10ms', 'think': '10ms', 'count': 30, 'keys': 2}], " +
          fault);
  CHECK(finding(result, "RESP").verdict == Verdict::Ok);
  CHECK(finding(result, "LIN").verdict == Verdict::Ok);
}

TEST_CASE("an order costs the generals 9, 156 and 3,609 oral messages, or (N - 1)^2 signed ones") {
  const auto [n, oral] = GENERATE(std::pair(4u, 9u), std::pair(7u, 156u), std::pair(10u, 3'609u));
  const auto messages = [n = n](const std::string& algorithm) {
    return run("'processes': " + std::to_string(n) + ", 'until': '2s', 'workload': [{'by': 0, 'at': '10ms'}], " +
               "'protocol': {'uses': {'PerfectLink': 'DirectLink'}, 'algorithm': '" + algorithm + "'}")
        .counts.sent;
  };
  CHECK(messages("OralMessages") == oral);
  CHECK(messages("SignedMessages") == (n - 1) * (n - 1));
}

TEST_CASE("any three shares of a polynomial with three coefficients give the secret, and two do not") {
  const std::vector<std::uint64_t> coefficients{shamir::prime - 5, 987'654'321'987, 42};
  for (unsigned chosen = 1; chosen < 1 << 7; ++chosen) {
    std::map<ProcessId, std::uint64_t> shares;
    for (std::uint32_t p = 0; p < 7; ++p)
      if (chosen >> p & 1) shares[ProcessId{p}] = shamir::share_of(ProcessId{p}, coefficients);
    CHECK((shamir::combine(shares) == 42) == (shares.size() >= 3));
  }
}

TEST_CASE("a register promises nothing if its writer lies") {
  const JudgedRun result =
      run("'processes': 4, 'twins': 0, 'protocol': 'DoubleWriteByzantineQuorum', 'until': '2s', 'workload': "
          "[{'request': 'Write', 'by': 0, 'at': '10ms'}, {'request': 'Read', 'by': 1, 'at': '1s'}]");
  CHECK(finding(result, "REGULAR").reason == Reason::BrokenAssumption);
}

TEST_CASE("logs serve remote clients by default, and replace a leader that lies about the requests of others") {
  const std::string log = GENERATE("Pbft", "HotStuff");
  const JudgedRun result =
      run("'processes': 4, 'clients': 2, 'until': '20s', 'workload': [{'think': '10ms', 'count': 5}], 'protocol': "
          "{'algorithm': 'LogStateMachine', 'uses': {'ReplicatedLog': '" +
          log +
          "'}}, 'faults': [{'at': 0, 'fault': 'lie', 'target': 0, 'late': '1ms'}, {'at': 0, 'fault': 'lie', 'target': "
          "0, 'to': [2, 3], 'says': 'other'}]");
  CHECK(finding(result, "RESP").verdict == Verdict::Ok);
  CHECK(finding(result, "LIN").verdict == Verdict::Ok);
  for (const FaultReport& lie : result.faults) CHECK(lie.effects > 0);  // two lies about one message add up
}

TEST_CASE("false shares do not change a threshold coin") {
  struct Outputs final : Sink {
    std::vector<std::string> all;
    void add(const Record& r) override {
      if (r.kind == Kind::Indication && r.process != ProcessId{3}) all.emplace_back(r.body);
    }
  } outputs;
  run("'processes': 4, 'protocol': 'ThresholdCoin', 'network': {'latency': ['1ms', '5ms']}, 'until': '1s', 'workload': "
      "["
      "{'by': 3, 'at': '1ms', 'fields': {'domain': 1000000}}, {'by': '0..2', 'at': '50ms', 'fields': {'domain': "
      "1000000}}],"
      "'faults': [{'at': 0, 'fault': 'lie', 'target': 3, 'to': [0, 1], 'says': 'random'}]",
      &outputs);
  REQUIRE(outputs.all.size() == 3);
  CHECK(std::ranges::count(outputs.all, outputs.all[0]) == 3);
}

TEST_CASE("a client that lies does not use up the liars that PBFT tolerates") {
  const JudgedRun result = run(  // no client can get four equal answers
      "'processes': 4, 'clients': 2, 'protocol': {'algorithm': 'LogStateMachine', 'uses': {'ReplicatedLog': 'Pbft'}, "
      "'parameters': {'RemoteClient.answers': 4}}, 'workload': [{'at': '10ms'}], 'until': '10s', "
      "'faults': [{'at': 0, 'fault': 'lie', 'target': [3, 4], 'says': 'nothing'}]");
  CHECK(finding(result, "RESP").verdict == Verdict::Violated);
}

TEST_CASE("a remote client waits only for answers that can come") {
  const std::string service =
      "'clients': 1, 'until': '1s', 'workload': [{'at': '10ms'}], "
      "'protocol': {'algorithm': 'LogStateMachine', 'uses': {'ReplicatedLog': 'Pbft'}";
  CHECK(finding(run(service + "}, 'processes': 1"), "RESP").verdict == Verdict::Ok);
  const std::string except = ", 'except': [{'processes': 4, 'algorithm': 'RemoteClient'}]}, 'processes': 4";
  CHECK(finding(run(service + except), "RESP").verdict == Verdict::Ok);
  for (const std::string answers : {"0", "1", "5"})
    CHECK_THROWS_WITH(run(service + ", 'parameters': {'RemoteClient.answers': " + answers + "}}, 'processes': 4"),
                      Catch::Contains("found " + answers + ", expected 2 to 4"));
}
