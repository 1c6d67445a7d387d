// faultline run: runs a scenario once, or once for each of many seeds.
#include "cli/run/command.hpp"
#include "cli/command_line/command.hpp"
#include "cli/command_line/snapshot_report.hpp"
#include "cli/command_line/suite_options.hpp"
#include "cli/run/machine_options.hpp"
#include "run/console/standby.hpp"
#include "run/console/time_limit.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/scenario_files.hpp"
#include "run/load/scenario_inputs.hpp"
#include "run/system/modules.hpp"

namespace faultline::cli {
namespace {

const std::vector<std::string> log_levels = {"off", "warn", "info", "debug", "trace"};

class Run final : public Command {
  CommandHelp help() const override {
    return {.name = "run",
            .topic = Topic::Run,
            .summary = "Runs a scenario and checks its properties",
            .details =
                "Prints each property's verdict and how often it was checked, client latencies, the longest outage, "
                "the leaders, the effect of each fault, message counts, the time and the digest. With --seeds, it "
                "prints latencies and, for each violated property, the first seed and a command that reproduces the "
                "run; Ctrl-C prints the results so far. With several files or a directory, it prints one line per "
                "scenario and a summary, and exits with the worst code. If --verify finds that two runs differ, it "
                "shows the first differing event with both states, and exits with 1.",
            .examples =
                "  faultline run scenarios/first.json\n"
                "  faultline run scenarios/first.json --seed 7 --trace first.trace\n"
                "  faultline run scenarios/first.json --set processes.count=7 --set faults.0.at=200ms\n"
                "  faultline run scenarios/first.json --seeds 1..1000 --jobs 4\n"
                "  faultline run scenarios --seeds 1..10\n"
                "  faultline run scenarios/first.json --verify\n"
                "  faultline run scenarios/first.json --log debug --quiet\n"
                "  faultline run scenarios/key-value.json --history kv.svg\n"
                "  faultline run scenarios/key-value.json --series kv.csv\n",
            .exit_codes = usual_exit_codes};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), paths_,
                     "Scenario files, Compose files or directories; - for stdin. With --np, a command");
    run_.mpi.declare(options);
    suite_.declare(options);
    options.option("--seed", Argument::number(), run_.seed, "Use this seed instead of the file's");
    options.option("--seeds", Argument::text("A..B"), seeds_, "Run once with each seed from A to B inclusive");
    add_set_option(options, run_.sets);
    options.option("--trace", Argument::output("OUT", Writes::Trace), run_.trace,
                   "Write a trace to this file, for `faultline export` and `diff`");
    options.option(
        "--history", Argument::output("OUT", Writes::History), run_.history,
        "Write the client history to this file: .edn, .jsonl or .log for `faultline history check`, or .svg");
    options.option("--series", Argument::output("OUT", Writes::Series), run_.series,
                   "Write time series of requests, responses, failures, latencies and messages to this CSV file");
    options.option("--operations", Argument::output("OUT", Writes::Operations), run_.operations,
                   "Write each operation with its client, region, outcome, times and latency to this CSV file");
    options.option("--junit", Argument::output("OUT", Writes::Junit), run_.junit,
                   "Write a JUnit report for CI to this file, with one test per scenario");
    options.flag("--regression", run_.regression,
                 "Run saved failures as regression tests, which fail as long as any property is violated");
    options.option("--nearby", Argument::number(1, 1'000'000), run_.nearby,
                   "Nearby runs that --regression requires. Default: 50 to 3,000, more for a rarer failure");
    add_snapshot_option(options, run_.snapshot_mib);
    options.flag("--verify", run_.verify,
                 "Check determinism: run two copies side by side and compare them after each event");
    options.option("--log", Argument::one_of("LEVEL", log_levels), run_.log,
                   "Print events with their simulated time to stderr: off (default), warn (faults and failures), info "
                   "(also requests, indications and logs), debug (also messages) or trace (everything)");
    run_.machines.stop = std::make_shared<StopOptions>();
    run_.machines.declare(options);
    options.option("--jobs", Argument::number(1, 1024), run_.jobs,
                   "Parallel runs for --seeds and --regression; does not affect the results. Default: one per core");
    add_time_limit_option(options, time_);
    add_json_flag(options, run_.json);
    options.flag("--brief", run_.brief, "Print only client latencies, leaders, limits and the verdict");
    options.flag("--quiet", run_.quiet, "Print only the verdict");
  }

  int run(Console& console) override {
    const bool is_job = run_.mpi.take_command(paths_);
    require(!is_job || !run_.regression, "--regression takes a saved failure, which names its program itself");
    require(!paths_.empty(), "run needs a scenario FILE");
    suite_.add_setting(paths_.front(), run_.sets);
    read_stop(run_.machines);
    if (const auto& stop = run_.machines.stop) {
      require(run_.trace.empty(), "--stop-at and --trace cannot be combined");
      require(!run_.json || !stop->has_shell(), "--json cannot be combined with --exec or --shell");
      require(!stop->gdb || paths_.front() != "-", "--gdb needs stdin itself, so put the scenario in a file");
    }
    require(!run_.nearby || run_.regression, "--nearby needs --regression");
    if (run_.regression || !run_.junit.empty() || !run_.history.empty() || run_.machines.stop)
      run_extensions();  // before any output
    catch_crashes();
    const TimeLimit limit(time_);
    if (!seeds_.empty()) {
      run_.seeds = seeds_from(seeds_);
      require(!run_.seed, "--seed and --seeds cannot be combined");
      require(!run_.regression, "--regression and --seeds cannot be combined, because a saved failure is one run");
      refuse_details("use --seed instead of --seeds");
    }
    const std::vector<std::string> files = is_job ? std::vector{run_.mpi.name()} : scenario_files(paths_, console);
    if (files.size() > 1) {
      refuse_details("name a single file");
      if (modules().on_demand) modules().on_demand->for_anything();
      note_scenarios(files, run_.sets);
      return run_files(run_, files, console);
    }
    run_.file = files.front();
    return cli::run(run_, console);
  }

  /// Refuses the options that are for one run.
  void refuse_details(const std::string& advice) const {
    for (const auto& [is_given, option] :
         {std::pair(!run_.trace.empty(), "--trace"), std::pair(!run_.history.empty(), "--history"),
          std::pair(!run_.series.empty(), "--series"), std::pair(!run_.operations.empty(), "--operations"),
          std::pair(run_.verify, "--verify"), std::pair(run_.log != "off", "--log")})
      require(!is_given, std::string(option) + " is for one run; " + advice);
    require(run_.machines.first_given().empty(), run_.machines.first_given() + " is for one run; " + advice);
  }

  RunArguments run_;
  SuiteOptions suite_;
  std::vector<std::string> paths_;
  std::string seeds_;
  std::optional<Duration> time_;
};

}  // namespace

std::unique_ptr<Command> run_command() { return std::make_unique<Run>(); }

}  // namespace faultline::cli
