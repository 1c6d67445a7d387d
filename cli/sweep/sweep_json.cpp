// The results of a sweep as JSON.
#include "cli/sweep/sweep_report.hpp"

#include <cmath>
#include <filesystem>

#include "cli/sweep/sweep_values.hpp"
#include "explain/summary/json_document.hpp"
#include "run/system/system_under_test.hpp"

namespace faultline::cli {
namespace {

using nlohmann::ordered_json;

ordered_json number_or_null(double number) { return std::isfinite(number) ? ordered_json(number) : ordered_json(); }

/// A scenario without a name is called as its file, as in `fuzz`.
std::string name_or_stem(const Loaded& loaded) {
  return loaded.scenario.name.empty() ? std::filesystem::path(loaded.file).stem().string() : loaded.scenario.name;
}

ordered_json json_of_sweep_value(std::span<const SweepRow> rows, std::size_t place, const RunValue& value) {
  const ValueOverRuns all = value_over_runs(rows, place, value.better);
  ordered_json at_least = ordered_json::array();
  if (all.is_median_lower_bound) at_least.push_back("median");
  if (all.is_max_lower_bound && std::isfinite(all.max)) at_least.push_back("max");
  return {{"unit", value.unit},
          {"min", number_or_null(all.min)},
          {"lower_quartile", number_or_null(all.quartiles.low)},
          {"median", number_or_null(all.quartiles.middle)},
          {"upper_quartile", number_or_null(all.quartiles.high)},
          {"max", number_or_null(all.max)},
          {"seed_of_max", all.missing < rows.size() ? ordered_json(all.seed_of_max) : ordered_json()},
          {"missing", all.missing},
          {"at_least", at_least}};
}

ordered_json json_of_tally(const Sweep& sweep, const Combination& combination, const SweepTally& tally) {
  ordered_json settings = ordered_json::object();
  for (std::size_t i = 0; i < sweep.variations.size(); ++i) settings[sweep.variations[i].path] = combination.values[i];
  std::uint64_t runs = 0;
  for (const auto& [verdict, count] : tally.verdicts) runs += count;
  return {{"settings", settings},
          {"runs", runs},
          {"verdicts", tally.verdicts},
          {"ok_but_unexpected", tally.ok_but_unexpected},
          {"with_skipped_fault", tally.with_skipped_fault},
          {"with_idle_fault", tally.with_idle_fault}};
}

}  // namespace

std::string sweep_json(const Sweep& sweep, const std::vector<SweepRow>& rows, const std::vector<SweepTally>& tallies,
                       int exit_code) {
  const Loaded& first = sweep.combinations.front().loaded;
  const std::vector<RunValue> values = values_of({}, sweep.messages);
  std::vector<std::size_t> measured;
  for (std::size_t i = 0; i < values.size(); ++i)
    if (system_of(first.scenario).why_not_measured(first.scenario, values[i].name).empty()) measured.push_back(i);
  ordered_json combinations = ordered_json::array();
  std::uint64_t done = 0;
  for (std::size_t c = 0; c < sweep.combinations.size(); ++c) {
    ordered_json one = json_of_tally(sweep, sweep.combinations[c], tallies[c]);
    done += one["runs"].get<std::uint64_t>();
    const std::span<const SweepRow> some = rows_of_combination(rows, c);
    one["runs_in_values"] = some.size();
    for (const std::size_t i : measured) one["values"][values[i].name] = json_of_sweep_value(some, i, values[i]);
    for (const SweepRow& row : some)
      if (!row.unmeasured.empty()) one["unmeasured"] = row.unmeasured;
    combinations.push_back(std::move(one));
  }
  return explain::json_document({{"version", explain::json_output_version},
                                 {"scenario", name_or_stem(first)},
                                 {"file", first.file},
                                 {"seeds", {sweep.first_seed, sweep.last_seed}},
                                 {"done", done},
                                 {"interrupted", done < sweep.runs()},
                                 {"exit", exit_code},
                                 {"combinations", std::move(combinations)}}) +
         "\n";
}

}  // namespace faultline::cli
