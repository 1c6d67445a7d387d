#include "cli/fuzz/tried_syscalls_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>
#include <span>

#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

bool is_same_syscall_site(const TriedSyscall& a, const TriedSyscall& b) {
  return a.group == b.group && a.pattern == b.pattern && a.place == b.place;
}

void print_untried_syscalls(const std::vector<TriedSyscall>& pairs, const Console& console) {
  constexpr std::size_t most_rows = 5, longest_pattern = 70;
  std::map<std::string, std::size_t> left;  // by syscall
  for (const TriedSyscall& pair : pairs)
    if (pair.runs == 0) ++left[pair.group + ": " + pair.pattern];
  std::vector<std::pair<std::string, std::size_t>> rows(left.begin(), left.end());
  std::ranges::stable_sort(rows, std::greater{}, [](const auto& row) { return row.second; });
  ConsoleTable table;
  for (const auto& [syscall, count] : std::span(rows).first(std::min(rows.size(), most_rows)))
    table.row({{grouped(count) + " left", Style::Doubt, true}, {printable(shortened(syscall, longest_pattern))}});
  table.print(console);
  if (rows.size() > most_rows)
    console.out << "  and some at " << counted(rows.size() - most_rows, "more syscall") << " (--json lists all)\n";
}

}  // namespace

void print_tried_syscalls(const TriedCalls& tried, const Console& console) {
  for (const auto& [name, runs] : tried.alternatives)
    if (runs == 0)
      console.out << console.paint(Style::Doubt, "warning: ") << "no run used the alternative " << printable(name)
                  << '\n';
  const std::vector<TriedSyscall>& pairs = tried.syscalls;
  if (pairs.empty()) return;
  std::size_t sites = 0, done = 0;
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    sites += i == 0 || !is_same_syscall_site(pairs[i - 1], pairs[i]) ? 1 : 0;
    done += pairs[i].runs > 0 ? 1 : 0;
  }
  console.out << "tried " << grouped(done) << " of " << grouped(pairs.size()) << " pairs of syscall and fault, at "
              << counted(sites, "site") << '\n';
  print_untried_syscalls(pairs, console);
}

void add_tried_syscalls_json(const TriedCalls& tried, nlohmann::ordered_json& all) {
  const std::vector<TriedSyscall>& pairs = tried.syscalls;
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    if (i == 0 || !is_same_syscall_site(pairs[i - 1], pairs[i]))
      all["syscalls"].push_back({{"group", pairs[i].group}, {"syscall", pairs[i].pattern}});
    all["syscalls"].back()["faults"][pairs[i].fault] = pairs[i].runs;
  }
  for (const auto& [name, action] : tried.operator_actions)
    all["actions"].push_back({{"action", name}, {"ended", action.ended}, {"succeeded", action.succeeded}});
  for (const auto& [name, runs] : tried.alternatives) all["alternatives"][name] = runs;
}

}  // namespace faultline::cli
