#include "check/history/isolation/cycle_story.hpp"

#include <algorithm>
#include <map>

#include "check/history/isolation/transactions.hpp"
#include "sim/core/vocabulary.hpp"

namespace faultline::history {
namespace {

/// Names two transactions that show that version `e.before` is older than `e.after`. The first one read or wrote the
/// older version. It returned before the second one began, which read or wrote the newer version.
std::string order_of_versions(const History& history, const DependencyGraph::Edge& e) {
  struct Pair {
    const Operation *first = nullptr, *second = nullptr;
  };
  std::map<std::uint64_t, Pair> pairs;  // by client, if only the order of each client counts
  for (const Operation& o : history.operations) {
    if (o.outcome == Outcome::Failed) continue;
    Pair& pair = pairs[e.ordered_by & Session ? o.client : 0];
    for (const Value& step : *(o.outcome == Outcome::Returned ? o.result : o.argument).as<Value::List>()) {
      const auto& parts = *step.as<Value::List>();
      if (parts[1] != *e.key) continue;
      if (parts[2] == *e.before && (!pair.first || o.returned.order < pair.first->returned.order)) pair.first = &o;
      if (parts[2] == *e.after) pair.second = &o;  // invoked after all that came before it in the history
    }
  }
  for (const auto& [_, pair] : pairs)
    if (pair.first && pair.second && pair.first->precedes(*pair.second))
      return ": " + transaction_text(*pair.first) + " ended before " + transaction_text(*pair.second) + " began";
  return "";
}

std::string reason(const History& history, const DependencyGraph::Edge& e, const std::string& from,
                   const std::string& to) {
  const std::string key = e.key ? to_text(*e.key) : "", after = e.after ? to_text(*e.after) : "";
  const std::string order = e.ordered_by == Forced ? ": the other order of these writes leads to a cycle too"
                            : e.ordered_by         ? order_of_versions(history, e)
                                                   : "";
  switch (e.why) {
    case WriteWrite:
      return to + " wrote " + after + " to " + key + " after " + from + " had written " + to_text(*e.before) + order;
    case WriteRead:
      return to + " read the " + to_text(*e.before) + " that " + from + " wrote to " + key;
    case ReadWrite:
      return from + " read " + key + " without the " + after + " that " + to + " wrote" + order;
    case Session:
      return Vocabulary::current().client(history.operations[e.from].client) + " ran " + from + " and then " + to;
    case RealTime:
      return from + " had returned (" + to_text(history.operations[e.from].returned) + ") before " + to +
             " was invoked (" + to_text(history.operations[e.to].invoked) + ")";
    case Forced:
      return "the other order of their commits leads to a cycle too";
    case Relayed:
    case Observed:
      break;
  }
  return "";
}

constexpr std::size_t longest_shown_cycle = 10;

}  // namespace

std::string conclusion_of(const Cycle& cycle) {
  return cycle.size() > longest_shown_cycle ? "" : "T1 would come before itself";
}

std::string story_of(const History& history, const Cycle& cycle) {
  const auto name = [&](std::size_t i) { return "T" + std::to_string(i % cycle.size() + 1); };
  const std::size_t shown = std::min(cycle.size(), longest_shown_cycle);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i)
    text += name(i) + " = " + transaction_text(history.operations[cycle[i].from]) + "\n";
  for (std::size_t i = 0; i < shown; ++i)
    text += name(i) + " comes before " + name(i + 1) + ", because " + reason(history, cycle[i], name(i), name(i + 1)) +
            ".\n";
  if (shown < cycle.size()) return text + "... and so on, " + std::to_string(cycle.size()) + " in all, back to T1.\n";
  return text + "So " + conclusion_of(cycle) + ".\n";
}

std::string cycle_name(const Cycle& cycle) {
  const auto number = [&](Dependency why) { return std::ranges::count(cycle, why, &DependencyGraph::Edge::why); };
  const auto needs = [&](Dependency order) {
    return std::ranges::any_of(cycle, [=](const auto& edge) { return edge.why == order || (edge.ordered_by & order); });
  };
  const auto reads = number(ReadWrite);
  bool apart = true;
  for (std::size_t i = 0; i < cycle.size(); ++i)
    apart = apart && !(cycle[i].why == ReadWrite && cycle[(i + 1) % cycle.size()].why == ReadWrite);
  std::string name = reads == 1          ? "G-single"
                     : reads > 1         ? (apart ? "G-nonadjacent" : "G2-item")
                     : number(WriteRead) ? "G1c"
                                         : "G0";
  if (needs(RealTime)) name += "-realtime";
  else if (needs(Session)) name += "-process";
  return name;
}

}  // namespace faultline::history
