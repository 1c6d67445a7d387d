// fuzz, shrink, sweep and run --seeds with machines. Their programs are scripts of the shell.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/fuzz/failure.hpp"
#include "cli/fuzz/open_runs.hpp"
#include "faults/shrinking/shrink.hpp"
#include "faults/target.hpp"
#include "faults/workers/real_trial.hpp"
#include "nodes/catalog.hpp"
#include "run/load/load.hpp"
#include "tests/cli/command.hpp"
#include "tests/explain/page_data.hpp"

namespace faultline::command {
namespace {
using Catch::Matchers::Contains;

/// Other tests list all algorithms, so those of machines are known only for a while.
struct WithAlgorithmsOfMachines {
  WithAlgorithmsOfMachines() { know_nodes(); }
  ~WithAlgorithmsOfMachines() { catalog() = before; }
  const Catalog before = catalog();
};

/// A server that notes that its state is safe. That is true only if `make_safe` syncs it.
std::string scenario_of_keeper(const Folder& folder, const std::string& make_safe, const std::string& more = "") {
  folder.write("keeper.sh", R"(if [ -e saved ]; then
  read -r state < state
  [ "$state" = whole ] || { echo the state is torn; exit 1; }
else
  echo whole > state
  )" + make_safe + R"(
  : > saved
  sync saved .
  echo has saved its state
fi
exec sleep 100
)");
  return folder.write("keeper.json",
                      R"({"machines": {"keeper": {"command": "sh {here}/keeper.sh"}}, "until": "4s")" + more + "}");
}

Ran fuzz_machines(const Folder& folder, const std::string& scenario, const std::string& options) {
  return call("fuzz " + scenario + " --jobs 2 --out " + (folder / "found") + " " + options);
}

const std::string losses_of_power = R"(, "faults": [
    {"at": "500ms", "fault": "pause", "target": "keeper", "for": "100ms"},
    {"at": "1s", "fault": "crash", "target": "keeper", "for": "1s"},
    {"at": "3500ms", "fault": "clock", "target": "keeper", "step": "1s"}])";

/// The scenario with these faults, and a seed with which the loss of power tears the state.
std::pair<Scenario, RealTrial> failing_keeper(const Folder& folder) {
  Scenario scenario = std::get<Loaded>(load(scenario_of_keeper(folder, "", losses_of_power))).scenario;
  for (; scenario.seed <= 200; ++scenario.seed)
    if (auto trial = try_real_programs(scenario, {}, [] { return true; }).value(); !trial.failures.empty())
      return {scenario, trial};
  throw std::logic_error("no loss of power tears the state");
}

TEST_CASE("fuzz finds a missing fsync, and saves a small scenario that fails again", "[.machines]") {
  const Folder folder;
  const Ran ran = fuzz_machines(folder, scenario_of_keeper(folder, ""), "--runs 40 --json");
  REQUIRE(ran.code == 1);
  const auto failure = nlohmann::json::parse(ran.out).at("failures").at(0);
  CHECK(failure.at("check") == "RUNS");
  CHECK(failure.at("faults") == 1);
  CHECK(failure.at("repeats") == true);
  const std::string file = failure.at("file");
  const auto saved = nlohmann::json::parse(read(file));
  CHECK(saved.at("machines").contains("keeper"));
  CHECK(saved.at("faults").at(0).at("fault") == "crash");
  CHECK_THAT(saved.at("host").dump(), Contains("keeper.sh"));
  CHECK_THAT(saved.at("about").dump(), Contains("keeper loses power") && Contains("keeper: the state is torn"));
  const Ran again = call("run " + file);
  CHECK(again.code == 0);
  CHECK_THAT(again.out, Contains("the state is torn"));
  call("report " + file + " --out " + (folder / "page.html"));
  CHECK_THAT(data_of(read(folder / "page.html")).at("story").dump(), Contains("On keeper, the disk lost "));
}

TEST_CASE("fuzz finds nothing in the server that syncs, with any number of jobs", "[.machines]") {
  const Folder folder;
  const std::string line = "fuzz " + scenario_of_keeper(folder, "sync state") + " --runs 12 --json --jobs ";
  const Ran ran = call(line + "2");
  CHECK(ran.code == 0);
  const auto report = nlohmann::json::parse(ran.out);
  CHECK(report.at("idle") == 0);
  CHECK_FALSE(report.contains("gaps"));
  for (const auto& kind : report.at("tried").at("faults"))
    if (kind.at("fault") == "crash") CHECK(kind.at("had_effect") > 0);
  CHECK(nlohmann::json::parse(call(line + "1").out).at("digest") == report.at("digest"));
}

