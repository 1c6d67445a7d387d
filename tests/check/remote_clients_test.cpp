// Clients that are no members of the protocol: they are served, judged one by one, and cost the members nothing.
#include <catch2/catch.hpp>
#include <set>

#include "check/history/history.hpp"
#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/replication/session.hpp"
#include "sim/engine/workload.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace {
using namespace faultline;
using namespace std::chrono_literals;

/// Three servers with a replicated state machine, and five remote clients. Single quotes stand for double ones.
Scenario service(std::string machine, std::string rest, std::string more_parameters = "") {
  know_protocols();
  know_checkers();
  std::string text =
      "{'processes': 3, 'clients': 5, 'protocol': {'algorithm': 'LogStateMachine', 'uses': {'StateMachine': '" +
      machine + "'}, 'parameters': {" + more_parameters + "}}, " + rest + "}";
  std::ranges::replace(text, '\'', '"');
  const auto read = read_scenario(text, "a test");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
  return std::get<Scenario>(read);
}

/// Counts the messages to clients, and the requests and answers of each client.
struct Seen final : Sink {
  std::map<std::uint32_t, int> to_clients;  // messages by type
  std::map<ProcessId, int> answers, requests;
  std::set<ProcessId> servers;   // that got a command of a client
  std::vector<Duration> times;   // at which clients sent commands, from 1 s
  std::vector<ProcessId> asked;  // to which they sent them
  void add(const Record& r) override {
    if (r.kind == Kind::Send && index(r.process) >= 3) {
      times.push_back(r.at - Time(1s));
      asked.push_back(r.peer);
    }
    if (r.kind == Kind::Send && index(r.peer) >= 3) ++to_clients[r.type];
    if (r.kind == Kind::Send && r.type == type_of<ClientRequest>.id) servers.insert(r.peer);
    if (r.kind == Kind::Request) ++requests[r.process];
    if (r.kind == Kind::Indication && r.type == type_of<ReplicatedStateMachine::Output>.id) ++answers[r.process];
  }
};
struct Judged {
  Seen seen;
  JudgedRun run;
  std::size_t clients = 0;  // in the history
};
Judged judge(const Scenario& s) {
  Judged judged;
  JudgedRunOptions options;
  options.sink = &judged.seen;
  options.check_determinism = true;
  options.after = [&](const Judge& judge) {
    std::set<std::uint64_t> clients;
    if (const auto kept = judge.history()) {
      const auto& [all, model] = *kept;
      for (const history::Operation& o : all->operations) clients.insert(o.client);
    }
    judged.clients = clients.size();
  };
  judged.run = judged_run(s, deploy(s), options);
  CHECK(judged.run.failure == "");
  return judged;
}
Verdict verdict_on(const JudgedRun& run, const std::string& property) {
  for (const Finding& f : run.findings)
    if (f.module.empty() && f.check == property) return f.verdict;
  FAIL("no property " << property);
  return {};
}
const std::string think = "'workload': [{'start': '1s', 'think': '20ms', 'count': 100}], 'until': '20s'";

/// Client 5 makes requests from 1 s on, and its messages are lost for the first `cut` of the run.
Judged cut_off(const std::string& parameters, const std::string& work, const std::string& cut = "1min") {
  return judge(service("KeyValueStore",
                       "'workload': [{'by': 5, 'start': '1s', " + work +
                           "}], 'until': '25s', 'faults': [{'at': 0, 'fault': 'cut', 'from': 5, 'to': 'all', 'for': '" +
                           cut + "'}]",
                       parameters));
}
/// All clients are beside server 2. Server 1 is nearer to them than server 0.
const std::string regions =
    "'network': {'latency': '1ms', 'regions': {'far': [0], 'near': [1], 'here': ['2..7']}, 'between': [{'regions': "
    "['far', 'here'], 'latency': '20ms'}, {'regions': ['near', 'here'], 'latency': '10ms'}]}, ";

}  // namespace

