#include "nodes/last_words.hpp"

#include <algorithm>

namespace faultline::nodes {
namespace {

/// Shutting down takes a few lines. A program that logs more than this after an error has probably survived the error.
constexpr std::uint32_t most_lines_after_cause = 16;

constexpr std::size_t most_bytes_of_frames = 1000;

bool line_has_any(std::string_view line, std::initializer_list<std::string_view> texts) {
  return std::ranges::any_of(texts, [&](std::string_view text) { return line.find(text) != line.npos; });
}

/// In plain, logfmt or JSON logs.
bool has_error_level(std::string_view line) {
  return line_has_any(line, {"ERROR", "FATAL", "PANIC", "CRITICAL", "level=error", "level=fatal", R"("level":"error")",
                             R"("level":"fatal")"});
}

/// Of Go, Rust, Redis or a sanitizer.
bool begins_panic(std::string_view line) {
  return line.starts_with("panic") || line.starts_with("fatal error") ||
         line_has_any(line, {"panicked at", " # ==> ", " # Guru Meditation: "}) ||
         (line.starts_with("SUMMARY: ") && line_has_any(line, {"Sanitizer: "}));
}

}  // namespace

bool LastWords::names_exception(std::string_view line) {
  for (const char* start :
       {"Exception in thread ", "Caused by: ", "Unhandled exception. ", "terminate called ", "  what():"})
    if (line.starts_with(start)) return true;
  const std::string_view name = line.substr(0, line.find_first_of(": "));
  return name.ends_with("Error") || name.ends_with("Exception") ||
         line_has_any(line, {": Assertion `", "Assertion failed: "});  // glibc, musl
}

bool LastWords::follows_exception(std::string_view line) {
  const std::size_t indent = line.find_first_not_of(" \t");
  if (indent == 0 || indent == line.npos)
    return line.starts_with("--- End of ") || line.starts_with("Node.js v") || line.starts_with("(Use `node ");
  return line.substr(indent).starts_with("at ") || line.substr(indent).starts_with("... ");
}

void LastWords::add_frame(std::string_view line) {
  const bool is_of_library = line_has_any(
      line, {"/lib/python", "site-packages", "<frozen ", "node_modules", "node:", "at java.", "runtime/", "/pkg/mod/"});
  if (!is_of_library && frames.size() < most_bytes_of_frames) frames += line;
}

void LastWords::see_outside_panic(std::string_view line) {
  const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
  if (line.substr(indent).starts_with("+-")) return;  // Python draws a border around an exception group
  if (line.substr(indent).starts_with("| ")) line.remove_prefix(indent + 2);
  const bool is_python_frame = line.starts_with("  File ") || line.starts_with("    assert ");
  if (is_in_traceback ? is_python_frame : !error.empty() && follows_exception(line)) add_frame(line);
  if (line.empty() || follows_exception(line)) return;
  const bool is_indented = line.starts_with(' ') || line.starts_with('\t');
  const auto track = [&](std::string& kept, std::uint32_t& age, bool is_new) {
    age = is_new ? 0 : age + !is_indented;
    if (is_new) kept = line;
    if (age > most_lines_after_cause) kept.clear();
  };
  if (!is_in_traceback && !line.starts_with("Caused by: ") &&
      (names_exception(line) || line.starts_with("Traceback (")))
    frames.clear();
  track(error, error_age, names_exception(line) || (is_in_traceback && !is_indented));
  track(logged_error, logged_error_age, has_error_level(line));
  if (!is_indented) is_in_traceback = line.starts_with("Traceback (most recent call last)");
  if (error.empty() && !is_in_traceback) frames.clear();
  if (!error.empty()) words = error;
  else words = logged_error.empty() ? line : logged_error;
  if (line == words || later == words) later.clear();
  else if (!is_indented && line != "}" && (has_error_level(line) || !has_error_level(later))) later = line;
}

void LastWords::see(std::string_view line) {
  if (is_panic) {
    if (line.starts_with("goroutine ") && !frames.empty())
      frames.resize(most_bytes_of_frames, ' ');  // Go adds the others
    if (line.starts_with('\t')) add_frame(line);
    std::string& panic = later.empty() ? words : later;
    if (panic.ends_with(':')) panic.append(" ").append(line);    // Rust prints the place, and then the message
    else if (line_has_any(line, {"panicked at"})) later = line;  // it can survive the panic of a thread
    return;
  }
  const bool is_failed_test = line.starts_with("E   ");  // pytest's message, which only details and a summary follow
  if (is_failed_test) line.remove_prefix(std::min(line.find_first_not_of(' ', 1), line.size()));
  is_panic = is_failed_test || begins_panic(line);
  if (is_panic) *this = {.words = std::string(line), .is_panic = true};
  else see_outside_panic(line);
}

std::string LastWords::clause() const {
  if (words.empty()) return "";
  return ", after it wrote \"" + shortened(words) + (later.empty() ? "" : "\" and later \"" + shortened(later)) + '"';
}

}  // namespace faultline::nodes
