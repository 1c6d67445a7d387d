#include "run/sweep/sweep_columns.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <sstream>

#include "run/console/usage.hpp"
#include "run/sweep/values.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/core/units.hpp"

namespace faultline {
namespace {

std::optional<double> number_in(const std::string& text) {
  if (text.empty()) return std::numeric_limits<double>::quiet_NaN();
  char* end = nullptr;
  const double number = std::strtod(text.c_str(), &end);
  if (end != text.c_str() + text.size()) return {};
  return number;
}

std::string cell_of_number(double number) { return std::isfinite(number) ? format_number(number) : ""; }

}  // namespace

SweepColumns::SweepColumns(const Sweep& sweep) : sweep_(sweep) {
  const std::vector<RunValue> values = values_of({}, sweep.messages);
  const std::size_t common = values.size() - sweep.messages.size();
  for (const RunValue& value : values) value_names_.push_back(value.name);
  const auto add = [&](Has has, const std::string& name, std::size_t place = 0) {
    columns_.push_back({has, csv_text(name), place});
  };
  for (std::size_t i = 0; i < sweep.variations.size(); ++i) add(Has::Setting, sweep.variations[i].path, i);
  add(Has::Seed, "seed");
  add(Has::Verdict, "verdict");
  add(Has::Expected, "expected");
  add(Has::Digest, "digest");
  for (std::size_t i = 0; i < common; ++i) {
    add(Has::Value, column_name(values[i]), i);
    if (values[i].name != "skipped_faults") continue;
    for (std::size_t m = common; m < values.size(); ++m) add(Has::Value, column_name(values[m]), m);
    add(Has::Scenario, "scenario");
  }
  add(Has::AtLeast, "at_least");
  add(Has::Program, "program");
  add(Has::Checksum, "checksum");
}

std::size_t SweepColumns::place_of(Has has) const {
  return static_cast<std::size_t>(std::ranges::find(columns_, has, &Column::has) - columns_.begin());
}

SweepColumns::Cells SweepColumns::header() const {
  Cells cells;
  cells.reserve(size());
  for (const Column& column : columns_) cells.push_back(column.name);
  return cells;
}

std::string SweepColumns::cell_of(const Column& column, const SweepRow& row) const {
  const Combination& combination = sweep_.combinations[row.combination];
  switch (column.has) {
    case Has::Setting:
      return csv_text(combination.values[column.place]);
    case Has::Seed:
      return std::to_string(row.seed);
    case Has::Verdict:
      return row.verdict;
    case Has::Expected:
      return row.expected ? "yes" : "no";
    case Has::Digest:
      return row.digest;
    case Has::Value:
      return cell_of_number(row.values.at(column.place));
    case Has::Scenario:
      return combination.id;
    case Has::Program:
      return combination.program;
    case Has::Checksum:
      return "";
    case Has::AtLeast:
      break;
  }
  std::string names;
  for (const std::size_t place : row.lower_bounds) names += (names.empty() ? "" : " ") + value_names_[place];
  return names;
}

SweepColumns::Cells SweepColumns::cells_of(const SweepRow& row) const {
  Cells cells;
  cells.reserve(size());
  for (const Column& column : columns_) cells.push_back(cell_of(column, row));
  cells.back() = checksum_of(cells);
  return cells;
}

std::string SweepColumns::checksum_of(const Cells& cells) const {
  std::string all;
  // The cells of an earlier release may lack the last values.
  const std::size_t at_least = place_of(Has::AtLeast) - (size() - cells.size());
  for (std::size_t i = 0; i + 1 < cells.size(); ++i) {
    const auto number = i < at_least && columns_[i].has == Has::Value ? number_in(cells[i]) : std::nullopt;
    all.append(number ? cell_of_number(*number) : cells[i]).push_back('\n');
  }
  return sweep_hash(all);
}

/// Puts the text of a cell in the row. Returns false if the column cannot have this text.
bool SweepColumns::read_cell(const Column& column, const std::string& text, SweepRow& row) const {
  if (column.has == Has::Verdict) row.verdict = text;
  if (column.has == Has::Expected) row.expected = text == "yes";
  if (column.has == Has::Digest) row.digest = text;
  if (column.has == Has::Seed) {
    const auto seed = number_from(text);
    if (!seed) return false;
    row.seed = *seed;
  }
  if (column.has == Has::Value) {
    const auto value = number_in(text);
    if (!value) return false;
    row.values[column.place] = *value;
  }
  if (column.has == Has::AtLeast && !text.empty()) {
    std::istringstream names(text);
    for (std::string name; names >> name;) {
      const auto value = std::ranges::find(value_names_, name);
      if (value == value_names_.end()) return false;
      row.lower_bounds.push_back(static_cast<std::size_t>(value - value_names_.begin()));
    }
  }
  const bool is_hash = column.has == Has::Digest || column.has == Has::Scenario || column.has == Has::Program ||
                       column.has == Has::Checksum;
  const bool may_be_empty = column.has != Has::Scenario;  // after a crash, and in a file of an earlier release
  return !is_hash || (text.empty() && may_be_empty) ||
         (text.size() == sweep_hash_digits && text.find_first_not_of("0123456789abcdef") == std::string::npos);
}

std::variant<SweepRow, std::size_t> SweepColumns::row_of(const Cells& cells) const {
  SweepRow row;
  row.values.resize(value_names_.size());
  for (std::size_t i = 0; i < size(); ++i)
    if (!read_cell(columns_[i], cells[i], row)) return i;
  return row;
}

std::string csv_line_of(const SweepColumns::Cells& cells) {
  std::string line;
  for (const std::string& text : cells) line += (&text == &cells.front() ? "" : ",") + csv_cell(text);
  return line + '\n';
}

}  // namespace faultline
