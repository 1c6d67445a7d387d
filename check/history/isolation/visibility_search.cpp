#include "check/history/isolation/visibility_search.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <ranges>
#include <set>
#include <span>

#include "check/history/isolation/cycle_story.hpp"
#include "check/history/isolation/topological_order.hpp"
#include "check/history/isolation/transaction_values.hpp"

namespace faultline::history {
namespace visibility_search {

using Edge = DependencyGraph::Edge;
using Tag = TopologicalOrder::Tag;
using WritersByPosition = std::map<std::uint32_t, Node>;

/// The writer of an initial value.
constexpr Node nobody = ~Node{0};

struct Versions {
  const Value* key;
  std::map<Value, Node> writer_of{};
  WritersByPosition writers{};
  std::map<Node, std::vector<Node>> updaters{};  ///< by writer: the transactions that read its version, and write
};
struct Step {
  Versions* versions;
  bool writes;
  std::span<const Value> values;  ///< of a read: without the transaction's own appends at the end
  Node source = nobody;           ///< of a read: the writer of the last value
};
struct Pair {
  Node older, newer;
};
/// A dependency that exists if `older` commits before `edge.to`. With `nobody` it exists in each order.
struct Link {
  Edge edge;
  Node older;
};
/// A cycle that begins with a read, and leads through the writer that it has missed.
using MissedWrite = std::vector<Link>;

class Search {
 public:
  Search(const History& history, const Dependencies& d, bool has_lists, Isolation level)
      : history_(history),
        level_(level),
        rules_(visibility_of(level)),
        order_(d.graph.size()),
        steps_of_(history.operations.size()),
        filed_at_(history.operations.size()) {
    each_write(history, [&](std::size_t writer, const Value& key, const Value& value) {
      versions_of(key).writer_of.emplace(value, static_cast<Node>(writer));
    });
    std::vector<Node> writers;
    for (Node n = 0; n < steps_of_.size(); ++n) {
      if (d.committed[n]) read_steps(n, has_lists);
      if (is_updater(n)) writers.push_back(n);
    }
    link_dependencies(d.graph);
    std::ranges::stable_sort(writers, {}, [&](Node n) { return history.operations[n].returned.order; });
    order_.start(writers);
    file(writers);
  }

  VersionOrders run(const SearchLimits& limits) {
    constexpr std::uint64_t steps_between_stops = 10'000;
    std::uint64_t next_stop = 0;
    bool has_reordered = false;
    // The order is valid when each transaction has passed since the last change.
    for (Node reader = 0, passed = 0; passed < steps_of_.size();) {
      if (steps() > limits.steps) return {.steps = steps()};
      if (limits.stop && steps() >= next_stop) {
        next_stop = steps() + steps_between_stops;
        if (limits.stop()) return {.steps = steps(), .stopped = true};
      }
      const MissedWrite missed = find_missed_write(reader);
      if (missed.empty()) {
        ++passed;
        reader = static_cast<Node>((reader + 1) % steps_of_.size());
        continue;
      }
      if (!avoid(missed)) return {.exists = false, .steps = steps(), .anomaly = to_anomaly(missed, has_reordered)};
      file(order_.take_moved());
      has_reordered = true;
      passed = 0;
    }
    return {.exists = true, .steps = steps()};
  }

 private:
  /// The reversal of one of several pairs. Its tag is its place in `choices_`.
  struct Choice {
    std::vector<Pair> untried{};
    Pair reversed{};
    std::set<Tag> causes{};  // the earlier choices that exclude the pairs that were tried
  };

  // ---- the transactions

  Versions& versions_of(const Value& key) { return versions_.try_emplace(key, Versions{&key}).first->second; }
  bool is_updater(Node n) const { return std::ranges::any_of(steps_of_[n], &Step::writes); }
  /// Null if the transaction does not write the key.
  const Value* last_write(Node n, const Versions* versions) const {
    for (const Step& step : steps_of_[n] | std::views::reverse)
      if (step.writes && step.versions == versions) return step.values.data();
    return nullptr;
  }

  void read_steps(Node n, bool has_lists) {
    const Operation& o = history_.operations[n];
    const bool has_returned = o.outcome == Outcome::Returned;
    for (const Value& text : *(has_returned ? o.result : o.argument).as<Value::List>()) {
      const auto& parts = *text.as<Value::List>();
      Step step{&versions_of(parts[1]), parts[0] != Value("r"), {&parts[2], 1}};
      if (step.writes || (has_returned && find_source(n, step, has_lists))) steps_of_[n].push_back(step);
    }
    if (!is_updater(n)) return;
    for (const Step& step : steps_of_[n])
      if (!step.writes) step.versions->updaters[step.source].push_back(n);
  }
  /// Returns false if the read of a register returned the transaction's own write, and so says nothing of the others.
  bool find_source(Node n, Step& read, bool has_lists) const {
    const Value& told = read.values.front();
    const std::map<Value, Node>& writer_of = read.versions->writer_of;
    if (has_lists ? told.nil() : !writer_of.contains(told)) read.values = {};
    else if (has_lists) read.values = *told.as<Value::List>();
    else if (writer_of.at(told) == n) return false;
    while (!read.values.empty() && writer_of.at(read.values.back()) == n)
      read.values = read.values.first(read.values.size() - 1);
    if (!read.values.empty()) read.source = writer_of.at(read.values.back());
    return true;
  }

