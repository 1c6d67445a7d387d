// trigger_watcher.hpp: waits for the events at which faults begin and end (sim/fault/trigger.hpp).
//
// It sees most events as records, because it stands between the scheduler and the sink of the run. watched_steps.cpp
// tells it the others. A run without triggers has no watcher, unless it is amendable.
#pragma once
#include <array>
#include <memory>
#include <vector>

#include "sim/engine/environment.hpp"
#include "sim/engine/facts.hpp"
#include "sim/engine/scheduler.hpp"
#include "sim/fault/trigger.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

struct Engine;
struct RunOptions;

class TriggerWatcher final : public Sink {
 public:
  /// Returns null if the run needs no watcher. Throws ScenarioError if a trigger means nothing. It reads
  /// only the scenario and the options of the engine.
  static std::unique_ptr<TriggerWatcher> make(Engine&);
  /// Throws ScenarioError if a trigger is invalid.
  static void validate(const Scenario&, const RunOptions&);
  explicit TriggerWatcher(Engine&);
  /// Follows a change of the plan. No line that differs has begun.
  void amend(const std::vector<Fault>& old_plan);
  /// For each line, whether it begins at a trigger that has not fired.
  std::vector<bool> waiting_lines() const;
  /// Whether a trigger would count this event of a machine now.
  bool awaits(TriggerEvent, ProcessId, std::string_view text, ProcessId peer = nobody) const;
  /// Whether a trigger fires at this syscall, which is then counted with its note. Any other is counted now, because
  /// stopping at it would change the run.
  bool stops_at_syscall(ProcessId, std::string_view text);

  void add(const Record&) override;

  // ---- a step
  /// The handlers have run for the input that was recorded last. `input` is its message or timer, or null.
  void see_input(const Event* input);
  /// The stores of the step are on the disk, and its other effects follow.
  void see_stored(ProcessId, RecordId cause);
  /// Does a fault crash the process at an event of this step, so that it sends no more messages?
  bool is_cut_short(ProcessId) const;
  /// Begins the crashes and pauses of this step.
  void end_step();

  // ---- a line of the plan
  /// Does the line act in this simulator? A line with a trigger acts at one rank only.
  bool is_here(std::size_t line) const { return lines_[line].is_here; }
  std::vector<ProcessId> processes_of(std::size_t line, EventRole) const;
  /// The event at which the line begins, or `no_cause`.
  RecordId cause_of_beginning(std::size_t line) const { return lines_[line].when.cause; }
  /// The event at which the line ends now, or `no_cause` if its time is over before that.
  RecordId cause_of_end(std::size_t line) const;
  void add_to_report(std::size_t line, FaultReport&) const;

 private:
  /// One event of the run.
  struct Seen {
    TriggerEvent event{};
    RecordId record;
    ProcessId process = nobody, peer = nobody;
    std::uint32_t type = 0;
    std::string_view content{};
    std::size_t line = 0;    ///< Begins, Ends
    bool is_answer = false;  ///< Answers: the process has a request that this indication can answer
  };
  /// One trigger of the plan.
  struct Watch {
    const FaultTrigger* trigger = nullptr;
    std::size_t line = 0;
    bool is_end = false;
    std::optional<std::size_t> after{}, other{};  ///< the lines that `after` and `what` name
    std::vector<std::uint32_t> types{};
    TriggerReport report{};
    RecordId cause{};  ///< the event at which it has fired
  };
  struct Line {
    Watch when, until;
    bool is_here = true, has_begun = false, has_ended = false;
    ProcessId process = nobody, peer = nobody;  ///< what its event names
  };

  void watch_plan();
  void watch(Watch&, std::size_t line, const FaultTrigger&, bool is_end);
  bool is_too_late(const Watch&) const;
  std::vector<Watch*>& waiting_for(TriggerEvent event) { return waiting_[static_cast<std::size_t>(event)]; }
  void see_note(const Record&);
  void see_indication(Seen);
  void see_fault(const Record&);
  void see(const Seen&);
  bool counts(const Watch&, const Seen&) const;
  bool has_right_content(const Watch&, const Seen&) const;
  bool is_among(const Watch&, const Target&, ProcessId) const;
  bool holds_itself_for_leader(ProcessId) const;
  void fire(Watch&, const Seen&);
  void begin_in_step(std::size_t line);

  Engine& engine_;
  std::vector<Line> lines_;
  std::array<std::vector<Watch*>, number_of_trigger_events> waiting_;  // by event
  std::optional<Seen> input_;  // of the step that runs; nothing for the first step of a process
  RecordId last_store_;        // since the last call of see_stored()
  ProcessId last_started_{};
  ProcessId crashing_ = nobody;            // while its crash is the event
  std::vector<std::uint64_t> unanswered_;  // requests, by process; empty if no trigger can wait for an answer
  std::vector<bool> is_leading_;           // by process; empty if no trigger can wait for a leader
  std::vector<ResolvedTargets> stops_;     // the crashes and pauses that begin at the end of this step
};

}  // namespace faultline
