// computer.hpp: a machine of kernel/ as the equipment of a process. The engine gives it time and faults.
#pragma once
#include <expected>
#include <functional>
#include <set>

#include "kernel/machine.hpp"
#include "machines/computer/cannot_start.hpp"
#include "nodes/node_on_machine.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/machines/machine_messages.hpp"

namespace faultline {

/// There are two kinds: ComputerOfGroup, and the computer of a program for Maelstrom (node_on_machine.cpp).
class Computer : public Equipment {
 public:
  using MakeSetup = std::function<kernel::MachineSetup()>;
  /// The computer of this process. The first call makes it, and adds the seed and the time of a sync to the setup.
  /// Throws std::runtime_error if that fails, or if no simulator runs the step.
  template <class Kind> static Kind& of(Context& ctx, const MakeSetup& make_setup) {
    EquipmentOfRun& all = equipment_of(ctx);
    Computer* computer = find_for(ctx);
    if (!computer)
      computer = &add(ctx, starting_machine([&] { return std::make_unique<Kind>(all, completed(make_setup(), ctx)); }));
    return dynamic_cast<Kind&>(*computer);
  }
  /// Null if the process has none.
  static Computer* find(const EquipmentOfRun&, ProcessId);

  Computer(EquipmentOfRun&, kernel::MachineSetup);

  /// The machine, whose clocks now show the time of this step. Call go_on() after an input.
  kernel::Machine& at(const Context&);
  /// Lets the programs run, and sets the timer for the next call. Gaps become notes of the trace.
  kernel::MachineOutput go_on(Context&);
  /// The same for that timer.
  kernel::MachineOutput wake(Context&, const MachineWake&);
  /// Lets the programs run after the end of the run, which learns nothing of it. Packets are not sent.
  kernel::MachineOutput go_on_alone(Time monotonic);
  /// Starts the command with this number in its group, and returns the number of Machine::start(). If it cannot start
  /// the first time, that is bad input, and this throws MachineCannotStart. Later it returns why it cannot.
  std::expected<int, std::string> start(const Context&, std::uint32_t number, const kernel::Command&);
  /// Must be called when the process starts or restarts, because its earlier timers never fire.
  void forget_timers() { timers_.clear(); }

  bool is_in_fast_mode() const;  ///< by Scenario::fast_from
  kernel::Machine& machine() { return machine_; }
  const kernel::Machine& machine() const { return machine_; }
  const std::string& name() const { return name_; }

  std::string lose_power(Time monotonic) override;
  bool kill(Context&) override;
  void set_condition(const ProcessCondition&) override;
  std::uint32_t flip_disk_bits(std::uint32_t count, Draws) override;
  bool wipe_disk() override { return machine_.wipe_disk(); }
  std::uint64_t take_disk_effects() override { return machine_.take_disk_effects(); }
  void add_facts(RunFacts&) const override;
  std::uint64_t work() const override { return machine_.recorded_stops(); }
  void reseed(Key key) override { machine_.reseed(key.value); }
  bool can_amend(const Scenario&) const override { return true; }
  ForkResult fork_run() override;
  std::uint64_t memory_bytes_of_run() const override;
  std::string why_inexact() const override { return machine_.why_inexact(); }

 protected:
  EquipmentOfRun& run() const { return run_; }
  void wake_at(Context&, Time);
  /// From now on, file changes reach the observer and the triggers of the run as events of this process.
  void report_file_changes(ProcessId);
  void add_gap(const std::string& sentence);
  /// Tells the run about new excuses. It is called after all that can cause one.
  virtual void note_excuses();

 private:
  static EquipmentOfRun& equipment_of(const Context&);
  static Computer* find_for(const Context&);
  static kernel::MachineSetup completed(kernel::MachineSetup, const Context&);
  static Computer& add(const Context&, std::unique_ptr<Computer>);
  /// Sets a timer whose handler calls wake().
  virtual void set_timer(Context&, Duration after, const MachineWake&) const = 0;
  /// Called before the programs run.
  virtual void before_running() {}
  virtual void note_file_change(const std::string& /*path*/) {}
  /// If not, its gaps excuse no violation.
  virtual bool can_affect_verdict() const { return true; }

  EquipmentOfRun& run_;
  const std::string name_;
  kernel::Machine machine_;
  std::set<Time> timers_;            // that have not fired
  std::set<std::uint32_t> started_;  // the commands that have ever started
  Duration wall_ahead_{};
  std::vector<MissingFeature> missing_features_;
  std::vector<RunExcuse> gaps_;
  std::size_t gaps_of_machine_ = 0;  // how many of Machine::gaps() are in `gaps_`
};

/// While it lives, `made` gets each new computer of this thread, before any of its programs starts.
class ComputerWatch {
 public:
  explicit ComputerWatch(std::function<void(Computer&)> made);
  ~ComputerWatch();
  ComputerWatch(const ComputerWatch&) = delete;

 private:
  std::function<void(Computer&)> outer_;
};

}  // namespace faultline
