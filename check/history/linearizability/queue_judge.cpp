// Judges a queue in one pass. First each enqueue is paired with its dequeue. Then each enqueue takes effect as late as
// possible and each dequeue as early as possible, so that the queue is never longer than it has to be.
//
// An enqueue without answer took place if its element was dequeued. A dequeue without answer can only help if it took
// an element that no other dequeue returned, so the first of them takes the oldest such element, and so on.
//
// This is exact if the pairs are certain. If a value is enqueued several times they may be a guess, and then a failure
// is no verdict.
#include "check/history/linearizability/collections.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

namespace faultline::history {
namespace queue_judge {

constexpr std::size_t none = ~std::size_t{0};

/// One stay of a value in the queue.
struct Element {
  const Value* value;
  std::size_t enqueue;          ///< none: the queue has it at first
  std::size_t dequeue = none;   ///< none: it stays
  std::size_t ahead_of = none;  ///< the element whose enqueue made this one enter, which may be itself
};

class Pass {
 public:
  Pass(const History& history, const std::vector<std::size_t>& operations)
      : history_(history),
        operations_(operations) {}

  CollectionVerdict run() {
    result_.steps = operations_.size();
    if (history_.initial)
      for (const Value& value : *history_.initial->as<Value::List>()) {
        if (value.nil()) return {};  // its dequeue looks like one of an empty queue
        queue_.push_back(elements_.size());
        elements_.push_back({&value, none, none, elements_.size()});
      }
    pair_operations();
    if (!result_.obstacle && follow_events()) result_.order = std::move(order_);
    return std::move(result_);
  }

 private:
  const Operation& at(std::size_t i) const { return history_.operations[i]; }
  bool is_answered(std::size_t i) const { return at(i).outcome == Outcome::Returned; }
  /// The place of an operation in `operations_`.
  std::size_t place_of(std::size_t i) const {
    return static_cast<std::size_t>(std::ranges::lower_bound(operations_, i) - operations_.begin());
  }

  // ---- pairs

  struct Uses {
    std::vector<std::size_t> initial, enqueues, dequeues;  // of elements_, and of the history
  };
  void pair_operations() {
    std::map<Value, Uses> uses;
    std::vector<std::size_t> unanswered;  // dequeues
    for (std::size_t e = 0; e < elements_.size(); ++e) uses[*elements_[e].value].initial.push_back(e);
    for (const std::size_t i : operations_)
      if (at(i).function == "enqueue") uses[at(i).argument].enqueues.push_back(i);
      else if (!is_answered(i)) unanswered.push_back(i);
      else if (!at(i).result.nil()) uses[at(i).result].dequeues.push_back(i);
    has_unanswered_ = !unanswered.empty();
    for (const auto& [value, of_value] : uses) pair_value(value, of_value);

    std::vector<Element*> left;
    for (Element& e : elements_)
      if (e.dequeue == none) left.push_back(&e);
    std::ranges::stable_sort(left, {},
                             [&](const Element* e) { return e->enqueue == none ? 0 : at(e->enqueue).returned.order; });
    for (std::size_t i = 0; i < std::min(left.size(), unanswered.size()); ++i) left[i]->dequeue = unanswered[i];
  }
  void pair_value(const Value& value, const Uses& uses) {
    const std::size_t entered = uses.initial.size() + uses.enqueues.size();
    if (uses.dequeues.size() > entered) return blame_surplus(value, uses.dequeues, entered);
    if (entered > 1 && (has_unanswered_ || !are_sequential(uses.enqueues) || !are_sequential(uses.dequeues)))
      is_exact_ = false;
    std::vector<std::size_t> stays = uses.initial;
    auto certain = stays.size() + static_cast<std::size_t>(std::ranges::count_if(
                                      uses.enqueues, [&](std::size_t i) { return is_answered(i); }));
    for (const std::size_t i : uses.enqueues) {
      if (!is_answered(i) && certain++ >= uses.dequeues.size()) continue;
      stays.push_back(elements_.size());
      elements_.push_back({&at(i).argument, i});
    }
    for (std::size_t k = 0; k < uses.dequeues.size(); ++k) elements_[stays[k]].dequeue = uses.dequeues[k];
  }
  bool are_sequential(const std::vector<std::size_t>& some) const {
    for (std::size_t k = 0; k < some.size(); ++k)
      if (!is_answered(some[k]) || (k > 0 && !at(some[k - 1]).precedes(at(some[k])))) return false;
    return true;
  }
  void blame_surplus(const Value& value, std::vector<std::size_t> dequeues, std::size_t entered) {
    std::ranges::sort(dequeues, {}, [&](std::size_t i) { return at(i).returned.order; });
    const std::size_t surplus = dequeues[entered];
    if (entered == 0)
      return result_.blame(history_, surplus, {"invented"},
                           to_text(value) + " is invented: " + call_text(at(surplus)) +
                               " returned it, but no enqueue of it took place.");
    result_.blame(history_, surplus, {"duplicated", {dequeues[entered - 1]}},
                  to_text(value) + " is duplicated: " + call_text(at(dequeues[entered - 1])) + " and " +
                      call_text(at(surplus)) + " both returned it, more often than it was enqueued.");
  }

