#include "run/sweep/sweep_file.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "run/console/console.hpp"
#include "run/sweep/sweep_columns.hpp"
#include "run/trace/text.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/core/text_file.hpp"

namespace faultline {
namespace {

class SweepReader {
 public:
  /// Nothing if all is right. Otherwise a sentence.
  using Refusal = std::optional<std::string>;

  SweepReader(const Sweep& sweep, const std::function<void(SweepRow)>& take, const std::optional<std::string>& trusted)
      : sweep_(sweep),
        take_(take),
        trusted_(trusted) {
    for (std::size_t i = 0; i < sweep.combinations.size(); ++i) {
      const Combination& combination = sweep.combinations[i];
      Cells shown = combination.values;
      for (std::string& value : shown) value = csv_text(value);
      by_settings_.emplace(std::move(shown), i);
      by_settings_.emplace(combination.values, i);  // as a9898f9 has written them
      by_id_.emplace(combination.id, i);
      by_id_.emplace(combination.first_id, i);
    }
  }

  Refusal read(std::istream& bytes) {
    file.end = end_of_text(bytes);
    file.whole_bytes = file.end.whole_bytes;
    TextStream text(bytes, StrayBytes::Keep);
    std::string buffer(longest_sweep_line + 1, '\0');
    for (; text.getline(buffer.data(), std::ssize(buffer)) && !text.problem(); ++number_) {
      const bool has_break = !text.eof();
      std::string_view line(buffer.data(), static_cast<std::size_t>(text.gcount()) - has_break);
      if (!has_break) line = line.substr(0, line.find_last_not_of('\0') + 1);  // a loss of power can leave zeros
      if (line.find_first_not_of(" \t,") == line.npos) continue;
      if (auto refusal = file.columns == 0 ? read_header(line, has_break) : read_line(line, has_break)) return refusal;
    }
    if (const auto problem = text.problem()) return "line " + std::to_string(problem->line) + ": " + problem->message;
    if (!text.eof()) return line_name() + " is longer than 1 MiB, so it is not a sweep result";
    if (file.columns == 0 && has_comment_) return "it has comments and no header, so it is not a sweep result";
    if (file.columns == 0) file.whole_bytes = 0;
    return {};
  }

  SweepFile file;

 private:
  using Cells = SweepColumns::Cells;
  using Has = SweepColumns::Has;

  std::string line_name() const { return "line " + std::to_string(number_); }
  std::string changed(const std::string& how) const {
    return line_name() + " was changed, for example by a spreadsheet: " + how;
  }
  std::string cell_name(const Cells& cells, std::size_t place) const {
    return "the column " + columns_.name(place) + " has \"" + shortened(cells[place], 40) + "\"";
  }

  Refusal read_header(std::string_view line, bool has_break) {
    if (line.starts_with('#')) {
      has_comment_ = true;
      return {};
    }
    Cells names = csv_cells(line);
    while (names.size() > 1 && names.back().empty()) names.pop_back();
    const Cells wanted = columns_.header();
    if (!has_break && csv_line_of(wanted).starts_with(line)) return {};  // it was cut off
    const auto [name, wanted_name] = std::ranges::mismatch(names, wanted);
    const bool is_old = name == names.end() && (names.size() == scenario_ + 1 || names.size() == program_);
    // A release adds its new values before at_least, so the file of an earlier one lacks them.
    const auto at_least = wanted.begin() + static_cast<std::ptrdiff_t>(at_least_);
    const bool lacks_values = wanted_name > wanted.begin() + static_cast<std::ptrdiff_t>(scenario_) &&
                              std::equal(name, names.end(), at_least, wanted.end());
    if (is_old || lacks_values || names == wanted) {
      file.columns = names.size();
      file.has_old_columns = is_old;
      if (!has_break) file.whole_bytes = file.end.size;
      return {};
    }
    for (const char separator : {';', '\t'})
      if (line.starts_with("sep=") || names.front().starts_with(wanted.front() + separator))
        return "a spreadsheet saved it with a separator other than the comma";
    if (std::ranges::count(names, "verdict") == 0) return "it is not a sweep result";
    const auto text = [](auto at, const Cells& all) {
      return at == all.end() ? "none" : '"' + shortened(*at, 40) + '"';
    };
    const bool is_of_show =
        (name != names.end() && *name == "scenario") || (wanted_name != wanted.end() && *wanted_name == "scenario");
    const char* const advice =
        is_of_show ? " (--show adds a column for each message type and each per-operation latency)" : "";
    return "its columns differ from this sweep's: column " + std::to_string(name - names.begin() + 1) + " is " +
           text(name, names) + ", expected " + text(wanted_name, wanted) + advice;
  }

