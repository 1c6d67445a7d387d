// event_order.hpp: lets events happen in the order that a schedule gives (Schedule::events).
//
// `faultline explore` finds runs in which only the order of the events matters. So their schedules name one event after
// the other, and no times. An event happens when it is due, or a microsecond after the event before it if that is
// later. All other events wait until the last event of the schedule has happened.
//
// Until then, all clocks stand still. If a timer fires, the clock of its process moves to the time at which the timer
// is due. So no time passes at processes that the schedule does not mention. RunOptions::clocks_run turns this off.
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "sim/core/random.hpp"
#include "sim/engine/scheduler.hpp"
#include "sim/process/step.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

struct Engine;

/// The common coins of a run with a schedule. As in other runs, the coin at a place is one point between 0 and 1, and
/// a process that asks for one of n values learns in which of n equal intervals it lies.
class ScheduledCoins {
 public:
  explicit ScheduledCoins(Key key) : key_(key) {}
  std::uint64_t toss(std::string_view place, std::uint64_t n);
  /// The schedule has given this result to a process. Moves the point into its interval.
  void note(std::string_view place, std::uint64_t n, std::uint64_t result);

 private:
  std::uint64_t& point_at(std::string_view place);

  const Key key_;
  std::map<std::string, std::uint64_t> points_;  // by place, in units of 2^-64
};

/// Gives the steps of one process the random numbers of a schedule. When there are none left, it draws them from the
/// seed, and its common coins agree with those that the other processes have seen.
class ScheduledNumbers final : public Chooser {
 public:
  /// Its common coins are those of no other process.
  ScheduledNumbers(const std::vector<std::uint64_t>& numbers, Key key) : numbers_(numbers), key_(key) {}
  ScheduledNumbers(const std::vector<std::uint64_t>& numbers, Key key, ScheduledCoins& coins)
      : numbers_(numbers),
        key_(key),
        coins_(&coins) {}
  std::uint64_t choose(std::uint64_t n) override;
  std::uint64_t choose_common(std::string_view place, std::uint64_t n) override;

  /// Call this before a step. A step that is repeated gets the same numbers again.
  void begin_step();
  void end_step() { used_ = next_; }

 private:
  const std::vector<std::uint64_t>& numbers_;
  const Key key_;
  ScheduledCoins* coins_ = nullptr;
  std::size_t used_ = 0, next_ = 0;  // how many numbers the steps before have used, and how many with this step
  std::map<std::string, std::uint64_t, std::less<>> common_;  // in this step, by place and domain
};

class EventOrder {
 public:
  explicit EventOrder(Engine&);

  /// False when the last event of the schedule has happened.
  bool is_active() const { return is_active_; }
  /// Returns the slot of the next event of the schedule, and sets the time of the run. Returns nothing if the run has
  /// ended, because the event is not possible, or because it is later than the end of the run.
  std::optional<std::uint32_t> take_next();
  /// Call this after each event. After the last one, all other events may happen.
  void note_handled();

  /// The process crashes when the present step has sent so many messages. Nothing: it does not crash.
  std::optional<std::uint64_t> most_sends() const { return most_sends_; }
  /// Call this before a process starts, because its first step may end in a crash too.
  void note_start(ProcessId);
  ScheduledNumbers& numbers(ProcessId p) { return numbers_[index(p)]; }

 private:
  struct Waiting {
    Time at;
    std::uint32_t slot;
  };
  using Place = std::vector<Waiting>::iterator;
  using Link = std::pair<ProcessId, ProcessId>;
  void collect();
  Place find(const ScheduledEvent&);
  Place find_timer(ProcessId, std::uint64_t number);
  std::uint64_t number_on_link(const Event& message) const {
    return numbers_on_link_.at({message.from, message.number});
  }
  std::uint32_t take(Place);
  void lose(Place);
  void copy_if_listed_again(const ScheduledEvent&, Place);

  Engine& engine_;
  const std::vector<ScheduledEvent>& events_;
  std::size_t next_ = 0;
  bool is_active_ = true;
  std::optional<std::uint64_t> most_sends_;
  std::vector<Waiting> waiting_;  // the events that are not in the queue of the scheduler
  std::map<Link, std::uint64_t> link_counts_;
  std::map<std::pair<ProcessId, std::uint64_t>, std::uint64_t> numbers_on_link_;  // by sender and Send record
  ScheduledCoins coins_;
  std::vector<ScheduledNumbers> numbers_;  // by process
};

}  // namespace faultline