TEST_CASE("a campaign that ends its workers in their runs leaves no files of machines", "[.machines]") {
  const Folder folder, temporary;
  const std::string scenario = folder.write("endless.json", R"({"until": "4s", "machines": {
      "server": {"command": ["sh", "-c", "echo a >f; sleep 9"]}, "user": {"command": "sleep 9", "client": true}}})");
  const std::string line = "TMPDIR=" + (temporary / "") + " " + quoted_program() + " fuzz " + scenario + " --out " +
                           (folder / "found") + " --for 200ms --jobs 2 >/dev/null; test $? = 3";
  CHECK(std::system(line.c_str()) == 0);  // no verdict, however many runs there are
  CHECK(std::filesystem::is_empty(temporary / ""));
}

TEST_CASE("fuzz takes a native program for Maelstrom, and saves its failure with the host", "[.machines]") {
  const Folder folder;
  const std::string name = GENERATE("node", "node.py");
  const std::string program = folder.write(name, "#!/bin/sh\nread -r line\necho gives up >&2\nexit 1\n");
  std::filesystem::permissions(program, std::filesystem::perms::owner_all);
  CHECK_THAT(call("fuzz " + program).err, Contains("requires --workload"));
  const Ran ran = fuzz_machines(folder, program, "--workload echo --runs 2 --json");
  REQUIRE(ran.code == 1);
  const auto failure = nlohmann::json::parse(ran.out).at("failures").at(0);
  CHECK(failure.at("repeats") == true);
  const std::string file = failure.at("file");
  CHECK(nlohmann::json::parse(read(file)).at("host").at("files").contains(program));
  CHECK(call("run " + file).code == 0);
}

TEST_CASE("a failure after a gap is no finding of fuzz, and no success", "[.machines]") {
  const Folder folder;
  const auto with_end = [&](const std::string& end) {
    const std::string machines = R"({"machines": {"odd": {"command": ["sh", "-c", "linux32 true; )" + end;
    return fuzz_machines(folder, folder.write("odd.json", machines + R"("]}}, "until": "1s"})"), "--runs 2");
  };
  const Ran failed = with_end("exit 1");
  CHECK(failed.code == 3);
  CHECK_THAT(failed.out, Contains("personality") && Contains("no verdict for 2 runs") && !Contains("no failure"));
  CHECK_THAT(call("run " + (folder / "found/inconclusive/odd-gap.json")).out, Contains("personality"));
  const Ran passed = with_end("sleep 9");
  CHECK(passed.code == 0);
  CHECK_THAT(passed.out, Contains("personality") && Contains("no failure, but see the warnings"));
}

TEST_CASE("fuzz names a client that never ends", "[.machines]") {
  const Folder folder;
  const std::string scenario = folder.write("slow.json", R"({"until": "1s", "machines": {
      "server": {"command": "sleep 9"}, "user": {"command": "sleep 9", "client": true}}})");
  const Ran ran = fuzz_machines(folder, scenario, "--runs 2 --property CLIENTS --junit " + (folder / "junit.xml"));
  CHECK(ran.code == 3);
  CHECK_THAT(ran.out, Contains("user had not ended") && Contains("no verdict for 2 runs") && !Contains("no failure"));
  CHECK_THAT(ran.out, Contains("slow-no-progress.json") && Contains(R"(a later "until")"));
  CHECK_THAT(read(folder / "junit.xml"), Contains(R"(failures="1")") && Contains("slow-no-progress.json"));
}

TEST_CASE("one run without progress among many good ones has no verdict") {
  FuzzReport report;
  report.runs = 10;
  OpenRuns& open = report.open.emplace_back();
  open.result.why = OpenResult::Why::NoProgress;
  open.times = 1;
  CHECK(cli::count_runs_without_verdict(report) == 1);
}

