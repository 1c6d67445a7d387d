#include "cli/sweep/sweep_report.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <ostream>
#include <sstream>

#include "check/measure/judge_limits.hpp"
#include "check/measure/protocol_metrics.hpp"
#include "cli/command_line/options.hpp"
#include "cli/sweep/sweep_values.hpp"
#include "explain/summary/report.hpp"
#include "run/console/measured_text.hpp"
#include "run/sweep/values.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/units.hpp"
#include "sim/core/words.hpp"
#include "sim/process/type_names.hpp"

namespace faultline::cli {
namespace {

/// "latency_p99 (ms)"
std::string title_of(const RunValue& v) { return v.unit.empty() ? v.name : v.name + " (" + v.unit + ")"; }

/// Three digits, or all digits of a whole number: "0.0123", "4.56", "12,345".
std::string short_number(double v) {
  if (!std::isfinite(v)) return "-";
  if (v >= 100) return grouped(static_cast<std::uint64_t>(std::llround(v)));
  char text[32];
  std::snprintf(text, sizeof text, "%.3g", v);
  return text;
}

std::string spread_text(const Quartiles& q) {
  if (!std::isfinite(q.middle)) return "-";
  if (q.low == q.high) return short_number(q.middle);
  return short_number(q.middle) + " (" + short_number(q.low) + " to " + short_number(q.high) + ")";
}

/// Begins with ">" if the number depends on a lower bound. Ends with ", none in 5 runs" if only some of the runs have
/// the value, because nobody was answered in the others, for example.
std::string cell_text(std::span<const SweepRow> rows, std::size_t value, Better better, SweepStatistic statistic) {
  const ValueOverRuns all = value_over_runs(rows, value, better);
  const bool is_partial = all.missing > 0 && all.missing < rows.size();
  const std::string part = is_partial ? ", none in " + counted(all.missing, "run") : "";
  if (statistic == SweepStatistic::Median)
    return (all.is_median_lower_bound ? ">" : "") + spread_text(all.quartiles) + part;
  if (all.missing == rows.size()) return "-";
  const std::string seed = " (seed " + std::to_string(all.seed_of_max) + ")";
  if (!std::isfinite(all.max)) return "none in " + counted(all.missing, "run") + seed;
  return (all.is_max_lower_bound ? ">" : "") + short_number(all.max) + seed + part;
}

/// Says which outages are downtime, unless the sweep varies that.
void print_downtime_threshold(const Sweep& sweep, const Console& console) {
  const auto threshold_of = [](const Combination& c) { return c.loaded.scenario.expect.limits.downtime_above; };
  const auto threshold = threshold_of(sweep.combinations.front());
  if (!threshold || std::ranges::count(sweep.combinations, threshold, threshold_of) < std::ssize(sweep.combinations))
    return;
  console.out << "Downtime is the sum of the outages of more than " << format_duration(*threshold)
              << ". --set expect.downtime_above=TIME changes that.\n";
}

/// "50 ok", or "48 ok, 2 violated", or "50 ok (3 not as expected)"
std::string verdicts_text(const SweepTally& tally) {
  std::string text;
  for (const auto& [verdict, count] : tally.verdicts)
    text += (text.empty() ? "" : ", ") + grouped(count) + " " + verdict;
  if (tally.ok_but_unexpected > 0) text += " (" + grouped(tally.ok_but_unexpected) + " not as expected)";
  if (tally.with_idle_fault > 0) text += " (a fault did nothing in " + grouped(tally.with_idle_fault) + ")";
  return text.empty() ? "no runs" : text;
}

/// "loss" for "network.loss", unless another variation ends in the same word. "low+high" for settings that change
/// together.
std::vector<std::string> short_names(const std::vector<Variation>& variations) {
  const auto last_word = [](const Variation& v) {
    std::string words;
    std::stringstream settings(v.path);
    for (std::string path; std::getline(settings, path, '+');)
      words += (words.empty() ? "" : "+") + path.substr(path.find_last_of("./") + 1);
    return words;
  };
  std::vector<std::string> names;
  for (const Variation& v : variations) {
    const auto same = [&](const Variation& other) { return last_word(other) == last_word(v); };
    names.push_back(std::ranges::count_if(variations, same) > 1 ? v.path : last_word(v));
  }
  return names;
}

std::vector<std::string> quantile_names() { return {std::begin(Limits::quantiles), std::end(Limits::quantiles)}; }

}  // namespace

std::vector<std::string> messages_to_count(const std::vector<std::string>& wanted) {
  std::vector<std::string> names, messages;
  for (const RunValue& v : values_of({})) names.push_back(v.name);
  for (const std::string& name : wanted) {
    if (std::ranges::count(names, name) > 0) continue;
    std::vector<std::string> all = type_names();
    all.insert(all.end(), names.begin(), names.end());
    std::ranges::move(protocol_metric_names(), std::back_inserter(all));
    const bool is_latency = latency_named(name).has_value();
    const bool is_quantile = name.starts_with("latency_") && std::ranges::count(Limits::quantiles, name.substr(8)) > 0;
    if (is_quantile)
      throw Misuse{"--show supports " + name.substr(8) + " only per operation: write latency.OPERATION." +
                   name.substr(8) + ", such as latency.Put." + name.substr(8) +
                   ". For all operations there are latency_p50, latency_p99 and latency_max"};
    require(is_latency || !(name == "latency" || name.starts_with("latency.")),
            "--show takes the latency of an operation as latency.OPERATION.QUANTILE, such as latency.Put.p99, with one "
            "of " +
                enumerate(quantile_names(), "or") + "; found \"" + name + "\"");
    require(is_latency || protocol_metric_named(name) || !types_named(name).empty(),
            "--show takes " + enumerate(names) +
                ", a latency such as latency.Put.p99, a protocol's metric such as hops.p99, or a message type; "
                "found \"" +
                name + "\"" + did_you_mean(name, all));
    if (std::ranges::count(messages, name) == 0) messages.push_back(name);
  }
  return messages;
}

static bool defines_metric(const Deployment& deployment, const std::string& name) {
  for (const auto& stack : deployment.stacks())
    for (const auto& [_, layer] : stack->layers())
      if (metrics_defined_by(*layer.algorithm).contains(name)) return true;
  return false;
}

void check_shown_operations(const Sweep& sweep) {
  for (const std::string& name : sweep.messages)
    if (const auto metric = protocol_metric_named(name))
      require(
          std::ranges::any_of(sweep.combinations,
                              [&](const Combination& c) { return defines_metric(c.loaded.deployment, metric->first); }),
          "--show " + name + ": no protocol of this scenario defines that metric");
  if (std::ranges::none_of(sweep.messages, [](const std::string& name) { return latency_named(name).has_value(); }))
    return;
  std::set<std::string> made;
  for (const Combination& c : sweep.combinations) made.merge(operation_names(c.loaded.scenario, c.loaded.deployment));
  const std::vector<std::string> known(made.begin(), made.end());
  for (const std::string& name : sweep.messages)
    if (const auto latency = latency_named(name))
      require(made.contains(latency->operation),
              "--show " + name + ": no client of this scenario invokes the operation \"" + latency->operation + "\"" +
                  did_you_mean(latency->operation, known) +
                  (known.empty() ? "" : " (there are " + enumerate(known) + ")"));
}

std::vector<std::size_t> values_to_show(const std::vector<std::string>& wanted,
                                        const std::vector<std::string>& messages, const std::vector<SweepRow>& rows) {
  const auto known = values_of({}, messages);
  std::vector<std::size_t> shown;
  for (const std::string& name : wanted)
    shown.push_back(static_cast<std::size_t>(std::ranges::find(known, name, &RunValue::name) - known.begin()));
  if (!wanted.empty() || rows.empty()) return shown;
  for (std::size_t i = 0; i < known.size() && shown.size() < 3; ++i) {
    const auto has_another_value = [&](const SweepRow& row) {
      const double first = rows.front().values[i];
      return row.values[i] != first && !(std::isnan(row.values[i]) && std::isnan(first));
    };
    if (std::ranges::any_of(rows, has_another_value)) shown.push_back(i);
  }
  return shown;
}

void print_sweep(const Sweep& sweep, const std::vector<SweepRow>& rows, const std::vector<std::size_t>& shown,
                 const Console& console) {
  std::vector<SweepTally> tallies(sweep.combinations.size());
  for (const SweepRow& row : rows) tallies[row.combination].add(row);
  print_sweep(sweep, rows, tallies, shown, console);
}

void print_sweep(const Sweep& sweep, const std::vector<SweepRow>& rows, const std::vector<SweepTally>& tallies,
                 const std::vector<std::size_t>& shown, const Console& console, SweepStatistic statistic) {
  const auto values = values_of({}, sweep.messages);
  ConsoleTable table;
  std::vector<ConsoleTable::Cell> heading;
  for (const std::string& name : short_names(sweep.variations)) heading.push_back({name, Style::Bold, true});
  for (std::size_t i : shown) heading.push_back({title_of(values[i]), Style::Bold, true});
  heading.push_back({"runs", Style::Bold});
  table.row(std::move(heading));
  bool has_bound = false;
  for (std::size_t c = 0; c < sweep.combinations.size(); ++c) {
    const auto some = rows_of_combination(rows, c);
    std::vector<ConsoleTable::Cell> cells;
    for (const std::string& value : sweep.combinations[c].values) cells.push_back({value, Style::Plain, true});
    for (std::size_t i : shown) {
      cells.push_back({cell_text(some, i, values[i].better, statistic), Style::Plain, true});
      has_bound = has_bound || cells.back().text.starts_with('>');
    }
    cells.push_back({verdicts_text(tallies[c]), tallies[c].has_gone_wrong ? Style::Bad : Style::Plain});
    table.row(std::move(cells));
  }
  table.print(console);
  console.out << (statistic == SweepStatistic::Median
                      ? "Values are medians, with the lower and the upper quartile in brackets.\n"
                      : "Values are the maximum over all seeds, with the first such seed in brackets.\n");
  for (const std::size_t i : shown)
    if (statistic == SweepStatistic::Maximum && values[i].better == Better::Higher)
      console.out << "For " << values[i].name << " that is the best seed; --json also includes the minimum.\n";
  const Scenario& first = sweep.combinations.front().loaded.scenario;
  for (const std::size_t i : shown)
    if (const std::string why = system_of(first).why_not_measured(first, values[i].name); !why.empty())
      print_wrapped(why, Style::Doubt, console);
  if (has_bound)
    console.out << "A value after > is a lower bound, because requests or messages had not arrived at the end.\n";
  if (std::ranges::any_of(shown, [&](std::size_t i) { return values[i].name == "downtime"; }))
    print_downtime_threshold(sweep, console);
  const auto unmeasured = std::ranges::find_if(rows, [](const SweepRow& row) { return !row.unmeasured.empty(); });
  if (unmeasured != rows.end()) print_wrapped("no latencies, because " + unmeasured->unmeasured, Style::Doubt, console);
  const auto missed = std::ranges::find_if(rows, [](const SweepRow& row) { return !row.missed.empty(); });
  if (missed != rows.end())
    print_wrapped("inconclusive, first with seed " + std::to_string(missed->seed) + ": " + readable(missed->missed),
                  Style::Doubt, console);
}

Plot plot_of(const Sweep& sweep, const std::vector<SweepRow>& rows, const std::vector<std::size_t>& shown) {
  const auto names = short_names(sweep.variations);
  const auto& first = sweep.variations.front();
  Plot plot{
      .title = explain::title_text(sweep.combinations.front().loaded), .x_label = first.path, .x_values = first.values};
  plot.title += ", seeds " + std::to_string(sweep.first_seed) + " to " + std::to_string(sweep.last_seed);
  // The first variation changes slowest, so the combinations of a line are `lines` apart.
  const std::size_t lines = sweep.combinations.size() / first.values.size();
  const bool has_one_name = names.size() == 2;
  if (has_one_name) plot.legend = sweep.variations[1].path;
  for (std::size_t line = 0; line < lines; ++line) {
    std::string& name = plot.lines.emplace_back();
    for (std::size_t k = 1; k < names.size(); ++k)
      name += (k > 1 ? ", " : "") + (has_one_name ? "" : names[k] + " ") + sweep.combinations[line].values[k];
  }
  const auto values = values_of({}, sweep.messages);
  for (std::size_t value : shown) {
    Plot::Panel& panel = plot.panels.emplace_back(Plot::Panel{title_of(values[value]), {}});
    panel.series.resize(lines);
    for (std::size_t c = 0; c < sweep.combinations.size(); ++c)
      panel.series[c % lines].push_back(
          value_over_runs(rows_of_combination(rows, c), value, values[value].better).quartiles);
  }
  return plot;
}

}  // namespace faultline::cli
