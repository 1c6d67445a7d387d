#include "machines/runtime/unhandled_error.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <cctype>
#include <csignal>
#include <utility>

namespace faultline {
namespace {

struct RuntimeMessage {
  std::string_view start, later;  ///< of one line
  std::int32_t exit_code;
};

constexpr std::int32_t any_code = UnhandledErrorWatch::any_exit_code;
constexpr std::int32_t by_abort = -2;
constexpr RuntimeMessage runtime_messages[] = {
    {"Unhandled exception. ", "", by_abort},      // .NET
    {"terminate called after ", "", by_abort},    // C++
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

/// What runtimes print about a programming error, anywhere in a line.
constexpr std::string_view programming_errors[] = {
    // Python, Ruby, JavaScript, PHP and Java
    "NameError", "UnboundLocalError", "AttributeError", "TypeError", "KeyError", "IndexError", "ZeroDivisionError",
    "AssertionError", "RecursionError", "NotImplementedError", "I/O operation on closed file", "NoMethodError",
    "ArgumentError", "FrozenError", "ReferenceError", "RangeError", "Uncaught Error: Call to ", "DivisionByZeroError",
    "ImportError", "ModuleNotFoundError", "SyntaxError: invalid syntax", "IndentationError", "values to unpack",
    "release unlocked lock", "invalid literal for ", "could not convert string", "OverflowError", "StopIteration",
    "during iteration", "ERR_HTTP_HEADERS_SENT", "Cannot find module",
    // Java and .NET
    "NullPointerException", "NullReferenceException", "OutOfBoundsException", "OutOfRangeException", "CastException",
    "ArithmeticException", "DivideByZeroException", "ConcurrentModificationException", "NoSuchElementException",
    "KeyNotFoundException", "StackOverflow", "IllegalMonitorStateException", "UnsupportedOperationException",
    "NoClassDefFoundError", "NoSuchMethodError", "NumberFormatException",
    // Go
    "panic: runtime error: ", "assignment to entry in nil map", "panic: interface conversion: ", "[signal SIG",
    "of closed channel", "on closed channel", "negative WaitGroup counter",
    // Rust
    "index out of bounds", "out of range for slice", "on a `None` value", " with overflow", "attempt to divide by zero",
    "already borrowed", "already mutably borrowed", "entered unreachable code", "not yet implemented",
    // C and C++
    "free(): ", "malloc(): ", "realloc(): ", "double free or corruption", "corrupted size",
    "corrupted double-linked list", "*** stack smashing", "*** buffer overflow", "'std::out_of_range'",
    "'std::logic_error'", "'std::length_error'", "'std::bad_optional_access'", "'std::bad_variant_access'",
    "'std::bad_function_call'", "pure virtual method called", "terminate called without an active exception",
    // Erlang, Lua and shells
    "function_clause", "badarith", "{undef,", "attempt to index ", "attempt to call ", "unbound variable",
    "parameter not set", ": command not found"};
/// fetch() of JavaScript reports a network error as a TypeError.
constexpr std::string_view errors_of_fetch[] = {"fetch failed", "TypeError: terminated", "error sending request"};
/// Perl prints nothing else about an unhandled error, and its exit code is that of errno.
constexpr std::string_view programming_errors_of_perl[] = {
    "Undefined subroutine ", "Can't call method ",     "Can't locate object method ", "Can't use ",
    "Not a HASH reference",  "Not an ARRAY reference", "Not a CODE reference",        "Illegal division by zero"};

bool is_bug_of_perl(std::string_view line) {
  return line.contains(" line ") &&
         std::ranges::any_of(programming_errors_of_perl, [&](std::string_view text) { return line.starts_with(text); });
}

/// Libraries name their errors after those of the language, as in DuplicateKeyError.
bool contains_error(std::string_view line, std::string_view error) {
  const std::size_t at = line.find(error);
  if (at == line.npos) return false;
  return at == 0 || !error.ends_with("Error") || std::isalpha(static_cast<unsigned char>(line[at - 1])) == 0;
}

bool names_programming_error(std::string_view line) {
  const auto is_in_line = [&](std::string_view error) { return contains_error(line, error); };
  if (is_bug_of_perl(line)) return true;
  return std::ranges::any_of(programming_errors, is_in_line) && std::ranges::none_of(errors_of_fetch, is_in_line);
}

/// Python draws a border around an exception group.
std::string_view without_border(std::string_view line) {
  const std::string_view text = line.substr(std::min(line.find_first_not_of(' '), line.size()));
  return text.size() < line.size() && (text.starts_with("| ") || text.starts_with("+ ")) ? text.substr(2) : line;
}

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
  if (is_bug_of_perl(line)) return UnhandledErrorWatch::any_exit_code;
  return {};
}

}  // namespace

void UnhandledErrorWatch::see(std::string_view line, bool begins_write, Time now) {
  line = without_border(line);
  if (line.ends_with("Traceback (most recent call last):") || line.starts_with("Exception in thread ")) bug_at.reset();
  if (!line.empty() && line.find_first_of(" \t") != 0) {
    ends_with_bug = names_programming_error(line) || (is_in_handler && line.starts_with("ValueError: "));
    is_in_handler =
        line.starts_with("During handling of the above") || (is_in_handler && line.starts_with("Traceback"));
    if (ends_with_bug) bug_at = now;
  }
  // A handler in the outermost frame prints the same frames, but `logging` writes its message together with them.
  const bool follows_header =
      std::exchange(begins_traceback, begins_write && line.ends_with("Traceback (most recent call last):"));
  if (const auto code = follows_header ? exit_code_after_python_frame(line) : exit_code_after(line))
    latest = {.exit_code = *code, .at = now, .is_bug = line.starts_with("fatal error: ")};
  else if (latest && line.find_first_of(" \t") != 0) ++latest->later_lines;
}

bool UnhandledErrorWatch::explains(int status, Time now) const {
  if (!latest) return false;
  const bool is_recent = now - latest->at <= longest_shutdown;
  if (WIFSIGNALED(status)) return WTERMSIG(status) == SIGABRT && latest->exit_code == by_abort && is_recent;
  if (latest->exit_code == any_exit_code) return is_recent;
  // Codes other than 1 are rarely deliberate, and Go dumps a lot.
  const bool has_survived = latest->exit_code == 1 && !is_recent && latest->later_lines > most_later_lines;
  return latest->exit_code == WEXITSTATUS(status) && !has_survived;
}

/// Programs also log the errors that they survive, so a line alone does not count.
bool UnhandledErrorWatch::shows_bug(int status, Time now) const {
  if (explains(status, now) && latest->is_bug) return true;
  if (!bug_at) return false;
  const bool was_unhandled = latest && std::chrono::abs(latest->at - *bug_at) <= longest_shutdown;
  if (explains(status, now)) return was_unhandled;
  if (now - *bug_at > longest_shutdown) return false;
  return WIFSIGNALED(status) || was_unhandled || (status != 0 && ends_with_bug);
}

}  // namespace faultline
