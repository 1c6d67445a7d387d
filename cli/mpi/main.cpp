// tools::main() of programs for ranks, such as `faultline-mpi`: runs a scenario for real, or many simulated runs, on
// the ranks of an MPI job.
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <mpi.h>
#include <CLI/CLI.hpp>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <thread>

#include "check/check.hpp"
#include "cli/command_line/command_line.hpp"
#include "cli/mpi/fuzz.hpp"
#include "cli/mpi/run.hpp"
#include "cli/mpi/seeds.hpp"
#include "cli/mpi/spread.hpp"
#include "cli/sweep/command.hpp"
#include "faults/process/process_end.hpp"
#include "faults/process/task_error.hpp"
#include "mpi_backend/transport.hpp"
#include "mpi_backend/watchdog.hpp"
#include "nodes/catalog.hpp"
#include "protocols/catalog.hpp"
#include "run/console/problems.hpp"
#include "run/console/time_limit.hpp"
#include "run/console/usage.hpp"
#include "run/files/output_guard.hpp"
#include "run/nodes/programs.hpp"
#include "run/trace/text.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline::cli {
namespace {

// ---- the command line ---------------------------------------------------------------------------

/// Reads a factor such as "2x" or "0.5". Returns nothing if it is out of range.
std::optional<double> speed_from(const std::string& text) {
  char* end = nullptr;
  const double speed = std::strtod(text.c_str(), &end);
  const std::string_view unit(end);
  if (!unit.empty() && unit != "x") return std::nullopt;
  const bool is_in_range = speed >= 0.001 && speed <= 1000;  // false if the text is "nan"
  return is_in_range ? std::optional(speed) : std::nullopt;
}

/// Reports an exception, and returns its exit code.
int report_exception(const std::exception& e, const Console& console) {
  if (const auto lack = lack_of_memory_in(e)) {
    complain(*lack, console);
    return open_question;
  }
  const TaskError error = TaskError::of(e);
  if (error.kind != TaskError::Kind::Internal) complain(e.what(), console);
  else complain(std::string("a bug in Faultline itself: ") + e.what() + ". Please report it.", console);
  return error.is_bad_input() ? bad_input : own_failure;
}

/// The commands that need MPI.
class RankCommandLine {
 public:
  explicit RankCommandLine(const std::string& name)
      : app_(
            "Runs a scenario on real machines, or many simulated runs on many cores: mpirun -n N " + name + " run FILE",
            name) {
    app_.set_version_flag("-V,--version", "faultline-mpi " + version_and_commit(), "Prints the version and exits");
    app_.require_subcommand(1);
    app_.footer(name + " plan FILE lists the faults that tools/cluster can inject into real hosts.\n\n" +
                "If ranks may die, give mpirun the settings for Open MPI 4 and 5:\n" +
                "  --mca orte_allowed_exit_without_sync 1 --mca prte_allowed_exit_without_sync 1");
    declare_run(
        add("run",
            "Divides the processes of a scenario among the ranks, and checks the run. With --seeds, it distributes "
            "simulated runs over the ranks"));
    declare_fuzz(add("fuzz", "Distributes `faultline fuzz` over all ranks"), fuzz_, "one per rank");
    sweep_->declare(add("sweep", "Distributes `faultline sweep` over all ranks"));
    app_.get_subcommand("fuzz")->footer("");  // instead of the footer of `app_`
    app_.get_subcommand("sweep")->footer("Exit codes\n" + sweep_->help().exit_codes)->get_option("FILE")->required();
    app_.get_subcommand("run")->get_option("FILE")->required();
  }

  const std::vector<CommandLine::Entry>& entries() const { return entries_; }

  int run(int argc, char** argv, Console& console, bool& can_finalize) {
    // All ranks have the same command line, so only rank 0 prints what is wrong with it.
    std::ostream no_output(nullptr);
    Console silent{no_output, no_output};
    int rank = 0;
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    Console& usage_console = rank == 0 ? console : silent;
    try {
      app_.parse(argc, argv);
      read();
    } catch (const CLI::ParseError& e) {
      return app_.exit(e, usage_console.out, usage_console.err) ? bad_input : as_expected;
    } catch (const Misuse& misuse) {
      complain(misuse.sentence, usage_console);
      return bad_input;
    }
    if (parsed().help.name == "fuzz") return fuzz_on_ranks(fuzz_, console, can_finalize);
    const TimeLimit limit(rank == 0 || is_real_run() ? time_ : std::nullopt);
    if (is_real_run()) return run_on_ranks(run_, console, can_finalize);
    return spread_over_ranks(ranks_, [&] { return simulate(console); }, console, can_finalize);
  }

