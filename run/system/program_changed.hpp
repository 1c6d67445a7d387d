// program_changed.hpp: the error for a program that was replaced while a command ran it.
#pragma once
#include "faults/process/task_error.hpp"

namespace faultline {

/// The command line reports it with exit code 2.
struct ProgramChanged : RunInputError {
  using RunInputError::RunInputError;
};

}  // namespace faultline
