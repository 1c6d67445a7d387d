// The keys of machines for workloads, histories, upgrades and waits: how they are read and written, and their errors.
#include <algorithm>
#include <catch2/catch.hpp>

#include "sim/scenario/file/set.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "tests/scenario/errors.hpp"
#include "tests/scenario/machine_keys.hpp"

namespace faultline {
namespace {

using Catch::Matchers::Contains;
using namespace std::chrono_literals;

Scenario read_without_complaints(const std::string& text) {
  REQUIRE(testing::complaints(text).empty());
  return std::get<Scenario>(read_scenario(text, "/no/such/folder/f.json"));
}

/// Three servers "db" with more members, and a group "c" if `client` has members.
std::string servers_and_client(const std::string& server, const std::string& client = "") {
  return R"({"until": "9s", "machines": {"db": {"count": 3, "command": "a")" + server + "}" +
         (client.empty() ? "" : R"(, "c": {)" + client + "}") + "}}";
}

std::string client_of_redis(const std::string& members, const std::string& workload = "register") {
  return servers_and_client("", R"("workload": ")" + workload + R"(", "to": "db:6379", "resp": true)" + members);
}

void check_one_complaint(const std::vector<testing::Case>& cases) {
  for (const testing::Case& c : cases) {
    INFO(c.text);
    const std::string said = testing::complaints(c.text);
    CHECK_THAT(said, Contains(c.complaint));
    CHECK(std::ranges::count(said, '\n') == 1);
  }
}

}  // namespace

TEST_CASE("each key of servers and clients is read into its field") {
  const Scenario s = read_without_complaints(testing::scenario_with_all_keys_of_machines);
  const MachineGroup& db = s.machines.at(0);
  CHECK(db.ready == "{name} is up");
  CHECK(db.forbidden == std::vector<std::string>{"panic:", "corrupt"});
  CHECK(db.tolerated == std::vector<std::string>{"rot"});
  CHECK(db.final_commands == std::vector<MachineCommand>{{"audit", "all"}});
  CHECK(db.upgrades == std::vector<MachineUpgrade>{{Time{2s}, 2s, {{"b", "1"}}}, {Time{7s}, 1s, {{"c"}, {"d", "2"}}}});
  CHECK(db.stalls == ThreadStalls{500, 100ms, Time{2s}, Time{9s}, true, 900});
  CHECK(db.is_trusted);
  CHECK(db.aliases == std::vector<std::string>{"db.internal", "store"});
  CHECK(db.directory == "/app");
  CHECK(db.user == MachineUser{999, 50});
  CHECK(db.health == HealthCheck{{"probe", "{name}"}, 1s, 3s});

  const MachineGroup& load = s.machines.at(1);
  CHECK(load.after == std::vector<std::string>{"db", "own"});
  CHECK(load.history == HistoryRules{.initial = "0", .recovers_within = 5s});
  CHECK(load.workload == MachineWorkload{.kind = MachineWorkload::Kind::Register,
                                         .to = {"db:1", "db0:2"},
                                         .http = R"({"read":{"get":"/{key}","result":""},)"
                                                 R"("write":{"put":"/{key}/{value}"}})",
                                         .mix = {{"read", 2}, {"write", 1}},
                                         .keys = 5,
                                         .think = 7ms,
                                         .timeout = 2s,
                                         .most_requests = 100,
                                         .retries = 2});
  CHECK(s.machines.at(3).workload->active_keys == 2);
  CHECK(s.machines.at(2).history == HistoryRules{.model = "list-append", .level = "serializable"});
  CHECK(s.machines.at(3).workload->requests ==
        std::vector<MachineWorkload::Request>{{Time{1s}, 1, "put", "k0", R"("x")", "db2"}, {{}, 0, "get", "k1"}});
}

TEST_CASE("a group with a workload or a history is a client, and a workload has an algorithm of its own") {
  const Scenario s = read_without_complaints(testing::scenario_with_all_keys_of_machines);
  CHECK(std::ranges::count_if(s.machines, &MachineGroup::is_client) == 3);
  CHECK(s.protocol.except ==
        std::vector<ProtocolException>{{{ProcessId{4}}, "LinuxClient", {}, {}},
                                       {{ProcessId{3}, ProcessId{5}, ProcessId{6}}, "WorkloadClient", {}, {}}});
}

TEST_CASE("workloads, histories and upgrades are written as they were read") {
  for (const std::string& text : {std::string(testing::scenario_with_all_keys_of_machines),
                                  client_of_redis(R"(, "requests": [])"), client_of_redis(R"(, "requests": 0)")}) {
    const Scenario s = read_without_complaints(text);
    CHECK(read_without_complaints(to_json(s)) == s);
  }
}

TEST_CASE("a protocol with a command takes the keys of servers") {
  const std::string keys = R"("command": "a", "ready": "up", "forbid": "panic", "finally": "b", "tolerates": "full",
      "upgrade": {"at": "1s", "command": "c"}, "stalls": {"one_in": 9, "for": "1ms"})";
  CHECK(read_without_complaints(R"({"until": "9s", "processes": 3, "protocol": {)" + keys + "}}") ==
        read_without_complaints(R"({"until": "9s", "machines": {"n": {"count": 3, )" + keys + "}}}"));
}

