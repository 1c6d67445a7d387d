// Scenario files with machines: how they are read and written, their placeholders, and their errors.
#include "sim/scenario/machines/machines.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <cstdlib>

#include "sim/fault/fault.hpp"
#include "sim/scenario/file/set.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "tests/scenario/errors.hpp"

namespace faultline {
namespace {

using Catch::Matchers::Contains;

const char* const machines_example = R"({
  "machines": {
    "client": {"command": "python3 {here}/client.py 'a b'", "start": "2s", "client": true},
    "etcd": {"count": 3, "command": ["etcd", "--name", "{name}", 7], "setup": "mkdir logs",
             "environment": ["A=b=c"], "restart": "on-failure", "cpus": 4, "leader": "leads", "follower": "follows",
             "files": {"a.conf": "conf/a", "/etc/b": {"text": ["x", "y"]}, "c": {"text": "z"}}},
    "proxy": {"commands": ["a 1", "b"], "setup": [["c"], ["d"]], "environment": {"N": 5, "B": true}, "here": "../x"}},
  "processes": {"groups": {"rack": ["etcd0", "proxy"]}},
  "network": {"regions": {"west": "etcd"}, "links": [{"from": "etcd1", "to": "client", "loss": "1%"}]},
  "clocks": [{"processes": "etcd2", "offset": "1s"}],
  "faults": [{"at": "5s", "fault": "kill", "target": "etcd1", "for": "1s"},
             {"at": "7s", "fault": "partition", "groups": [["etcd0", "client"]]}],
  "host": {"processor": "P", "features": ["avx2"], "files": {"/bin/a": "12"}, "variables": {"V": "34"},
           "path": "/bin"},
  "until": "20s"})";

Scenario with_machines(const std::string& text) {
  REQUIRE(testing::complaints(text).empty());
  return std::get<Scenario>(read_scenario(text, "/no/such/folder/f.json"));
}

std::string one_group(const std::string& members, const std::string& rest = "") {
  return R"({"machines": {"db": {)" + members + R"(}}, "until": "9s")" + rest + "}";
}

std::string filled_for_etcd1(std::string_view text) {
  const Scenario s = with_machines(machines_example);
  const auto all = placed_machines(s);
  return fill_placeholders(text, all[1], all);
}

}  // namespace

TEST_CASE("machines are the processes of their scenario, and clients have the last ids") {
  const Scenario s = with_machines(machines_example);
  std::string names;
  for (const PlacedMachine& m : placed_machines(s)) {
    names += m.name + "=" + dotted_address(m.address) + " ";
    CHECK(s.processes.groups.at(m.name) == std::vector{m.process});
  }
  CHECK(names == "etcd0=10.0.0.1 etcd1=10.0.0.2 etcd2=10.0.0.3 proxy=10.0.0.4 client=10.0.0.5 ");
  CHECK(s.processes.count == 5);
  CHECK(s.protocol.algorithm == "LinuxMachine");
  CHECK(s.protocol.except == std::vector<ProtocolException>{{{ProcessId{4}}, "LinuxClient", {}, {}}});
  CHECK(s.network.regions.at("west").size() == 3);
  CHECK(s.clocks.at(0).processes == std::vector{ProcessId{2}});
  CHECK(std::get<CrashFault>(s.faults.at(0).what) == CrashFault{GroupTarget{"etcd1"}, true});
  CHECK(s.host == HostFacts{"P", {"avx2"}, {{"/bin/a", "12"}}, {{"V", "34"}}, "/bin"});
  CHECK(s.machines.at(0) ==
        MachineGroup{.name = "etcd",
                     .count = 3,
                     .is_numbered = true,
                     .setup = {{"mkdir", "logs"}},
                     .commands = {{"etcd", "--name", "{name}", "7"}},
                     .environment = {{"A", "b=c"}},
                     .files = {{"/data/a.conf", {"conf/a", ""}}, {"/etc/b", {"", "x\ny\n"}}, {"/data/c", {"", "z"}}},
                     .restart = MachineGroup::Restart::OnFailure,
                     .leader = "leads",
                     .follower = "follows",
                     .cpus = 4,
                     .here = "/no/such/folder"});
  CHECK(s.machines.at(1).here == "/no/such/x");
  CHECK(s.machines.at(1).environment == std::map<std::string, std::string>{{"B", "true"}, {"N", "5"}});
  CHECK(s.machines.at(2).commands.at(0) == MachineCommand{"python3", "{here}/client.py", "a b"});
}

TEST_CASE("a protocol with a command is one group of machines") {
  CHECK(with_machines(R"({"processes": 3, "protocol": {"command": "a", "cpus": 1}, "until": "1s"})") ==
        with_machines(R"({"machines": {"n": {"count": 3, "command": "a", "cpus": 1}}, "until": "1s"})"));
}

