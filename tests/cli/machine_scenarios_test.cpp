// How the commands treat a scenario with machines, apart from running it.
#include <catch2/catch.hpp>
#include <filesystem>

#include "nodes/catalog.hpp"
#include "run/load/load.hpp"
#include "run/load/save_scenario.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/cli/served.hpp"

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;

std::string machine_with(const std::string& members) {
  return R"({"machines": {"db": {)" + members + R"(}}, "until": "10ms"})";
}

std::string folder_of_group(const std::string& file, std::size_t group = 0) {
  return std::get<Loaded>(load(file)).scenario.machines.at(group).here;
}

}  // namespace

TEST_CASE("check says which programs, files and variables of machines are missing") {
  const Folder folder;
  folder.write("plain", "");
  const auto said = [&](const std::string& members) {
    const Ran ran = call("check " + folder.write("s.json", machine_with(R"("count": 2, )" + members)));
    CHECK(ran.code == (ran.err.empty() ? 0 : 2));
    return ran.err;
  };
  CHECK(said(R"("command": "sh", "files": {"a": "plain", "b": "."})").empty());
  CHECK(said(R"("command": "./run", "files": {"run": "plain"})").empty());
  CHECK(said(R"("command": "/data/made", "setup": "true")").empty());
  CHECK_THAT(said(R"("command": "no-such-program")"),
             Contains(R"(s.json:1:45: /machines/db/command: there is no program "no-such-program")"));
  CHECK_THAT(said(R"("command": "no-such-program")"), Contains("; install it"));
  CHECK_THAT(said(R"("command": "sh", "environment": {"PATH": "/no/such"})"), Contains("PATH (/no/such)"));
  CHECK_THAT(said(R"("command": "plain")"), Contains("beside the scenario is not executable"));
  std::filesystem::permissions(folder.write("runnable", ""), std::filesystem::perms::owner_all);
  CHECK_THAT(said(R"("command": "runnable")"), Contains("write ./runnable"));
  CHECK_THAT(said(R"("command": "./plain")"), Contains("plain is not an executable file"));
  CHECK_THAT(said(R"("command": "sh", "setup": "./gone")"), Contains("/setup: there is no program /"));
  CHECK_THAT(said(R"("command": "sh", "files": {"a": "{name}.conf"})"),
             Contains("/files/a: there is no file or directory /") && Contains("/db0.conf"));
  CHECK_THAT(said(R"("command": "sh {env FAULTLINE_TEST_UNSET}")"), Contains("FAULTLINE_TEST_UNSET is not set"));
}

TEST_CASE("machines find their folder through extends, in a trace, and when they are saved elsewhere", "[.machines]") {
  const Catalog before = catalog();  // other tests list all algorithms
  know_nodes();
  const Folder folder;
  const std::string root = std::filesystem::canonical(folder / "");
  std::filesystem::create_directories(root + "/old/base");
  const std::string base = folder.write("old/base/s.json", machine_with(R"("command": "sh")"));
  const std::string top = folder.write("old/top.json", R"({"extends": "base/s.json",
      "machines": {"db": {"count": 2}, "web": {"command": "sh"}}})");
  CHECK(folder_of_group(top) == root + "/old/base");
  CHECK(folder_of_group(top, 1) == root + "/old");
  CHECK(folder_of_group(folder.write(
            "old/own.json", R"({"extends": "top.json", "machines": {"db": {"here": "x"}}})")) == root + "/old/x");

  const auto loaded = std::get<Loaded>(load(base));
  CHECK(std::get<Loaded>(load_text(loaded.text, "/a/trace")).scenario == loaded.scenario);
  REQUIRE_FALSE(save_failure(folder / "old/failures", "f", to_json(loaded.scenario)).problem);
  REQUIRE_FALSE(write_scenario_file(folder / "old/small.json", to_json(loaded.scenario)));
  std::filesystem::rename(root + "/old", root + "/new");
  CHECK(folder_of_group(folder / "new/failures/f.json") == root + "/new/base");
  CHECK(folder_of_group(folder / "new/small.json") == root + "/new/base");
  catalog() = before;
}

TEST_CASE("explore refuses machines and native programs", "[.machines]") {
  const Folder folder;
  const Ran machines = call("explore " + folder.write("s.json", machine_with(R"("command": "sh")")));
  CHECK(machines.code == 2);
  CHECK_THAT(machines.err, Contains("s.json: it has machines, whose states explore cannot copy"));
  const Ran native = call("explore " + folder.write("n.json", R"({"processes": 1, "until": "1s",
      "protocol": {"maelstrom": "/bin/sh", "workload": "echo"}})"));
  CHECK(native.code == 2);
  CHECK_THAT(native.err, Contains("it has native programs"));
}

TEST_CASE("serve starts no program that a request names or changes", "[.machines]") {
  const Folder folder;
  folder.write("s.json", machine_with(R"("command": "true")"));
  folder.write("actors.json", R"({"processes": 2, "protocol": "EagerReliableBroadcast", "until": "1s"})");
  std::filesystem::permissions(folder.write("node", "#!/bin/sh\n"), std::filesystem::perms::owner_all);
  const Served served(folder / "");
  const auto answer = [&](const char* file, const std::string& text) {
    return served.run({{"file", file}, {"text", text}}).dump();
  };
  const auto is_refused = Contains("must not change machines");
  CHECK_THAT(answer("s.json", machine_with(R"("command": "false")")), is_refused);
  CHECK_THAT(answer("s.json", machine_with(R"("command": "true", "environment": ["A=b"])")), is_refused);
  CHECK_THAT(answer("s.json", machine_with(R"("command": "true", "here": "..")")), is_refused);
  CHECK_THAT(answer("actors.json", R"({"extends": "s.json"})"), is_refused);
  CHECK_THAT(answer("actors.json", R"({"processes": 1, "until": "1s",
      "protocol": {"maelstrom": "node", "workload": "echo"}})"),
             Contains("is a native program"));
  CHECK_THAT(answer("s.json", R"({"machines": {"db": {"command": "true"}}, "until": "5ms"})"), Contains(R"({"run":)"));
}

TEST_CASE("list and describe know kill and the keys of machines") {
  CHECK_THAT(call("list faults").out, Contains("kill"));
  CHECK_THAT(call("describe kill").out, Contains("kill: a fault") && !Contains("keeps_power"));
  CHECK_THAT(call("describe machines").out, Contains("environment"));
}

}  // namespace faultline::command
