#include "cli/run/seed_runs_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>

#include "check/judge/missed_plan.hpp"
#include "explain/summary/gaps.hpp"
#include "explain/summary/json_document.hpp"
#include "explain/summary/report.hpp"
#include "run/console/measured_text.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

using nlohmann::ordered_json;

std::string name_of_row(const PropertyRow& row) {
  std::string text = row.like.label.empty() ? row.like.check : row.like.label + " " + row.like.check;
  return row.like.module.empty() ? text : row.like.module + ": " + text;
}

void print_properties(const SeedRuns& all, const Console& console) {
  console.heading("Properties");
  ConsoleTable table;
  table.row({{"", Style::Dim},
             {"ok", Style::Dim, true},
             {"violated", Style::Dim, true},
             {"inconclusive", Style::Dim, true},
             {"checked", Style::Dim, true}});
  for (const PropertyRow& row : all.properties) {
    const auto number = [&](Verdict v) {
      const auto n = row.counts[static_cast<std::size_t>(v)];
      return ConsoleTable::Cell{n ? grouped(n) : "-", n ? explain::style_of(v) : Style::Dim, true};
    };
    table.row({{name_of_row(row)},
               number(Verdict::Ok),
               number(Verdict::Violated),
               number(Verdict::Inconclusive),
               {grouped(row.judged), Style::Plain, true}});
  }
  table.print(console);
}

/// Prints for each property with `verdict` the first such seed, and the command that repeats that run.
void print_examples(const SeedRuns& all, const CommandForSeed& command, Verdict verdict, const char* title,
                    const Console& console) {
  const auto v = static_cast<std::size_t>(verdict);
  bool any = false;
  for (const PropertyRow& row : all.properties) {
    if (row.counts[v] == 0 || (verdict == Verdict::Inconclusive && !row.like.module.empty())) continue;
    if (!std::exchange(any, true)) console.heading(title);
    console.out << "  " << console.paint(explain::style_of(verdict), name_of_row(row)) << " in "
                << grouped(row.counts[v]) << " of " << grouped(all.done) << " runs, first with seed "
                << row.first_seed[v] << '\n';
    for (const std::string& line : wrapped(readable(row.text[v]), console.width - 4))
      console.out << "    " << line << '\n';
    console.out << "    " << console.paint(Style::Bold, command(row.first_seed[v])) << '\n';
  }
}

/// Prints for each limit the worst run.
void print_limits(const SeedRuns& all, const CommandForSeed& command, const Console& console) {
  if (all.limits.empty()) return;
  console.heading("Bounds");
  ConsoleTable table;
  for (const LimitRow& row : all.limits) {
    const bool holds = row.missed == 0;
    table.row({{holds ? "ok" : "missed", holds ? Style::Good : Style::Bad},
               {row.worst.name},
               {row.worst.limit},
               {(holds ? "" : "missed by " + grouped(row.missed) + " of " + grouped(all.done) + " runs; ") +
                "at worst " + row.worst.measured + " with seed " + std::to_string(row.seed) + ", of " +
                counted(row.operations, "operation")}});
  }
  table.print(console);
  for (const LimitRow& row : all.limits)
    if (row.missed > 0) console.out << "    " << console.paint(Style::Bold, command(row.seed)) << '\n';
}

/// Fewer than all runs if the clients of some never asked for the operation.
std::uint64_t count_runs_with(const OperationOverSeeds& operation) {
  std::uint64_t count = 0;
  for (const auto& [time, runs] : operation.percentiles.at("max").runs) count += runs.exact + runs.lower_bounds;
  return count;
}

