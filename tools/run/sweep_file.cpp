#include "tools/run/sweep_file.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <sstream>

#include "sim/core/units.hpp"
#include "tools/command_line/options.hpp"
#include "tools/run/values.hpp"

namespace faultline::tools {
namespace {

std::string cell(const std::string& text) {
  if (text.find_first_of(",\"\r\n") == text.npos) return text;
  std::string quoted = "\"";
  for (char c : text) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + '"';
}

std::string line_of(const std::vector<std::string>& cells) {
  std::string line;
  for (const std::string& text : cells) line += (&text == &cells.front() ? "" : ",") + cell(text);
  return line + '\n';
}

std::optional<double> number_in(const std::string& text) {
  if (text.empty()) return std::numeric_limits<double>::quiet_NaN();
  char* end = nullptr;
  const double number = std::strtod(text.c_str(), &end);
  if (end != text.c_str() + text.size()) return {};
  return number;
}

/// The values of every run, without those that count the messages of a type.
const std::vector<RunValue>& common_values() {
  static const std::vector<RunValue> values = values_of({});
  return values;
}

struct SweepColumn {
  enum class Has : std::uint8_t { Setting, Seed, Verdict, Expected, Digest, Value, Scenario, AtLeast };
  Has has;
  std::string name;
  std::size_t place = 0;  ///< of a setting in Sweep::variations, or of a value in SweepRow::values
};

/// All columns, in the order of a file.
std::vector<SweepColumn> columns_of(const Sweep& sweep) {
  using Has = SweepColumn::Has;
  const std::vector<RunValue>& values = common_values();
  std::vector<SweepColumn> columns;
  const auto add = [&](Has has, std::string name, std::size_t place = 0) {
    columns.push_back({has, std::move(name), place});
  };
  for (std::size_t i = 0; i < sweep.variations.size(); ++i) add(Has::Setting, sweep.variations[i].path, i);
  add(Has::Seed, "seed");
  add(Has::Verdict, "verdict");
  add(Has::Expected, "expected");
  add(Has::Digest, "digest");
  for (std::size_t i = 0; i < values.size(); ++i) {
    add(Has::Value, column_name(values[i]), i);
    if (values[i].name != "skipped_faults") continue;
    for (std::size_t m = 0; m < sweep.messages.size(); ++m) add(Has::Value, sweep.messages[m], values.size() + m);
    add(Has::Scenario, "scenario");
  }
  add(Has::AtLeast, "at_least");
  return columns;
}

/// The column `scenario` is the last of them.
std::size_t count_first_columns(const Sweep& sweep) {
  const std::vector<SweepColumn> columns = columns_of(sweep);
  const auto last = std::ranges::find(columns, SweepColumn::Has::Scenario, &SweepColumn::has);
  return static_cast<std::size_t>(last - columns.begin()) + 1;
}

std::string cell_of(const SweepColumn& column, const Combination& combination, const SweepRow& row) {
  using Has = SweepColumn::Has;
  switch (column.has) {
    case Has::Setting:
      return combination.values[column.place];
    case Has::Seed:
      return std::to_string(row.seed);
    case Has::Verdict:
      return row.verdict;
    case Has::Expected:
      return row.expected ? "yes" : "no";
    case Has::Digest:
      return row.digest;
    case Has::Value:
      return std::isfinite(row.values.at(column.place)) ? format_number(row.values[column.place]) : "";
    case Has::Scenario:
      return combination.id;
    case Has::AtLeast:
      break;
  }
  std::string names;
  for (const std::size_t place : row.lower_bounds) names += (names.empty() ? "" : " ") + common_values()[place].name;
  return names;
}

/// Puts the text of a cell in the row. Returns false if the column cannot have this text.
bool read_cell(const SweepColumn& column, const std::string& text, SweepRow& row) {
  using Has = SweepColumn::Has;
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
  if (column.has == Has::AtLeast) {
    const std::vector<RunValue>& known = common_values();
    std::istringstream names(text);
    for (std::string name; names >> name;) {
      const auto value = std::ranges::find(known, name, &RunValue::name);
      if (value == known.end()) return false;
      row.lower_bounds.push_back(static_cast<std::size_t>(value - known.begin()));
    }
  }
  return true;
}

std::vector<std::string> header_cells(const Sweep& sweep) {
  std::vector<std::string> cells;
  for (const SweepColumn& column : columns_of(sweep)) cells.push_back(column.name);
  return cells;
}

std::vector<std::string> cells_of_row(const Sweep& sweep, const SweepRow& row) {
  const Combination& combination = sweep.combinations[row.combination];
  std::vector<std::string> cells;
  for (const SweepColumn& column : columns_of(sweep)) cells.push_back(cell_of(column, combination, row));
  return cells;
}

std::vector<std::string> to_first_columns(const Sweep& sweep, std::vector<std::string> cells) {
  cells.resize(count_first_columns(sweep));
  return cells;
}

}  // namespace

std::string csv_header(const Sweep& sweep) { return line_of(header_cells(sweep)); }
std::string csv_line(const Sweep& sweep, const SweepRow& row) { return line_of(cells_of_row(sweep, row)); }
std::string csv_line_of_first_columns(const Sweep& sweep, const SweepRow& row) {
  return line_of(to_first_columns(sweep, cells_of_row(sweep, row)));
}

std::vector<std::string> csv_cells(std::string_view line) {
  std::vector<std::string> cells(1);
  bool quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    if (quoted && c == '"' && i + 1 < line.size() && line[i + 1] == '"') cells.back() += line[++i];
    else if (c == '"') quoted = !quoted;
    else if (c == ',' && !quoted) cells.emplace_back();
    else cells.back() += c;
  }
  return cells;
}

