#include "cli/fuzz/tried_report.hpp"

#include <algorithm>
#include <ostream>

#include "cli/fuzz/tried_calls_report.hpp"
#include "cli/fuzz/tried_syscalls_report.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

/// What no run has done.
struct Untried {
  explicit Untried(const TriedSummary&);

  std::vector<std::string> never_true, never_reached, never_sent, kinds_without_effect, lines_without_effect;
  std::vector<std::string> unplanned_kinds;
  std::size_t marks = 0;  // without those of `unreachable`, which no run should reach
  std::size_t planned_kinds = 0;
};

Untried::Untried(const TriedSummary& tried) {
  for (const TriedSummary::MarkRow& mark : tried.marks) {
    if (mark.kind == MarkKind::Unreachable) continue;
    ++marks;
    const std::string text =
        std::string(name_of(mark.kind)) + " \"" + mark.name + '"' + (mark.place.empty() ? "" : " (" + mark.place + ")");
    if (mark.reached == 0) never_reached.push_back(text);
    else if (mark.was_true == 0) never_true.push_back(text);
  }
  for (const TriedSummary::MessageRow& message : tried.messages) {
    const bool names_owner = message.type.contains("::");
    if (message.sent == 0) never_sent.push_back(message.type + (names_owner ? "" : " of " + message.algorithm));
  }
  for (const TriedSummary::FaultRow& fault : tried.faults) {
    if (fault.planned == 0 && !fault.only_ends_others) unplanned_kinds.push_back(fault.kind);
    if (fault.planned == 0) continue;
    ++planned_kinds;
    if (fault.had_effect == 0) kinds_without_effect.push_back(fault.kind);
  }
  for (std::size_t line = 0; line < tried.plan.size(); ++line)
    if (tried.plan[line].had_effect == 0)
      lines_without_effect.push_back("/faults/" + std::to_string(line) + ": " + tried.plan[line].sentence);
}

std::vector<std::string> first_of_untried(std::vector<std::string> all) {
  constexpr std::size_t most = 8;
  if (all.size() <= most + 1) return all;
  const std::size_t more = all.size() - most;
  all.resize(most);
  all.push_back(grouped(more) + " more (--json lists all)");
  return all;
}

}  // namespace

void print_tried(const TriedSummary& tried, const Console& console) {
  const Untried untried(tried);
  std::vector<std::string> counts;
  const auto count = [&](std::size_t missing, std::size_t all, const std::string& what) {
    if (all > 0) counts.push_back(grouped(all - missing) + " of " + grouped(all) + " " + what);
  };
  count(untried.never_true.size() + untried.never_reached.size(), untried.marks, "assertions");
  count(untried.never_sent.size(), tried.messages.size(), "message types");
  count(untried.unplanned_kinds.size() + untried.kinds_without_effect.size(),
        untried.unplanned_kinds.size() + untried.planned_kinds, "fault types");
  count(untried.lines_without_effect.size(), tried.plan.size(), "scenario faults");
  console.out << "tried " << enumerate(counts) << '\n';

  ConsoleTable table;
  const auto add_each = [&](const char* label, const std::vector<std::string>& all) {
    for (const std::string& one : first_of_untried(all)) table.row({{label, Style::Doubt}, {one}});
  };
  const auto add_list = [&](const char* label, const std::vector<std::string>& all) {
    if (!all.empty()) table.row({{label, Style::Doubt}, {enumerate(first_of_untried(all))}});
  };
  add_each("never true", untried.never_true);
  add_each("never reached", untried.never_reached);
  add_list("never sent", untried.never_sent);
  add_list("no effect", untried.kinds_without_effect);
  add_each("no effect", untried.lines_without_effect);
  if (!untried.unplanned_kinds.empty())
    table.row({{"never planned", Style::Dim}, {enumerate(untried.unplanned_kinds)}});
  table.print(console);
}

nlohmann::ordered_json tried_json(const TriedSummary& tried) {
  using nlohmann::ordered_json;
  ordered_json all;
  for (const char* list : {"marks", "messages", "faults", "plan"}) all[list] = ordered_json::array();
  for (const TriedSummary::MarkRow& mark : tried.marks)
    all["marks"].push_back({{"kind", name_of(mark.kind)},
                            {"name", mark.name},
                            {"place", mark.place},
                            {"reached", mark.reached},
                            {"true", mark.was_true}});
  for (const TriedSummary::MessageRow& message : tried.messages)
    all["messages"].push_back({{"type", message.type}, {"algorithm", message.algorithm}, {"sent", message.sent}});
  for (const TriedSummary::FaultRow& fault : tried.faults)
    all["faults"].push_back({{"fault", fault.kind}, {"planned", fault.planned}, {"had_effect", fault.had_effect}});
  for (const TriedSummary::LineRow& line : tried.plan)
    all["plan"].push_back({{"text", line.sentence}, {"had_effect", line.had_effect}});
  if (auto calls = tried_calls_json(tried.calls, false); !calls.empty()) all["calls"] = std::move(calls);
  if (auto services = tried_calls_json(tried.calls, true); !services.empty()) all["services"] = std::move(services);
  if (tried.calls.count_pairs() > 0) all["pairs_left"] = tried.calls.pairs_left;
  add_tried_syscalls_json(tried.calls, all);
  return all;
}

}  // namespace faultline::cli
