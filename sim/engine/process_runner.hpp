// process_runner.hpp: runs the steps of the processes, with their clocks and disks.
//
// A step that takes time (a slow process, a store that has to reach the disk) keeps its effects until the time is over.
// They are lost if the process crashes before. So nothing leaves a process before what it promises is stored.
#pragma once
#include <deque>
#include <memory>

#include "sim/engine/clock.hpp"
#include "sim/engine/determinism_check.hpp"
#include "sim/engine/disk.hpp"
#include "sim/engine/environment.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/engine/mark_relay.hpp"
#include "sim/engine/network.hpp"
#include "sim/engine/repetitions.hpp"
#include "sim/engine/scheduler.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/process/deployment.hpp"

namespace faultline {

struct Engine;

class ProcessRunner {
 public:
  explicit ProcessRunner(Engine&);
  /// The common coin keeps its key, because processes toss the same coin at different times.
  void reseed(std::uint64_t seed);

  // ---- steps
  /// Starts every process.
  void start();
  /// Handles a message, a timer, a request or the end of a step at its process. The event may have to wait until the
  /// process can handle it. Releases the slot afterwards.
  void handle(std::uint32_t slot);
  /// Runs the step in which the process handles a request of its client.
  void request(ProcessId, RecordId cause, const RequestInfo&, std::string_view bytes);
  /// Delivers messages that a fault has held, or (`again`) that it repeats.
  void deliver_now(const std::vector<KeptMessage>&, std::size_t line, bool again);

  // ---- events in the order of a schedule
  void stop_clocks();
  void let_clocks_run();
  /// Is the process of the timer still the one that has set it, without a crash since then?
  bool is_valid_timer(const Event& timer) const { return timer.incarnation == at(timer.to).incarnation; }
  /// Lets a timer fire when it is due on the clock of its process, because the clock runs again.
  void postpone_timer(std::uint32_t slot);
  /// Loses the message, and releases its slot.
  void lose(std::uint32_t slot);
  /// The message will come once more.
  void duplicate(std::uint32_t slot);

  // ---- faults
  void crash(ProcessId, RecordId cause, std::string_view why);
  /// A crash that leaves the cache of the disk, and the equipment, as they are.
  void kill(ProcessId, RecordId cause, std::string_view why);
  /// Calls Equipment::disturb() if the process has equipment, and returns the number of effects.
  std::uint64_t disturb(ProcessId, RecordId cause, std::size_t line, bool begins);
  void restart(ProcessId, RecordId cause);
  void set_condition(ProcessId, const ProcessCondition&, RecordId cause);
  void set_clock_forward(ProcessId, Duration by);
  bool fire_timer(ProcessId, const std::string& type);                  ///< returns false if there is none
  std::uint32_t flip_disk_bits(ProcessId, std::uint32_t count, Draws);  ///< returns how many bits it flipped
  bool wipe_disk(ProcessId);                                            ///< returns false if it was empty
  std::uint64_t corrupt_state(ProcessId, RecordId cause, Draws);        ///< returns how many values it changed

  // ---- the state of a process
  const Process& process(ProcessId p) const { return at(p).process; }
  bool is_up(ProcessId p) const { return at(p).up; }
  /// Returns false if the process is paused, or if its clock and so its timers stand still.
  bool is_running(ProcessId) const;
  /// Can its client make requests? It cannot if the process is down, or if a fault has taken the client away.
  bool has_client(ProcessId p) const { return at(p).up && !(at(p).extras && at(p).extras->condition.away_by); }
  FaultLine client_is_away_by(ProcessId p) const {
    return at(p).extras ? at(p).extras->condition.away_by : FaultLine{};
  }
  ProcessStatus status(ProcessId) const;
  /// Calls `visit` for each event that waits because the process is busy. `since` is the time at which it began to
  /// wait.
  void each_waiting(ProcessId, const std::function<void(Time since)>& visit) const;
  /// Calls `visit` for each event that waits because the process is busy or paused.
  void each_in_inbox(ProcessId, const std::function<void(const Event&)>& visit) const;
  std::size_t count_waiting(ProcessId p) const { return at(p).extras ? at(p).extras->inbox.size() : 0; }
  /// The shortest delay bound that a failure detector relies on, at any process that is up. Nothing without a detector.
  std::optional<Duration> synchrony_bound() const;
  /// Compares the last states if RunOptions::check_determinism is set. Returns false if they differ; the run has then
  /// failed.
  bool finish_determinism_check();
  const EquipmentOfRun& equipment() const { return equipment_; }
  EquipmentOfRun& equipment() { return equipment_; }