TEST_CASE("remote clients are served while the leader crashes, and each has a history of its own") {
  for (const char* machine : {"KeyValueStore", "CounterMachine", "QueueMachine"}) {
    Judged judged =
        judge(service(machine, think + ", 'network': {'latency': ['1ms', '5ms'], 'loss': '2%', 'duplication': '5%'}, "
                                       "'faults': [{'at': '2s', 'fault': 'crash', 'target': 'leader', 'for': '1s'}]"));
    CHECK(verdict(judged.run.findings) == Verdict::Ok);
    CHECK(verdict_on(judged.run, "LIN") == Verdict::Ok);
    CHECK(verdict_on(judged.run, "RESP") == Verdict::Ok);
    CHECK(judged.clients == 5);
    for (std::uint32_t p = 0; p < 8; ++p) CHECK(judged.seen.answers[ProcessId{p}] == (p < 3 ? 0 : 100));
  }
}

TEST_CASE("remote clients get answers and no messages of the protocol, and spread over the members") {
  Judged judged = judge(service("KeyValueStore", think));
  REQUIRE(judged.seen.to_clients.size() == 1);
  CHECK(judged.seen.to_clients.begin()->first == type_of<ClientResponse>.id);
  CHECK(judged.seen.to_clients.begin()->second == 500);
  CHECK(judged.seen.servers.size() == 3);
}

TEST_CASE("a command of a client that cannot reach its server is answered by another one") {
  Judged judged =
      judge(service("CounterMachine", think + ", 'faults': [{'at': 0, 'fault': 'cut', 'from': 'clients', 'to': 0}]"));
  CHECK(verdict(judged.run.findings) == Verdict::Ok);
  for (std::uint32_t p = 3; p < 8; ++p) CHECK(judged.seen.answers[ProcessId{p}] == 100);
  CHECK(judged.run.faults.at(0).effects > 0);
}

TEST_CASE("a remote client that crashes comes back as a new client") {
  Judged judged = judge(service(
      "KeyValueStore", think + ", 'faults': [{'at': '1500ms', 'fault': 'crash', 'target': 4, 'for': '100ms'}]"));
  CHECK(verdict(judged.run.findings) == Verdict::Ok);
  CHECK(judged.clients == 6);
}

TEST_CASE("remote clients are no part of a majority, and random faults spare them") {
  Judged judged =
      judge(service("KeyValueStore",
                    think + ", 'faults': [{'at': '1500ms', 'fault': 'crash', 'target': {'random': 8}, 'for': '1s'}]"));
  CHECK(judged.run.faults.at(0).effects == 3);
  CHECK(verdict_on(judged.run, "LIN") == Verdict::Ok);
  const std::vector<std::vector<ProcessId>> members(1, {ProcessId{0}, ProcessId{1}, ProcessId{2}});
  CHECK(judge(service("KeyValueStore", think + ", 'faults': [{'at': '1500ms', 'fault': 'crash', 'target': 'clients'}]"))
            .run.facts.voters == members);
}

TEST_CASE("a remote client gives up after as many tries as its parameter says") {
  Judged judged = judge(service("KeyValueStore",
                                "'workload': [{'by': 5, 'at': '1s'}], 'until': '5s', 'faults': [{'at': 0, "
                                "'fault': 'cut', 'from': 5, 'to': 'all'}]",
                                "'RemoteClient.patience': 2, 'RemoteClient.retry': '10ms'"));
  CHECK(judged.seen.requests[ProcessId{5}] == 1);
  CHECK(judged.run.counts.indications == 1);  // Unknown
  CHECK(judged.seen.answers.empty());
}

TEST_CASE("a remote client that tries only once leaves a dead server") {
  Judged judged = judge(service("KeyValueStore",
                                "'workload': [{'by': 3, 'start': '1s', 'think': '10ms', 'count': 5}], 'until': '3s', "
                                "'faults': [{'at': 0, 'fault': 'crash', 'target': 0}]",
                                "'RemoteClient.patience': 1"));
  CHECK(judged.seen.asked == std::vector{ProcessId{0}, ProcessId{1}, ProcessId{1}, ProcessId{1}, ProcessId{1}});
}

