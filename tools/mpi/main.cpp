// tools::main() of programs for ranks, such as `faultline-mpi`: runs a scenario or a campaign on the ranks of an MPI
// job.
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <mpi.h>
#include <CLI/CLI.hpp>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>

#include "check/check.hpp"
#include "check/checker_error.hpp"
#include "check/unknown_property.hpp"
#include "faults/process_end.hpp"
#include "mpi_backend/transport.hpp"
#include "mpi_backend/watchdog.hpp"
#include "nodes/catalog.hpp"
#include "protocols/catalog.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "tools/cli.hpp"
#include "tools/command_line/options.hpp"
#include "tools/command_line/problems.hpp"
#include "tools/mpi/fuzz.hpp"
#include "tools/mpi/run.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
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

void declare_run(CLI::App& run, Options& outputs, RunArguments& arguments, std::string& speed) {
  run.add_option("FILE", arguments.file, "The scenario, a JSON file")->required();
  outputs.option("--record", Argument::output("FOLDER", Writes::Recordings), arguments.record,
                 "Keep the recordings in this folder, for `faultline replay`. It must not have those of another run");
  run.add_flag("--unrecorded", arguments.unrecorded,
               "Neither record nor judge the run, to measure what recordings cost. With --record, the folder still "
               "gets the counters of each rank");
  run.add_flag("--real-faults", arguments.real_faults,
               "Leave out the faults that `faultline-mpi plan FILE` lists, because tools/cluster injects them");
  run.add_option("--speed", speed, "Simulated seconds in a real second, from 0.001x to 1000x; default: 1x")
      ->type_name("FACTOR");
  run.add_option("--seed", arguments.seed, "Use this seed instead of the one in the file")->type_name("N");
  run.add_option("--set", arguments.sets, "Change a value of the scenario for this run, as in `faultline run`")
      ->type_name("PATH=VALUE")
      ->expected(1)
      ->take_all();
  outputs.option("--trace", Argument::output("OUT"), arguments.report.trace, "Write every event to this file");
  run.add_flag("--json", arguments.report.json, "Print one JSON document instead of text");
  run.add_flag("--quiet", arguments.report.quiet, "Print only the verdict, one line");
}

int run_command_line(int argc, char** argv, Console& console, bool& can_finalize) {
  const std::string name = std::filesystem::path(argv[0]).filename().string();
  CLI::App app("Runs a scenario on real machines, or a campaign on many cores: mpirun -n N " + name + " run FILE",
               name);
  app.set_version_flag("-V,--version", std::string("faultline-mpi ") + version(), "Prints the version and exits");
  app.require_subcommand(1);
  app.footer(name + " plan FILE lists the faults that tools/cluster can inject into real hosts.\n\n" +
             "If ranks may die, give mpirun the settings for Open MPI 4 and 5:\n" +
             "  --mca orte_allowed_exit_without_sync 1 --mca prte_allowed_exit_without_sync 1");

  CLI::App& run = *app.add_subcommand("run", "Runs one process of a scenario in each rank, and judges the run");
  RunArguments run_arguments;
  std::string speed = "1x";
  Options run_outputs(run);
  declare_run(run, run_outputs, run_arguments, speed);

  CLI::App& fuzz =
      *app.add_subcommand("fuzz", "Looks for runs that violate a property, as `faultline fuzz`, on all ranks");
  fuzz.footer("");  // instead of the footer of `app`
  FuzzArguments fuzz_arguments;
  Options fuzz_options(fuzz);
  declare_fuzz(fuzz_options, fuzz_arguments, "one for each rank");

  // All ranks have the same command line, so only rank 0 prints what is wrong with it.
  std::ostream no_output(nullptr);
  Console silent{no_output, no_output};
  int rank = 0;
  MPI_Comm_rank(MPI_COMM_WORLD, &rank);
  Console& usage_console = rank == 0 ? console : silent;
  try {
    app.parse(argc, argv);
    if (fuzz.parsed()) {
      fuzz_options.read();
      check_usage(fuzz_arguments);
      fuzz_arguments.files = fuzz_options.files();
    }
    run_outputs.read();
    run_arguments.files = run_outputs.files();
    run_arguments.files.push_back({"FILE", run_arguments.file});
    const auto factor = speed_from(speed);
    require(factor.has_value(), "--speed takes a factor from 0.001x to 1000x, found \"" + speed + "\"");
    run_arguments.speed = *factor;
  } catch (const CLI::ParseError& e) {
    return app.exit(e, usage_console.out, usage_console.err) ? bad_input : as_expected;
  } catch (const Misuse& misuse) {
    complain(misuse.sentence, usage_console);
    return bad_input;
  }
  if (fuzz.parsed()) return fuzz_on_ranks(fuzz_arguments, console, can_finalize);
  return run_on_ranks(run_arguments, console, can_finalize);
}

/// Reports an exception. The rank then exits without MPI_Finalize, so that it does not wait for the other ranks.
int run_and_report_exceptions(int argc, char** argv, Console& console, bool& can_finalize) {
  try {
    return run_command_line(argc, argv, console, can_finalize);
  } catch (const std::exception& e) {
    can_finalize = false;
    if (const auto lack = lack_of_memory_in(e)) {
      complain(*lack, console);
      return open_question;
    }
    if (tells_of_unknown_property(e.what()) || tells_of_checker_error(e.what())) {
      complain(e.what(), console);
      return tells_of_unknown_property(e.what()) ? bad_input : own_failure;
    }
    complain(std::string("a mistake in Faultline itself: ") + e.what() + ". Please report it.", console);
    return own_failure;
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
    complain("a rank has ended before its command was done, in a handler, a checker or MPI: " + describe_end(status),
             standard_console());
    _exit(own_failure);
  }
  const int signal = WTERMSIG(status);
  const bool is_killed_by_user = signal == SIGKILL || signal == SIGTERM || signal == SIGINT;
  if (!is_killed_by_user) complain("a rank has " + describe_end(status), standard_console());
  _exit(is_killed_by_user ? as_expected : own_failure);
}

/// The program that simulates the same protocols: `faultline` for `faultline-mpi`.
std::string simulator_of(std::string program) {
  if (program.ends_with("-mpi")) program.resize(program.size() - 4);
  return program;
}

}  // namespace

int main(int argc, char** argv, const std::string& called) {
  const bool is_plan = argc > 1 && std::string_view(argv[1]) == "plan";  // this command needs no MPI
  const SharedWithForks<std::atomic<bool>> has_result;
  if (!is_plan) continue_in_child(*has_result);
  know_protocols();
  know_checkers();
  know_nodes();
  Console console = standard_console();
  console.program = quoted(simulator_of(called.empty() ? argv[0] : called));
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
  if (!can_finalize) _exit(exit_code);
  mpi::start_watchdog("MPI_Finalize", exit_code);
  MPI_Finalize();
  return exit_code;
}

}  // namespace faultline::tools
