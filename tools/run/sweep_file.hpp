// sweep_file.hpp: the results of a sweep as CSV, one line for each run.
//
// The *first columns* are the varied settings, then seed, verdict, expected ("yes" or "no"), digest, the values of
// values_of() up to skipped_faults, the counted messages, and scenario (Combination::id). The other values follow, and
// at_least, which names the values that are only lower bounds. Lines are only ever appended, so that an interrupted
// sweep can go on.
//
// A file of the release a9898f9 has only the first columns. Its percentiles leave out what never arrived, and other
// values differ too. So its lines are kept, but not read as results.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tools/run/sweep.hpp"

namespace faultline::tools {

/// Both end with a line break.
std::string csv_header(const Sweep&);
std::string csv_line(const Sweep&, const SweepRow&);
/// The line for a file with the first columns.
std::string csv_line_of_first_columns(const Sweep&, const SweepRow&);

/// The cells of a line of CSV (RFC 4180) without its line break.
std::vector<std::string> csv_cells(std::string_view line);
/// The row that is in the cells of a line, without its combination. Returns nothing if the cells are no row.
std::optional<SweepRow> row_in(const Sweep&, const std::vector<std::string>& cells);

struct SweepFile {
  std::vector<SweepRow> rows;      ///< those that belong to the sweep
  std::uint64_t others = 0;        ///< lines with other values or seeds, which the sweep leaves alone
  std::size_t whole_bytes = 0;     ///< where the last whole line ends; what follows was cut off while it was written
  bool has_first_columns = false;  ///< then `rows` only say which runs the file has
};
/// Reads what an earlier call has written. Returns a sentence if the text has other columns, or lines of the same
/// settings with another scenario or another version of Faultline.
std::variant<SweepFile, std::string> read_sweep_file(const Sweep&, std::string_view text);

}  // namespace faultline::tools