 private:
  /// The record that caused a step, and its position in the trace.
  struct Cause {
    RecordId id;
    std::uint64_t position = 0;
  };
  struct Waiting {
    std::uint32_t slot;
    Time since;
  };
  /// State that only few processes need, so most processes take less memory.
  struct Extras {
    std::deque<Waiting> inbox;                 ///< events that came while the process was busy or paused
    std::vector<std::uint32_t> frozen_timers;  ///< timers that were due while the clock stood still
    std::unique_ptr<Step> unfinished;          ///< a step that takes time, and has not released its effects
    Cause unfinished_cause;
    Repetitions stores;  ///< counts equal stores
    SimulatedDisk disk;
    ProcessCondition condition;
    std::optional<Process> shown;  ///< to the observer, if the process itself is down or may be ahead of its effects
    bool was_down_or_recovering = false;  ///< after its last completed step or crash
  };
  /// The members that every step uses come first, so that they are on one cache line.
  struct alignas(64) SimulatedProcess {
    SimulatedProcess(ProcessId p, Key random_key, Key fate_key, const std::shared_ptr<const Stack>& stack)
        : id(p),
          random_key(random_key),
          fate_key(fate_key),
          process(stack) {}

    ProcessId id;
    std::uint32_t incarnation = 0;  ///< grows with each crash
    bool up = true, paused = false;
    bool busy = false;           ///< a step has not ended yet
    bool is_late = false;        ///< this step should have ended, but the process was paused
    bool has_own_clock = false;  ///< `clock` may show another time than that of the run
    bool knows_all = false;      ///< it is no member and runs another protocol, so it also knows the other processes
    bool is_listening = false;   ///< it is down, but its equipment still handles messages and timers
    std::uint64_t sends = 0;     ///< the number of messages that it has sent
    Key random_key;              ///< of the random numbers of its algorithms
    Key fate_key;                ///< of the fates of the messages that it sends
    std::unique_ptr<Extras> extras;
    Process process;
    Repetitions sent_before;  ///< counts equal messages
    SimulatedClock clock;

    Time read_clock(Time now) const { return has_own_clock ? clock.read(now) : now; }
    Duration stood_still(Time now) const { return has_own_clock ? clock.stood_still(now) : Duration{}; }
    SimulatedClock& own_clock() {
      has_own_clock = true;
      return clock;
    }
    Extras& need_extras() {
      if (!extras) extras = std::make_unique<Extras>();
      return *extras;
    }
    static std::uint64_t content_of(ProcessId to, std::string_view bytes) {
      return hash_of(bytes) + key_step * (index(to) + 1);
    }
    /// The key of all random numbers for one message. It depends on the sender, the receiver, the content, and how
    /// often the sender has sent the same message before. So one more message does not change the fate of any other
    /// message.
    Key message_key(ProcessId to, std::string_view bytes) {
      const auto content = content_of(to, bytes);
      return fate_key.of(content, sent_before.next(mix(content)));
    }
  };

  /// With an environment, one process that never starts stands for all others, so memory does not grow with them.
  std::size_t place_of(ProcessId p) const { return only_ == nobody ? index(p) : p != only_; }
  SimulatedProcess& at(ProcessId p) { return processes_[place_of(p)]; }
  const SimulatedProcess& at(ProcessId p) const { return processes_[place_of(p)]; }

  // ---- events
  bool is_due(SimulatedProcess&, std::uint32_t timer);
  std::optional<DropReason> dropped_on_arrival(const SimulatedProcess&, const Event&);
  void drop_on_arrival(const Event&, DropReason);
  void execute(SimulatedProcess&, Event&, Time waiting_since);
  void receive_as_liar(SimulatedProcess&, RecordId cause, ProcessId from, const Event&);
  void handle_waiting(SimulatedProcess&);

