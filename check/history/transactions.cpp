#include "check/history/transactions.hpp"

#include <algorithm>
#include <map>

#include "check/history/models.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {

std::optional<Isolation> isolation_named(std::string_view name) {
  const auto at = std::ranges::find(isolation_names, name);
  if (at == std::end(isolation_names)) return std::nullopt;
  return static_cast<Isolation>(at - std::begin(isolation_names));
}

std::string transaction_text(const Operation& o) {
  const Value& steps = o.outcome == Outcome::Returned ? o.result : o.argument;
  std::string text;
  for (const Value& step : *steps.as<Value::List>()) {
    const auto& parts = *step.as<Value::List>();
    const bool reads = parts[0] == Value("r");
    text += (text.empty() ? "" : ", ") + *parts[0].as<std::string>() + "(" + to_text(parts[1]);
    if (!reads) text += ", " + to_text(parts[2]) + ")";
    else text += o.outcome == Outcome::Returned ? ") -> " + to_text(parts[2]) : ")";
  }
  if (text.empty()) text = "empty transaction";
  text = "client " + std::to_string(o.client) + "'s " + json_text::shorten(text, 100) + " (" + to_text(o.invoked);
  if (o.outcome == Outcome::Unknown) return text + ", never answered)";
  return text + " to " + to_text(o.returned) + (o.outcome == Outcome::Failed ? ", failed)" : ")");
}

Dependencies::Dependencies(const History& history)
    : graph(history.operations.size()),
      committed(history.operations.size()) {
  for (std::size_t i = 0; i < committed.size(); ++i) committed[i] = history.operations[i].outcome == Outcome::Returned;
}

void Dependencies::add(std::string name, Isolation forbidden_from, std::string story,
                       std::vector<std::size_t> transactions) {
  if (std::ranges::find(anomalies, name, &Anomaly::name) != anomalies.end()) return;
  anomalies.push_back({std::move(name), forbidden_from, std::move(story), std::move(transactions)});
}

namespace {

/// Every transaction comes before those of its client that were invoked after its return.
void add_sessions(const History& history, Dependencies& d) {
  std::map<std::uint64_t, std::size_t> last;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& o = history.operations[i];
    if (!d.committed[i]) continue;
    const auto before = last.find(o.client);
    if (before != last.end())
      d.graph.add({static_cast<std::uint32_t>(before->second), static_cast<std::uint32_t>(i), Session});
    if (o.outcome == Outcome::Returned) last[o.client] = i;
  }
}

/// Adds the real-time edges. A transaction precedes all transactions that were invoked after it returned. Each return
/// adds a helper node (a relay). The relay has edges to the next relay and to the transactions invoked between the two.
void add_real_time(const History& history, Dependencies& d) {
  struct Event {
    std::uint64_t order;
    std::uint32_t transaction;
    bool returns;
  };
  std::vector<Event> events;
  for (std::uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& o = history.operations[i];
    if (!d.committed[i]) continue;
    events.push_back({o.invoked.order, i, false});
    if (o.outcome == Outcome::Returned) events.push_back({o.returned.order, i, true});
  }
  std::ranges::sort(events, {}, &Event::order);
  std::optional<DependencyGraph::Node> latest;
  for (const Event& e : events) {
    if (!e.returns) {
      if (latest) d.graph.add({*latest, e.transaction, Relayed});
      continue;
    }
    const auto relay = d.graph.add_relay();
    if (latest) d.graph.add({*latest, relay, Relayed});
    d.graph.add({e.transaction, relay, RealTime});
    latest = relay;
  }
}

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
      return ": " + transaction_text(*pair.first) + " was over before " + transaction_text(*pair.second) + " began";
  return "";
}

