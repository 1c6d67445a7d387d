// What the commands tell the users of machines and of native programs for Maelstrom.
#include <sys/syscall.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <cstdlib>
#include <filesystem>

#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"
#include "tests/support/forbid_call.hpp"

namespace faultline::command {
namespace {
using Catch::Matchers::Contains;

std::string file_with_machine(const Folder& folder, const std::string& members) {
  return folder.write("s.json", R"({"until": "10ms", "machines": {"db": {)" + members + "}}}");
}

std::string file_with_node(const Folder& folder, const std::string& protocol, const std::string& top = "") {
  return folder.write("n.json", R"({"processes": 3, "until": "10ms", )" + top + R"("protocol": {)" + protocol + "}}");
}

Ran call_without_ptrace(const std::string& arguments) {
  const Folder folder;
  const pid_t child = fork();
  if (child == 0) {
    testing::forbid_call(SYS_ptrace);
    setenv("LSAN_OPTIONS", "detect_leaks=0", 1);  // LeakSanitizer itself needs ptrace, and fails without it
    const Ran ran = call(arguments);
    folder.write("err", ran.err);
    _exit(ran.code);
  }
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  REQUIRE(WIFEXITED(status));
  return {WEXITSTATUS(status), {}, read(folder / "err")};
}

TEST_CASE("check needs no ptrace, and each command that runs says so in one sentence") {
  const Folder folder;
  for (const std::string& file : {file_with_machine(folder, R"("command": "true")"),
                                  file_with_node(folder, R"("maelstrom": "/bin/cat", "workload": "echo")")}) {
    CHECK(call_without_ptrace("check " + file).code == 0);
    for (const std::string command : {"run ", "sweep ", "fuzz ", "shrink "}) {
      const Ran ran = call_without_ptrace(command + file);
      CHECK(ran.code == 2);
      CHECK_THAT(ran.err, Catch::StartsWith(file + ": machines cannot run"));
      CHECK(std::ranges::count(ran.err, '\n') == 1);
    }
  }
}

TEST_CASE("a problem of a program for Maelstrom has the place of a key that the user wrote") {
  const Folder folder;
  const auto said = [&](const std::string& protocol, const std::string& top = "") {
    return call("check " + file_with_node(folder, protocol, top)).err;
  };
  const std::string plain = folder.write("plain", "#!/bin/sh\n");
  CHECK_THAT(said(R"("maelstrom": "gone", "workload": "echo")"), Contains("/protocol/maelstrom: there is no program"));
  CHECK_THAT(said(R"("maelstrom": "plain", "workload": "echo", "parameters": {})"),
             Contains("/protocol/maelstrom: " + plain + " is not executable"));
  CHECK_THAT(said(R"("maelstrom": "/bin/cat", "workload": "broadcast")", R"("clients": 2, )"),
             Contains(": /clients: the workload broadcast takes no"));
  CHECK_THAT(said(R"("maelstrom": "/bin/cat", "workload": "echo", "clients": 2)"), Contains("belongs at the top"));
  CHECK_THAT(call("fuzz " + plain + " --workload echo").err, Catch::StartsWith("faultline: " + plain + " is not exec"));
  CHECK_THAT(call("fuzz ./gone --workload echo").err, Contains("there is no program ./gone"));
}

TEST_CASE("reports count nodes and clients, and shrinking removes those of a native program", "[.machines]") {
  const Folder folder;
  std::filesystem::permissions(folder.write("node", "#!/bin/sh\nexit 1\n"), std::filesystem::perms::owner_all);
  const std::string file = file_with_node(folder, R"("maelstrom": "node", "workload": "echo")", R"("clients": 2, )");
  CHECK_THAT(call("run " + file).out, Contains(": 3 nodes of ") && Contains(", 2 clients, seed"));
  const std::string small = folder / "small.json";
  CHECK_THAT(call("shrink " + file + " --out " + small).out, Contains("\n1 node, 0 faults"));
  CHECK(call("run " + small).code == 0);
}

TEST_CASE("the headline of a page has all the last words of a program", "[.machines]") {
  const Folder folder;
  const std::string words = "error: " + std::string(180, 'x') + " the end";
  const std::string file = file_with_machine(folder, R"("command": ["sh", "-c", "echo )" + words + R"(; exit 1"])");
  call("report " + file + " --out " + (folder / "page.html"));
  CHECK_THAT(data_of(read(folder / "page.html")).at("headline").get<std::string>(), Contains(words));
}

TEST_CASE("a variable with a dollar that no shell reads gets a warning", "[.machines]") {
  const Folder folder;
  const auto said = [&](const std::string& members, const std::string& command = "check ") {
    const Ran ran = call(command + file_with_machine(folder, members));
    CHECK(ran.code == 0);
    return ran.err;
  };
  CHECK_THAT(said(R"("command": "true $HOME/a")", "run "), Contains("$HOME for db") && Contains("{env HOME}"));
  CHECK_THAT(said(R"("command": "true", "setup": "sh job.sh --port=${PORT_2}")"), Contains("{env PORT_2}"));
  CHECK_THAT(said(R"("command": "true -c $FILE")"), Contains("{env FILE}"));
  CHECK_THAT(said(R"("command": "true", "environment": {"A": "$B:x"})"), Contains("{env B}"));
  for (const std::string fine : {"sh -c 'echo $HOME'", "timeout 5 /bin/bash -ec 'echo $A'", "true 5$ $1 $set ${ $"})
    CHECK(said(R"("command": ")" + fine + "\"").empty());
}

TEST_CASE("a text of the log that looks like a regular expression gets a warning") {
  const Folder folder;
  const auto said = [&](const std::string& members) {
    const Ran ran = call("check " + file_with_machine(folder, R"("command": "true", )" + members));
    CHECK(ran.code == 0);
    return ran.err;
  };
  CHECK_THAT(said(R"("forbid": ["a", "CORRUPT|torn"])"),
             Contains(R"("CORRUPT|torn" in "forbid" of db looks like a reg)"));
  CHECK_THAT(said(R"("forbid": "[Pp]anic")"), Contains(R"(in "forbid")"));
  CHECK(said(R"("forbid": ["[OK] done", "[EE] failed"])").empty());
  CHECK_THAT(said(R"("ready": "^serving")"), Contains(R"(in "ready")"));
  CHECK_THAT(said(R"("leader": "leads .* term")"), Contains(R"(in "leader")"));
  CHECK_THAT(said(R"("leader": "a", "follower": "term \\d")"), Contains(R"(in "follower")"));
  CHECK(said(R"json("forbid": ["C | etcdmain", "[ERR] failed (twice)", "* Ready.", "{name} costs $5"])json").empty());
}

TEST_CASE("a machine that never logs its text of ready shows its log", "[.machines]") {
  const Folder folder;
  const auto file = [&](const std::string& script) {
    return file_with_machine(folder, R"("ready": "Serving", "command": ["sh", "-c", ")" + script + R"(; sleep 9"])");
  };
  CHECK_THAT(call("run " + file("echo serving 0 keys; seq 100 120")).out,
             Contains(R"(which never logged "Serving")") && Contains("serving 0 keys") && Contains("  120\n"));
  CHECK_THAT(call("run " + file("true")).out, Contains("must flush"));
  CHECK_THAT(call("fuzz " + file("true") + " --runs 1 --out " + (folder / "found")).out,
             Contains(R"(compare "ready" with the log)") && !Contains("until"));
  CHECK_THAT(call("run " + file("echo Serving")).out, !Contains("never logged"));
}

TEST_CASE("run suggests the program beside the scenario, and does not print PATH", "[.machines]") {
  const Folder folder;
  const std::string program = folder.write("own-server", "");
  const std::string file = file_with_machine(folder, R"("command": "own-server")");
  CHECK_THAT(call("run " + file).err, Contains("is not executable") && !Contains("write ./"));
  std::filesystem::permissions(program, std::filesystem::perms::owner_all);
  const Ran ran = call("run " + file);
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("/machines/db/command") && Contains("write ./own-server") && !Contains("/usr/bin"));
}

