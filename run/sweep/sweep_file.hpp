// sweep_file.hpp: the results of a sweep as CSV, one line for each run. sweep_columns.hpp describes the columns.
//
// Lines are only ever appended, so that an interrupted sweep can go on. A line is a result only if it names this
// program and has the right checksum. A file of the release a9898f9 lacks these two columns. So its lines are kept, but
// not read as results.
#pragma once
#include <expected>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "run/sweep/sweep.hpp"
#include "run/sweep/text_end.hpp"

namespace faultline {

inline constexpr std::size_t longest_sweep_line = 1 << 20;

/// The cells of a line of CSV (RFC 4180) without its line break.
std::vector<std::string> csv_cells(std::string_view line);

struct SweepFile {
  std::uint64_t others = 0;      ///< lines with other values or seeds, which the sweep leaves alone
  std::size_t whole_bytes = 0;   ///< where the last whole line ends; what follows was cut off while it was written
  std::size_t columns = 0;       ///< 0 if the file has no whole header
  bool has_old_columns = false;  ///< no line of the file is a result
  RunSet unproven{};             ///< runs of the sweep with a line that is of another program, or names none
  TextEnd end{};
  std::string other_program{};  ///< of the last such line; empty in a file with old columns
  /// Lines of the same settings with another text of the scenario, in a file with old columns. They are left alone.
  std::uint64_t of_other_text = 0;
  /// The text after `whole_bytes`, if it has no digest of a run. Then a user may have written it, so it must be kept.
  std::string doubtful_end{};
};
/// Reads what an earlier call has written. Returns a sentence if the text has other columns, lines of the same
/// settings with another scenario, or a line that was changed. A file with old columns gives only `unproven`.
/// It gives each result to `take`. The stream must be able to seek.
/// The lines of the program `trusted` are results too.
std::expected<SweepFile, std::string> read_sweep_file(const Sweep&, std::istream& bytes,
                                                      const std::function<void(SweepRow)>& take,
                                                      const std::optional<std::string>& trusted = {});

}  // namespace faultline
