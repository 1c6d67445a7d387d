// transaction_values.hpp: what the two kinds of transactions have in common when their values are read.
#pragma once
#include <map>

#include "check/history/isolation/transactions.hpp"

namespace faultline::history {

using Node = DependencyGraph::Node;

/// One write of a value to a key. A transaction may write a key several times; only the last value is final.
struct Written {
  std::size_t transaction;
  const Value* value;  ///< in the history, where it stays
  bool is_final = true;
  const Written* previous = nullptr;  ///< the write of the same transaction to the same key before this one
};
/// By value, for each key.
using Writes = std::map<Value, std::map<Value, Written>>;

/// Calls `see(transaction, key, value)` for each write ("w" or "append") of a history, in order, failed ones included.
template <class See> void each_write(const History& history, See see) {
  for (std::size_t i = 0; i < history.operations.size(); ++i)
    for (const Value& step : *history.operations[i].argument.as<Value::List>()) {
      const auto& parts = *step.as<Value::List>();
      if (parts[0] != Value("r")) see(i, parts[1], parts[2]);
    }
}

/// All writes. `d.unfit` says so if two of them write the same value to one key, for then a read does not tell which
/// of them it saw.
Writes writes_of(const History&, Dependencies& d);

/// Judges a value that a committed transaction read from others: was it ever written, undone, or not final? Returns
/// whether its writer committed. A writer without answer did if somebody read its value.
bool judge_read(const History&, Dependencies&, const Writes&, std::size_t reader, const Value& key, const Value& value);

/// What lists tell if each transaction without answer has aborted, although its elements were read. Read uncommitted
/// allows that.
Dependencies dependencies_of_answered_lists(const History&);

/// Adds the Session and RealTime edges between the committed transactions, and finishes the graph.
Dependencies with_orders(const History&, Dependencies);

/// A transaction and the value that it wrote to a key.
using Writer = std::pair<Node, const Value*>;

/// Edges from some transactions to many of a list. The relays form a binary tree over the list, so that the edges to
/// any part of it are few.
class EdgesToMany {
 public:
  /// `targets`: each transaction once.
  EdgesToMany(DependencyGraph&, const Value& key, std::vector<Writer> targets);
  /// Edges to all targets but `from` itself.
  void add(Node from, Dependency why, const Value* before) { add_later({from, 0, why, &key_, before}, 0, from); }
  /// Edges such as `edge`, whose `to` and `after` do not count, to the targets from place `first` on, but neither to
  /// `edge.from` nor to `except`.
  void add_later(const DependencyGraph::Edge& edge, std::size_t first, Node except);

 private:
  void add_range(DependencyGraph::Edge edge, std::size_t begin, std::size_t end);
  void add_to(DependencyGraph::Edge edge, std::size_t place_in_tree);

  DependencyGraph& graph_;
  const Value& key_;
  std::vector<Writer> targets_;
  std::map<Node, std::size_t> place_of_;  // in the list of targets
  std::size_t width_;                     // of the tree: i leads to 2i and 2i + 1, and the
  std::vector<Node> relays_;              // targets follow the relays, from width_ on
};

}  // namespace faultline::history
