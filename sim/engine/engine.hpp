// engine.hpp: the parts of a run. Only sim/engine uses this; all other folders use simulator.hpp.
//
// Each part is a class with its own state. A part reaches the others through the Engine that it belongs to.
#pragma once
#include "sim/engine/clients.hpp"
#include "sim/engine/event_order.hpp"
#include "sim/engine/fact_collector.hpp"
#include "sim/engine/fault_injector.hpp"
#include "sim/engine/lies.hpp"
#include "sim/engine/network.hpp"
#include "sim/engine/process_runner.hpp"
#include "sim/engine/scheduler.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/engine/trigger_watcher.hpp"

namespace faultline {

struct Engine {
  Engine(const Scenario&, Deployment, RunOptions);

  /// Ends the run now, if it has not ended.
  void end(EndReason);
  /// Ends the run, because a handler failed at a process. If the process is `nobody`, the run itself cannot go on.
  void fail(ProcessId, RecordId cause, FailureCode, std::string_view what);
  /// A step of the process threw this exception.
  void fail(ProcessId p, RecordId cause, const std::exception& e) { fail(p, cause, code_of(e), e.what()); }
  /// Schedules the reseeds of the scenario that are due at `from` or later.
  void schedule_reseeds(Time from);
  /// Switches all parts to the seed that is in force now.
  void reseed();
  /// Does the process run in this simulator? With an environment, only one process does.
  bool is_here(ProcessId p) const { return !options.environment || p == options.only; }
  std::span<const ProcessId> ids_here() const { return options.environment ? std::span(&options.only, 1) : ids; }
  /// Does a schedule give the order of the events now?
  bool is_ordered() const { return order && order->is_active(); }

  const Scenario& scenario;
  const Deployment deployment;
  const RunOptions options;
  std::vector<ProcessId> ids;  ///< of all processes, in order
  std::optional<EndReason> ended;
  std::string failure;  ///< the message of the exception that ended the run
  FailureCode failure_code;

  const std::unique_ptr<TriggerWatcher> triggers;  ///< null if no fault can wait for an event

  Scheduler scheduler;  ///< time, events, records
  FactCollector facts;  ///< for the judge
  const SignatureScheme signatures;
  SimulatedNetwork network;
  Lies lies;                          ///< of processes that are Byzantine
  ProcessRunner processes;            ///< steps, clocks, disks
  Clients clients;                    ///< the workload
  FaultInjector faults;               ///< the plan of faults
  std::unique_ptr<EventOrder> order;  ///< null if no schedule gives the order of the events
};

}  // namespace faultline