TEST_CASE("a scenario with machines is written with their names, and reads back equal") {
  Scenario s = with_machines(machines_example);
  const std::string text = to_json(s);
  CHECK(std::get<Scenario>(read_scenario(text, "elsewhere.json")) == s);
  CHECK_THAT(text, !Contains("protocol") && !Contains("keeps_power") && !Contains("/data"));
  for (const char* part : {R"("command": "etcd --name {name} 7")", R"("west": "etcd")", R"("processes": "etcd2")",
                           R"("fault": "kill", "target": "etcd1")", R"([["etcd0", "client"]])", R"(["x", "y"])"})
    CHECK_THAT(text, Contains(part));
  --s.processes.count;  // a file must not hide that
  CHECK_THAT(testing::complaints(to_json(s)), Contains(R"(found 4 beside "machines")"));
}

TEST_CASE("placeholders are filled in, and all other braces stay") {
  CHECK(filled_for_etcd1("{name} {address} {index} {here}") == "etcd1 10.0.0.2 1 /no/such/folder");
  CHECK(filled_for_etcd1("{address of proxy} {address of etcd{index}}") == "10.0.0.4 10.0.0.2");
  CHECK(filled_for_etcd1("[{each etcd: {name}={address}:1}]") ==
        "[etcd0=10.0.0.1:1,etcd1=10.0.0.2:1,etcd2=10.0.0.3:1]");
  CHECK(filled_for_etcd1(R"({"a": {"id": {index}}})") == R"({"a": {"id": 1}})");
  CHECK(filled_for_etcd1("{{name}} {{adress}}") == "{name} {adress}");
  for (const char* same : {"${name}", "{print $1}", "{}", "{", "}", "{a,b}", "{name: 1}", "{ name }", "{{.Name}}"})
    CHECK(filled_for_etcd1(same) == same);
  setenv("FAULTLINE_TEST_SET", "{name}", 1);
  CHECK(filled_for_etcd1("{env FAULTLINE_TEST_SET: x} {env FAULTLINE_TEST_UNSET: {index}}") == "{name} 1");
  unsetenv("FAULTLINE_TEST_SET");
  CHECK_THROWS_WITH(filled_for_etcd1("{env FAULTLINE_TEST_UNSET}"), Contains("FAULTLINE_TEST_UNSET is not set"));
}

TEST_CASE("the variables of a text are those that its placeholders read") {
  const Scenario s = with_machines(machines_example);
  const auto all = placed_machines(s);
  const auto variables = [&](std::string_view text) { return variables_in_placeholders(text, all[0], all); };
  CHECK(variables("{each etcd: {env A: {env B}}} {env A}") == std::set<std::string>{"A", "B"});
  CHECK(variables("${env A} {{env B}} {{each etcd: {env C}}}").empty());
  CHECK(variables("{env A} {adress} {env B}") == std::set<std::string>{"A"});
}

TEST_CASE("a program with a slash is a file of the host, unless it is prepared") {
  const MachineGroup group{.files = {{"/data/bin", {"b", ""}}, {"/opt/run", {"", "x"}}}, .here = "/here"};
  CHECK(path_of_program("bin", group) == "bin");
  CHECK(path_of_program("./bin/a", group) == "/data/bin/a");
  CHECK(path_of_program("../opt/run", group) == "/opt/run");
  CHECK(path_of_program("./binary", group) == "/here/binary");
  CHECK(path_of_program("/usr/bin/a", group) == "/usr/bin/a");
}

TEST_CASE("a command is split at the spaces outside of quotes and placeholders") {
  const auto words = [](std::string_view text) { return std::get<MachineCommand>(split_command(text)); };
  CHECK(words(R"( a  "b c"d '' e\ f 'g\' "h\"\n" )") == MachineCommand{"a", "b cd", "", "e f", "g\\", "h\"\\n"});
  CHECK(words("a --p={each db: {name} x} {b c}") == MachineCommand{"a", "--p={each db: {name} x}", "{b", "c}"});
  CHECK(words("sh -c 'a && b' '|'") == MachineCommand{"sh", "-c", "a && b", "|"});
}