  // ---- the order

  std::uint32_t position(Node n) const { return order_.position(n); }

  void link_dependencies(const DependencyGraph& graph) {
    std::vector<Node> open(steps_of_.size());
    std::ranges::iota(open, Node{0});
    std::set<Node> relays;
    for (std::size_t i = 0; i < open.size(); ++i)
      for (const Edge& e : std::span(graph.begin(open[i]), graph.end(open[i]))) {
        if (!(e.why & (WriteWrite | WriteRead | Relayed)) || e.ordered_by) continue;
        order_.link(e.from, e.to);
        if (graph.is_relay(e.to) && relays.insert(e.to).second) open.push_back(e.to);
      }
  }
  /// Updates Versions::writers.
  void file(std::vector<Node> moved) {
    std::erase_if(moved, [&](Node n) { return n >= steps_of_.size(); });
    for (const Node n : moved)
      for (const Step& step : steps_of_[n])
        if (step.writes) step.versions->writers.erase(filed_at_[n]);
    for (const Node n : moved) {
      filed_at_[n] = position(n);
      for (const Step& step : steps_of_[n])
        if (step.writes) step.versions->writers.emplace(filed_at_[n], n);
    }
  }
  /// The writers between the source of a read and its transaction.
  std::ranges::subrange<WritersByPosition::const_iterator> missed_writers(Node reader, const Step& read) const {
    const WritersByPosition& all = read.versions->writers;
    return {read.source == nobody ? all.begin() : all.upper_bound(position(read.source)),
            all.lower_bound(position(reader))};
  }

  // ---- what a transaction must see

  /// Empty if the transaction has none in the current order.
  MissedWrite find_missed_write(Node reader) {
    const std::vector<Step>& steps = steps_of_[reader];
    steps_ += 1 + steps.size();
    first_missed_ = position(reader);
    for (const Step& step : steps)
      if (const auto missed = missed_writers(reader, step); !step.writes && !missed.empty())
        first_missed_ = std::min(first_missed_, missed.front().first);
    if (first_missed_ == position(reader)) return {};
    visible_.clear();
    if (rules_ & AtomicView)
      for (const Step& step : steps) see_through(reader, step);
    for (const Step& step : steps) {
      MissedWrite missed = step.writes ? MissedWrite() : check_read(reader, step);
      if (!missed.empty()) return missed;
      if (!(rules_ & AtomicView)) see_through(reader, step);
    }
    return {};
  }
  MissedWrite check_read(Node reader, const Step& read) {
    for (const Node writer : missed_writers(reader, read) | std::views::values) {
      ++steps_;
      if (!is_visible(writer, reader, read.versions)) continue;
      const Value* value = last_write(writer, read.versions);
      MissedWrite cycle{{{reader, writer, ReadWrite, read.versions->key, nullptr, value}, read.source}};
      while (cycle.back().edge.to != reader) cycle.push_back(visible_.at(position(cycle.back().edge.to)));
      return cycle;
    }
    return {};
  }
  bool is_visible(Node writer, Node reader, const Versions* versions) {
    if ((rules_ & WritersOfUpdatedKey) && last_write(reader, versions)) see(overwrite(writer, reader, versions));
    if ((rules_ & SerialUpdates) && is_updater(reader)) see({{writer, reader, Forced}, writer});
    if ((rules_ & WholePrefix) && !visible_.empty() && position(writer) < visible_.rbegin()->first)
      see({{writer, visible_.rbegin()->second.edge.from, Forced}, writer});
    return visible_.contains(position(writer));
  }
  Link overwrite(Node older, Node newer, const Versions* versions) const {
    return {{older, newer, WriteWrite, versions->key, last_write(older, versions), last_write(newer, versions)}, older};
  }

