// scheduler.hpp: the time of a run, its pending events, and its records.
#pragma once
#include <functional>

#include "sim/core/small_bytes.hpp"
#include "sim/core/units.hpp"
#include "sim/engine/event_queue.hpp"
#include "sim/engine/observer.hpp"
#include "sim/engine/slab.hpp"
#include "sim/trace/digest.hpp"

namespace faultline {

enum class EventKind : std::uint8_t {
  Arrival,         ///< a message reaches its receiver
  Timer,           ///< a timer fires
  StepEnds,        ///< the time that a step took is over: its effects leave the process
  Request,         ///< a client makes a request
  WaitingRequest,  ///< a client makes a request that had to wait for the answer to another one
  FaultBegins,
  FaultEnds,
  Reseed,     ///< an entry of Scenario::reseeds takes effect
  ChurnTurn,  ///< period `number` of process `to` ends, in the churn of that line of the plan
};

/// The order of events with the same time. It has a rank of 16 bits and a number of 24 bits. Faults come first.
/// Messages and timers come in an order that depends on a hash of their content, so that one more event does not change
/// the order of the others.
namespace order {
enum Rank : std::uint64_t { fault_begins, fault_ends, step_ends, request, first_random };
constexpr std::uint64_t number_mask = (std::uint64_t{1} << 24) - 1;
constexpr std::uint64_t of(Rank rank, std::uint64_t number) { return rank << 24 | (number & number_mask); }
constexpr std::uint64_t random(std::uint64_t hash) { return hash >> 24 | std::uint64_t{first_random} << 24; }
/// Events with the same hash keep the order of their numbers.
constexpr std::uint64_t random(std::uint64_t hash, std::uint64_t number) {
  return (random(hash) & ~number_mask) | (number & number_mask);
}
}  // namespace order

/// One pending event. The comments say which kinds of event use a member.
struct Event {
  std::uint64_t order : 40 = 0;
  EventKind kind : 8 {};
  bool corrupted : 8 = false;
  ProcessId to{}, from = nobody;
  std::uint32_t incarnation = 0;  ///< Timer, StepEnds: of process `to`; if it has grown, the event has no effect
  std::uint32_t line = 0;         ///< Request: line of the workload. FaultBegins, FaultEnds: line of the plan
  /// Arrival: number of the Send record. Timer: number of the SetTimer record. Request: number in its line.
  std::uint64_t number = 0;
  /// Arrival: when it was sent. Request: when it was due. Timer: for how long the clock had stood still when the timer
  /// was set; while the clock stands still, how long the timer still has to wait.
  std::int64_t time = 0;
  SmallBytes<84> bytes;  ///< Arrival, Timer: the message or the timer; all copies of a long message share its bytes

  Time at_time() const { return Time{Duration{time}}; }
  void set_time(Time t) { time = t.time_since_epoch().count(); }
};
static_assert(sizeof(Event) == 128, "two cache lines");

class Scheduler {
 public:
  Scheduler(std::uint32_t processes, Time end, Sink* sink, bool digest, std::uint32_t most_pending)
      : end_(end),
        sink_(sink),
        has_digest_(digest),
        most_pending_(most_pending),
        chains_(processes) {}

  Time now() const { return now_; }
  void set_now(Time now) { now_ = now; }  ///< time must not go back
  Time end() const { return end_; }       ///< the time at which the run ends
  void set_end(Time end) { end_ = end; }

  // ---- events
  /// Schedules an event. The caller must set the other fields of the returned event. If too many events wait, the event
  /// is lost, and is_overfull() becomes true.
  [[gnu::always_inline]] Event& schedule(Time at, std::uint64_t order, EventKind kind) {
    const auto slot = events_.take();
    Event& e = events_[slot];
    e.order = order;
    e.kind = kind;
    e.corrupted = false;
    e.from = nobody;
    if (slot < most_pending_) queue_.push(at, order, slot);
    else is_overfull_ = true;
    return e;
  }
  /// Schedules an event again that take_next() has returned.
  void postpone(std::uint32_t slot, Time until) { queue_.push(until, events_[slot].order, slot); }
  bool is_overfull() const { return is_overfull_; }
  std::size_t pending() const { return queue_.size(); }
  /// The time of the next event. Nothing if there is none.
  std::optional<Time> next_due() { return queue_.empty() ? std::nullopt : std::optional(queue_.top().at); }
  /// The same if there is an event. It is faster, because the processor stalls when it copies an optional at once.
  Time first_due() { return queue_.top().at; }
  /// Removes the next event from the queue, which must not be empty. Returns its slot. The caller must release the slot
  /// when the event has been handled.
  std::uint32_t take_next() {
    const EventQueue::Entry next = queue_.pop();
    return queue_.is_next_equal() ? first_of_equals(next) : next.slot;
  }
  /// Removes pending events. This rebuilds the queue.
  void cancel_if(const std::function<bool(Time due, const Event&)>& is_obsolete);
  /// Makes the earliest matching event due now, and returns the time that was left. This rebuilds the queue.
  std::optional<Duration> make_first_due(const std::function<bool(const Event&)>& matches);
  /// The time of a timer. One that is after the end stays exact, because the end can move and a fault can fire it.
  Time due_after(Duration wait) const {
    return now_ + std::min(wait, std::max(end_ - now_ + Duration(1), longest_duration));
  }
  Event& event(std::uint32_t slot) { return events_[slot]; }
  void release(std::uint32_t slot) { events_.give_back(slot); }

  // ---- records
  /// Adds a record to the trace and to the digest. Returns its id. Most fields are constants of the caller, so
  /// inlining this and schedule() makes bench/ratios about 10 % faster.
  [[gnu::always_inline]] RecordId record(Record r) {
    ++records_;
    const RecordId id = chains_.add(r, has_digest_);
    if (sink_) sink_->add(r);
    return id;
  }
  std::uint64_t records() const { return records_; }
  const RecordChains& chains() const { return chains_; }

 private:
  std::uint32_t first_of_equals(EventQueue::Entry first);

  Time now_{};
  Time end_;
  Sink* const sink_;
  const bool has_digest_;
  const std::uint32_t most_pending_;
  bool is_overfull_ = false;
  std::uint64_t records_ = 0;
  RecordChains chains_;
  EventQueue queue_;
  Slab<Event> events_;
};

}  // namespace faultline