TEST_CASE("a campaign counts its runs by verdict, and saves a scenario for each cause", "[.machines]") {
  const Folder folder;
  // The clients act by chance, so the runs are ok, or one of two commands has not ended. Each outcome has a probability
  // of at least 9/32, so 64 runs miss one of them for about two seeds in a billion. The clients draw late, because
  // branches share the random numbers of their trunk.
  const std::string scenario = folder.write("two.json", R"json({"until": "1s", "machines": {
      "server": {"command": "sleep 9"},
      "user": {"client": true, "count": 2, "command": ["bash", "-c", "sleep 0.7; ((SRANDOM % 4)) || sleep 9"]},
      "last": {"client": true, "command": "true", "finally": [["bash", "-c", "((SRANDOM % 2)) || sleep 9"]]}}})json");
  const Ran ran = fuzz_machines(folder, scenario, "--runs 64 --json");
  CHECK(ran.code == 3);
  const auto report = nlohmann::json::parse(ran.out);
  REQUIRE(report.at("inconclusive").size() == 2);
  int open = 0;
  for (const auto& cause : report.at("inconclusive")) {
    open += cause.at("runs").get<int>();
    const std::string text = cause.at("text");
    CHECK_THAT(call("run " + cause.at("file").get<std::string>()).out, Contains(text.substr(text.find(' '), 20)));
  }
  CHECK(open < 64);
  CHECK(report.at("ok") == 64 - open);
  CHECK_THAT(fuzz_machines(folder, scenario, "--runs 64").out,
             Contains(" ok, 0 failed, " + std::to_string(open) + " without a verdict\n"));
}

TEST_CASE("a run whose history is not judged has no verdict in a campaign", "[.machines]") {
  const Folder folder;
  folder.write("events", R"({"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 0, "type": "ok", "f": "write", "value": 1}
)");
  const Ran ran = fuzz_machines(folder, folder.write("late.json", R"({"until": "1s", "machines": {
      "server": {"command": "sleep 9"}, "user": {"command": "cat {here}/events", "history": "register"}}})"),
                                "--runs 4");
  CHECK(ran.code == 3);
  CHECK_THAT(ran.out, Contains("in 4 runs a property could not be decided") && Contains("late-undecided.json"));
}

TEST_CASE("a run of machines that proves nothing has a cause and a file, unless it failed", "[.machines]") {
  const Folder folder;
  const auto out = [&](const std::string& server, const std::string& options) {
    const std::string machines = R"({"until": "1s", "machines": {"user": {"command": "sleep 9", "client": true},
        "server": {"command": ")" +
                                 server + R"("}}})";
    return fuzz_machines(folder, folder.write("s.json", machines), "--runs 1 " + options).out;
  };
  CHECK_THAT(out("sleep 9", "--property RUNS"),
             Contains("in 1 run no property could") && Contains("user had not ended") && Contains("s-idle.json"));
  CHECK_THAT(out("false", ""), Contains("0 runs ok, 1 failed, 0 without a verdict\n") && !Contains("no property"));
}

TEST_CASE("usual slips in a scenario with machines get advice") {
  const Folder folder;
  const auto said = [&](const std::string& members) {
    return call("check " + folder.write("s.json", R"({"until": "1s", )" + members + "}")).err;
  };
  CHECK_THAT(said(R"("services": {"a": {"cmd": "true", "env": {}}})"),
             Contains(R"(mean "machines"?)") && Contains(R"(mean "command"?)") && Contains(R"(mean "environment"?)") &&
                 !Contains("is missing"));
  for (const std::string target : {R"("leader")", R"({"role": "leader"})"}) {
    const std::string faults = R"("faults": [{"at": 0, "fault": "kill", "target": )" + target + "}], ";
    CHECK_THAT(said(faults + R"("machines": {"a": {"command": "true"}})"), Contains(R"(has the key "leader")"));
    CHECK(said(faults + R"("machines": {"a": {"command": "true", "leader": "leads"}})").empty());
  }
}

TEST_CASE("a command that fails without a file beside the scenario gets a hint", "[.machines]") {
  const Folder folder;
  folder.write("job.sh", "exit 1\n");
  const auto out = [&](const std::string& more) {
    const std::string machines = R"({"until": "1s", "machines": {"a": {"setup": "true", "command": "sh job.sh")";
    return call("run " + folder.write("s.json", machines + more + "}}}")).out;
  };
  CHECK_THAT(out(""), Contains("write {here}/job.sh"));
  CHECK_THAT(out(R"(, "files": {"job.sh": "job.sh"})"), Contains("violated") && !Contains("{here}"));
}

TEST_CASE("a run that stops where it was asked to is no surprise", "[.machines]") {
  const Folder folder;
  const Ran ran = call("run " + scenario_of_keeper(folder, "") + " --stop-at 1s");
  CHECK(ran.code == 3);
  CHECK_THAT(ran.out, Contains("inconclusive") && !Contains("not as expected"));
}

TEST_CASE("a command that cannot start is bad input for fuzz, shrink and sweep", "[.machines]") {
  const Folder folder;
  const auto with_program = [&](const std::string& program) {
    return folder.write("wrong.json",
                        R"({"machines": {"a": {"setup": "true", "command": ")" + program + R"("}}, "until": "1s"})");
  };
  const std::string program = GENERATE("no-such-program", "/data/no-such-program");
  const std::string scenario = with_program(program);
  for (const Ran& ran : {fuzz_machines(folder, scenario, ""), call("shrink " + scenario), call("sweep " + scenario)}) {
    CHECK(ran.code == 2);
    CHECK_THAT(ran.err, Contains("no-such-program"));
  }
  CHECK_FALSE(std::filesystem::exists(folder / "found"));
}