  // ---- the order

  bool follow_events() {
    std::vector<std::pair<std::uint64_t, std::size_t>> events;  // with the place of their operation
    for (std::size_t k = 0; k < operations_.size(); ++k) {
      events.emplace_back(at(operations_[k]).invoked.order, k);
      if (is_answered(operations_[k])) events.emplace_back(at(operations_[k]).returned.order, k);
    }
    std::ranges::sort(events);
    std::vector<std::size_t> element_of(operations_.size(), none);
    for (std::size_t e = 0; e < elements_.size(); ++e)
      for (const std::size_t i : {elements_[e].enqueue, elements_[e].dequeue})
        if (i != none) element_of[place_of(i)] = e;
    is_placed_.assign(operations_.size(), false);
    for (const auto& [order, k] : events) {
      const std::size_t i = operations_[k], e = element_of[k];
      if (order == at(i).invoked.order) begin(i, e);
      else if (is_placed_[k]) continue;
      else if (at(i).function == "enqueue") enqueue_now(e);
      else return blame_dequeue(i, e), false;
      dequeue_all_possible();
    }
    return true;
  }
  bool has_begun(std::size_t i) const { return i != none && at(i).invoked.order <= now_; }
  std::uint64_t deadline(std::size_t e) const {
    return elements_[e].dequeue == none ? Moment::never : at(elements_[e].dequeue).returned.order;
  }
  void place(std::size_t i) {
    order_.push_back({i, now_});
    is_placed_[place_of(i)] = true;
  }
  void begin(std::size_t i, std::size_t e) {
    now_ = at(i).invoked.order;
    if (e == none) {
      if (is_answered(i)) found_empty_.push_back(i);
      return;
    }
    if (i == elements_[e].enqueue) entering_.emplace(deadline(e), e);
    if (has_begun(elements_[e].enqueue) && has_begun(elements_[e].dequeue)) passing_.push_back(e);
  }
  void enter(std::size_t e, std::size_t ahead_of) {
    entering_.erase({deadline(e), e});
    elements_[e].ahead_of = ahead_of;
    place(elements_[e].enqueue);
    queue_.push_back(e);
  }
  /// Elements that must leave before this one can leave have to enter before it.
  void enqueue_now(std::size_t e) {
    const std::size_t dequeue = elements_[e].dequeue;
    const std::uint64_t leaves = dequeue == none ? Moment::never : at(dequeue).invoked.order;
    while (entering_.begin()->first < leaves) enter(entering_.begin()->second, e);
    enter(e, e);
  }
  void dequeue_all_possible() {
    for (; !queue_.empty(); queue_.pop_front()) {
      if (!has_begun(elements_[queue_.front()].dequeue)) return;
      place(elements_[queue_.front()].dequeue);
    }
    for (const std::size_t i : found_empty_) place(i);
    for (const std::size_t e : passing_) {
      if (entering_.erase({deadline(e), e}) == 0) continue;
      place(elements_[e].enqueue);
      place(elements_[e].dequeue);
    }
    found_empty_.clear();
    passing_.clear();
  }

  void blame_dequeue(std::size_t i, std::size_t e) {
    if (!is_exact_) return;
    const std::string dequeue = call_text(at(i)), answer = to_text(at(i).result);
    if (e != none && elements_[e].enqueue != none && !has_begun(elements_[e].enqueue))
      return result_.blame(history_, i, {"invented", {elements_[e].enqueue}},
                           answer + " is invented: " + dequeue + " returned it before " +
                               call_text(at(elements_[e].enqueue)) + " began.");
    const Element& front = elements_[elements_[queue_.front()].ahead_of];
    const std::string passed =
        dequeue + (e == none ? " found the queue empty" : " returned " + answer + ", which was enqueued later");
    if (front.dequeue != none && is_answered(front.dequeue))
      return result_.blame(history_, i, {"reordered", {front.dequeue}},
                           to_text(*front.value) + " is skipped: it stays queued until " +
                               call_text(at(front.dequeue)) + ", but " + passed + ".");
    result_.blame(history_, i, {"lost"},
                  to_text(*front.value) + " is lost: no dequeue returned it, but " + passed + "." +
                      (has_unanswered_ ? " Too few dequeues without a response had begun to explain that." : ""));
  }

  const History& history_;
  const std::vector<std::size_t>& operations_;
  std::vector<Element> elements_;
  bool is_exact_ = true, has_unanswered_ = false;

  std::uint64_t now_ = 0;  // the last invocation
  std::deque<std::size_t> queue_;
  std::set<std::pair<std::uint64_t, std::size_t>> entering_;  // elements whose enqueue is open, by deadline
  std::vector<std::size_t> passing_;                          // elements whose enqueue and dequeue have both begun
  std::vector<std::size_t> found_empty_;                      // open dequeues that returned nil
  std::vector<bool> is_placed_;                               // by place in operations_
  std::vector<Placed> order_;
  CollectionVerdict result_;
};

}  // namespace queue_judge

CollectionVerdict judge_queue(const History& history, const std::vector<std::size_t>& operations) {
  return queue_judge::Pass(history, operations).run();
}

}  // namespace faultline::history
