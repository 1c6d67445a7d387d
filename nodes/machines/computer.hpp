// computer.hpp: a machine of nodes/linux/ as the equipment of a process. The engine gives it time and faults.
#pragma once
#include <functional>
#include <set>
#include <variant>

#include "nodes/last_words.hpp"
#include "nodes/linux/machine.hpp"
#include "nodes/machines/machine_wake.hpp"
#include "sim/engine/equipment.hpp"

namespace faultline {

class Computer final : public Equipment {
 public:
  /// The computer of this process. The first call makes it, and adds the seed and the time of a sync to the setup.
  /// Throws std::runtime_error if that fails, or if no simulator runs the step.
  static Computer& of(Context&, const std::function<nodes::MachineSetup()>& make_setup);
  /// Null if the process has none.
  static Computer* find(const EquipmentOfRun&, ProcessId);
  /// Has a fault made the disk of any computer fail, or lose what was synced, so far?
  static bool has_any_disk_failed(const EquipmentOfRun&);

  explicit Computer(nodes::MachineSetup);

  /// The machine, whose clocks now show the time of this step. Call go_on() after an input.
  nodes::Machine& at(const Context&);
  /// Lets the programs run, and sets the timer for the next call. Gaps become notes of the trace.
  nodes::MachineOutput go_on(Context&);
  /// The same for that timer.
  nodes::MachineOutput wake(Context&, const MachineWake&);
  /// Starts the command with this number in its group, and returns the number of Machine::start(). If it cannot start
  /// the first time, that is bad input, and this throws MachineCannotStart. Later it returns why it cannot.
  std::variant<int, std::string> start(const Context&, std::uint32_t number, const nodes::Command&);
  /// Must be called when the process starts or restarts, because its earlier timers never fire.
  void forget_timers() { timers_.clear(); }
  /// Ends all programs, because the simulation cannot go on with them. `why` follows the name of the machine.
  void give_up(Context&, const std::string& why);

  nodes::Machine& machine() { return machine_; }
  const std::string& name() const { return name_; }

  /// Sets the timer for wake(), if the algorithm has no timer MachineWake.
  void (*set_timer)(Context&, Duration after, const MachineWake&) = nullptr;
  /// Does it still answer packets after a kill?
  bool listens_after_kill = true;
  bool is_set_up = false;             ///< its set-up commands have succeeded, and its disk was not wiped since
  bool is_setting_up = false;         ///< its set-up has begun, and has not succeeded yet
  std::optional<Time> leads_since{};  ///< by its log; on its own monotonic clock
  /// The one command of a computer that runs a program for Maelstrom.
  struct Node {
    int command = 0;
    nodes::LastWords last{};
  } node;

  std::string lose_power(Time monotonic) override;
  bool kill(Context&) override;
  void set_condition(const ProcessCondition&) override;
  std::uint32_t flip_disk_bits(std::uint32_t count, Draws draws) override {
    return machine_.flip_disk_bits(count, draws);
  }
  bool wipe_disk() override;
  std::uint64_t take_disk_effects() override { return machine_.take_disk_effects(); }
  void add_facts(RunFacts&) const override;

 private:
  void wake_at(Context&, Time);

  const std::string name_;
  nodes::Machine machine_;
  std::set<Time> timers_;            // that have not fired
  std::set<std::uint32_t> started_;  // the commands that have ever started
  bool was_wiped_ = false;
  Duration wall_ahead_{};
  std::vector<std::string> gaps_;  // beside those of the machine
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

/// The time of a process without the steps of its clock.
Time monotonic_time_of(const Context&);

}  // namespace faultline
