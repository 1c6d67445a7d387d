// loading.hpp: puts a program into a process.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

/// Does the work of execve for a thread that is stopped at a call. Throws Errno, and has then changed nothing.
void load_program(Kernel&, Thread&, const std::string& path, std::vector<std::string> arguments,
                  std::vector<std::string> environment);

/// Makes the first process of a command, without descriptors. Throws std::runtime_error with a sentence for users.
Process& start_process(Kernel&, const Command&);

}  // namespace faultline::kernel
