#include "machines/runtime/unhandled_error.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <utility>

namespace faultline {
namespace {

struct RuntimeMessage {
  std::string_view start, later;  ///< of one line
  std::int32_t exit_code;
};

constexpr std::int32_t any_code = UnhandledErrorWatch::any_exit_code;
constexpr RuntimeMessage runtime_messages[] = {
    {"panic: ", "", 2},                           // Go
    {"fatal error: ", "", 2},                     // Go
    {"thread '", " panicked at ", 101},           // Rust
    {"Exception in thread \"main\" ", "", 1},     // Java
    {"Exception in thread ", "", any_code},       // Java and Python
    {"Node.js v", "", 1},                         // after the stack
    {"error: Uncaught ", "", 1},                  // Deno
    {"PHP Fatal error: ", "", 255},               // with log_errors
    {"[", "] PHP Fatal error: ", 255},            // with error_log
    {"Fatal error: ", "", 255},                   // PHP without it
    {"Crash dump is being written to: ", "", 1},  // Erlang
    {"\tfrom ", "<main>'", 1},                    // the outermost frame of Ruby
    {"", "<main>': ", 1},                         // the same, if it is the only one
    {"#<Thread:", " with exception", any_code},   // Ruby
};

/// What the runtime of Go or the allocator of glibc prints about a bug.
constexpr std::string_view runtime_faults[] = {"panic: runtime error: ",
                                               "panic: assignment to entry in nil map",
                                               "panic: interface conversion: ",
                                               "fatal error: ",
                                               "[signal SIG",
                                               "free(): ",
                                               "malloc(): ",
                                               "realloc(): ",
                                               "double free or corruption",
                                               "corrupted size",
                                               "corrupted double-linked list",
                                               "*** stack smashing"};

/// Exit handlers run in this time. A program that goes on for longer has survived the error, unless it stays quiet.
constexpr Duration longest_shutdown = std::chrono::seconds(1);
constexpr std::uint32_t most_later_lines = 16;

/// Python prints the frames below the handler, so an unhandled exception begins with the outermost one.
std::optional<std::int32_t> exit_code_after_python_frame(std::string_view line) {
  if (line.ends_with(", in _bootstrap")) return UnhandledErrorWatch::any_exit_code;  // of multiprocessing
  if (line.ends_with(", in <module>") || line.ends_with(", in _run_module_as_main")) return 1;
  return {};
}

std::optional<std::int32_t> exit_code_after(std::string_view line) {
  for (const RuntimeMessage& message : runtime_messages)
    if (line.starts_with(message.start) && line.find(message.later) != line.npos) return message.exit_code;
  return {};
}

}  // namespace

void UnhandledErrorWatch::see(std::string_view line, bool begins_write, Time now) {
  has_runtime_fault = has_runtime_fault || std::ranges::any_of(runtime_faults, [&](std::string_view start) {
                        return line.starts_with(start);
                      });
  // A handler in the outermost frame prints the same frames, but `logging` writes its message together with them.
  const bool follows_header =
      std::exchange(begins_traceback, begins_write && line.ends_with("Traceback (most recent call last):"));
  if (const auto code = follows_header ? exit_code_after_python_frame(line) : exit_code_after(line))
    latest = {*code, now};
  else if (latest && line.find_first_of(" \t") != 0) ++latest->later_lines;
}

bool UnhandledErrorWatch::explains(int status, Time now) const {
  if (!latest || !WIFEXITED(status)) return false;
  const bool is_recent = now - latest->at <= longest_shutdown;
  if (latest->exit_code == any_exit_code) return is_recent;
  // Codes other than 1 are rarely deliberate, and Go dumps a lot.
  const bool has_survived = latest->exit_code == 1 && !is_recent && latest->later_lines > most_later_lines;
  return latest->exit_code == WEXITSTATUS(status) && !has_survived;
}

}  // namespace faultline
