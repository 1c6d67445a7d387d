// goals.hpp: judges liveness properties at the end of a run, for the checkers of all ports.
#pragma once
#include <span>

#include "check/assumptions.hpp"
#include "check/check.hpp"

namespace faultline {

/// Is there a property with that name among these?
constexpr bool promises(std::span<const Property> properties, std::string_view check) {
  for (const Property& p : properties)
    if (p.check == check) return true;
  return false;
}

/// Returns a name such as "process 3".
std::string name(ProcessId);
/// Returns the message as JSON, and cuts it after 160 bytes.
std::string show(const Payload&);

/// Judges one liveness property after the run. A goal is something that must happen because of an event: for example,
/// all correct processes must deliver a message that was broadcast.
///
/// A goal counts if its event is old (is_old in assumptions.hpp), or if it has waited for longer than the availability
/// rule allows, which in a long run comes first. If it was not reached, the property is violated if the goal is overdue
/// (is_missing), and inconclusive otherwise. If all events are young, the property holds only if all goals were
/// reached. judged_run() then extends the run, so that a goal that is only late violates nothing.
class Goals {
 public:
  Goals(Tally& tally, const RunFacts& run, std::string_view check) : tally_(tally), run_(run), check_(check) {}
  /// Adds a goal whose event was at time `since`. `missed` makes the violation if the goal was not reached.
  template <class MakeViolation>
  void add(Time since, bool reached, std::optional<std::uint64_t> record, const MakeViolation& missed) {
    if (reached) return this->reached(since);
    note_goal();
    tally_.missing(check_, since);
    if (is_young(since)) return void(++young_);
    ++judged_;
    miss(since, record, missed);
  }
  /// Adds goals that were reached.
  void reached(Time since, std::uint64_t times = 1) {
    note_goal();
    last_reached_ = std::max(last_reached_, since);
    (is_old(run_, since) ? judged_ : reached_early_) += times;
  }
  /// Must be called after the last goal, or the run is inconclusive. `nothing` is the text of the finding if there was
  /// no goal.
  void close(std::string_view nothing);

 private:
  void note_goal() {
    if (!has_goals_) tally_.entry(check_).has_unclosed_goals = true;
    has_goals_ = true;
  }
  bool is_young(Time since) const;
  void miss(Time since, std::optional<std::uint64_t> record, const Tally::MakeViolation&);
  Tally& tally_;
  const RunFacts& run_;
  std::string_view check_;
  Time last_reached_{};
  std::uint64_t judged_ = 0;
  std::uint64_t young_ = 0;          // goals of young events that were not reached
  std::uint64_t reached_early_ = 0;  // goals of young events that were reached
  bool has_goals_ = false;
};

}  // namespace faultline
