// program.hpp: what a program with the commands of `faultline` calls, as <faultline/main.hpp> offers it.
//
// Linked with faultline::faultline, it simulates, as `faultline` does. Linked with faultline::mpi instead, it is a rank
// of an MPI job, as `faultline-mpi` is. The function `faultline_program` of the CMake package makes both programs.
#pragma once
#include <string>

namespace faultline::tools {

/// The exit code of the process. Scripts rely on these numbers.
enum ExitCode : int {
  as_expected = 0,    ///< the run went as the scenario expects
  not_expected = 1,   ///< a property is violated, or the run ended otherwise than the scenario expects
  bad_input = 2,      ///< wrong usage, an unreadable or wrong file, an output that cannot be written
  open_question = 3,  ///< inconclusive, where a verdict was expected
  own_failure = 4,    ///< a mistake in Faultline itself
};

/// Runs the command that the arguments name, with all protocols of Faultline and those that were made
/// known before. Writes to the standard streams and returns an ExitCode; never throws. `called` is the beginning of the
/// user's command line, if that is more than the first argument.
int main(int argc, char** argv, const std::string& called = "");

/// Such as "0.6.0".
const char* version();

}  // namespace faultline::tools