TEST_CASE("--set changes a part of a history or of RESP that has its short form") {
  std::string text = client_of_redis(R"(, "history": "list-append")", "list-append");
  CHECK_FALSE(apply_set(text, "machines.c.history.level=serializable"));
  CHECK_FALSE(apply_set(text, "machines.c.resp.confirm=WAIT 1 500"));
  const MachineGroup client = read_without_complaints(text).machines.at(1);
  CHECK(client.history == HistoryRules{.model = "list-append", .level = "serializable"});
  CHECK(client.workload->resp == R"({"confirm":"WAIT 1 500"})");
}

TEST_CASE("each mistake in the rules of a group has its place and its cause") {
  const auto server = [](const std::string& members) { return servers_and_client(", " + members); };
  check_one_complaint({
      {server(R"("after": "dc")"), R"(/db/after: found "dc", which is not a group of machines; did you mean "db"?)"},
      {servers_and_client("", R"("command": "b", "after": ["db1"])"), R"(/after/0: found "db1", which is one machine)"},
      {server(R"("after": "db")"), "/db/after: found groups that can never start, because db waits for db"},
      {servers_and_client(R"(, "after": "c")", R"("command": "b", "after": "db")"), "for c and c waits for db"},
      {servers_and_client(R"(, "after": "c", "ready": "up")", R"("command": "b", "client": true)"), "give c an"},
      {servers_and_client(R"(, "after": "c")", R"("workload": "set", "to": "db1:1", "resp": true)"), "c waits for db"},
      {server(R"("depends_on": [])"), R"(did you mean "after"?)"},
      {server(R"("ready": "")"), "/ready: found \"\", where a substring of a log line"},
      {server(R"("forbid": ["a", ""])"), "/forbid/1: found \"\", where a substring of a log line"},
      {server(R"("forbid": "a\nb")"), "a substring of a log line"},
      {server(R"("forbid": ["a", "a"])"), "twice in one list"},
      {server(R"("forbid": "{nmae}")"), "did you mean {name}?"},
      {server(R"("finally": "b {indx}")"), "/finally: found {indx}"},
      {server(R"("tolerates": ["wipd"])"), R"(/tolerates/0: found "wipd", where a disk fault is expected; did)"},
      {server(R"("tolerates": "crash")"), "rot, wiped, errors, full and forgets"},
      {server(R"("upgrade": {"at": "10s", "command": "b"})"), "/upgrade/at: found \"10s\", which is after the end"},
      {server(R"("upgrade": {"at": "5s", "command": "b"})"), "does not reach the last machine"},
      {server(R"("upgrade": {"at": "1s"})"), R"(an upgrade needs the key "command")"},
      {server(R"("upgrade": {"at": "1s", "command": "b {indx}"})"), "/upgrade/command: found {indx}"},
      {server(R"("upgrade": [{"at": "2s", "command": "b"}, {"at": "1s", "command": "b"}])"), "/upgrade/1/at"},
      {server(R"("stalls": {"preempt": false, "for": "1ms"})"), R"(needs the key "one_in", or "preempt": true)"},
      {server(R"("stalls": {"preempt": true, "steps": 0, "for": "1ms"})"), "/stalls/steps"},
      {server(R"("stalls": {"one_in": 5})"), R"(needs the key "for")"},
      {server(R"("stalls": {"one_in": 5, "for": "1ms", "from": "2s", "to": "2s"})"), "/stalls/to"},
  });
  CHECK(testing::complaints(server(R"("upgrade": {"at": "4999ms", "command": "b"})")).empty());
}

