// equipment.hpp: what a process may own beside its state, such as a computer with real programs and a disk.
//
// The state of a process is a value, and a crash resets it. Equipment cannot be copied, and lives as long as the run.
// The engine tells it about the faults of its process.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/core/random.hpp"
#include "sim/engine/facts.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/machines/fork_result.hpp"
#include "sim/scenario/machines/secret_filter.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

class Context;
class Scheduler;
struct CallEvent;
struct Engine;
struct FileChange;
struct StackEvent;
struct SyscallEvent;

class Equipment {
 public:
  virtual ~Equipment() = default;
  /// The process crashes, or was down after a kill. Its clock shows `monotonic`, without its jumps. Returns a line for
  /// the trace, or "".
  virtual std::string lose_power(Time monotonic) = 0;
  /// The process is killed. If this returns true, the process keeps its state and gets its messages until it restarts,
  /// but none of its earlier timers. The function may set a timer, and must do nothing else with the context.
  virtual bool kill(Context&) = 0;
  virtual void set_condition(const ProcessCondition&) = 0;
  virtual std::uint32_t flip_disk_bits(std::uint32_t count, Draws) = 0;  ///< returns how many bits it flipped
  virtual bool wipe_disk() = 0;                                          ///< returns false if it was empty
  /// How many operations were slow or failed because of the condition of the disk, since the last call.
  virtual std::uint64_t take_disk_effects() = 0;
  /// Appends to the lists of the facts that are about real programs, in any order.
  virtual void add_facts(RunFacts&) const = 0;
  /// A deterministic estimate of the CPU time used so far, in units of about one emulated syscall.
  virtual std::uint64_t work() const { return 0; }
  /// The network is about to lose these bytes of a message to its process. A transport that would retransmit them
  /// returns the delay, after which they arrive instead.
  virtual std::optional<Duration> handle_loss(ProcessId /*from*/, std::string_view /*bytes*/) { return {}; }
  /// A fault with FaultAbout::needs_machines begins or ends; its targets are resolved. Returns the number of its
  /// effects. The function may set a timer, and must do nothing else with the context.
  virtual std::uint64_t disturb(Context&, const Fault&, std::size_t /*line*/, bool /*begins*/) { return 0; }
  /// When it took this one of MachineGroup::roles, if it has the role now.
  virtual std::optional<Time> has_role_since(const std::string& /*role*/) const { return {}; }
  /// Its later random numbers must come from this key.
  virtual void reseed(Key) {}
  /// Whether it would have behaved the same so far under this scenario, which the engine has already accepted.
  virtual bool can_amend(const Scenario&) const { return false; }
  /// The scenario of the run has changed (Simulator::amend).
  virtual void amend() {}

  // ---- snapshots (see EquipmentOfRun). The first two act on all equipment of the run
  virtual ForkResult fork_run() { return {.kind = ForkResult::Kind::Never, .reason = "equipment cannot be copied"}; }
  virtual std::uint64_t memory_bytes_of_run() const { return 0; }
  virtual std::string why_inexact() const { return {}; }
};

/// The faults that have begun so far. It says nothing about those that are still to come.
struct FaultsSoFar {
  std::uint64_t count = 0;
  std::optional<Time> quiet_since{};  ///< nothing while one is active
  Duration longest{};
};

/// The equipment of all processes of a run. A handler finds it in Step::equipment.
class EquipmentOfRun {
 public:
  EquipmentOfRun(const Scenario& scenario, const Scheduler& scheduler)
      : scenario_(scenario),
        scheduler_(scheduler),
        secrets_(scenario) {}
  const Scenario& scenario() const { return scenario_; }
  /// All that a program writes must pass this filter before it is recorded or shown.
  const SecretFilter& secrets() const { return secrets_; }
  /// The bytes of a message as its record has them. They are valid until the next call.
  std::string_view recorded_bytes(std::string_view bytes) { return secrets_.empty() ? bytes : starred_copy(bytes); }
  Time now() const;                      ///< the time of the run
  std::uint64_t current_record() const;  ///< the position in the trace of the current event
  /// Notes that the current event of the run is an excuse.
  void add_excuse(RunExcuse::Cause, std::string text);
  /// Adds the excuses, and the facts of all equipment.
  void add_facts(RunFacts&) const;

  /// Between two events: forks this process together with its real programs. The parent must then reap any child.
  ForkResult fork() const;
  /// This process's current share of memory, including its real programs and their files.
  std::uint64_t memory_bytes() const;
  /// If this is not empty, the branch may differ from a run from the start, and its result must be discarded.
  std::string why_inexact() const;
  std::uint64_t work() const;  ///< the sum of Equipment::work()

  /// Whether a group of machines declares this role.
  bool knows_role(const std::string& role) const;
  /// Of the processes that have such a role, the one that took it last.
  std::optional<ProcessId> holder_of(const std::string& role) const;

  /// Null if the process has none.
  Equipment* find(ProcessId p) const {
    const auto found = all_.find(p);
    return found == all_.end() ? nullptr : found->second.get();
  }
  std::optional<Duration> handle_loss(ProcessId from, ProcessId to, std::string_view bytes) const {
    Equipment* const receiver = find(to);
    return receiver ? receiver->handle_loss(from, bytes) : std::nullopt;
  }
  /// The process must have none yet. A condition that it has already is passed on.
  Equipment& add(ProcessId p, std::unique_ptr<Equipment> equipment) {
    if (const auto known = conditions_.find(p); known != conditions_.end()) equipment->set_condition(known->second);
    return *all_.emplace(p, std::move(equipment)).first->second;
  }
  void set_condition(ProcessId p, const ProcessCondition& condition) {
    if (Equipment* equipment = find(p)) equipment->set_condition(condition);
    else if (condition.disk_changed_by || condition.disk_forgets_by || !condition.host_names.empty())
      conditions_[p] = condition;
    else conditions_.erase(p);
  }
  const std::map<ProcessId, std::unique_ptr<Equipment>>& all() const { return all_; }

  /// Passes a file change to the run's observer. Returns whether a trigger awaits it, so that the machine must stop.
  std::function<bool(const FileChange&)> on_file_change;
  std::function<bool(const CallEvent&)> on_call;  ///< the same for a call
  std::function<bool(const SyscallEvent&)> on_syscall;
  std::function<void(const StackEvent&)> on_stack;

  // ---- for Scenario::finish_from (run_phases.cpp)
  void attach(Engine& engine) { engine_ = &engine; }
  RunPhases phases() const;
  /// When the last fault or stall ended. Nothing while one is active or can still begin.
  std::optional<Time> calm_since() const;
  FaultsSoFar faults_so_far() const;
  const std::optional<EarlyFinish>& early_finish() const { return early_finish_; }
  void begin_early_finish() { early_finish_ = EarlyFinish{now(), current_record()}; }
  /// Ends the run after the events of the current instant.
  void complete_early_finish();

 private:
  std::string_view starred_copy(std::string_view bytes);

  Engine* engine_ = nullptr;
  std::optional<EarlyFinish> early_finish_;
  const Scenario& scenario_;
  const Scheduler& scheduler_;
  SecretFilter secrets_;
  std::string starred_;
  std::vector<RunExcuse> excuses_;
  std::map<ProcessId, std::unique_ptr<Equipment>> all_;
  std::map<ProcessId, ProcessCondition> conditions_;  // of processes whose equipment may still come
};

}  // namespace faultline