TEST_CASE("clients of a protocol that serves none are refused, and a client alone is no protocol") {
  const auto problem = [](const std::string& protocol) -> std::string {
    Scenario s = service("KeyValueStore", think);
    s.protocol = {protocol, {}, {}, {}};
    try {
      deploy(s);
      return "";
    } catch (const std::invalid_argument& e) {
      return e.what();
    }
  };
  CHECK(problem("LogStateMachine") == "");
  CHECK(
      problem("BasicBroadcast") ==
      "/protocol/algorithm: BasicBroadcast serves no \"clients\" outside of its processes; these do: LogStateMachine");
  CHECK(
      problem("RemoteClient") ==
      "/protocol/algorithm: RemoteClient is a client of LogStateMachine; write LogStateMachine here, and the number of "
      "clients as \"clients\"");
}

TEST_CASE("with a back-off, the wait of a remote client doubles with each try, up to its limit") {
  const Judged judged =
      cut_off("'RemoteClient.retry': '10ms', 'RemoteClient.backoff': '80ms', 'RemoteClient.patience': 6", "'count': 1");
  CHECK(judged.seen.times == std::vector<Duration>{0ms, 10ms, 30ms, 70ms, 150ms, 230ms});
}

TEST_CASE("with jitter, each wait of a remote client is from 50 to 150 % of its length") {
  const Judged judged = cut_off(
      "'RemoteClient.retry': '10ms', 'RemoteClient.backoff': '10ms', 'RemoteClient.jitter': true, "
      "'RemoteClient.patience': 100",
      "'count': 1");
  const std::vector<Duration>& times = judged.seen.times;
  REQUIRE(times.size() == 100);
  std::set<Duration> waits;
  for (std::size_t i = 1; i < times.size(); ++i) waits.insert(times[i] - times[i - 1]);
  CHECK((*waits.begin() >= 5ms && *waits.begin() < 6ms));
  CHECK((*waits.rbegin() > 14ms && *waits.rbegin() <= 15ms));
}

TEST_CASE("a remote client with a budget makes the 3 retries that it has saved, and then its share") {
  const Judged judged = cut_off("'RemoteClient.budget': 10", "'every': '1s', 'count': 20");
  CHECK(judged.seen.times.size() == 20 + 3 + 1);
  CHECK(judged.run.counts.indications == 20);  // Unknown
}

TEST_CASE("an open circuit breaker sends nothing, lets one try through after its pause, and closes at an answer") {
  const std::string breaker = "'RemoteClient.breaker': 3, 'RemoteClient.retry': '20ms'";
  const std::string work = "'every': '100ms', 'count': 15";
  const Judged dead = cut_off(breaker, work);
  CHECK(dead.seen.times == std::vector<Duration>{0ms, 20ms, 40ms, 1100ms});
  CHECK(dead.run.counts.indications == 15);  // Unknown
  const Judged healed = cut_off(breaker, work, "1500ms");
  CHECK(healed.seen.times == std::vector<Duration>{0ms, 20ms, 40ms, 1100ms, 1200ms, 1300ms, 1400ms});
  CHECK(healed.seen.answers.at(ProcessId{5}) == 4);
}

TEST_CASE("a remote client in a region asks the nearest server, unless the scenario says otherwise") {
  const auto asked = [](const std::string& parameter) {
    const Judged judged = judge(service("KeyValueStore", regions + think, "'RemoteClient.retry': '1s'" + parameter));
    CHECK(verdict(judged.run.findings) == Verdict::Ok);
    return std::set(judged.seen.asked.begin(), judged.seen.asked.end());
  };
  CHECK(asked("") == std::set{ProcessId{2}});
  CHECK(asked(", 'RemoteClient.servers': [1, 0]") == std::set{ProcessId{1}});
  CHECK(asked(", 'RemoteClient.nearest': false").size() == 3);
}

