#include "check/history/isolation/transactions.hpp"

#include <algorithm>
#include <map>

#include "check/history/isolation/cycle_story.hpp"
#include "check/history/isolation/isolation_levels.hpp"
#include "check/history/isolation/lost_writes.hpp"
#include "check/history/isolation/transaction_values.hpp"
#include "check/history/isolation/version_search.hpp"
#include "check/history/isolation/visibility_search.hpp"
#include "check/history/models.hpp"
#include "sim/core/vocabulary.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {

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
  return Vocabulary::current().client(o.client) + "'s " + json_text::shorten(text, 100) + " (" + interval_text(o) +
         (o.outcome == Outcome::Failed ? ", failed)" : ")");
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

/// Judges one history at any level. It keeps what it has found out, because the levels imply each other.
class LevelJudge {
 public:
  LevelJudge(const History& history, bool has_lists, Dependencies d, const SearchLimits& limits)
      : history_(history),
        has_lists_(has_lists),
        all_(with_orders(history, std::move(d))),
        limits_(limits) {}

  /// Nothing if the search reached its limit.
  std::optional<bool> holds(Isolation level) { return holds(level, limits_.steps); }

  /// The strongest level up to StrictSerializable that a short search shows to hold.
  std::optional<Isolation> strongest() {
    for (auto number = static_cast<int>(Isolation::StrictSerializable); number >= 0; --number)
      if (holds(static_cast<Isolation>(number), short_search()) == true) return static_cast<Isolation>(number);
    return std::nullopt;
  }

  /// Of a level that does not hold: what the values show, and the cycle of the weakest level that has one.
  std::vector<Anomaly> anomalies(Isolation level) {
    const Dependencies& d = dependencies(level);
    std::vector<Anomaly> found;
    for (const Anomaly& a : d.anomalies)
      if (implies(level, a.forbidden_from)) found.push_back(a);
    if (auto cycle = weakest_cycle(d, level)) found.push_back(std::move(*cycle));
    for (const Isolation weaker : levels_by_strength)
      if (found.empty() && implies(level, weaker) && dilemmas_.contains(weaker))
        found.push_back(anomaly_of(history_, d, weaker, dilemmas_.at(weaker)));
    if (found.empty() && missed_write_) found.push_back(*missed_write_);
    for (Anomaly& a : found)  // read uncommitted allows it if a transaction without answer has aborted
      if (const auto [cycles, order] = rules_of(a.forbidden_from);
          cycles == Cycles::OfWrites && holds(a.forbidden_from) == true)
        a.forbidden_from = level_with({Cycles::OfWritesAndReads, order});
    std::ranges::stable_sort(found, {}, [](const Anomaly& a) {
      return std::pair(std::ranges::find(levels_by_strength, level_with(rules_of(a.forbidden_from))),
                       has_visibility_rules(a.forbidden_from));
    });
    return found;
  }

  std::uint64_t steps() const { return steps_; }
  bool was_stopped() const { return stopped_; }

 private:
  std::uint64_t short_search() const {
    return std::min<std::uint64_t>(limits_.steps, 1'000'000 + 500 * history_.operations.size());
  }

  const Dependencies& dependencies(Isolation level) {
    if (!has_lists_ || rules_of(level).cycles != Cycles::OfWrites) return all_;
    if (!answered_) answered_ = with_orders(history_, dependencies_of_answered_lists(history_));
    return *answered_;
  }

  std::optional<bool> holds(Isolation asked, std::uint64_t most_steps) {
    const LevelRules rules = rules_of(asked);
    const Isolation level = has_visibility_rules(asked) ? asked : level_with(rules);
    for (const auto& [other, kept] : known_)
      if (kept ? implies(other, level) : implies(level, other)) return kept;
    const Dependencies& d = dependencies(level);
    const auto is_forbidden = [&](const Anomaly& a) { return implies(level, a.forbidden_from); };
    if (std::ranges::any_of(d.anomalies, is_forbidden) || find_cycle(d.graph, rules.kinds(), rules.is_snapshot()))
      return known_[level] = false;
    if (has_visibility_rules(level)) return search(level, most_steps);
    // Where no edge depends on the order of the other versions, any order of the graph will do for them.
    if (rules.cycles < Cycles::WithoutAdjacentReadWrites || d.open.empty() || (has_lists_ && !rules.is_snapshot()))
      return known_[level] = true;
    // Real time leaves few orders to try, and most databases keep it.
    if (rules.order != Order::RealTime && holds(level_with({rules.cycles, Order::RealTime}), short_search()) == true)
      return true;
    return search(level, most_steps);
  }