std::optional<SweepRow> row_in(const Sweep& sweep, const std::vector<std::string>& cells) {
  const std::vector<SweepColumn> columns = columns_of(sweep);
  if (cells.size() != columns.size()) return {};
  SweepRow row;
  row.values.resize(common_values().size() + sweep.messages.size());
  for (std::size_t i = 0; i < columns.size(); ++i)
    if (!read_cell(columns[i], cells[i], row)) return {};
  return row;
}

std::variant<SweepFile, std::string> read_sweep_file(const Sweep& sweep, std::string_view text) {
  SweepFile file;
  const std::string first_header = line_of(to_first_columns(sweep, header_cells(sweep)));
  file.has_first_columns = text.starts_with(first_header);
  const std::string header = file.has_first_columns ? first_header : csv_header(sweep);
  if (text.find('\n') == text.npos) {  // nothing, or a header that was cut off
    if (header.starts_with(text)) return file;
    return "it is no result of a sweep";
  }
  if (!text.starts_with(header))
    return "it has other columns than this sweep: \"" + std::string(text.substr(0, text.find('\n'))) + "\"";
  std::map<std::vector<std::string>, std::size_t> by_values;
  for (std::size_t i = 0; i < sweep.combinations.size(); ++i) by_values[sweep.combinations[i].values] = i;
  const auto settings = static_cast<std::ptrdiff_t>(sweep.variations.size());
  std::set<std::pair<std::size_t, std::uint64_t>> seen;
  const std::size_t first_columns = count_first_columns(sweep), all_columns = header_cells(sweep).size();
  std::size_t at = header.size();
  for (std::size_t number = 2; at < text.size(); ++number) {
    const std::size_t end = text.find('\n', at);
    if (end == text.npos) break;
    auto cells = csv_cells(text.substr(at, end - at));
    if (file.has_first_columns && cells.size() == first_columns) cells.resize(all_columns);
    at = end + 1;
    auto row = row_in(sweep, cells);
    if (!row) return "line " + std::to_string(number) + " is no result of a sweep";
    const auto found = by_values.find({cells.begin(), cells.begin() + settings});
    if (found == by_values.end() || row->seed < sweep.first_seed || row->seed > sweep.last_seed) {
      ++file.others;
      continue;
    }
    const Combination& combination = sweep.combinations[found->second];
    const std::string& id = cells[first_columns - 1];
    if (id != combination.id && !(file.has_first_columns && id == combination.first_id))
      return "line " + std::to_string(number) + " is of another scenario or another version of Faultline";
    row->combination = found->second;
    if (seen.emplace(row->combination, row->seed).second) file.rows.push_back(*std::move(row));
  }
  file.whole_bytes = at;
  return file;
}

}  // namespace faultline::tools