TEST_CASE("each mistake in machines has its place and its cause") {
  const std::string good = R"("command": "a")";
  const std::vector<testing::Case> cases{
      {one_group(""), R"(1:21: /machines/db: a group of machines needs the key "command")"},
      {one_group(R"("comand": "a")"), R"(did you mean "command"?)"},
      {one_group(R"("command": ["a", "{adress}"])"),
       "1:39: /machines/db/command/1: found {adress}, which is not a placeholder; did you mean {address}?"},
      {one_group(R"("command": "a {Name}")"), "did you mean {name}?"},
      {one_group(R"("command": "a {address db}")"), "did you mean {address of NAME}?"},
      {one_group(R"("command": "a {each db}")"), "did you mean {each GROUP: text}?"},
      {one_group(R"("command": "a {each db: {name}")"), "has no closing brace"},
      {one_group(R"("command": "a {each dc: x}")"), "there is no such group of machines"},
      {one_group(R"("command": "a {address of db}", "count": 2)"), "(there are: db0 and db1)"},
      {one_group(R"("command": "a {env A-B}")"), "only letters, digits and _"},
      {one_group(R"("command": "a 'b")"), "a quote is not closed"},
      {one_group(R"("command": "a && b")"), "no shell runs a command"},
      {one_group(R"("command": " ")"), "a command without a program"},
      {one_group(R"("commands": ["a", "--b"])"), R"(/commands/1: found "--b" as a program)"},
      {one_group(good + R"(, "commands": ["b"])"), "keep one of them"},
      {one_group(good + R"(, "setup": ["mkdir", "x"])"), "may be one command or several"},
      {one_group(good + R"(, "environment": ["A"])"), "{env NAME}"},
      {one_group(good + R"(, "environment": ["A=1", "A=2"])"), R"(the variable "A" twice)"},
      {one_group(good + R"(, "files": {"a": "x", "/data/a": "y"})"), R"(the file "/data/a" twice)"},
      {one_group(good + R"(, "files": {"{name}": "x"})"), "cannot contain a placeholder"},
      {one_group(good + R"(, "files": {"a": {"text": "{indx}"}})"), "/files/a/text: found {indx}"},
      {one_group(good + R"(, "restart": "never")"), R"("no", "on-failure" or "always")"},
      {one_group(good + R"(, "start": "10s")"), "after the end of the run"},
      {one_group(good + R"(, "follower": "x")"), R"(without "leader")"},
      {one_group(good + R"(, "count": 1001)"), "outside 1 to 1000"},
      {R"({"machines": {"a": {"command": "a", "client": true}, "b": {"workload": "set", "to": "a:1", "resp": true}},
           "until": "9s"})",
       "found only clients"},
      {one_group(good + R"(, "mpi": {"eager_limit": -1})"), "/machines/db/mpi/eager_limit"},
      {one_group(good + R"(, "mpi": true, "finally": "b")"), R"("finally" beside "mpi")"},
      {one_group(good + R"(, "count": 2}, "db1": {)" + good), R"(machine "db1" has the name of another)"},
      {one_group(good + R"(}, "leader": {)" + good), "already means something as a target"},
      {one_group(good, R"(, "processes": 3)"), R"(each group has its own "count")"},
      {one_group(good, R"(, "protocol": "P")"), R"(/protocol: found "protocol" in a scenario with machines)"},
      {one_group(good, R"(, "twins": 0)"), "no machine can exist twice"},
      {one_group(good, R"(, "clients": 1)"), R"("client": true)"},
      {one_group(good, R"(, "workload": [])"), R"("client": true)"},
      {one_group(good, R"(, "schedule": {})"), "only the seed"},
      {one_group(good, R"(, "faults": [{"at": 0, "fault": "lie", "target": 0, "says": "other"}])"), "their messages"},
      {one_group(good, R"(, "faults": [{"at": 0, "fault": "kill", "target": "db0"}])"), R"(did you mean "db"?)"},
      {one_group(good, R"(, "faults": [{"at": 0, "fault": "kill", "target": 0, "keeps_power": false}])"),
       R"(a kill fault has no key "keeps_power")"},
      {R"({"processes": 2, "protocol": {"command": "a"}, "workload": [], "until": "1s"})", "with machines"}};
  for (const testing::Case& c : cases) {
    INFO(c.text);
    const std::string said = testing::complaints(c.text);
    CHECK_THAT(said, Contains(c.complaint));
    CHECK(std::ranges::count(said, '\n') == 1);
  }
}

TEST_CASE("--set takes the name of a file with a dot, and a value that begins with a placeholder") {
  std::string text = one_group(R"("command": "a")");
  for (const char* set : {"machines.db.count=2", "machines.db.command={here}/b c", "machines.db.environment.N=5",
                          "machines.db.files.a.conf=b.conf"})
    CHECK_FALSE(apply_set(text, set));
  CHECK(with_machines(text) == with_machines(one_group(R"("count": 2, "command": ["{here}/b", "c"],
      "environment": {"N": "5"}, "files": {"a.conf": "b.conf"})")));
}

}  // namespace faultline