 private:
  Options& add(const std::string& name, const std::string& summary) {
    CLI::App* const command = app_.add_subcommand(name, summary);
    entries_.push_back({nullptr, {.name = name, .summary = summary}, command, std::make_unique<Options>(*command)});
    return *entries_.back().options;
  }
  const CommandLine::Entry& parsed() const {
    return *std::ranges::find_if(entries_, [](const CommandLine::Entry& entry) { return entry.app->parsed(); });
  }
  bool has(const std::string& option) const { return parsed().app->count(option) > 0; }
  bool is_real_run() const { return parsed().help.name == "run" && !has("--seeds"); }

  void declare_run(Options& options) {
    options.argument(Argument::file("FILE"), seeds_.paths,
                     "The scenario file. With --seeds, also several files and directories");
    options.option(
        "--record", Argument::output("DIR", Writes::Recordings), run_.record,
        "Save the recordings in this directory, for `faultline replay`. It must not contain other recordings");
    options.flag("--unrecorded", run_.unrecorded,
                 "Neither record nor check the run, to measure the cost of recording. With --record, each rank's "
                 "counters are still saved");
    options.flag("--real-faults", run_.real_faults,
                 "Skip the faults that `faultline-mpi plan FILE` lists, because tools/cluster injects them");
    options.flag("--real-time", run_.real_time,
                 "Handle each event as soon as it is due and has arrived. This is the default, except that a scenario "
                 "that expects a violation keeps the simulated order of events");
    options.option("--speed", Argument::text("FACTOR"), speed_,
                   "Simulated seconds per real second, from 0.001x to 1000x. Default: 1x");
    options.option("--seed", Argument::text("N"), seed_, "Use this seed instead of the one in the file");
    options.option("--set", Argument::text("PATH=VALUE"), run_.sets,
                   "Override a scenario value, as in `faultline run`");
    options.option("--trace", Argument::output("OUT", Writes::Trace), run_.report.trace, "Write a trace to this file");
    add_time_limit_option(options, time_);
    options.flag("--json", run_.report.json, "Print one JSON document instead of text");
    options.flag("--quiet", run_.report.quiet, "Print only the verdict");
    options.option("--seeds", Argument::text("A..B"), seeds_.seeds,
                   "Instead of a real run, simulate one run for each seed from A to B, as `faultline run --seeds` "
                   "does, on any number of ranks");
    options.option(
        "--jobs", Argument::number(1, 1024), ranks_.jobs,
        "With --seeds: number of worker processes in each rank, which does not affect the results. Default: 1");
    options.option("--junit", Argument::output("OUT", Writes::Junit), seeds_.junit,
                   "With --seeds: write a JUnit report for CI to this file");
  }

  /// Checks and stores the values. Throws Misuse.
  void read() {
    const CommandLine::Entry& command = parsed();
    command.options->read();
    if (command.help.name == "fuzz") {
      check_usage(fuzz_);
      fuzz_.files = command.options->files();
    } else if (is_real_run()) {
      read_real_run();
    } else {
      refuse_empty_values(*command.app);
      if (command.help.name == "run") read_seeds();
    }
  }

  void read_real_run() {
    for (const std::string option : {"--jobs", "--junit"}) require(!has(option), option + " needs --seeds");
    require(seeds_.paths.size() == 1, "a real run takes one scenario FILE; several files need --seeds");
    run_.file = seeds_.paths.front();
    run_.files = parsed().options->files();
    if (has("--seed")) parsed().app->get_option("--seed")->results(run_.seed);
    const auto factor = speed_from(speed_);
    require(factor.has_value(), "--speed takes a factor from 0.001x to 1000x, found \"" + speed_ + "\"");
    run_.speed = *factor;
  }

  void read_seeds() {
    for (const std::string option :
         {"--seed", "--record", "--unrecorded", "--real-faults", "--real-time", "--speed", "--trace"})
      require(!has(option), option + " is for a real run, and --seeds simulates its runs");
    seeds_.sets = run_.sets;
    seeds_.json = run_.report.json;
    seeds_.quiet = run_.report.quiet;
  }

  /// Runs `sweep` or `run --seeds` in rank 0.
  int simulate(Console& console) {
    try {
      const OutputGuard guard(parsed().options->files());
      return parsed().help.name == "sweep" ? sweep_->run(console) : run_with_seeds(seeds_, ranks_, console);
    } catch (const Misuse& misuse) {
      complain(misuse.sentence, console);
      console.err << '`' << console.program << ' ' << parsed().help.name << " --help` shows the usage.\n";
      return bad_input;
    } catch (const std::exception& e) {
      return report_exception(e, console);
    }
  }