TEST_CASE("each mistake in a workload or a history has its place and its cause") {
  const auto client = [](const std::string& members) { return servers_and_client("", members); };
  const auto to = [&](const std::string& value) {
    return client(R"("workload": "set", "resp": true, "to": )" + value);
  };
  const auto request = [](const std::string& members) {
    return client_of_redis(R"(, "requests": [{"at": 0, )" + members + "}]");
  };
  const std::string http = R"("workload": "register", "to": "db:1", "http": {"write": {"put": "/{key}/{value}"}, )";
  check_one_complaint({
      {client_of_redis("", "regster"), R"(did you mean "register"?)"},
      {to(R"("db")"), R"(/c/to: found "db", where a group or a machine with a port)"},
      {to(R"("db:65536")"), "from 1 to 65535"},
      {to(R"(["db0:1", "dc:1"])"), R"(/to/1: found "dc:1", which names no group and no machine; did you mean "db"?)"},
      {to(R"("c:1")"), "serve no requests"},
      {to("[]"), "needs its servers"},
      {client(R"("workload": "set", "to": "db:1")"), R"(needs "resp": true)"},
      {client(R"("to": "db:1", "resp": true)"), R"(needs the key "workload")"},
      {client_of_redis(R"(, "http": {})"), "keep one of them"},
      {client_of_redis(R"(, "command": "b")"), R"(/c/command: found "command" beside "resp")"},
      {client(R"("workload": "log", "to": "db:1", "resp": true)"), "needs an adapter"},
      {client_of_redis(R"(, "client": false)"), "always a client"},
      {client_of_redis(R"(, "keys": 2)", "set"), "has one object"},
      {client_of_redis(R"(, "keys": 2, "active_keys": 2)", "register"), "keep one of them"},
      {client_of_redis(R"(, "active_keys": 2)", "set"), "needs fixed keys"},
      {client(R"("workload": "lock", "to": "db:1", "command": "b", "active_keys": 2)"), "needs fixed keys"},
      {client(R"("command": "b", "think": "1ms")"), R"(/c/think: found "think" without "workload")"},
      {client(R"("command": "b", "recovers_within": "1s")"), R"(without "workload" or "history")"},
      {client(R"("command": "b", "history": {"initial": 0})"), R"(needs the key "model")"},
      {client(R"("command": "b", "history": true)"), "a consistency model"},
      {client(http + R"("read": {"get": "/{key}", "result": 5}})"), "/machines/c/http/read/result: "},
      {client(http + R"("read": {"get": "/{key}", "result": ""}}, "mix": ["cas"])"), R"("http" has no template)"},
      {client_of_redis(R"(, "mix": {"reed": 1})"),
       R"(/mix/reed: found "reed", which is not a function of the workload)"},
      {client_of_redis(R"(, "mix": {})"), "where functions are expected"},
      {client_of_redis(R"(, "requests": "5")"), "a number or a list"},
      {request(R"("f": "add", "key": "k0")"), R"(/requests/0/f: found "add")"},
      {request(R"("f": "read")"), "needs a key"},
      {request(R"("f": "read", "key": "k0", "client": 1)"), "/client: found 1, but the last client of c is 0"},
      {request(R"("f": "read", "key": "k0", "node": "db3")"), R"(/node: found "db3", which is not a machine in "to")"},
      {request(R"("f": "cas", "key": "k0", "value": 1)"), "/requests/0/value: "},
      {client_of_redis(R"(, "requests": [{"at": 0, "f": "read", "key": "k0"}])", "set"), "has no key"},
  });
}

TEST_CASE("a workload that uses a remote adapter reports a bad or misspelt server once") {
  const auto client = [](const std::string& member) {
    return servers_and_client(R"(, "adapter_port": 7000)", R"("workload": "register", )" + member);
  };
  check_one_complaint({{client(R"("to": "db")"), "/c/to: "}, {client(R"("too": "dc:7000")"), "/c/too: "}});
}

TEST_CASE("a misspelt key for roles is reported like any other") {
  check_one_complaint({{servers_and_client(R"(, "role": {"controller": "active"})"), R"(did you mean "roles"?)"}});
}

}  // namespace faultline