  // ---- steps
  std::unique_ptr<Step> make_step();
  void connect_equipment();
  /// Calls `act` outside of a step, and sets the timers that it asks for.
  void act_on_equipment(SimulatedProcess&, RecordId cause, const std::function<void(Equipment&, Context&)>& act);
  void prepare(Step&, const SimulatedProcess&) const;
  template <class Action>
  void take_step(SimulatedProcess&, RecordId cause, const Action&, const Event* input = nullptr);
  void recover(SimulatedProcess&, RecordId cause);
  bool is_step_over_now(SimulatedProcess&, const Cause&);
  void keep_unfinished(SimulatedProcess&, const Cause&, Duration takes);
  void end_unfinished(SimulatedProcess&);
  void release_effects(SimulatedProcess&, const Step&, const Cause&);
  void carry_out(SimulatedProcess&, const Step&, std::span<const Effect>, const Cause&);
  void indicate(SimulatedProcess&, const Effect&, RecordId cause);
  void set_timer(SimulatedProcess&, const Step&, const Effect&, RecordId cause);
  void cancel_timers(SimulatedProcess&, std::string_view prefix);
  /// `completed` is null if the process has crashed.
  void note_state(SimulatedProcess&, std::uint64_t record, const Step* completed);
  void send_with_twins(SimulatedProcess&, const Step&, const Effect&, RecordId cause);
  void send_to(ProcessId, SimulatedProcess&, const Step&, const Effect&, RecordId cause);
  void send_disturbed(Message, Key);
  void record_drop(const Message&, DropReason);
  void transmit(const Message&, const Fate::Copy&);
  void send_elsewhere(const Message&, Time due, std::uint64_t order, bool corrupted);
  void schedule_arrival(const Message&, Duration after, std::uint64_t order, bool corrupted);

  // ---- if faults wait for events (watched_steps.cpp)
  void finish_watched_step(SimulatedProcess&, const Cause&, const Event* input);
  void release_watched_effects(SimulatedProcess&, const Step&, const Cause&);

  // ---- storage (storage.cpp)
  Duration time_to_store(SimulatedProcess&, const Step&, std::string& failure);
  bool store(SimulatedProcess&, const Step&, RecordId cause);
  void tear_unfinished_store(SimulatedProcess&);
  DiskSnapshot load_disk(SimulatedProcess&);

  // ---- crash, pause, clock (process_faults.cpp)
  void lose_power(SimulatedProcess&, RecordId cause);
  void go_down(SimulatedProcess&, RecordId cause, std::string_view why);
  void drop_waiting_work(SimulatedProcess&);
  void count_disk_effects(SimulatedProcess&);
  void pause_or_resume(SimulatedProcess&, RecordId cause);
  void thaw_clock(SimulatedProcess&);
  std::int64_t configured_drift(ProcessId) const;

  Engine& engine_;
  const ProcessId only_;  // RunOptions::only if there is an environment
  Key timers_;
  const Key common_;
  const bool has_twins_;         // does a process exist twice?
  const std::uint32_t members_;  // number of members of the main protocol; they see no other processes
  MarkRelay marks_;
  EquipmentOfRun equipment_;
  std::vector<SimulatedProcess> processes_;
  bool storage_takes_time_ = false;          // true also if the scenario has, or may get, faults of disks
  bool steps_take_time_ = false;             // likewise
  const bool shows_states_;                  // Observer::wants_states
  const bool notes_states_;                  // for the observer, or for the fault bound
  std::unique_ptr<DeterminismCheck> check_;  // null without RunOptions::check_determinism
  std::unique_ptr<Step> step_;
  std::vector<std::unique_ptr<Step>> spare_steps_;
  std::string indication_;          // buffer for the bytes of an indication
  SmallBytes<84> last_long_bytes_;  // the last long message; all receivers of a broadcast share its bytes
  std::uint64_t envelopes_ = 0;     // the number of messages sent to processes that run elsewhere
};

}  // namespace faultline
