// Judges a set element by element. What is known of each element says which operations come before which.
//
// An element that nobody removes enters the set once, and its first add can do that. The reads must then be subsets of
// each other in these elements, and each add lies between two reads. This is exact, and needs no search.
//
// An element that is removed gets a search of its own, which has only two states. If a read of the whole set overlaps
// such updates, the orders of two elements may not fit together although others would. Then there is no verdict.
#include "check/history/linearizability/collections.hpp"

#include <algorithm>
#include <map>

#include "check/history/linearizability/precedences.hpp"
#include "check/history/linearizability/search.hpp"
#include "check/history/models.hpp"

namespace faultline::history {
namespace set_judge {

using Node = Precedences::Node;

struct Element {
  std::vector<Node> operations;  ///< add, remove and contains, by invocation
  std::vector<Node> reads;       ///< that have the element, by invocation
  bool is_initial = false, is_removed = false;
};

class Elements {
 public:
  Elements(const History& history, const std::vector<std::size_t>& operations, const SearchLimits& limits)
      : history_(history),
        operations_(operations),
        limits_(limits),
        precedences_(history, operations) {}

  CollectionVerdict run() {
    collect();
    for (const auto& [value, element] : elements_) {
      find_invention(value, element);
      if (!element.is_removed) find_loss(value, element);
    }
    name_other_losses();
    if (!result_.obstacle) order_growing();
    if (result_.obstacle) return std::move(result_);
    Precedences::Result solved = precedences_.solve();
    if (const auto conflict = solved.conflict) {
      result_.blame(history_, conflict->second, {.operations = {conflict->first}},
                    "The reads put " + call_text(history_.operations[conflict->first]) + " before " +
                        call_text(history_.operations[conflict->second]) + ", which had returned before it began.");
      return std::move(result_);
    }
    bool any_removed = false, all_ordered = true;
    for (const auto& [value, element] : elements_) {
      if (!element.is_removed) continue;
      any_removed = true;
      all_ordered = order_removed(value, element) && all_ordered;
    }
    if (all_ordered) result_.order = any_removed ? precedences_.solve().order : std::move(solved.order);
    return std::move(result_);
  }

 private:
  const Operation& at(Node n) const { return history_.operations[operations_[n]]; }
  void blame(Node n, FindingFacts facts, std::string finding) {
    result_.blame(history_, operations_[n], std::move(facts), std::move(finding));
  }
  static bool has(const Element& e, Node read) { return std::ranges::binary_search(e.reads, read); }
  bool is_contains(Node n, bool answer) const { return at(n).function == "contains" && at(n).result == Value(answer); }

  void collect() {
    if (history_.initial)
      for (const Value& value : *history_.initial->as<Value::List>()) elements_[value].is_initial = true;
    for (Node n = 0; n < operations_.size(); ++n) {
      const Operation& o = at(n);
      const bool observes = o.function == "read" || o.function == "contains";
      if (observes && o.outcome != Outcome::Returned) continue;
      if (o.function == "read") {
        collect_read(n);
        continue;
      }
      Element& element = elements_[o.argument];
      element.operations.push_back(n);
      element.is_removed = element.is_removed || o.function == "remove";
    }
  }
  void collect_read(Node n) {
    const auto* values = at(n).result.as<Value::List>();
    if (!values) return blame(n, {"no-set"}, "The result of " + call_text(at(n)) + " is not a list of elements.");
    reads_.push_back(n);
    latest_return_.push_back(std::max(at(n).returned.order, latest_return_.empty() ? 0 : latest_return_.back()));
    for (const Value& value : *values) {
      std::vector<Node>& reads = elements_[value].reads;
      if (reads.empty() || reads.back() != n) reads.push_back(n);
      else blame(n, {"duplicated"}, to_text(value) + " is duplicated: " + call_text(at(n)) + " contains it twice.");
    }
    result_.steps += values->size();
  }

  // ---- what one element shows by itself

