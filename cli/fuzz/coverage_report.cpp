#include "cli/fuzz/coverage_report.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <map>
#include <ostream>
#include <span>

#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

using CoveredFunctions = std::vector<const CoveredFunction*>;

/// By package, or else by source file. The others have an empty name.
std::map<std::string, CoveredFunctions> coverage_units_of(const CoveredBinary& binary) {
  std::map<std::string, CoveredFunctions> units;
  for (const CoveredFunction& function : binary.functions)
    units[function.package.empty() ? function.file : function.package].push_back(&function);
  return units;
}

std::size_t count_entered(const CoveredFunctions& functions) {
  return static_cast<std::size_t>(std::ranges::count_if(functions, &CoveredFunction::was_entered));
}

/// Go's standard library has no domain in its import paths.
bool is_in_standard_library(const CoveredFunction& function) {
  if (function.package.empty())
    return function.file.starts_with("/usr/include/") || function.file.starts_with("/rustc/");
  return function.package != "main" &&
         function.package.substr(0, function.package.find('/')).find('.') == std::string::npos;
}

/// A unit that was never entered at all is usually a feature that the scenario does not use.
void print_binary_coverage(const CoveredBinary& binary, const Console& console) {
  constexpr std::size_t most_rows = 8;
  struct Row {
    std::string unit;
    std::size_t entered, all;
  };
  std::vector<Row> rows;
  std::size_t entered = 0;
  for (const auto& [unit, functions] : coverage_units_of(binary)) {
    const std::size_t count = count_entered(functions);
    entered += count;
    if (!unit.empty() && count > 0 && count < functions.size() && !is_in_standard_library(*functions.front()))
      rows.push_back({unit, count, functions.size()});
  }
  console.out << "entered " << grouped(entered) << " of " << counted(binary.functions.size(), "function") << " of "
              << printable(binary.name) << '\n';
  std::ranges::stable_sort(rows, std::greater{},
                           [](const Row& row) { return std::min(row.entered, row.all - row.entered); });
  ConsoleTable table;
  for (const Row& row : std::span(rows).first(std::min(rows.size(), most_rows)))
    table.row({{grouped(row.entered), Style::Plain, true}, {"of " + grouped(row.all)}, {printable(row.unit)}});
  table.print(console);
}

bool is_name_of_lcov_file(const std::string& file) { return file.ends_with(".info") || file.ends_with(".lcov"); }

/// Tools such as genhtml need line records too, so each function has one for its first line.
std::string lcov_text(const std::vector<CoveredBinary>& binaries) {
  std::map<std::string, CoveredFunctions> files;
  for (const CoveredBinary& binary : binaries)
    for (const CoveredFunction& function : binary.functions)
      if (!function.file.empty() && function.line > 0) files[function.file].push_back(&function);
  std::string text;
  for (const auto& [file, functions] : files) {
    std::map<std::uint32_t, int> lines;
    text += "SF:" + file + '\n';
    for (const CoveredFunction* f : functions) text += fmt::format("FN:{},{}\n", f->line, f->name);
    for (const CoveredFunction* f : functions) {
      text += fmt::format("FNDA:{:d},{}\n", f->was_entered, f->name);
      lines[f->line] |= f->was_entered ? 1 : 0;
    }
    text += fmt::format("FNF:{}\nFNH:{}\n", functions.size(), count_entered(functions));
    for (const auto& [line, hits] : lines) text += fmt::format("DA:{},{}\n", line, hits);
    text += "end_of_record\n";
  }
  return text;
}

}  // namespace

void print_coverage(const std::vector<CoveredBinary>& binaries, const Console& console) {
  std::vector<std::string> interpreters, stripped;
  for (const CoveredBinary& binary : binaries) {
    if (!binary.functions.empty()) print_binary_coverage(binary, console);
    else (binary.is_interpreter ? interpreters : stripped).push_back(printable(binary.name));
  }
  if (!interpreters.empty())
    console.out << "no coverage of " << enumerate(interpreters) << ", whose name is that of an interpreter\n";
  if (!stripped.empty()) console.out << "no coverage of " << enumerate(stripped) << ", for lack of symbols\n";
}

std::string coverage_file_text(const std::vector<CoveredBinary>& binaries, const std::string& file) {
  if (is_name_of_lcov_file(file)) return lcov_text(binaries);
  std::string text = "Functions that no run entered\n";
  for (const CoveredBinary& binary : binaries)
    if (binary.functions.empty()) text += binary.name + ": not measured\n";
  for (const CoveredBinary& binary : binaries)
    for (const auto& [unit, functions] : coverage_units_of(binary)) {
      const std::size_t missed = functions.size() - count_entered(functions);
      if (missed == 0) continue;
      text += fmt::format("{}{}{}: {} of {} functions were never entered\n", binary.name, unit.empty() ? "" : ", ",
                          unit, missed, functions.size());
      for (const CoveredFunction* function : functions)
        if (!function->was_entered) text += "  " + function->name + '\n';
    }
  return text;
}

bool lacks_lines_for_lcov(const std::vector<CoveredBinary>& binaries, const std::string& file) {
  return is_name_of_lcov_file(file) && lcov_text(binaries).empty();
}

}  // namespace faultline::cli
