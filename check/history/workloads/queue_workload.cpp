// Jepsen's total-queue: each acknowledged enqueue is delivered by a dequeue or drain, in any order and any number of
// times. Elements form a multiset, so a value that was enqueued twice must be delivered twice.
//
// Jepsen assumes that the test has drained the queue, and reports every undelivered element as lost. This checker is
// inconclusive if the element may still be queued, or if a dequeue without a response may have removed it. Unlike
// Jepsen, it rejects the delivery of an element whose enqueue failed or had not begun.
#include "check/history/workloads/workloads.hpp"

#include <algorithm>

#include "check/history/linearizability/collections.hpp"

namespace faultline::history {
namespace {

/// Checks the operations on one key.
class TotalQueueChecker {
 public:
  TotalQueueChecker(const History& history, WorkloadVerdict& result) : history_(history), result_(result) {}

  /// Returns the number of redeliveries.
  std::size_t check(const std::vector<std::size_t>& operations) {
    if (history_.initial)
      for (const Value& value : *history_.initial->as<Value::List>()) ++elements_[value].initial;
    for (const std::size_t i : operations) collect(history_.operations[i]);
    std::size_t missing = 0, redeliveries = 0;
    for (const auto& [_, element] : elements_) missing += count_missing(element);
    const bool is_loss_certain = !has_unknown_drain_ && missing > unknown_dequeues_;
    for (const auto& [value, element] : elements_) {
      check_origin(value, element);
      check_delivery(value, element, is_loss_certain);
      const std::size_t copies = element.initial + element.enqueues.size();
      if (copies > 0 && element.deliveries > copies) redeliveries += element.deliveries - copies;
    }
    if (is_loss_certain && unknown_dequeues_ > 0)
      result_.notes.push_back("Dequeues without a response can explain only " + std::to_string(unknown_dequeues_) +
                              " of the " + std::to_string(missing) + " missing elements.");
    return redeliveries;
  }

 private:
  struct Element {
    std::size_t initial = 0, acknowledged = 0, deliveries = 0;
    std::vector<const Operation*> enqueues;  ///< that did not fail, by invocation
    const Operation* first_delivery = nullptr;
  };

  void collect(const Operation& o) {
    if (o.outcome == Outcome::Failed) return;
    if (o.function == "enqueue") {
      Element& element = elements_[o.argument];
      element.enqueues.push_back(&o);
      if (o.outcome == Outcome::Returned) ++element.acknowledged;
    } else if (o.function == "drain") {
      collect_drain(o);
    } else if (o.outcome == Outcome::Unknown) {
      ++unknown_dequeues_;
    } else if (o.result.nil()) {
      emptied_by_ = &o;
    } else {
      deliver(o.result, o);
      if (emptied_by_ && emptied_by_->precedes(o)) emptied_by_ = last_drain_;
    }
  }

  void collect_drain(const Operation& o) {
    const auto* values = o.result.as<Value::List>();
    if (o.outcome == Outcome::Unknown) {
      has_unknown_drain_ = true;
    } else if (values || o.result.nil()) {
      emptied_by_ = last_drain_ = &o;
      if (values)
        for (const Value& value : *values) deliver(value, o);
    } else {
      has_unknown_drain_ = true;
      result_.why =
          "undecided: " + call_text(o) + " returned " + brief_text(o.result) + ", expected a list of elements";
    }
  }

  void deliver(const Value& value, const Operation& o) {
    Element& element = elements_[value];
    ++element.deliveries;
    if (!element.first_delivery || o.returned.order < element.first_delivery->returned.order)
      element.first_delivery = &o;
  }

  /// Counts the copies that were acknowledged before the queue was emptied, but were never delivered.
  std::size_t count_missing(const Element& element) const {
    if (!emptied_by_) return 0;
    std::size_t due = element.initial;
    for (const Operation* enqueue : element.enqueues)
      if (enqueue->precedes(*emptied_by_)) ++due;
    return due - std::min(due, element.deliveries);
  }

  void check_origin(const Value& value, const Element& element) {
    const Operation* delivery = element.first_delivery;
    if (!delivery || element.initial > 0) return;
    if (!element.enqueues.empty() && !delivery->precedes(*element.enqueues.front())) return;
    result_.blame_element("invented", value, index_of(*delivery), [&] {
      return " is invented: " + call_text(*delivery) + " returned it, but " +
             (element.enqueues.empty() ? "it was never enqueued, or its enqueue failed."
                                       : "it was enqueued only later.");
    });
  }

  void check_delivery(const Value& value, const Element& element, bool is_loss_certain) {
    const std::size_t due = element.initial + element.acknowledged;
    result_.judged += due;
    if (element.deliveries >= due) return;
    const bool is_missing = count_missing(element) > 0;
    if (is_missing && is_loss_certain) {
      result_.blame_element("lost", value, index_of(*emptied_by_), [&] {
        const auto enqueue = std::ranges::find(element.enqueues, Outcome::Returned, &Operation::outcome);
        return " is lost: " + (element.initial > 0 ? "it was queued initially" : call_text(**enqueue) + " succeeded") +
               ", and " + call_text(*emptied_by_) +
               " left the queue empty (deliveries: " + std::to_string(element.deliveries) + ", expected " +
               std::to_string(due) + ").";
      });
    } else if (result_.why.empty()) {
      result_.why = "undecided: " + brief_text(value) + " was not delivered, but " +
                    (is_missing || has_unknown_drain_
                         ? "a dequeue or drain without a response may have removed it"
                         : "may still be queued; end the test with a drain, or dequeue until the result is nil");
    }
  }

  std::size_t index_of(const Operation& o) const { return static_cast<std::size_t>(&o - history_.operations.data()); }

  const History& history_;
  WorkloadVerdict& result_;
  std::map<Value, Element> elements_;
  const Operation* last_drain_ = nullptr;
  const Operation* emptied_by_ = nullptr;  // the last drain, or a later empty dequeue that no delivery follows
  std::size_t unknown_dequeues_ = 0;
  bool has_unknown_drain_ = false;
};

}  // namespace

void check_total_queue(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  std::size_t redeliveries = 0;
  for (const auto& [_, operations] : by_key) redeliveries += TotalQueueChecker(history, result).check(operations);
  if (redeliveries > 0)
    result.notes.push_back("Redeliveries, which are allowed: " + std::to_string(redeliveries) + ".");
}

}  // namespace faultline::history
