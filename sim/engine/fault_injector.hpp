// fault_injector.hpp: begins and ends the faults of the plan.
#pragma once
#include <map>
#include <set>
#include <span>

#include "sim/core/random.hpp"
#include "sim/engine/environment.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/engine/facts.hpp"
#include "sim/fault/fault.hpp"
#include "sim/trace/record.hpp"

namespace faultline {

struct Engine;

class FaultInjector {
 public:
  /// Schedules all lines that wait for no event.
  explicit FaultInjector(Engine&);
  /// Follows a change of the plan. No line that differs has begun.
  void amend(const std::vector<Fault>& old_plan);

  /// Begins a line that is due. Resolves its targets first. If that needs processes that run elsewhere, this only asks
  /// the environment, which later calls the next function through Simulator::begin_fault.
  void begin(std::size_t line);
  /// Begins a line whose targets are resolved.
  void begin(const ResolvedTargets&);
  void end(std::size_t line);
  /// Crashes or restarts the process (ChurnFault::period).
  void end_churn_period(std::uint32_t line, ProcessId, std::uint64_t number);

  /// Returns the processes that a line hits. It depends only on the arguments and the scenario.
  ResolvedTargets resolve(std::size_t line, std::span<const ProcessStatus>) const;
  /// The same with the statuses that the processes have now. With an environment, the line must not depend on them.
  ResolvedTargets resolve_now(std::size_t line) const;
  /// The line must have begun.
  const Fault& resolved_line(std::size_t line) const { return *lines_[line].resolved; }

  /// Counts that a fault has changed something. Does nothing without a line.
  void count_effect(FaultLine line, std::uint64_t times = 1) {
    if (line) lines_[*line].effects += times;
  }
  void note_crash(ProcessId);
  void note_restart(ProcessId);

  /// Whether no line is active or can still begin. A crash or pause without an end shows only at its process.
  bool is_over() const;
  /// Likewise, it knows of a crash or pause only if that has an end.
  FaultsSoFar so_far() const;
  std::vector<FaultReport> reports() const;
  /// FaultReport::effects of each line.
  std::vector<std::uint64_t> effects() const {
    std::vector<std::uint64_t> all(lines_.size());
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = lines_[i].effects;
    return all;
  }
  /// The plan of the scenario, in which each target is replaced by the processes that it was. A line that hit no
  /// process does not change.
  std::vector<Fault> resolved_plan() const;

 private:
  struct Line {
    std::optional<Fault> resolved;  ///< the fault with resolved targets; nothing before it has begun
    bool in_force = false;
    std::uint64_t effects = 0;
    std::optional<Time> began_at, ended_at;
    RecordId beginning{};
  };
  class Site;

  void schedule(std::uint32_t line);
  void begin_churn_period(std::uint32_t line, ProcessId, std::uint64_t number);
  Key key_of(std::size_t line, Stream what) const;
  std::vector<ProcessId> resolve_target(std::size_t line, std::size_t target_number, const Target&,
                                        std::span<const ProcessStatus>, const std::set<ProcessId>& taken) const;
  std::vector<ProcessId> hit_processes(const Fault&) const;
  template <class F> std::optional<std::size_t> first_in_force(ProcessId) const;
  template <class F> bool end_all(ProcessId);
  template <class F> void begin_at(ProcessId, std::size_t line, const F&, RecordId cause);
  template <class F> void end_at(ProcessId, std::size_t line, const F&, RecordId cause);
  void update_condition(ProcessId, RecordId cause);

  Engine& engine_;
  std::vector<Line> lines_;                                   // of the plan
  std::map<ProcessId, std::vector<std::size_t>> at_process_;  // lines in force, in the order in which they began
};

}  // namespace faultline