  std::optional<bool> search(Isolation level, std::uint64_t most_steps) {
    if (stopped_ || spent_[level] >= most_steps) return std::nullopt;
    spent_[level] = most_steps;
    const SearchLimits limits{.steps = most_steps, .stop = limits_.stop};
    VersionOrders result = has_visibility_rules(level) ? search_commit_orders(history_, all_, has_lists_, level, limits)
                                                       : search_version_orders(history_, all_, rules_of(level), limits);
    if (result.anomaly) missed_write_ = std::move(result.anomaly);
    steps_ += result.steps, stopped_ = result.stopped;
    if (result.dilemma) dilemmas_.emplace(level, std::move(*result.dilemma));
    if (result.exists) known_[level] = *result.exists;
    return result.exists;
  }

  std::optional<Anomaly> weakest_cycle(const Dependencies& d, Isolation level) const {
    // Cycles that need Observed come after the others of their order, because their stories are harder to follow.
    for (const Order order : {Order::None, Order::Session, Order::RealTime})
      for (const unsigned without : {unsigned{Observed}, 0u})
        for (const Isolation weaker : levels_by_strength) {
          const LevelRules rules = rules_of(weaker);
          if (rules.order != order || !implies(level, weaker)) continue;
          if (without == 0 && !(rules.kinds() & Observed)) continue;  // tried already
          auto cycle = find_cycle(d.graph, rules.kinds() & ~without, rules.is_snapshot());
          if (!cycle) continue;
          std::ranges::rotate(*cycle, std::ranges::min_element(*cycle, {}, &DependencyGraph::Edge::from));
          Anomaly anomaly{cycle_name(*cycle), weaker, story_of(history_, *cycle), {}, conclusion_of(*cycle)};
          for (const auto& edge : *cycle) anomaly.transactions.push_back(edge.from);
          return anomaly;
        }
    return std::nullopt;
  }

  const History& history_;
  bool has_lists_;
  Dependencies all_;
  std::optional<Dependencies> answered_;  // made when a level needs it
  const SearchLimits& limits_;
  std::map<Isolation, bool> known_;           // whether a level holds
  std::map<Isolation, Dilemma> dilemmas_;     // of the levels that the search has refuted
  std::optional<Anomaly> missed_write_;       // that refutes a level with visibility rules
  std::map<Isolation, std::uint64_t> spent_;  // the highest limit that the search of a level has had
  std::uint64_t steps_ = 0;
  bool stopped_ = false;
};

}  // namespace

Dependencies with_orders(const History& history, Dependencies d) {
  add_sessions(history, d);
  add_real_time(history, d);
  d.graph.finish();
  return d;
}

bool is_transactional(const Model& model) {
  return model.name == ListAppend::name || model.name == ReadWriteRegisters::name;
}

Isolated isolated(const History& history, const Model& model, Isolation level, const SearchLimits& limits) {
  const bool has_lists = model.name == ListAppend::name;
  Dependencies d = has_lists ? dependencies_of_lists(history) : dependencies_of_registers(history);
  Isolated all{.judged = d.reads};
  if (!d.unfit.empty()) return all.why = d.unfit, all;
  if (d.reads == 0) return all.why = "no transaction that committed has read anything", all;
  LevelJudge judge(history, has_lists, std::move(d), limits);
  const std::optional<bool> holds = judge.holds(level);
  if (holds) all.verdict = *holds ? Verdict::Ok : Verdict::Violated;
  else if (judge.was_stopped()) all.why = "it was stopped";
  else all.why = "undecided after " + std::to_string(limits.steps) + " search steps";
  all.keeps = judge.strongest();
  if (holds == false) all.anomalies = judge.anomalies(level);
  all.steps = judge.steps();
  if (auto lost = holds == false ? std::nullopt : find_lost_write(history, has_lists))
    return {.verdict = Verdict::Violated, .anomalies = {*std::move(lost)}, .judged = all.judged, .steps = all.steps};
  return all;
}

}  // namespace faultline::history
