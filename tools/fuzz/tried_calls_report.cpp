#include "tools/fuzz/tried_calls_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>

#include "faults/summary/call_actions.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

std::uint64_t count_of_action(const std::map<std::uint8_t, std::uint64_t>& actions, std::size_t action) {
  const auto found = actions.find(static_cast<std::uint8_t>(action));
  return found == actions.end() ? 0 : found->second;
}

/// Two rows, because the names have up to two words.
void add_action_headings(Table& table) {
  std::vector<Table::Cell> upper, lower;
  for (const std::string_view name : names_of_call_actions) {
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

}  // namespace

void print_tried_calls(const TriedCalls& tried, const Console& console) {
  constexpr std::size_t most_rows = 25, longest_pattern = 32;
  if (tried.faults.empty()) return;
  Table table;
  add_action_headings(table);
  std::vector<std::pair<CallName, std::map<std::uint8_t, std::uint64_t>>> calls(tried.faults.begin(),
                                                                                tried.faults.end());
  std::ranges::stable_partition(calls,
                                [](const auto& call) { return !call.second.empty(); });  // untried ones are cut first
  std::size_t pairs = 0, rows = 0;
  for (const auto& [call, actions] : calls) {
    pairs += actions.size();
    std::vector<Table::Cell> cells;
    for (std::size_t action = 0; action < names_of_call_actions.size(); ++action) {
      const std::uint64_t count = count_of_action(actions, action);
      cells.push_back({count > 0 ? grouped(count) : "-", count > 0 ? Style::Plain : Style::Doubt, true});
    }
    cells.push_back({call.caller + " to " + call.callee + ": " + shortened(call.pattern, longest_pattern)});
    if (++rows <= most_rows) table.row(std::move(cells));
  }
  console.out << "tried " << grouped(pairs) << " of " << grouped(rows * names_of_call_actions.size())
              << " pairs of call and fault";
  if (tried.longest_pause > Duration{}) console.out << ", with pauses of up to " << time_text(tried.longest_pause);
  if (tried.longest_lease > Duration{}) console.out << "; the longest lease was " << time_text(tried.longest_lease);
  console.out << '\n';
  table.print(console);
  if (rows > most_rows) console.out << "  and " << grouped(rows - most_rows) << " more calls (--json lists all)\n";
}

nlohmann::ordered_json tried_calls_json(const TriedCalls& tried) {
  nlohmann::ordered_json all = nlohmann::ordered_json::array();
  for (const auto& [call, actions] : tried.faults) {
    nlohmann::ordered_json faults;
    for (std::size_t action = 0; action < names_of_call_actions.size(); ++action)
      faults[std::string(names_of_call_actions[action])] = count_of_action(actions, action);
    all.push_back({{"caller", call.caller}, {"callee", call.callee}, {"call", call.pattern}, {"faults", faults}});
  }
  return all;
}

}  // namespace faultline::tools
