// sweep_columns.hpp: the columns of the file of a sweep, and a row as its cells.
//
// The *first columns* are the varied settings, then seed, verdict, expected ("yes" or "no"), digest, the values of
// values_of() up to skipped_faults, those of Sweep::messages, and scenario (Combination::id). The other values follow.
// Then come at_least, which names the values that are only lower bounds, program (Combination::program), and checksum,
// a hash of the other cells.
#pragma once
#include <optional>

#include "run/sweep/sweep.hpp"

namespace faultline {

/// Cells are as a spreadsheet shows them: without quotes, and with the ' that keeps a text from being a formula.
class SweepColumns {
 public:
  enum class Has : std::uint8_t {
    Setting,
    Seed,
    Verdict,
    Expected,
    Digest,
    Value,
    Scenario,
    AtLeast,
    Program,
    Checksum
  };
  using Cells = std::vector<std::string>;

  /// The sweep must outlive this.
  explicit SweepColumns(const Sweep&);

  std::size_t size() const { return columns_.size(); }
  /// The place of the first such column.
  std::size_t place_of(Has) const;
  const std::string& name(std::size_t place) const { return columns_[place].name; }
  Cells header() const;

  Cells cells_of(const SweepRow&) const;
  /// The row without its combination, or the place of the first cell that its column cannot have. There must be a cell
  /// for each column.
  std::variant<SweepRow, std::size_t> row_of(const Cells&) const;
  /// What the last cell must be. It does not depend on how a value is written, such as 1 or 1.0.
  std::string checksum_of(const Cells&) const;

 private:
  struct Column {
    Has has;
    std::string name;
    std::size_t place = 0;  // of a setting in Sweep::variations, or of a value in SweepRow::values
  };
  std::string cell_of(const Column&, const SweepRow&) const;
  bool read_cell(const Column&, const std::string& text, SweepRow&) const;

  const Sweep& sweep_;
  std::vector<Column> columns_;
  std::vector<std::string> value_names_;  // by place in SweepRow::values
};

/// The line of CSV with these cells, and its line break.
std::string csv_line_of(const SweepColumns::Cells&);

}  // namespace faultline
