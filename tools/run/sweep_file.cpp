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

/// The values up to skipped_faults are among the first columns.
constexpr std::ptrdiff_t first_values = 27;

/// The values of every run, without those that count the messages of a type.
const std::vector<RunValue>& common_values() {
  static const std::vector<RunValue> values = values_of({});
  return values;
}

std::ptrdiff_t place_of_later_values(const Sweep& sweep) { return std::ssize(sweep.variations) + 4 + first_values; }
/// The column `scenario` is the last of them.
std::size_t count_first_columns(const Sweep& sweep) {
  return static_cast<std::size_t>(place_of_later_values(sweep)) + sweep.messages.size() + 1;
}

/// `cells` end with all values, in the order of values_of(). Moves the later values behind `scenario`.
std::vector<std::string> in_columns(const Sweep& sweep, std::vector<std::string> cells, const std::string& scenario,
                                    const std::string& at_least) {
  cells.push_back(scenario);
  const auto later = cells.begin() + place_of_later_values(sweep);
  std::rotate(later, later + (std::ssize(common_values()) - first_values), cells.end());
  cells.push_back(at_least);
  return cells;
}

std::vector<std::string> header_cells(const Sweep& sweep) {
  std::vector<std::string> cells;
  for (const Variation& v : sweep.variations) cells.push_back(v.path);
  cells.insert(cells.end(), {"seed", "verdict", "expected", "digest"});
  for (const RunValue& v : values_of({}, sweep.messages)) cells.push_back(column_name(v));
  return in_columns(sweep, std::move(cells), "scenario", "at_least");
}

std::vector<std::string> cells_of_row(const Sweep& sweep, const SweepRow& row) {
  const Combination& combination = sweep.combinations[row.combination];
  std::vector<std::string> cells = combination.values;
  cells.insert(cells.end(), {std::to_string(row.seed), row.verdict, row.expected ? "yes" : "no", row.digest});
  for (double value : row.values) cells.push_back(std::isfinite(value) ? format_number(value) : "");
  std::string names;
  for (const std::size_t place : row.lower_bounds) names += (names.empty() ? "" : " ") + common_values()[place].name;
  return in_columns(sweep, std::move(cells), combination.id, names);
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
  const std::size_t settings = sweep.variations.size();
  const std::vector<RunValue>& known = common_values();
  if (cells.size() != settings + 6 + known.size() + sweep.messages.size()) return {};
  const auto seed = number_from(cells[settings]);
  if (!seed) return {};
  SweepRow row;
  row.seed = *seed;
  row.verdict = cells[settings + 1];
  row.expected = cells[settings + 2] == "yes";
  row.digest = cells[settings + 3];
  for (std::size_t i = settings + 4; i + 1 < cells.size(); ++i) {
    if (i + 1 == count_first_columns(sweep)) continue;
    const auto value = number_in(cells[i]);
    if (!value) return {};
    row.values.push_back(*value);
  }
  const auto messages = row.values.begin() + first_values;
  std::rotate(messages, messages + std::ssize(sweep.messages), row.values.end());
  std::istringstream names(cells.back());
  for (std::string name; names >> name;) {
    const auto value = std::ranges::find(known, name, &RunValue::name);
    if (value == known.end()) return {};
    row.lower_bounds.push_back(static_cast<std::size_t>(value - known.begin()));
  }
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
