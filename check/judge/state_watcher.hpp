// state_watcher.hpp: follows the states of all processes, for their invariants and their fault bound.
#pragma once
#include "check/check.hpp"
#include "sim/engine/facts.hpp"
#include "sim/engine/observer.hpp"
#include "sim/process/deployment.hpp"
#include "sim/process/invariants.hpp"

namespace faultline {

class StateWatcher {
 public:
  /// Returns null if the protocol has neither invariants nor a fault bound.
  static std::shared_ptr<StateWatcher> make(const Deployment&, std::uint32_t processes);
  StateWatcher(Deployment, std::uint32_t processes);

  /// Checks the invariants once every process has started.
  void see(const StateObservation&, MarkCounts&);
  /// Adds whether the run has kept the fault bound.
  void add_facts(RunFacts&) const;
  /// Adds a finding if there are invariants, but no condition was checked.
  void add_gap(std::vector<Finding>&) const;

 private:
  const Deployment deployment_;
  InvariantChecker invariants_;
  std::vector<InvariantChecker::Member> processes_;
  const std::uint32_t members_;
  const std::optional<std::uint32_t> bound_;
  std::uint32_t unstarted_ = 0, most_down_ = 0;
  std::optional<std::uint64_t> too_many_down_from_;
};

}  // namespace faultline
