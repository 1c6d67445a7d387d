#include "check/history/linearizability/guess.hpp"

#include <algorithm>

namespace faultline::history {
namespace {

/// Goes through the returns in their order. The head is the first operation whose place is not known yet; all that is
/// placed before it must have been invoked before the head returned. The next operation of the guess is only done when
/// the head needs it: until then more reads can be placed, and none is too late.
class Follower {
 public:
  Follower(const std::vector<std::size_t>& guess, const History& history, const Model& model,
           const std::vector<std::size_t>& operations)
      : history_(history),
        guess_(guess),
        placed_(history.operations.size()) {
    std::vector<bool> guessed(history.operations.size());
    for (std::size_t i : guess) guessed[i] = true;
    std::vector<const Operation*> all;
    for (std::size_t i : operations) {
      const Operation& o = history.operations[i];
      all.push_back(&o);
      if (o.outcome != Outcome::Returned) continue;
      returned_.push_back(i);
      if (guessed[i]) continue;
      reads_.push_back(i);
      complete_ = complete_ && model.find(o.function)->pure;
    }
    std::ranges::sort(returned_, {}, [&](std::size_t i) { return history.operations[i].returned.order; });
    object_ = model.object(all, history.initial);
  }

  bool run() {
    if (!complete_) return false;
    for (const std::size_t head : returned_) {
      for (; next_read_ < reads_.size() && begins_before(reads_[next_read_], head); ++next_read_)
        open_.push_back(reads_[next_read_]);
      for (place_reads(); !placed_[head]; place_reads())
        if (!do_next(head)) return false;
    }
    return true;
  }
  std::vector<Placed> take_order() { return std::move(order_); }

 private:
  bool begins_before(std::size_t operation, std::size_t head) const {
    return history_.operations[operation].invoked.order < history_.operations[head].returned.order;
  }
  void place(std::size_t operation) {
    point_ = std::max(point_, history_.operations[operation].invoked.order);
    order_.push_back({operation, point_});
    placed_[operation] = true;
  }
  void place_reads() {
    std::erase_if(open_, [&](std::size_t read) {
      const bool fits = object_->apply(history_.operations[read]);
      if (fits) place(read);
      return fits;
    });
  }
  bool do_next(std::size_t head) {
    if (next_ == guess_.size() || !begins_before(guess_[next_], head)) return false;
    const std::size_t operation = guess_[next_++];
    if (!object_->apply(history_.operations[operation])) return false;
    place(operation);
    return true;
  }

  const History& history_;
  const std::vector<std::size_t>& guess_;
  std::vector<std::size_t> returned_, reads_, open_;  // by return; by invocation; those that may be placed
  std::size_t next_ = 0, next_read_ = 0;              // of guess_ and reads_
  std::vector<bool> placed_;                          // by operation of the history
  bool complete_ = true;                              // all that changed the object and returned is guessed
  std::unique_ptr<Object> object_;
  std::vector<Placed> order_;
  std::uint64_t point_ = 0;
};

}  // namespace

std::optional<std::vector<Placed>> follow(const std::vector<std::size_t>& guess, const History& history,
                                          const Model& model, const std::vector<std::size_t>& operations) {
  Follower follower(guess, history, model, operations);
  if (!follower.run()) return std::nullopt;
  return follower.take_order();
}

}  // namespace faultline::history
