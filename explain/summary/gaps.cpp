#include "explain/summary/gaps.hpp"

#include <map>

#include "run/console/measured_text.hpp"
#include "run/console/problems.hpp"
#include "run/trace/stored_notes.hpp"
#include "sim/core/words.hpp"

namespace faultline::explain {

std::vector<std::string> joined_gaps(const std::vector<std::string>& gaps) {
  constexpr std::size_t most_names = 5;
  std::vector<std::string> rests;  // in the order of their first gaps
  std::map<std::string, std::vector<std::string>> machines;
  for (const std::string& text : gaps) {
    const StoredGap gap = read_stored_gap(text);
    const auto [rest, is_new] = machines.try_emplace(gap.what);
    if (is_new) rests.push_back(gap.what);
    if (!gap.machine.empty()) rest->second.push_back(gap.machine);
  }
  for (std::string& rest : rests) {
    const std::vector<std::string>& names = machines.at(rest);
    if (names.empty()) continue;
    rest.insert(0, "on " + (names.size() > most_names ? counted(names.size(), "machine") : enumerate(names)) + ", ");
  }
  return rests;
}

void print_gaps(const std::vector<std::string>& all, const Console& console) {
  constexpr std::size_t most = 12;
  const std::vector<std::string> gaps = joined_gaps(all);
  if (gaps.empty()) return;
  console.heading("Unsupported features: the simulation may differ from Linux");
  for (std::size_t i = 0; i < std::min(most, gaps.size()); ++i) print_wrapped(gaps[i], Style::Doubt, console);
  if (gaps.size() > most) console.out << "  and " << grouped(gaps.size() - most) << " more (--json lists all)\n";
}

void warn_of_gaps(const std::vector<std::string>& all, const Console& console) {
  const std::vector<std::string> gaps = joined_gaps(all);
  if (gaps.empty()) return;
  console.out.flush();
  const std::string more = gaps.size() == 1 ? "" : " (and " + grouped(gaps.size() - 1) + " more)";
  complain("warning: the simulation may differ from Linux: " + gaps.front() + more, console);
}

}  // namespace faultline::explain