TEST_CASE("fuzz refuses a strategy or a kind of fault that machines do not get", "[.machines]") {
  const Folder folder;
  const std::string scenario = scenario_of_keeper(folder, "");
  CHECK_THAT(fuzz_machines(folder, scenario, "--strategy pct").err, Contains("cannot be used with machines"));
  const std::string model = folder.write("model.json", R"({"late": true, "only": ["pause", "hold"]})");
  CHECK_THAT(fuzz_machines(folder, scenario, "--model " + model).err, Contains("no run would inject the fault hold"));
  const std::string kills = folder.write("kills.json", R"({"restarts": true, "only": ["kill"]})");
  CHECK(fuzz_machines(folder, scenario, "--runs 8 --model " + kills).code == 0);
  CHECK_THAT(call("fuzz BasicBroadcast --model " + kills).err, Contains("applies only to machines"));
}

TEST_CASE("shrink keeps the machines and the one fault that the failure needs", "[.machines]") {
  const WithAlgorithmsOfMachines known;
  const Folder folder;
  const std::string seed = R"(, "seed": )" + std::to_string(failing_keeper(folder).first.seed);
  const std::string small = folder / "small.json";
  REQUIRE(call("shrink " + scenario_of_keeper(folder, "", losses_of_power + seed) + " --out " + small).code == 0);
  const Scenario shrunk = std::get<Loaded>(load(small)).scenario;
  REQUIRE(shrunk.faults.size() == 1);
  CHECK(std::holds_alternative<CrashFault>(shrunk.faults[0].what));
  CHECK(shrunk.until < Time{std::chrono::seconds(1)});
  CHECK_FALSE(shrunk.host.files.empty());
  CHECK(call("run " + small).code == 0);
}

TEST_CASE("for shrinking, a run is calm after its upgrades, its stalls and the last disturbance of its facts") {
  using namespace std::chrono_literals;
  Scenario scenario;
  scenario.machines.resize(2);
  scenario.machines[0].count = 2;
  scenario.machines[0].upgrades = {{.at = Time{1s}, .every = 2s}};
  scenario.machines[0].stalls = {.one_in = 9, .longest = 1ms, .from = Time{4s}, .to = Time{5s}};
  scenario.machines[1].stalls = {.one_in = 9, .longest = 1ms};  // they never end, and so are no fault
  RealCourseWatch watch(scenario);
  watch.finish(Time{6s});
  CHECK(watch.course.calm_before(Time{2s}) == Time{1s});
  CHECK(watch.course.calm_before(Time{3500ms}) == Time{3s});
  CHECK(watch.course.calm_before(Time{4500ms}) == Time{5s});
  CHECK(watch.course.calm_before(Time{9s}) == Time{6s});
}

TEST_CASE("shrinking says if a second run of real programs differs", "[.machines]") {
  const WithAlgorithmsOfMachines known;
  const Folder folder;
  auto [scenario, trial] = failing_keeper(folder);
  const Failure failure = trial.failures.front();
  const auto warning = [&failure](const Scenario& s, std::uint64_t digest) {
    return cli::warning_of_second_run(shrink(s, failure, {.most_trials = 1, .digest = digest}));
  };
  CHECK(warning(scenario, trial.digest).empty());
  CHECK_THAT(warning(scenario, trial.digest + 1), Contains("a different digest"));
  scenario.faults.clear();
  CHECK_THAT(warning(scenario, trial.digest), Contains("did not have the failure"));
}

TEST_CASE("sweep and run --seeds work with machines, and a sweep notices a changed script", "[.machines]") {
  const Folder folder;
  const std::string scenario = scenario_of_keeper(folder, "sync state", losses_of_power);
  CHECK(call("run " + scenario + " --seeds 1..4 --jobs 2").code == 0);
  const std::string sweep = "sweep " + scenario + " --vary until=4s,5s --seeds 1..3 --out " + (folder / "runs.csv");
  CHECK(call(sweep).code == 0);
  CHECK_THAT(call(sweep).out, Contains("6 of these runs are in"));
  scenario_of_keeper(folder, "exit 1", losses_of_power);
  CHECK(call(sweep).code == 1);
  CHECK(call("run " + scenario + " --seeds 1..2").code == 1);
}

}  // namespace
}  // namespace faultline::command