  CLI::App app_;
  std::vector<CommandLine::Entry> entries_;
  RunArguments run_;
  std::string speed_ = "1x", seed_;
  std::optional<Duration> time_;  // of `run`
  SeedsArguments seeds_;
  FuzzArguments fuzz_;
  Ranks ranks_;
  const std::unique_ptr<Command> sweep_ = sweep_command_on(ranks_);
};

/// Reports an exception. The rank then exits without MPI_Finalize, so that it does not wait for the other ranks.
int run_and_report_exceptions(int argc, char** argv, Console& console, bool& can_finalize) {
  try {
    return RankCommandLine(std::filesystem::path(argv[0]).filename().string()).run(argc, argv, console, can_finalize);
  } catch (const std::exception& e) {
    can_finalize = false;
    return report_exception(e, console);
  }
}

// ---- the process of the rank --------------------------------------------------------------------

pid_t child = 0;
void forward_signal(int signal) { kill(child, signal); }

/// Forks, and returns only in the child, which is the rank. The parent waits for it. If the rank is killed, the process
/// that mpirun has started still exits normally, so mpirun does not end the other ranks, and returns their exit code.
/// An exit code counts only if the rank has set `has_result`, because a handler may call exit(0).
void continue_in_child(const std::atomic<bool>& has_result) {
  std::signal(SIGINT, forward_signal);
  std::signal(SIGTERM, forward_signal);
  child = fork();
  if (child < 0) return;  // without a child, the rank runs in this process
  if (child == 0) {
    std::signal(SIGINT, SIG_DFL);
    std::signal(SIGTERM, SIG_DFL);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    return;
  }
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) {}
  if (WIFEXITED(status) && (has_result || WEXITSTATUS(status) == own_failure)) _exit(WEXITSTATUS(status));
  if (WIFEXITED(status)) {
    complain("a rank ended before its command finished, in a handler, a checker or MPI: " + describe_end(status),
             standard_console());
    _exit(own_failure);
  }
  const int signal = WTERMSIG(status);
  const bool is_killed_by_user = signal == SIGKILL || signal == SIGTERM || signal == SIGINT;
  if (!is_killed_by_user) complain("a rank has " + describe_end(status), standard_console());
  _exit(is_killed_by_user ? as_expected : own_failure);
}

/// Lets the other ranks read the last messages first, such as the exit code. An exit resets the TCP connections, and
/// Open MPI discards a connection's unread data when a write to it fails.
[[noreturn]] void exit_without_finalize(int exit_code) {
  std::this_thread::sleep_for(std::chrono::seconds(1));
  _exit(exit_code);
}

/// The program that simulates the same protocols: `faultline` for `faultline-mpi`.
std::string simulator_of(std::string program) {
  if (program.ends_with("-mpi")) program.resize(program.size() - 4);
  return program;
}

int run_program(int argc, char** argv, const std::string& called) {
  const std::string_view first = argc > 1 ? argv[1] : "";
  const bool is_plan = first == "plan", is_completion = first == "--complete";  // these need no MPI
  const SharedWithForks<std::atomic<bool>> has_result;
  if (!is_plan && !is_completion) continue_in_child(*has_result);
  know_protocols();
  know_checkers();
  know_nodes();
  Console console = standard_console();
  console.program = quoted(simulator_of(called.empty() ? argv[0] : called));
  if (is_completion) {
    print_completions(RankCommandLine("").entries(), {argv + 2, argv + argc}, console.out);
    console.out.flush();
    return as_expected;
  }
  if (is_plan && argc < 3) {
    complain("plan needs a FILE, the scenario", console);
    return bad_input;
  }
  if (is_plan) return print_host_faults(argv[2], console);

  mpi::start_watchdog("MPI_Init", own_failure);
  mpi::survive_broken_connections();
  MPI_Init(&argc, &argv);
  mpi::start_watchdog("its run", own_failure);
  console.colours = false;  // mpirun reads the output, and no terminal
  bool can_finalize = true;
  const int exit_code = run_and_report_exceptions(argc, argv, console, can_finalize);
  console.out.flush();
  *has_result = true;
  if (!can_finalize) exit_without_finalize(exit_code);
  mpi::start_watchdog("MPI_Finalize", exit_code);
  MPI_Finalize();
  return exit_code;
}

}  // namespace
}  // namespace faultline::cli

int faultline::tools::main(int argc, char** argv, const std::string& called) {
  return cli::run_program(argc, argv, called);
}
