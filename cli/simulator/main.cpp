// tools::main() of programs that simulate, such as `faultline`. cli/mpi/main.cpp has that of programs for ranks.
#include <cstdlib>
#include <filesystem>
#include <iostream>

#include "check/check.hpp"
#include "cli/command_line/command_line.hpp"
#include "faults/process/task_error.hpp"
#include "protocols/catalog.hpp"
#include "run/console/problems.hpp"
#include "run/console/standby.hpp"
#include "run/console/usage.hpp"
#include "run/system/modules.hpp"
#include "run/trace/text.hpp"
#include "sim/core/lack_of_memory.hpp"

namespace faultline::cli {
namespace {

/// Under mpirun, each rank would do the whole command alone. That is only a warning, because a script may intend it.
void warn_if_under_mpirun(const std::filesystem::path& program, std::string_view command, const Console& console) {
  const auto variable = [](const char* name) {
    const char* const value = std::getenv(name);
    return std::string(value != nullptr ? value : "");
  };
  const std::string ranks = variable("OMPI_COMM_WORLD_SIZE");
  if (variable("OMPI_COMM_WORLD_RANK") != "0" || ranks == "1") return;
  if (command != "run" && command != "fuzz" && command != "sweep") return;
  complain("warning: each of the " + ranks +
               " ranks simulates on its own, because this program does not use MPI. Start " +
               program.filename().string() + "-mpi to " +
               (command == "run" ? "run one process on each rank" : "share the work"),
           console);
}

/// Runs the command line. Reports exceptions and turns them into an exit code.
int run_and_report(int argc, char** argv, Console& console) {
  const WatchedCommand watched;
  try {
    return CommandLine(argc > 1 ? argv[1] : "").run(argc, argv, console);
  } catch (const std::exception& e) {
    if (const auto lack = lack_of_memory_in(e)) {
      complain(*lack, console);
      return open_question;
    }
    if (const TaskError error = TaskError::of(e); error.kind != TaskError::Kind::Internal) {
      complain(e.what(), console);
      return error.is_bad_input() ? bad_input : own_failure;
    }
    complain(std::string("a bug in Faultline itself: ") + e.what() +
                 ". Please report it with this command line, the scenario and `faultline --version`.",
             console);
  }
  return own_failure;
}

int run_program(int argc, char** argv, const std::string& called) {
  if (modules().on_demand && argc > 0) modules().on_demand->for_command({argv + 1, argv + argc});
  know_protocols();
  know_checkers();
  for (const auto know : modules().catalogs) know();
  Console console = standard_console();
  if (!called.empty()) console.program = called;
  else if (argc > 0) console.program = quoted(argv[0]);
  if (argc > 1) warn_if_under_mpirun(argv[0], argv[1], console);
  const int code = run_and_report(argc, argv, console);
  console.out.flush();
  if (console.out) return code;
  complain("cannot write to stdout", console);
  return bad_input;
}

}  // namespace
}  // namespace faultline::cli

int faultline::tools::main(int argc, char** argv, const std::string& called) {
  return cli::run_program(argc, argv, called);
}
