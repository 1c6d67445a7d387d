// What a saved failure of machines keeps of its computer and its shell, and what a later run says about them.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "machines/host/host_facts.hpp"
#include "sim/scenario/machines/shell_path.hpp"
#include "tests/cli/command.hpp"

namespace faultline::command {
namespace {
using Catch::Matchers::Contains;

Ran fuzz_one_run(const Folder& folder, const std::string& scenario) {
  return call("fuzz " + scenario + " --runs 1 --jobs 2 --out " + (folder / "found"));
}

TEST_CASE("a saved failure repeats in a shell with another PATH, as long as its files exist", "[.machines]") {
  const Folder folder;
  const std::string scenario =
      folder.write("path.json", R"({"until": "1s", "machines": {"a": {"command": "sh job.sh", "files": {"job.sh":
      {"text": "! command -v only-here"}}}}})");
  std::filesystem::create_directory(folder / "extra");
  std::filesystem::permissions(folder.write("extra/only-here", ""), std::filesystem::perms::owner_all);
  const std::string file = folder / "found/path-RUNS.json", usual = std::getenv("PATH");
  setenv("PATH", (usual + ":" + folder / "extra").c_str(), 1);
  const std::string path = join_search_path(shell_search_path());
  const Ran found = fuzz_one_run(folder, scenario);
  setenv("PATH", usual.c_str(), 1);
  REQUIRE(found.code == 1);
  CHECK_THAT(call("run " + file).out, Contains("violated: RUNS, as expected"));
  CHECK_THAT(call("shrink " + file).out, Contains(":" + folder / "extra") && Contains('"' + path + '"'));
  auto moved = nlohmann::json::parse(read(file));
  moved["host"]["files"]["/no/such/file"] = "0";
  CHECK_THAT(call("run " + folder.write("moved.json", moved.dump())).out, Contains("RUNS is ok"));
}

TEST_CASE("a saved failure warns if a link, its own place or PATH leads to another file", "[.machines]") {
  namespace fs = std::filesystem;
  const Folder folder;
  for (const char* const name : {"old", "new", "far/away"}) fs::create_directories(folder / name);
  fs::permissions(folder.write("old/server", "#!/bin/sh\nexit 1\n"), fs::perms::owner_all);
  fs::permissions(folder.write("new/server", "#!/bin/sh\n"), fs::perms::owner_all);
  folder.write("job.sh", "exit 1\n");
  fs::create_directory_symlink("old", folder / "current");
  const auto saved = [&](const std::string& name, const std::string& command) {
    const std::string text = R"({"until": "1s", "machines": {"a": {"command": ")" + command + "\"}}}";
    REQUIRE(fuzz_one_run(folder, folder.write(name + ".json", text)).code == 1);
    const std::string file = folder / ("found/" + name + "-RUNS.json");
    CHECK(call("run " + file).err.empty());
    return file;
  };
  const std::string linked = saved("linked", "{here}/current/server"), moved = saved("moved", "sh {here}/job.sh");
  fs::remove(folder / "current");
  fs::create_directory_symlink("new", folder / "current");
  CHECK_THAT(call("run " + linked).err, Contains("differs from the saved one") && Contains("old/server"));
  fs::copy_file(moved, folder / "far/away/moved.json");
  CHECK_THAT(call("run " + (folder / "far/away/moved.json")).err, Contains("differs from") && Contains("job.sh"));
  folder.write("job.sh", "exit 2\n");
  CHECK_THAT(fuzz_one_run(folder, moved).err, Contains("changed: ") && Contains("job.sh"));

  const std::string usual = std::getenv("PATH");
  setenv("PATH", (folder / "old:" + usual).c_str(), 1);
  const std::string named = saved("named", "server");
  setenv("PATH", (folder / "new:" + usual).c_str(), 1);
  const Ran shadowed = call("run " + named);
  setenv("PATH", usual.c_str(), 1);
  CHECK_THAT(shadowed.err, Contains("old/server, as the saved one did, and not ") && Contains("new/server"));
}

TEST_CASE("a saved failure notices other variables of the shell, and does not have their values", "[.machines]") {
  const Folder folder;
  const std::string scenario = folder.write("mode.json", R"({"until": "1s", "machines": {
      "a": {"command": "test {env FAULTLINE_TEST_MODE: safe} = safe"}}})");
  setenv("FAULTLINE_TEST_MODE", "hidden-word", 1);
  const Ran found = fuzz_one_run(folder, scenario);
  const std::string file = folder / "found/mode-RUNS.json";
  const Ran same = call("run " + file);
  unsetenv("FAULTLINE_TEST_MODE");
  CHECK(found.code == 1);
  CHECK_THAT(found.out, Contains("needs the same values of FAULTLINE_TEST_MODE"));
  CHECK(found.out.find("saved as " + file) < found.out.find("RUNS in 1 run"));
  const auto host = nlohmann::json::parse(read(file)).at("host");
  CHECK(host.at("variables").contains("FAULTLINE_TEST_MODE"));
  CHECK_THAT(host.at("files").dump(), !Contains("FAULTLINE_TEST_MODE"));
  CHECK_THAT(read(file), !Contains("hidden-word"));
  CHECK(same.err.empty());
  CHECK_THAT(call("run " + file).err, Contains("changed or unset environment variables: FAULTLINE_TEST_MODE"));
}

TEST_CASE("the variables of the shell are found in all texts of machines") {
  Scenario scenario;
  scenario.machines.push_back({.name = "a",
                               .setup = {{"{env A}"}},
                               .commands = {{"x", "{each a: {env B: {env C}}} ${env NO} {{env NO}}"}},
                               .environment = {{"N", "{env D}"}},
                               .files = {{"/a", {.from = "{env E}"}}, {"/b", {.text = "{env F}"}}},
                               .leader = "{env G}",
                               .follower = "{env H}"});
  CHECK(variables_of_shell_in(scenario) == std::vector<std::string>{"A", "B", "C", "D", "E", "F", "G", "H"});
}

}  // namespace
}  // namespace faultline::command
