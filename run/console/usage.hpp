// usage.hpp: what a command is given and returns: its files, the error for wrong usage, and its exit code.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "run/console/program.hpp"

namespace faultline {

using tools::ExitCode, tools::version;
using enum tools::ExitCode;

/// Wrong usage of the command line. `sentence` says what was found and what is allowed.
struct Misuse {
  std::string sentence;
};

/// Throws Misuse unless `condition` is true.
inline void require(bool condition, const std::string& sentence) {
  if (!condition) throw Misuse{sentence};
}

/// What a command writes to the place that an option names. A file replaces only an earlier output of the same kind
/// (run/files/output_guard.hpp).
enum class Writes : std::uint8_t {
  Nothing,
  Trace,
  History,  ///< as text or SVG
  HistorySvg,
  Series,
  Operations,
  Junit,
  Report,
  Plot,
  Markdown,
  Coverage,
  Export,
  Archive,
  Log,
  Scenario,    ///< write it with write_scenario_file()
  Failure,     ///< the same, but it replaces nothing
  ByFormat,    ///< the command calls note_output() with the kind
  Resumed,     ///< the command continues what is there, or rejects it; locked against other commands
  Failures,    ///< a folder, which may not exist yet; write to it with save_failure()
  Recordings,  ///< a folder for the ranks of one run
  Logs,        ///< a folder, which may not exist yet; call note_output() for each of its files
  NewFolder,   ///< a folder that is empty, or does not exist yet
};
inline bool writes_folder(Writes writes) { return writes >= Writes::Failures; }

/// A file or a folder that the command line names.
struct NamedFile {
  std::string option;  ///< such as "--trace"
  std::string path;
  Writes writes = Writes::Nothing;
};

/// The whole number that `text` is, or nothing.
std::optional<std::uint64_t> number_from(std::string_view text);
/// The first and the last seed of a text such as "1..1000". Throws Misuse.
std::pair<std::uint64_t, std::uint64_t> seeds_from(const std::string& text);

/// For `--version`. Stored files get only version(), so that they do not depend on the commit.
/// Such as "0.5.0 (957f9f2f)", or "0.5.0" if the sources were not in a clone (cmake/version.cmake).
std::string version_and_commit();

}  // namespace faultline