  std::optional<Node> first_add(const Element& e) const {
    const auto add = std::ranges::find_if(e.operations, [&](Node n) { return at(n).function == "add"; });
    return add == e.operations.end() ? std::nullopt : std::optional(*add);
  }
  /// Of the operations that saw the element, and also of its adds if `or_added`: the one that returned first.
  std::optional<Node> first_witness(const Element& e, bool or_added) const {
    std::optional<Node> first;
    const auto see = [&](Node n) {
      if (at(n).returned.order < (first ? at(*first).returned.order : Moment::never)) first = n;
    };
    for (const Node n : e.reads) see(n);
    for (const Node n : e.operations)
      if (is_contains(n, true) || (or_added && at(n).function == "add")) see(n);
    return first;
  }
  void find_invention(const Value& value, const Element& e) {
    const auto witness = first_witness(e, false), add = first_add(e);
    if (e.is_initial || !witness || (add && !at(*witness).precedes(at(*add)))) return;
    blame(*witness, {"invented"},
          to_text(value) + " is invented: " + call_text(at(*witness)) + " contains it, but " +
              (add ? "its first add began later." : "no add of it took place."));
  }
  void find_loss(const Value& value, const Element& e) {
    const auto witness = first_witness(e, true);
    if (!witness && !e.is_initial) return;
    std::optional<Node> missing;  // the last operation that did not see the element
    const auto read = std::find_if(reads_.rbegin(), reads_.rend(), [&](Node n) { return !has(e, n); });
    if (read != reads_.rend()) missing = *read;
    for (const Node n : e.operations)
      if (is_contains(n, false)) missing = std::max(n, missing.value_or(n));
    if (!missing || !(e.is_initial || at(*witness).precedes(at(*missing)))) return;
    lost_.push_back(&value);
    const std::string before =
        e.is_initial ? "the set contained it initially"
                     : call_text(at(*witness)) + (at(*witness).function == "add" ? " added it" : " contained it");
    FindingFacts facts{.kind = "lost", .premise = to_text(value) + " is lost: " + before};
    if (!e.is_initial) facts.operations = {operations_[*witness]};
    blame(*missing, facts, facts.premise + ", and the later " + call_text(at(*missing)) + " lacks it.");
  }
  void name_other_losses() {
    constexpr std::size_t most = 10;
    if (lost_.size() < 2) return;
    std::string& finding = result_.obstacle->finding;
    finding += "\n" + std::to_string(lost_.size()) + " elements are lost:";
    for (std::size_t i = 0; i < std::min(lost_.size(), most); ++i) finding += " " + to_text(*lost_[i]);
    finding += lost_.size() > most ? " ..." : ".";
  }

  // ---- elements that nobody removes

  void order_growing() {
    std::vector<std::size_t> size(operations_.size());  // by read: how many such elements it has
    for (const auto& [_, element] : elements_)
      for (const Node read : element.reads) size[read] += !element.is_removed;
    const auto size_of = [&](Node read) { return size[read]; };
    std::vector<Node> by_size = reads_, gap_begins, gap_ends;  // gap i lies before by_size[i]
    std::ranges::stable_sort(by_size, {}, size_of);
    for (std::size_t i = 0; i <= by_size.size(); ++i) {
      // A gap waits for all reads before it, and all reads after it wait for its adds, but not for each other.
      gap_begins.push_back(precedences_.add_relay());
      gap_ends.push_back(precedences_.add_relay());
      if (i < by_size.size()) precedences_.add(gap_ends[i], by_size[i]);
      if (i == 0) continue;
      precedences_.add(by_size[i - 1], gap_begins[i]);
      precedences_.add(gap_begins[i - 1], gap_begins[i]);
      precedences_.add(gap_ends[i - 1], gap_ends[i]);
    }
    for (const auto& [value, e] : elements_) {
      if (e.is_removed || e.is_initial || !first_witness(e, true)) continue;
      const std::size_t gap = by_size.size() - e.reads.size();
      if (gap > 0 && !e.reads.empty()) {
        const Node smallest = std::ranges::min(e.reads, {}, size_of);
        if (size[smallest] <= size[by_size[gap - 1]])
          return blame_fork(value, smallest, *std::find_if(by_size.rbegin(), by_size.rend(), [&, &element = e](Node n) {
                              return !has(element, n);
                            }));
      }
      const Node add = *first_add(e);
      precedences_.add(gap_begins[gap], add);
      precedences_.add(add, gap_ends[gap]);
      for (const Node n : e.operations)
        if (is_contains(n, false)) precedences_.add(n, add);
        else if (n != add) precedences_.add(add, n);
    }
  }
  /// `with` has the value. `without` lacks it and is not smaller, so it has an element that `with` lacks.
  void blame_fork(const Value& value, Node with, Node without) {
    const auto other = std::ranges::find_if(elements_, [&](const auto& entry) {
      return !entry.second.is_removed && has(entry.second, without) && !has(entry.second, with);
    });
    blame(at(with).returned.order < at(without).returned.order ? without : with,
          {"lost", {operations_[with], operations_[without]}},
          to_text(value) + " or " + to_text(other->first) + " is lost: " + call_text(at(with)) +
              " contains only the first, and " + call_text(at(without)) + " only the second.");
  }

