// Tests of the commands that describe the program and its catalog.
#include <algorithm>
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/command_line/command_line.hpp"
#include "run/console/program.hpp"
#include "sim/fault/fault.hpp"
#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;
using faultline::cli::command_words;
using nlohmann::json;

TEST_CASE("shells offer every command and option, and the manual page explains them") {
  std::string manual = call("--manual").out;
  for (std::string::size_type at; (at = manual.find("\\-")) != manual.npos;) manual.erase(at, 1);
  for (const auto& command : faultline::cli::command_words()) {
    INFO(command.name);
    const Ran offered = call("--complete " + command.name + " --");
    CHECK(offered.code == 0);
    for (const std::string& option : command.options) {
      CHECK_THAT(manual, Contains(option));
      CHECK_THAT("\n" + offered.out, Contains("\n" + option + "\t"));
    }
    if (command.name.empty()) continue;
    CHECK_THAT(manual, Contains(".SS faultline " + command.name));
    CHECK_THAT("\n" + call("--complete " + command.name).out,
               Contains("\n" + command.name.substr(command.name.find(' ') + 1) + "\t"));
  }
}

TEST_CASE("every command explains itself with examples") {
  for (const auto& command : faultline::cli::command_words()) {
    const Ran ran = call(command.name + " --help");
    INFO(command.name);
    CHECK(ran.code == 0);
    CHECK_THAT(ran.out, Contains("usage: faultline " + (command.name.empty() ? "COMMAND" : command.name)));
    CHECK_THAT(ran.out, Contains("Examples\n  faultline "));
    for (const std::string& option : command.options) CHECK_THAT(ran.out, Contains(option));
  }
  CHECK_THAT(call("--version").out, Catch::StartsWith("faultline "));
  CHECK(call("help").out == call("--help").out);
  CHECK(call("help history check").out == call("history check --help").out);
}

TEST_CASE("check says ok, or what is wrong in each file") {
  const Ran good = call("check scenarios/first.json scenarios/lossy.json");
  CHECK(good.code == 0);
  CHECK(good.out == "scenarios/first.json: ok\nscenarios/lossy.json: ok\n");
  const Folder folder;
  const std::string bad = folder.write("bad.json", R"({"name": "bad", "processes": 0, "protocl": 1})");
  const Ran ran = call("check scenarios/first.json " + bad);
  CHECK(ran.code == 2);
  CHECK_THAT(ran.out, Contains("first.json: ok"));
  CHECK_THAT(ran.err, Contains("bad.json:1:") && Contains("did you mean \"protocol\"?"));
  const json report = json::parse(call("check --json " + bad).out);
  CHECK(report[0]["ok"] == false);
  CHECK(report[0]["problems"][0]["line"] == 1);
  CHECK(call("check").code == 2);
}

TEST_CASE("check passes by what stands beside scenarios, unless it is asked for that alone") {
  const Ran all = call("check scenarios/*.json");
  CHECK(all.code == 0);
  CHECK(all.err == "");
  CHECK_THAT(all.out, Contains("scenarios/first.json: ok\n") && !Contains("digests.json") && !Contains("schema.json"));
  CHECK(call("check scenarios/digests.json").code == 2);
  CHECK(json::parse(call("check --json scenarios/first.json scenarios/digests.json").out).size() == 1);
}

TEST_CASE("what is listed can be described", "[slow]") {
  const Ran names = call("list --names");
  CHECK(names.code == 0);
  std::istringstream lines(names.out);
  std::string all;
  int count = 0;
  for (std::string name; std::getline(lines, name); ++count)
    all += "faultline describe '" + name + "' >/dev/null || echo " + name + "; ";
  CHECK(count > 50);
  const Folder folder;
  const std::string script = "faultline() { " + std::string(faultline_binary) + " \"$@\"; }; " + all;
  const std::string file = folder.write("all.sh", script);
  CHECK(std::system(("bash " + file + " >" + (folder / "out")).c_str()) == 0);
  CHECK(read(folder / "out").empty());
}

TEST_CASE("an algorithm is described with its model, guarantees, cost, parts and parameters") {
  const Ran eager = call("describe EagerReliableBroadcast");
  CHECK_THAT(eager.out,
             Contains("CGR Algorithm 3.3") && Contains("fail-silent") && Contains("N^2 + N messages (30 among 5"));
  CHECK_THAT(eager.out, Contains("RB4  AGREE") && Contains("BestEffortBroadcast") && Contains("scenarios/first.json"));
  const json link = json::parse(call("describe RetransmitForever --json").out);
  CHECK(link["parameters"][0]["name"] == "RetransmitForever.period");
  CHECK(link["parameters"][0]["default"] == "\"50ms\"");
  CHECK_THAT(link["parameters"][0]["allowed"].get<std::string>(), Contains("a time with a unit"));
  CHECK_THAT(link["parameters"][0]["text"].get<std::string>(),
             Contains("interval at which all messages are retransmitted"));
  CHECK_THAT(call("describe LogStateMachine").out, Contains("How often a command is sent"));
  CHECK_THAT(call("describe partition").out, Contains("groups") && Contains("required"));
  CHECK_THAT(call("describe AGREE").out, Contains("RB4"));
}

TEST_CASE("a parameter is described with its meaning, its default and where to set it") {
  const Ran ran = call("describe Raft.election_low");
  CHECK_THAT(ran.out, Contains("minimum election timeout") && Contains("\"150ms\"") &&
                          Contains("--set protocol.parameters.Raft.election_low="));
  CHECK(json::parse(call("describe Raft.batch --json").out)["default"] == "64");
  CHECK_THAT(call("describe Raft.election_lw").err, Contains("did you mean \"Raft.election_low\"?"));
}

TEST_CASE("unknown names are told with what may be meant") {
  CHECK_THAT(call("describe EagerRelibleBroadcast").err, Contains("did you mean \"EagerReliableBroadcast\"?"));
  CHECK_THAT(call("describe Lazy").out, Contains("LazyReliableBroadcast"));
  CHECK_THAT(call("describe azyRel").err, Contains("LazyReliableBroadcast"));
  CHECK(call("describe nonsense").code == 2);
  const Ran ran = call("list protocol");
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("did you mean \"protocols\"?"));
  constexpr std::size_t kinds = std::variant_size_v<faultline::AnyFault> + 1;  // "kill" is a form of CrashFault
  CHECK(json::parse(call("list faults --json").out)["faults"].size() == kinds);
}

TEST_CASE("replay says what it wants where there is no recording") {
  const Ran ran = call("replay scenarios");
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("there is no recording in \"scenarios\": expected a directory"));
}
