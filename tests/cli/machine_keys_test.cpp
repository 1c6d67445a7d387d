// What the commands find out about the histories, upgrades and final commands of machines, without running them.
#include <algorithm>
#include <catch2/catch.hpp>

#include "machines/host/host_facts.hpp"
#include "machines/host/machine_programs.hpp"
#include "run/load/extend.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/cli/command.hpp"

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;

/// A server "db" with more members, and perhaps more groups.
std::string server_and_others(const std::string& members, const std::string& others = "") {
  return R"({"until": "9s", "machines": {"db": {"command": "sh")" + members + "}" + others + "}}";
}

std::string group_with_workload(const std::string& name, const std::string& workload, const std::string& more = "") {
  return R"(, ")" + name + R"(": {"to": "db:1", "resp": true, "workload": ")" + workload + "\"" + more + "}";
}

std::string group_with_history(const std::string& history) {
  return R"(, "own": {"command": "sh", "history": )" + history + "}";
}

std::string errors_of_check(const std::string& text) {
  const Folder folder;
  const Ran ran = call("check " + folder.write("s.json", text));
  CHECK(ran.code == (ran.err.empty() ? 0 : 2));
  return ran.err;
}

}  // namespace

TEST_CASE("check refuses a model or a level that does not exist, or that does not fit") {
  const auto said = [](const std::string& groups) { return errors_of_check(server_and_others("", groups)); };
  CHECK_THAT(said(group_with_history(R"("set-ful")")),
             Contains(R"(/own/history: found the model "set-ful")") && Contains(R"(did you mean "set-full"?)"));
  CHECK_THAT(said(group_with_history(R"({"model": "list-append", "level": "serialisable"})")),
             Contains("/own/history/level: ") && Contains(R"(did you mean "serializable"?)"));
  CHECK_THAT(said(group_with_history(R"("etcd")")), Contains("only etcd test reports"));
  CHECK_THAT(said(group_with_history(R"({"model": "set", "level": "serializable"})")), Contains("no transactions"));
  CHECK_THAT(said(group_with_history(R"({"model": "counter", "initial": "a"})")), Contains("/own/history/initial: "));
  CHECK_THAT(said(group_with_workload("c", "set", R"(, "history": "counter")")), Contains("cannot check the workload"));
  CHECK_THAT(said(group_with_workload("c", "register", R"(, "history": "register")")), Contains("the function cas"));
  CHECK(said(group_with_workload("c", "register", R"(, "history": "register", "mix": ["read", "write"])")).empty());
}

TEST_CASE("check refuses groups that want different things of the one history") {
  const auto said = [](const std::string& groups) { return errors_of_check(server_and_others("", groups)); };
  const std::string lists = group_with_workload("c", "list-append");
  CHECK_THAT(said(lists + group_with_workload("d", "key-value")),
             Contains("/d/workload: ") && Contains("list-append, which cannot check the workload key-value"));
  CHECK_THAT(said(group_with_workload("c", "set", R"(, "history": "set")") + group_with_history(R"("set-full")")),
             Contains(R"(/own/history: found the model "set-full", but another group has set;)"));
  CHECK_THAT(said(group_with_workload("c", "list-append", R"(, "history": {"level": "read-committed"})") +
                  group_with_history(R"({"model": "list-append", "level": "serializable"})")),
             Contains("/own/history/level: ") && Contains("another group has read-committed"));
  CHECK_THAT(said(group_with_workload("c", "counter", R"(, "history": {"initial": 2})") +
                  group_with_history(R"({"model": "counter", "initial": 1})")),
             Contains("/own/history/initial: found 1, but another group has 2"));
  CHECK(said(group_with_workload("c", "set") + group_with_history(R"("set-full")")).empty());
}

TEST_CASE("check finds the missing programs and variables of upgrades, final commands and texts of the log") {
  const auto said = [](const std::string& members) { return errors_of_check(server_and_others(", " + members)); };
  CHECK_THAT(said(R"("finally": "./gone")"), Contains("/db/finally: there is no program /"));
  CHECK_THAT(said(R"("upgrade": {"at": 0, "command": "./gone"})"), Contains("/upgrade/command: there is no program"));
  CHECK_THAT(said(R"("upgrade": [{"at": 0, "command": "sh"}, {"at": "1s", "commands": ["sh", "./gone"]}])"),
             Contains("/upgrade/1/commands/1: there is no program"));
  CHECK_THAT(said(R"("ready": "{env FAULTLINE_TEST_UNSET}")"), Contains("/ready: ") && Contains("is not set"));
  CHECK_THAT(said(R"("forbid": ["a", "{env FAULTLINE_TEST_UNSET}"])"), Contains("/forbid/1: "));
  CHECK(said(R"("finally": "true", "upgrade": {"at": 0, "command": "sh"})").empty());
}

TEST_CASE("the variables and programs of upgrades and final commands are inputs of a run") {
  const auto scenario = std::get<Scenario>(read_scenario(
      server_and_others(R"(, "finally": "/bin/true {env A: 1}", "ready": "{env C: 1}", "forbid": "{env D: 1}",
                        "upgrade": {"at": 0, "command": "/bin/false {env B: 1}"})"),
      "s.json"));
  CHECK(variables_of_shell_in(scenario) == std::vector<std::string>{"A", "B", "C", "D"});
  const std::vector<std::string> files = files_of_machine_programs(scenario);
  CHECK(std::ranges::count(files, "/bin/true") == 1);
  CHECK(std::ranges::count(files, "/bin/false") == 1);
}

TEST_CASE("extends keeps the model of a short history, and a null in the body of a request") {
  const std::string base = server_and_others("", R"(, "c": {"workload": "register", "to": "db:1", "history": "register",
      "http": {"read": {"get": "/{key}", "result": "/a"},
               "write": {"put": "/{key}", "body": {"a": "{value}", "b": null}}}})");
  const std::string top = R"({"machines": {"c": {"history": {"initial": 0}, "http": {"write": {"put": "/x/{key}"}}}}})";
  const auto scenario = std::get<Scenario>(read_scenario(merged({{"top", top}, {"base", base}}), "top"));
  CHECK(scenario.machines.at(1).history == HistoryRules{.model = "register", .initial = "0"});
  CHECK_THAT(scenario.machines.at(1).workload->http, Contains(R"({"put":"/x/{key}","body":{"a":"{value}","b":null}})"));
}

}  // namespace faultline::command