  /// Adds to `visible_` what one step of the reader makes visible.
  void see_through(Node reader, const Step& step) {
    newly_visible_.clear();
    if (rules_ & (step.writes ? OverwrittenWriters : ObservedWriters)) see_predecessors(reader, step);
    for (std::size_t i = 0; i < newly_visible_.size(); ++i) {
      const Node n = newly_visible_[i];
      for (const Step& own : steps_of_[n])
        if (rules_ & (own.writes ? TransitiveWrites : TransitiveReads)) see_predecessors(n, own);
    }
  }
  void see_predecessors(Node n, const Step& step) {
    if (step.writes) return see_overwritten(n, step);
    for (const Value& value : step.values | std::views::reverse) {
      const Node writer = step.versions->writer_of.at(value);
      if (position(writer) < first_missed_) return;
      if (writer != n) see({{writer, n, WriteRead, step.versions->key, &value}, nobody});
    }
  }
  void see_overwritten(Node n, const Step& write) {
    const WritersByPosition& all = write.versions->writers;
    const auto own = all.find(position(n));
    for (const Node older : std::ranges::subrange(all.begin(), own) | std::views::reverse | std::views::values) {
      if (position(older) < first_missed_) break;
      see(overwrite(older, n, write.versions));
      if (rules_ & TransitiveWrites) break;  // it leads to the others
    }
    if (!(rules_ & SerialUpdates)) return;
    const Node previous = own == all.begin() ? nobody : std::prev(own)->second;
    for (const Node updater : write.versions->updaters[previous])
      if (position(updater) < position(n))
        see({{updater, n, ReadWrite, write.versions->key, nullptr, write.values.data()}, previous});
  }
  void see(const Link& link) {
    ++steps_;
    const Node n = link.edge.from;
    if (position(n) >= first_missed_ && visible_.emplace(position(n), link).second) newly_visible_.push_back(n);
  }

  // ---- choices

  /// Reverses one of the pairs on which a missed write depends, or else an earlier choice. Returns false if no order
  /// is left.
  bool avoid(const MissedWrite& missed) {
    Choice choice;
    for (const Link& link : missed)
      if (link.older != nobody) choice.untried.push_back({link.older, link.edge.to});
    // Pairs that overlap in real time are tried first.
    std::ranges::stable_partition(
        choice.untried, [&](Pair p) { return history_.operations[p.older].precedes(history_.operations[p.newer]); });
    while (!reverse_next_pair(choice)) {
      if (choice.causes.empty()) return false;
      std::set<Tag> causes = std::move(choice.causes);
      const Tag latest = causes.extract(std::prev(causes.end())).value();
      while (choices_.size() > latest) {
        choice = std::move(choices_.back());
        choices_.pop_back();
        order_.remove(choice.reversed.newer, choice.reversed.older, static_cast<Tag>(choices_.size()));
      }
      steps_ += 4 * causes.size();
      choice.causes.merge(causes);
    }
    return true;
  }
  bool reverse_next_pair(Choice& choice) {
    const auto tag = static_cast<Tag>(choices_.size());
    while (!choice.untried.empty()) {
      choice.reversed = choice.untried.back();
      choice.untried.pop_back();
      const bool is_certain = choice.untried.empty() && choice.causes.empty();
      const auto cycle =
          order_.add(choice.reversed.newer, choice.reversed.older, is_certain ? TopologicalOrder::certain : tag);
      if (!cycle && !is_certain) choices_.push_back(choice);
      if (!cycle) return true;
      choice.causes.insert(cycle->begin(), cycle->end());
    }
    return false;
  }

  Anomaly to_anomaly(const MissedWrite& missed, bool has_reordered) const {
    Cycle cycle;
    for (const Link& link : missed) cycle.push_back(link.edge);
    const std::string premise = has_reordered ? "Each order of the writes leads to a cycle, such as:\n" : "";
    Anomaly anomaly{name_of(cycle), level_, premise + story_of(history_, cycle), {}, conclusion_of(cycle)};
    for (const Edge& edge : cycle) anomaly.transactions.push_back(edge.from);
    return anomaly;
  }
  std::string name_of(const Cycle& cycle) const {
    const auto count = [&](Dependency why) { return std::ranges::count(cycle, why, &Edge::why); };
    if (count(Forced) > 0 || count(ReadWrite) > 1) return rules_ & WholePrefix ? "long-fork" : "G-update";
    if (count(WriteWrite) == 0) return cycle.size() == 2 ? "fractured-read" : "causality-violation";
    return cycle.size() == 2 && cycle[0].key == cycle[1].key ? "G-cursor" : "G-single";
  }
  std::uint64_t steps() const { return steps_ + order_.steps(); }

  const History& history_;
  Isolation level_;
  unsigned rules_;  // of Visibility
  TopologicalOrder order_;
  std::map<Value, Versions> versions_;       // by key
  std::vector<std::vector<Step>> steps_of_;  // by transaction; empty unless it has committed
  std::vector<std::uint32_t> filed_at_;      // by transaction: its position in Versions::writers
  std::vector<Choice> choices_;
  std::uint64_t steps_ = 0;

  // Of the reader that is being checked.
  std::uint32_t first_missed_ = 0;         // no transaction before this position matters
  std::map<std::uint32_t, Link> visible_;  // by position: the first link on the way to the reader
  std::vector<Node> newly_visible_;
};

}  // namespace visibility_search

VersionOrders search_commit_orders(const History& history, const Dependencies& d, bool has_lists, Isolation level,
                                   const SearchLimits& limits) {
  return visibility_search::Search(history, d, has_lists, level).run(limits);
}

}  // namespace faultline::history
