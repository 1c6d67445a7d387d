// history_checker.hpp: judges HISTORY and RECOVERS of the clients of machines. It is a part of their checker.
#pragma once
#include <memory>

#include "check/check.hpp"

namespace faultline {

class MachineHistoryChecker {
 public:
  MachineHistoryChecker();
  ~MachineHistoryChecker();

  /// Must get all events of the clients. A line that cannot be read violates CLIENTS.
  void see(const Observation&, Tally&);
  /// These must be called for servers too.
  void crash(ProcessId, Time);
  void restart(ProcessId, Time);
  void finish(const RunFacts&, Tally&);
  /// Nothing if no client has declared one.
  std::optional<ClientHistory> history() const;
  const MachineHistory* machine_history() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace faultline
