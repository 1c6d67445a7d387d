#include "cli/fuzz/tried_calls_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>
#include <set>
#include <span>

#include "faults/summary/call_actions.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

using ActionCounts = std::map<std::uint8_t, std::uint64_t>;

std::size_t count_tried_actions(const ActionCounts& actions) {
  return static_cast<std::size_t>(std::ranges::count_if(actions, [](const auto& action) { return action.second > 0; }));
}

/// Two rows, because the names have up to two words.
void add_action_headings(ConsoleTable& table, const std::set<std::uint8_t>& columns) {
  std::vector<ConsoleTable::Cell> upper, lower;
  for (const std::uint8_t action : columns) {
    const std::string_view name = names_of_call_actions.at(action);
    const std::size_t space = name.find(' ');
    const bool has_two_words = space != std::string_view::npos;
    upper.push_back({std::string(has_two_words ? name.substr(0, space) : ""), Style::Dim, true});
    lower.push_back({std::string(has_two_words ? name.substr(space + 1) : name), Style::Dim, true});
  }
  upper.emplace_back();
  lower.push_back({"call", Style::Dim});
  table.row(std::move(upper));
  table.row(std::move(lower));
}

void print_table_of_calls(const TriedCalls& tried, const Console& console) {
  constexpr std::size_t most_rows = 25, most_untried_rows = 5, longest_pattern = 32;
  std::vector<std::pair<CallName, ActionCounts>> calls;
  std::set<std::uint8_t> columns;
  for (const auto& call : tried.faults) {
    if (call.first.pattern.empty() || call.first.is_of_boot) continue;
    calls.emplace_back(call);
    for (const auto& [action, _] : call.second) columns.insert(action);
  }
  if (calls.empty()) return;
  const auto is_tried = [](const auto& call) { return count_tried_actions(call.second) > 0; };
  const std::size_t untried = std::ranges::stable_partition(calls, is_tried).size();
  const std::size_t rows = std::min(calls.size() - untried + std::min(untried, most_untried_rows), most_rows);
  ConsoleTable table;
  add_action_headings(table, columns);
  for (const auto& [call, actions] : std::span(calls).first(rows)) {
    std::vector<ConsoleTable::Cell> cells;
    for (const std::uint8_t action : columns) {
      if (!actions.contains(action)) cells.emplace_back();
      else if (actions.at(action) == 0) cells.push_back({"-", Style::Doubt, true});
      else cells.push_back({grouped(actions.at(action)), Style::Plain, true});
    }
    cells.push_back({call.caller + " to " + call.callee + ": " + shortened(call.pattern, longest_pattern)});
    table.row(std::move(cells));
  }
  table.print(console);
  if (calls.size() > rows)
    console.out << "  and " << counted(calls.size() - rows, "more call") << " (--json lists all)\n";
}

void print_starts(const TriedCalls& tried, const Console& console) {
  std::map<std::string, std::pair<std::size_t, std::size_t>> starts;  // the tried and all calls, by caller
  for (const auto& [call, actions] : tried.faults) {
    if (!call.is_of_boot) continue;
    starts[call.caller].first += count_tried_actions(actions);
    ++starts[call.caller].second;
  }
  for (const auto& [caller, counts] : starts)
    console.out << "  the first start of " << caller << ": killed after " << counts.first << " of "
                << counted(counts.second, "call") << '\n';
}

void print_services(const TriedCalls& tried, const Console& console) {
  for (const auto& [call, actions] : tried.faults) {
    if (!call.pattern.empty() || actions.empty()) continue;
    std::vector<std::string> names;
    for (const auto& [action, count] : actions)
      names.push_back(std::string(names_of_call_actions.at(action)) + (count > 0 ? "" : " (not tried)"));
    console.out << "  " << (call.caller.empty() ? "" : call.caller + " to ") << call.callee << ": " << enumerate(names)
                << '\n';
  }
}

void print_spared_connections(const TriedCalls& tried, const Console& console) {
  std::map<std::string, std::size_t> tries;
  for (const auto& [call, actions] : tried.faults) {
    const auto service = tried.faults.find({.callee = call.callee});
    if (call.caller.empty()) continue;
    tries["from " + call.caller + " to " + call.callee] +=
        count_tried_actions(actions) + (service == tried.faults.end() ? 0 : count_tried_actions(service->second));
  }
  std::vector<std::string> spared;
  for (const auto& [connection, count] : tries)
    if (count == 0) spared.push_back(connection);
  if (!spared.empty()) console.out << "no fault was aimed at the connections " << enumerate(spared) << '\n';
}

}  // namespace

void print_tried_calls(const TriedCalls& tried, const Console& console) {
  if (tried.count_pairs() > 0) {
    std::size_t pairs = 0;
    for (const auto& [_, actions] : tried.faults) pairs += count_tried_actions(actions);
    console.out << "tried " << grouped(pairs) << " of " << grouped(tried.count_pairs()) << " pairs of call and fault";
    if (tried.longest_pause > Duration{}) console.out << ", with pauses of up to " << time_text(tried.longest_pause);
    if (tried.longest_lease > Duration{}) console.out << "; the longest lease was " << time_text(tried.longest_lease);
    console.out << '\n';
  }
  print_table_of_calls(tried, console);
  print_starts(tried, console);
  print_services(tried, console);
  print_spared_connections(tried, console);
}

/// The same seed repeats the pairs that were tried, so the time is that of the whole list.
std::string text_of_pairs_left(const TriedCalls& tried, double seconds) {
  constexpr double margin = 1.5;
  if (tried.pairs_left == 0) return "";
  const auto all = static_cast<double>(std::max(tried.count_pairs(), tried.pairs_left));
  const double minutes = margin * seconds / 60 * all / std::max(all - static_cast<double>(tried.pairs_left), 1.0);
  return "; " + counted(tried.pairs_left, "pair") + " of call and fault had no turn, so go on with --for " +
         std::to_string(static_cast<std::uint64_t>(minutes) + 1) + "min";
}

nlohmann::ordered_json tried_calls_json(const TriedCalls& tried, bool of_services) {
  nlohmann::ordered_json all = nlohmann::ordered_json::array();
  for (const auto& [call, actions] : tried.faults) {
    if (call.pattern.empty() != of_services) continue;
    nlohmann::ordered_json faults = nlohmann::ordered_json::object();
    for (std::size_t action = 0; action < names_of_call_actions.size(); ++action)
      if (const auto found = actions.find(static_cast<std::uint8_t>(action));
          found != actions.end() || (!of_services && action < static_cast<std::size_t>(CallAction::CloseIdle)))
        faults[std::string(names_of_call_actions[action])] = found == actions.end() ? 0 : found->second;
    all.push_back({{"caller", call.caller}, {"callee", call.callee}, {"call", call.pattern}, {"faults", faults}});
    if (of_services) all.back().erase("call");
    if (call.is_of_boot) all.back()["at_start"] = true;
  }
  return all;
}

}  // namespace faultline::cli
