// simulator.hpp: runs a scenario in simulated time, with its processes, network, clocks, disks and faults.
//
// A run depends only on the scenario and the seed. Everything that happens is an event in one queue. If an event causes
// a step of a process, the effects of the step become records of the trace and further events. engine.hpp has the parts
// of a run.
#pragma once
#include <atomic>
#include <memory>
#include <span>

#include "sim/engine/environment.hpp"
#include "sim/engine/facts.hpp"
#include "sim/engine/failure_code.hpp"
#include "sim/engine/observer.hpp"
#include "sim/process/deployment.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// A request that a client makes.
struct WorkloadRequest {
  ProcessId process;
  std::uint32_t line;  ///< of the workload, counted from 0
  const RequestInfo* request;
  std::string bytes;
};

struct RunOptions {
  Sink* sink = nullptr;            ///< gets every record
  Observer* observer = nullptr;    ///< gets the requests and indications of the outermost modules
  bool layers = false;             ///< the observer also gets those of inner modules
  bool check_determinism = false;  ///< every step runs on two copies of its process, which must not differ
  bool digest = true;              ///< false saves time if the digest is not needed
  std::uint64_t most_events = ~std::uint64_t{0};  ///< the run ends after so many events, with EndReason::Limit
  std::uint32_t most_pending = 1u << 24;          ///< the run fails if more events wait at one time; at most 2^24
  /// The run goes on for so long after the end of the scenario. Clients make no new requests then. It does not change
  /// anything that happens before the end of the scenario.
  Duration extension{};
  Environment* environment = nullptr;  ///< stands for the processes that run elsewhere
  ProcessId only = nobody;             ///< with an environment: the only process that runs here
  /// The run appends each request to this list.
  std::vector<WorkloadRequest>* requests = nullptr;
  bool clocks_run = false;          ///< also during the events of a schedule (event_order.hpp)
  SentTypes* sent_types = nullptr;  ///< gets the type of each message that a module sends
  bool is_amendable = false;        ///< keeps the state that Simulator::amend() needs, which makes the run slower
  const std::atomic<bool>* stop = nullptr;  ///< interrupts the first step, which starts all processes
};

class EquipmentOfRun;
struct Engine;

class Simulator {
 public:
  /// Throws ScenarioError if the workload asks for something that the protocol does not offer. The scenario must live
  /// longer than the simulator.
  Simulator(const Scenario&, Deployment, RunOptions = {});
  ~Simulator();

  /// Handles the next event. Returns false when the run is over.
  bool step();
  /// Runs to the end.
  EndReason run();
  /// Ends the run now, if it has not ended.
  void finish(EndReason);
  void interrupt() { finish(EndReason::Interrupted); }

  Time now() const;
  std::optional<EndReason> ended() const;
  std::uint64_t digest() const;
  RunCounts counts() const;
  std::uint32_t processes() const;
  const Process& process(ProcessId) const;
  const EquipmentOfRun& equipment() const;
  bool is_up(ProcessId) const;
  std::size_t count_waiting(ProcessId) const;  ///< the events that wait because the process is busy or paused
  /// Does a fault cut this link now?
  bool is_cut(ProcessId from, ProcessId to) const;
  /// Calls `visit` for each request that was due at the end, but is not in the trace because its process was paused or
  /// busy. `visit` gets the record that the request would have had. Call this once, when the run has ended.
  void each_held_request(const std::function<void(const Record&)>& visit) const;
  /// The error message if the run has failed, and otherwise "".
  const std::string& failure() const;
  const FailureCode& failure_code() const;
  std::vector<FaultReport> faults() const;
  /// FaultReport::effects of each line of the plan. It is much faster than faults().
  std::vector<std::uint64_t> fault_effects() const;
  /// The plan of the scenario, in which each target is replaced by the processes that it was. A line that hit no
  /// process does not change. The scenario with this plan gives the same run.
  std::vector<Fault> resolved() const;
  RunFacts facts() const;
  /// The facts of a run in which each process had its own simulator. `parts` has them in the order of the processes.
  static RunFacts facts(std::span<const Simulator* const> parts);
  /// The shortest delay bound that a failure detector relies on now, at any process that is up. Nothing without a
  /// detector.
  std::optional<Duration> synchrony_bound() const;

  // ---- changing the scenario between two events (amend.cpp, sim/engine/divergence.hpp)
  /// Whether a run of `other` would have been identical so far. Always false without RunOptions::is_amendable, before
  /// the first step, and after the end.
  bool can_amend(const Scenario& other) const;
  /// Continues as a run of `other`. `running` must be the object that the constructor got. It is changed in place to
  /// equal `other`, so that whoever refers to it follows. Throws std::logic_error unless can_amend(), and ScenarioError
  /// if a trigger is invalid; nothing has changed then.
  void amend(Scenario& running, const Scenario& other);

  // ---- a single process, with an environment (single_process.cpp)
  /// The time of the next event, if no message comes from the environment. Nothing if there is no event.
  std::optional<Time> next_due();
  /// Adds a message that has arrived. The next call of `run_until` handles it.
  void receive(const Envelope&);
  /// Returns the processes that a line of the plan hits. It depends only on the arguments and the scenario.
  ResolvedTargets resolve(std::size_t line, std::span<const ProcessStatus>) const;
  /// Begins a fault at the time `now`. Call this when the environment has the targets for which it was asked by
  /// Environment::request_status.
  void begin_fault(Time now, const ResolvedTargets&);
  /// Runs every event that is due at or before `to`, as if it were due at `to`, and ends the run when its time is over.
  /// Stops after 10,000 events so that the caller can poll; call it again.
  void run_until(Time to);
  /// Crashes the process and ends the run, because the real process has died. No fault of the plan did that.
  void kill(std::string_view why);
  /// Records that a message to this process was lost on its way.
  void note_lost(const Envelope&);
  /// The digest of everything that the process has done.
  std::uint64_t process_digest() const;

 private:
  bool start();
  bool step_in_order();
  void handle(std::uint32_t slot);
  bool time_stands_still();

  std::unique_ptr<Engine> engine_;
  bool started_ = false;
  // State of time_stands_still():
  Time last_checked_{};                 // the time of the run at its last call
  std::uint64_t events_before_ = 0;     // the number of events until it was first called at that time
  std::size_t most_pending_since_ = 0;  // the largest number of pending events since then
};

}  // namespace faultline