TEST_CASE("reports name the program of a placeholder, and no variable that is not set", "[.machines]") {
  const Folder folder;
  const std::string file = file_with_machine(folder, R"("command": "{env FAULTLINE_TEST_UNSET: /bin/false}")");
  CHECK_THAT(call("run " + file).out,
             Contains("10.0.0.1  false  ended") && Contains("false on db ended") && !Contains("{env"));
  CHECK_THAT(call("fuzz " + file + " --runs 1 --out " + (folder / "found")).out,
             Contains("RUNS in 1 run") && !Contains("as in this shell") && Contains("[false ended") && !Contains("}"));
}

TEST_CASE("a path of a program may have .. and symbolic links", "[.machines]") {
  const Folder folder, other;
  for (const char* const name : {"bin", "empty", "deep/inner", "links"})
    std::filesystem::create_directories(other / name);
  std::filesystem::permissions(other.write("bin/server", "#!/bin/sh\n"), std::filesystem::perms::owner_all);
  std::filesystem::create_symlink(other / "deep/inner", other / "short");
  std::filesystem::create_symlink("../bin/server", other / "links/server");
  std::filesystem::create_symlink(other / "links/server", folder / "server");
  const std::string beside = "../" + std::filesystem::canonical(other / "").filename().string() + "/bin/server";
  const std::vector<std::string> programs{other / "empty/../bin/server",
                                          other / "deep/./inner/../../bin/server",
                                          other / "short/../../bin/server",
                                          other / "links/server",
                                          "./server",
                                          beside,
                                          "{here}/" + beside};
  for (const std::string& program : programs) {
    const Ran ran = call("run " + file_with_machine(folder, R"("command": ")" + program + "\""));
    INFO(program << ran.out << ran.err);
    CHECK(ran.code == 0);
  }
  const std::string path = R"("environment": {"PATH": ")" + (other / "links") + "\"}";
  CHECK(call("run " + file_with_machine(folder, R"("command": "server", )" + path)).code == 0);
}

TEST_CASE("a sweep says why machines lack a value", "[.machines]") {
  const Folder folder;
  const std::string sweep = "sweep " + file_with_machine(folder, R"("command": "true")") + " --seeds 1..1 --show ";
  CHECK_THAT(call(sweep + "outage").out, Contains(R"(outage is not measured, because no machine group)"));
  CHECK_THAT(call(sweep + "stale").out, Contains("stale is not measured for machines"));
  CHECK_THAT(call(sweep + "without_leader").out, Contains(R"(the key "leader")"));
  CHECK_THAT(call(sweep + "messages").out, !Contains("not measured"));
}

}  // namespace
}  // namespace faultline::command