std::string reason(const History& history, const DependencyGraph::Edge& e, const std::string& from,
                   const std::string& to) {
  const std::string key = e.key ? to_text(*e.key) : "", after = e.after ? to_text(*e.after) : "";
  const std::string order = e.ordered_by ? order_of_versions(history, e) : "";
  switch (e.why) {
    case WriteWrite:
      return to + " wrote " + after + " to " + key + " after " + from + " had written " + to_text(*e.before) + order;
    case WriteRead:
      return to + " read the " + to_text(*e.before) + " that " + from + " wrote to " + key;
    case ReadWrite:
      return from + " read " + key + " without the " + after + " that " + to + " wrote" + order;
    case Session:
      return "client " + std::to_string(history.operations[e.from].client) + " did first " + from + " and then " + to;
    case RealTime:
      return from + " had returned (" + to_text(history.operations[e.from].returned) + ") before " + to +
             " was invoked (" + to_text(history.operations[e.to].invoked) + ")";
    case Relayed:
    case Observed:
      break;
  }
  return "";
}

std::string story_of(const History& history, const Cycle& cycle) {
  constexpr std::size_t most = 10;
  const auto name = [&](std::size_t i) { return "T" + std::to_string(i % cycle.size() + 1); };
  const std::size_t shown = std::min(cycle.size(), most);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i)
    text += name(i) + " = " + transaction_text(history.operations[cycle[i].from]) + "\n";
  for (std::size_t i = 0; i < shown; ++i)
    text += name(i) + " comes before " + name(i + 1) + ", because " + reason(history, cycle[i], name(i), name(i + 1)) +
            ".\n";
  if (shown < cycle.size()) return text + "... and so on, " + std::to_string(cycle.size()) + " in all, back to T1.\n";
  return text + "So T1 would come before itself.\n";
}

/// The name that Adya and the authors of Elle gave a cycle: by the worst that it needs.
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

/// Cycles that need Observed come last, because their stories are harder to follow.
struct Rule {
  Isolation forbidden_from;
  unsigned kinds;
  bool apart;
};
constexpr unsigned all_values = WriteWrite | WriteRead | ReadWrite;
constexpr Rule rules[] = {{Isolation::ReadUncommitted, WriteWrite, false},
                          {Isolation::ReadCommitted, WriteWrite | WriteRead, false},
                          {Isolation::SnapshotIsolation, all_values, true},
                          {Isolation::Serializable, all_values, false},
                          {Isolation::SessionSerializable, all_values | Session, false},
                          {Isolation::SessionSerializable, all_values | Session | Observed, false},
                          {Isolation::StrictSerializable, all_values | RealTime, false},
                          {Isolation::StrictSerializable, all_values | RealTime | Observed, false}};

}  // namespace

bool is_transactional(const Model& model) {
  return model.name == ListAppend::name || model.name == ReadWriteRegisters::name;
}

Isolated isolated(const History& history, const Model& model, Isolation level) {
  Dependencies d = model.name == ListAppend::name ? dependencies_of_lists(history) : dependencies_of_registers(history);
  Isolated all{.judged = d.reads};
  if (!d.unfit.empty()) return all.why = d.unfit, all;
  if (d.reads == 0) return all.why = "no transaction that committed has read anything", all;
  add_sessions(history, d);
  add_real_time(history, d);
  d.graph.finish();
  // A circle that a weak level forbids is one of all stronger levels, too: the first rule that finds one names it.
  for (const Rule& rule : rules)
    if (auto cycle = find_cycle(d.graph, rule.kinds, rule.apart)) {
      std::ranges::rotate(*cycle, std::ranges::min_element(*cycle, {}, &DependencyGraph::Edge::from));
      std::vector<std::size_t> transactions;
      for (const auto& edge : *cycle) transactions.push_back(edge.from);
      d.add(cycle_name(*cycle), rule.forbidden_from, story_of(history, *cycle), std::move(transactions));
      break;
    }
  std::ranges::stable_sort(d.anomalies, {}, &Anomaly::forbidden_from);
  if (d.anomalies.empty()) all.keeps = Isolation::StrictSerializable;
  else if (const auto worst = d.anomalies[0].forbidden_from; worst != Isolation::ReadUncommitted)
    all.keeps = static_cast<Isolation>(static_cast<int>(worst) - 1);
  for (Anomaly& a : d.anomalies)
    if (a.forbidden_from <= level) all.anomalies.push_back(std::move(a));
  all.verdict = all.anomalies.empty() ? Verdict::Ok : Verdict::Violated;
  return all;
}

}  // namespace faultline::history
