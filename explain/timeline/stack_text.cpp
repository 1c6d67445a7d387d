#include "explain/timeline/stack_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

bool is_of_runtime(const StackFrame& frame) {
  const auto begins = [](const std::string& text, std::initializer_list<std::string_view> prefixes) {
    return std::ranges::any_of(prefixes, [&](std::string_view prefix) { return text.starts_with(prefix); });
  };
  return frame.binary.empty() || begins(frame.binary, {"libc.so", "libstdc++", "libgcc", "libpthread", "ld-"}) ||
         begins(frame.file, {"/usr/include/", "/rustc/", "library/"}) ||
         begins(frame.function, {"runtime.", "runtime/", "syscall.", "internal/", "os.", "golang.org/x/sys/",
                                 "std::", "<std::", "core::", "<core::", "alloc::", "_start"});
}

/// "host/owner/badger/v4.(*DB).sync" becomes "badger.(*DB).sync".
std::string without_go_module(std::string function) {
  const std::size_t slash = function.rfind('/', function.find_first_of("(["));
  if (slash == function.npos) return function;
  const std::size_t end = function.find_first_not_of("0123456789", slash + 2);
  const bool is_version = function[slash + 1] == 'v' && end > slash + 2 && end != function.npos && function[end] == '.';
  if (is_version) function.erase(slash, end - slash);
  return function.substr(function.rfind('/', slash) + 1);
}

}  // namespace

std::string frame_text(const StackFrame& frame) {
  const std::string place = !frame.file.empty()    ? fmt::format("{}:{}", frame.file, frame.line)
                            : frame.binary.empty() ? fmt::format("{:#x}", frame.offset)
                                                   : fmt::format("{}+{:#x}", frame.binary, frame.offset);
  return printable(frame.function.empty() ? place : fmt::format("{} ({})", frame.function, place));
}

std::vector<std::string> brief_stack(const std::vector<StackFrame>& stack) {
  constexpr std::size_t most = 6;
  // A stripped library has names only for its exported functions, so of the others just the innermost one is shown.
  std::vector<std::string> lines;
  const bool has_own = !std::ranges::all_of(stack, is_of_runtime);
  bool has_line = false;
  for (StackFrame frame : stack) {
    if (has_own && is_of_runtime(frame)) continue;
    if (lines.size() >= most && (has_line || frame.file.empty())) continue;  // a library may hide the caller's line
    has_line = has_line || !frame.file.empty();
    if (!lines.empty() && frame.function.empty() && frame.file.empty()) continue;
    frame.file.erase(0, frame.file.rfind('/') + 1);
    if (frame.file.ends_with(".go")) frame.function = without_go_module(frame.function);
    lines.push_back((lines.empty() ? "in " : "from ") + frame_text(frame));
  }
  return lines;
}

}  // namespace faultline::explain