/// Prints three rows for each operation: the median over the runs, the worst run, and its seed.
void print_seed_latencies(const SeedLatencies& all, std::uint64_t all_runs, const Console& console) {
  const auto has_latency = [](const auto& named) { return named.second.percentiles.at("max").worst > Duration{}; };
  const bool has_table = std::ranges::any_of(all.operations, has_latency);
  if (has_table || !all.unmeasured.empty()) console.heading("Latencies");
  if (!all.unmeasured.empty()) print_wrapped("no latencies, because " + all.unmeasured, Style::Doubt, console);
  if (!has_table) return;
  ConsoleTable table;
  std::vector<ConsoleTable::Cell> heading{{""}, {"answered", Style::Dim, true}, {"unanswered", Style::Dim, true}, {""}};
  for (const std::string_view quantile : Limits::quantiles)
    heading.push_back({std::string(quantile), Style::Dim, true});
  table.row(std::move(heading));
  bool has_bound = false;
  const auto cell = [&](const std::optional<Percentile>& time) {
    has_bound = has_bound || (time && time->is_lower_bound);
    return ConsoleTable::Cell{time ? rounded(*time) : "-", Style::Plain, true};
  };
  for (const auto& [name, operation] : all.operations) {
    const std::uint64_t runs = count_runs_with(operation);
    std::vector<ConsoleTable::Cell> median{{name},
                                           {grouped(operation.answered), Style::Plain, true},
                                           {grouped(operation.unanswered), Style::Plain, true},
                                           {runs < all_runs ? "median of " + counted(runs, "run") : "median"}};
    std::vector<ConsoleTable::Cell> worst{{""}, {""}, {""}, {"worst run"}};
    std::vector<ConsoleTable::Cell> seeds{{""}, {""}, {""}, {"its seed", Style::Dim}};
    for (const std::string_view quantile : Limits::quantiles) {
      const PercentileOverSeeds& percentile = operation.percentiles.at(std::string(quantile));
      median.push_back(cell(percentile.median()));
      worst.push_back(cell(percentile.maximum()));
      seeds.push_back({std::to_string(percentile.seed_of_worst), Style::Dim, true});
    }
    for (auto* row : {&median, &worst, &seeds}) table.row(std::move(*row));
  }
  table.print(console);
  if (has_bound)
    print_wrapped(
        "A time after > is a lower bound. A request that got no response counts until the end of its "
        "run, even if its client continued.",
        Style::Plain, console);
}

ordered_json json_of_percentile(const PercentileOverSeeds& percentile) {
  ordered_json json, at_least = ordered_json::array();
  for (const auto& [name, time] :
       {std::pair("median", percentile.median()), std::pair("worst", percentile.maximum())}) {
    json[std::string(name) + "_ns"] = time ? ordered_json(time->time.count()) : ordered_json();
    if (time && time->is_lower_bound) at_least.push_back(name);
  }
  json["seed_of_worst"] = percentile.seed_of_worst;
  json["at_least"] = std::move(at_least);
  return json;
}

void add_seed_latencies_json(const SeedLatencies& all, ordered_json& report) {
  report["operations"] = ordered_json::array();
  for (const auto& [name, operation] : all.operations) {
    ordered_json row{{"kind", name}, {"answered", operation.answered}, {"others", operation.unanswered}};
    row["runs"] = count_runs_with(operation);
    for (const std::string_view quantile : Limits::quantiles)
      row["latency"][std::string(quantile)] = json_of_percentile(operation.percentiles.at(std::string(quantile)));
    report["operations"].push_back(std::move(row));
  }
  if (!all.unmeasured.empty()) report["unmeasured"] = all.unmeasured;
}

void print_idle_faults(const Loaded& loaded, const SeedRuns& all, const Console& console) {
  bool has_idle_restart = false;
  for (std::size_t i = 0; i < all.runs_with_effect.size(); ++i) {
    if (all.runs_with_effect[i] == all.done) continue;
    const std::string runs =
        all.runs_with_effect[i] == 0 ? "every run" : grouped(all.done - all.runs_with_effect[i]) + " runs";
    console.out << "  " << console.paint(Style::Doubt, "warning: this fault did nothing in " + runs + ": ")
                << to_json(loaded.scenario.faults[i]) << '\n';
    if (all.runs_with_effect[i] == 0 && about(loaded.scenario.faults[i]).name == "restart") has_idle_restart = true;
  }
  if (has_idle_restart)
    print_wrapped(R"("restart" is for a process that is down; "crash" with "for" stops a process and starts it again)",
                  Style::Doubt, console);
}

}  // namespace