  /// Can these be the first cells of a line whose end was never written?
  bool is_cut_off(const Cells& cells) const {
    const auto begins = [&](const auto& known) {
      return std::equal(cells.begin(), cells.end() - 1, known.first.begin()) &&
             known.first[cells.size() - 1].starts_with(cells.back());
    };
    if (cells.size() <= seed_) return std::ranges::any_of(by_settings_, begins);
    if (cells[seed_].find_first_not_of("0123456789") != std::string::npos) return false;
    if (cells.size() > seed_ + 1 && cells[seed_ + 1].find(' ') != std::string::npos) return false;  // no verdict
    const std::size_t last_hash = file.has_old_columns ? scenario_ : file.columns - 1;
    if (cells.size() < file.columns) return true;
    return cells.size() == last_hash + 1 && cells.back().size() < sweep_hash_digits && has_digest(cells);
  }

  bool has_digest(const Cells& cells) const {
    const std::size_t place = columns_.place_of(Has::Digest);
    return cells.size() > place && cells[place].size() == sweep_hash_digits &&
           cells[place].find_first_not_of("0123456789abcdef") == std::string::npos;
  }

  Refusal read_line(std::string_view line, bool has_break) {
    Cells cells = csv_cells(line);
    if (!has_break && is_cut_off(cells)) {
      if (!has_digest(cells)) file.doubtful_end = line;
      return {};
    }
    if (!has_break) file.whole_bytes = file.end.size;
    while (cells.size() > file.columns && cells.back().empty()) cells.pop_back();
    if (line.starts_with('#') && cells.size() < file.columns) return {};  // a setting may begin with # too
    if (cells.size() != file.columns)
      return line_name() + " is not a sweep result: it has " + counted(cells.size(), "cell") + ", and the header has " +
             std::to_string(file.columns);
    const bool has_checksum = !file.has_old_columns && cells.back() == columns_.checksum_of(cells);
    const std::size_t lacking = columns_.size() - cells.size();
    const std::size_t gap = file.has_old_columns ? cells.size() : at_least_ - lacking;
    cells.insert(cells.begin() + static_cast<std::ptrdiff_t>(gap), lacking, "");
    auto read = columns_.row_of(cells);
    if (const auto* place = std::get_if<std::size_t>(&read)) return changed(cell_name(cells, *place));
    auto& row = std::get<SweepRow>(read);
    const auto settings = by_settings_.find(Cells(cells.begin(), cells.begin() + static_cast<std::ptrdiff_t>(seed_)));
    const auto id = by_id_.find(cells[scenario_]);
    if (row.seed >= sweep_.first_seed && row.seed <= sweep_.last_seed) {
      if (settings != by_settings_.end()) {
        if (has_checksum || file.has_old_columns) return take_row(std::move(row), cells, settings->second);
        return changed("its cells do not match its checksum, as when a number is rounded");
      }
      if (id != by_id_.end() && !has_checksum) return changed(other_setting(cells, id->second));
    }
    ++file.others;
    return {};
  }

  /// For a line that has the scenario of the combination, but not all of its settings.
  std::string other_setting(const Cells& cells, std::size_t combination) const {
    const Cells& values = sweep_.combinations[combination].values;
    std::size_t place = 0;
    while (place + 1 < values.size() && cells[place] == csv_text(values[place])) ++place;
    return cell_name(cells, place) + " in place of \"" + csv_text(values[place]) + "\"";
  }

  Refusal take_row(SweepRow row, const Cells& cells, std::size_t place) {
    const Combination& combination = sweep_.combinations[place];
    const std::string& id = cells[scenario_];
    if (id != combination.id && !(file.has_old_columns && id == combination.first_id)) {
      if (!file.has_old_columns || trusted_) return line_name() + " is from a different scenario or Faultline version";
      ++file.of_other_text;
      return {};
    }
    row.combination = place;
    const std::string& program = cells[program_];
    const bool is_proven = !file.has_old_columns && program == combination.program;
    if (!is_proven) {
      file.unproven.insert(sweep_.number_of(place, row.seed));
      file.other_program = program;
    }
    if (is_proven || (program == trusted_ && !row.lacked_memory())) take_(std::move(row));
    return {};
  }

  const Sweep& sweep_;
  const std::function<void(SweepRow)>& take_;
  const std::optional<std::string>& trusted_;
  const SweepColumns columns_{sweep_};
  const std::size_t seed_ = columns_.place_of(Has::Seed), scenario_ = columns_.place_of(Has::Scenario),
                    at_least_ = columns_.place_of(Has::AtLeast), program_ = columns_.place_of(Has::Program);
  std::map<Cells, std::size_t> by_settings_;
  std::map<std::string, std::size_t> by_id_;
  bool has_comment_ = false;
  std::uint64_t number_ = 1;  // of the line
};

}  // namespace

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

std::expected<SweepFile, std::string> read_sweep_file(const Sweep& sweep, std::istream& bytes,
                                                      const std::function<void(SweepRow)>& take,
                                                      const std::optional<std::string>& trusted) {
  SweepReader reader(sweep, take, trusted);
  if (auto refusal = reader.read(bytes)) return std::unexpected(*std::move(refusal));
  return std::move(reader.file);
}

}  // namespace faultline