TEST_CASE("a remote client asks the second nearest server while the nearest one is down, and then goes back") {
  const Judged judged = judge(service(
      "CounterMachine", regions + think + ", 'faults': [{'at': '2s', 'fault': 'crash', 'target': 2, 'for': '2s'}]",
      "'RemoteClient.retry': '1s'"));
  CHECK(verdict(judged.run.findings) == Verdict::Ok);
  const std::vector<ProcessId>& asked = judged.seen.asked;
  CHECK(std::set(asked.begin(), asked.end()) == std::set{ProcessId{1}, ProcessId{2}});
  CHECK(std::count(asked.end() - 50, asked.end(), ProcessId{2}) == 50);
}

TEST_CASE("clients that ask one of their nearest servers anyway have the same run as without the rule") {
  // Client 3 begins with server 0 and client 4 with server 1. Both are near. The crash makes client 3 go on to
  // server 1.
  const std::string rest =
      "'network': {'regions': {'here': [0, 1, '3..7'], 'far': [2]}, 'between': [{'regions': ['far', 'here'], "
      "'latency': '20ms'}]}, 'workload': [{'by': [3, 4], 'start': '1s', 'think': '20ms', 'count': 100}], 'until': "
      "'20s', 'faults': [{'at': '2s', 'fault': 'crash', 'target': 0, 'for': '2s'}]";
  const Judged near = judge(service("KeyValueStore", rest, "'RemoteClient.retry': '2s'"));
  const Judged any = judge(service("KeyValueStore", rest, "'RemoteClient.retry': '2s', 'RemoteClient.nearest': false"));
  CHECK(std::set(near.seen.asked.begin(), near.seen.asked.end()) == std::set{ProcessId{0}, ProcessId{1}});
  CHECK(near.seen.times == any.seen.times);
  CHECK(near.seen.asked == any.seen.asked);
}

TEST_CASE("the copies with which a client tries to go back count for its budget") {
  const Judged judged = judge(service("KeyValueStore",
                                      "'workload': [{'by': 5, 'start': '1s', 'think': '20ms', 'count': 100}], 'until': "
                                      "'20s', 'faults': [{'at': 0, 'fault': 'crash', 'target': 2}]",
                                      "'RemoteClient.servers': [2, 1], 'RemoteClient.budget': 10"));
  CHECK(judged.seen.answers.at(ProcessId{5}) == 100);
  CHECK(judged.seen.asked.size() > 100 + 5);
  CHECK(judged.seen.asked.size() <= 100 + 3 + 10);
}

TEST_CASE("parameters of a remote client that make no sense are refused by name") {
  const auto [parameters, message] = GENERATE(table<std::string, std::string>({
      {"'RemoteClient.backoff': '50ms'", "RemoteClient.backoff is 50ms, expected 0 or at least RemoteClient.retry"},
      {"'RemoteClient.backoff': '1s', 'RemoteClient.retry': '0s'", "RemoteClient.backoff needs a retry above 0"},
      {"'RemoteClient.breaker_pause': '-1s'", "RemoteClient.breaker_pause is -1s"},
      {"'RemoteClient.preferred': 0", "RemoteClient.preferred is 0"},
      {"'RemoteClient.servers': [1, 1]", "RemoteClient.servers names a server twice"},
      {"'RemoteClient.servers': [4]", "found process 4, expected 0 to 2"},
  }));
  const Scenario s = service("KeyValueStore", think, parameters);
  const auto check_all = [&](const Deployment& deployment) {
    plan_workload(s, deployment);
    check_parameters_together(s, deployment);
  };
  CHECK_THROWS_WITH(check_all(deploy(s)), Catch::Contains(message));
}

TEST_CASE("a follower is a member and not the leader") {
  Scenario s = service("KeyValueStore",
                       "'until': '1100ms', 'workload': [{'start': '1s', 'think': '5ms'}], 'faults': [{'at': '1s', "
                       "'fault': 'crash', 'target': 'follower'}]");
  for (s.seed = 1; s.seed <= 8; ++s.seed) {
    const Judged judged = judge(s);
    CHECK(std::count(judged.run.facts.crashed.begin(), judged.run.facts.crashed.begin() + 3, true) == 1);
    CHECK(judged.seen.answers.size() >= 3);  // an election would take longer than the rest of the run
  }
}