  // ---- elements that are removed

  /// The operations of an element and the reads during them, by invocation. Earlier and later reads lack the element,
  /// so one of the later ones is enough.
  std::vector<Node> concerning(const Element& e) const {
    std::uint64_t begin = e.is_initial ? 0 : Moment::never, end = 0;
    for (const auto* nodes : {&e.operations, &e.reads})
      for (const Node n : *nodes) {
        begin = std::min(begin, at(n).invoked.order);
        end = std::max(end, (at(n).outcome == Outcome::Returned ? at(n).returned : at(n).invoked).order);
      }
    std::vector<Node> all = e.operations;
    for (auto read = reads_.begin() + (std::ranges::lower_bound(latest_return_, begin) - latest_return_.begin());
         read != reads_.end(); ++read) {
      all.push_back(*read);
      if (at(*read).invoked.order > end) break;
    }
    std::ranges::sort(all);
    return all;
  }
  /// Returns whether the element by itself has an order.
  bool order_removed(const Value& value, const Element& e) {
    if (result_.steps >= limits_.steps || result_.stopped) return false;
    const std::vector<Node> nodes = concerning(e);
    History alone;  // of the element 0, in which each read is a contains
    if (e.is_initial) alone.initial = Value::List{Value(0)};
    std::vector<std::size_t> all;
    for (const Node n : nodes) {
      const Operation& o = at(n);
      const bool reads = o.function == "read";
      all.push_back(all.size());
      alone.operations.push_back({o.client,
                                  reads ? "contains" : o.function,
                                  {},
                                  0,
                                  reads ? Value(has(e, n)) : o.result,
                                  o.outcome,
                                  o.invoked,
                                  o.returned});
    }
    Search search(alone, model_of<Set>(), all);
    const auto fits = search.run({limits_.steps - result_.steps, limits_.bytes, limits_.stop});
    result_.steps += search.steps() + 10 * nodes.size();
    result_.stopped = search.gave_up() == Search::GaveUp::Stopped;
    if (fits == true) keep_changes(alone, search.order(), nodes, e.is_initial);
    if (fits != false) return fits.has_value();
    const std::size_t blocked = search.obstacle().blocked;
    const std::string observer = call_text(at(nodes[blocked]));
    if (alone.operations[blocked].result == Value(false))
      blame(nodes[blocked], {"lost"},
            to_text(value) + " is lost: " + observer + " lacks it, and no remove explains that.");
    else if (alone.operations[blocked].result == Value(true))
      blame(nodes[blocked], {"came-back"},
            to_text(value) + " reappeared: " + observer + " contains it after its remove, and no add explains that.");
    return false;
  }
  /// Keeps the order of the operations that change the element. Each other one only has to stay between two of them.
  void keep_changes(const History& alone, const std::vector<Placed>& order, const std::vector<Node>& nodes,
                    bool is_there) {
    std::optional<Node> change;
    std::vector<Node> since;
    for (const Placed& p : order) {
      const Node n = nodes[p.operation];
      if (change) precedences_.add(*change, n);
      if (alone.operations[p.operation].function != (is_there ? "remove" : "add")) {
        since.push_back(n);
        continue;
      }
      for (const Node before : since) precedences_.add(before, n);
      since.clear();
      change = n, is_there = !is_there;
    }
  }

  const History& history_;
  const std::vector<std::size_t>& operations_;
  const SearchLimits& limits_;
  Precedences precedences_;
  std::map<Value, Element> elements_;
  std::vector<Node> reads_;                   // that returned, by invocation
  std::vector<std::uint64_t> latest_return_;  // of the reads up to each one
  std::vector<const Value*> lost_;
  CollectionVerdict result_;
};

}  // namespace set_judge

CollectionVerdict judge_set(const History& history, const std::vector<std::size_t>& operations,
                            const SearchLimits& limits) {
  return set_judge::Elements(history, operations, limits).run();
}

}  // namespace faultline::history