void print_seed_runs(const Loaded& loaded, const SeedRuns& all, const CommandForSeed& command, bool quiet,
                     const Console& console) {
  const std::uint64_t wanted = all.last - all.first + 1;
  const std::vector<std::string> gaps(all.gaps.begin(), all.gaps.end());
  if (!quiet) {
    print_properties(all, console);
    print_examples(all, command, Verdict::Violated, "Violated", console);
    print_examples(all, command, Verdict::Inconclusive, "Inconclusive", console);
    print_seed_latencies(all.latencies, all.done, console);
    print_limits(all, command, console);
    explain::print_gaps(gaps, console);
    console.out << '\n';
    print_idle_faults(loaded, all, console);
    ConsoleTable table;
    table.row({{"runs", Style::Dim},
               {grouped(all.done) + (all.interrupted ? " of " + grouped(wanted) + ", then interrupted" : "") + "; " +
                grouped(all.messages) + " messages, " + grouped(all.events) + " events"}});
    const double rate = all.real_seconds > 0 ? static_cast<double>(all.done) / all.real_seconds : 0;
    table.row(
        {{"took", Style::Dim},
         {approximate(all.real_seconds) + ", " + counted(static_cast<std::uint64_t>(rate), "run") + " per second"}});
    table.row({{"digest", Style::Dim}, {digest_text(all.digest) + " (of all runs)"}});
    table.print(console);
    console.out << '\n';
  }
  for (const PropertyRow& row : all.properties) {
    constexpr auto open = static_cast<std::size_t>(Verdict::Inconclusive);
    if (quiet && row.like.check == check_of_plan)
      console.out << "with seed " << row.first_seed[open] << ", " << readable(row.text[open]) << '\n';
  }
  std::string sum;
  for (Verdict v : {Verdict::Ok, Verdict::Violated, Verdict::Inconclusive})
    if (auto n = all.verdicts[static_cast<std::size_t>(v)])
      sum +=
          (sum.empty() ? "" : ", ") + console.paint(explain::style_of(v), grouped(n) + " " + std::string(name_of(v)));
  console.out << (sum.empty() ? "no run finished" : sum);
  const Expect& expect = loaded.scenario.expect;
  const bool usual = expect == Expect{};
  if (!usual && all.unexpected == 0 && all.done > 0) console.out << ", as expected";
  if (!usual && all.unexpected > 0)
    console.out << '\n'
                << grouped(all.unexpected) << " not as expected, first with seed " << all.first_unexpected << ": "
                << all.surprise;
  if (all.interrupted)
    console.out << ", then interrupted after " << grouped(all.done) << " of " << grouped(wanted) << " runs";
  console.out << '\n';
  if (quiet) explain::warn_of_gaps(gaps, console);
}

std::string seed_runs_json(const Loaded& loaded, const SeedRuns& all, const CommandForSeed& command) {
  ordered_json report;
  report["version"] = explain::json_output_version;
  report["scenario"] = loaded.scenario.name;
  report["file"] = loaded.file;
  report["seeds"] = {all.first, all.last};
  report["done"] = all.done;
  report["interrupted"] = all.interrupted;
  const auto by_verdict = [](const std::uint64_t (&counts)[3]) {
    return ordered_json{{"ok", counts[0]}, {"violated", counts[1]}, {"inconclusive", counts[2]}};
  };
  report["verdicts"] = by_verdict(all.verdicts);
  report["unexpected"] = all.unexpected;
  report["first_unexpected"] = all.unexpected ? ordered_json(all.first_unexpected) : ordered_json();
  report["exit"] = exit_code(all);
  report["digest"] = digest_text(all.digest);
  report["properties"] = ordered_json::array();
  for (const PropertyRow& row : all.properties) {
    ordered_json entry{{"module", row.like.module},      {"port", row.like.port},          {"label", row.like.label},
                       {"check", row.like.check},        {"runs", by_verdict(row.counts)}, {"judged", row.judged},
                       {"first", ordered_json::object()}};
    for (Verdict v : {Verdict::Violated, Verdict::Inconclusive}) {
      const auto i = static_cast<std::size_t>(v);
      if (row.counts[i] > 0)
        entry["first"][std::string(name_of(v))] = {
            {"seed", row.first_seed[i]}, {"text", row.text[i]}, {"replay", command(row.first_seed[i])}};
    }
    report["properties"].push_back(std::move(entry));
  }
  add_seed_latencies_json(all.latencies, report);
  report["limits"] = ordered_json::array();
  for (const LimitRow& row : all.limits)
    report["limits"].push_back({{"name", row.worst.name},
                                {"limit", row.worst.limit},
                                {"missed", row.missed},
                                {"operations", row.operations},
                                {"worst", row.worst.measured},
                                {"seed", row.seed},
                                {"replay", command(row.seed)}});
  report["faults"] = ordered_json::array();
  for (std::size_t i = 0; i < all.runs_with_effect.size(); ++i)
    report["faults"].push_back(
        {{"fault", ordered_json::parse(to_json(loaded.scenario.faults[i]))}, {"runs", all.runs_with_effect[i]}});
  const SystemUnderTest& system = system_of(loaded.scenario);
  system.add_gaps_json({all.gaps.begin(), all.gaps.end()}, report);
  system.add_host_json(loaded.scenario, report);
  report["events"] = all.events, report["messages"] = all.messages;
  report["real_seconds"] = all.real_seconds;
  return report.dump(2, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace faultline::cli
