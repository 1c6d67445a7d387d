// pipe.hpp: pipes, and the standard streams of a command.
#pragma once
#include <functional>

#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

struct PipeEnds {
  std::shared_ptr<Description> reading, writing;
};
/// A writer waits while the pipe has `capacity` bytes. Programs tell two pipes apart by their `inode`.
PipeEnds make_pipe(std::size_t capacity = 65536, std::uint64_t inode = 1);

/// Answers F_GETPIPE_SZ, or F_SETPIPE_SZ if a size is `wanted`.
long control_pipe_size(Description&, std::optional<std::size_t> wanted);

/// The next bytes of the reading end of a pipe, which stay in it. Nothing for another description.
std::optional<std::string> peek_at_pipe(const Description&, std::size_t most);

/// A standard output or error, which writes to Kernel::output. It never waits. With `has_lines` it hands over whole
/// lines, and the rest when it is closed. It cuts a line into parts of 64 KiB. See MachineOutput::unfinished.
std::shared_ptr<Description> make_text_output(Kernel&, int command, bool is_error, bool has_lines);

}  // namespace faultline::kernel
