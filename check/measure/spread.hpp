// spread.hpp: finds out whether what clients put into a system has reached all processes.
#pragma once
#include <map>

#include "check/measure/measurements.hpp"
#include "sim/process/deployment.hpp"
#include "sim/trace/record.hpp"

namespace faultline {

/// Follows the payloads of broadcasts, and the updates of replicas. If a port has one result for all processes, such as
/// a decision or a leader, the first indications are its only spread. Processes that lie do not count.
class SpreadRecorder {
 public:
  SpreadRecorder(Deployment, std::uint32_t processes);
  void add(const Record&);
  /// Fills in `spreads` and `lacking_updates`. The result must have its first indications.
  void finish(Measurements&);

 private:
  void add_broadcast(const Record&);
  void add_delivery(const Record&);
  double lacking_updates() const;

  const Deployment deployment_;
  const std::uint32_t processes_;
  const PortInfo& port_;
  std::vector<PayloadSpread> spreads_;
  /// The requests with one payload. A process that indicates it n times has got the first n of them.
  struct Copies {
    std::vector<std::size_t> spreads;
    std::vector<std::uint32_t> indicated;  // by process
  };
  std::map<std::pair<std::uint32_t, std::string>, Copies> by_payload_;
  std::map<ProcessId, std::string> last_change_;  // of each replica
};

/// The part of the processes, messages or updates that were left out; 0 if all arrived. `processes` is the number of
/// those that do not lie. Nothing if the run spread nothing.
std::optional<double> residue(const Measurements&, std::uint32_t processes);
/// When the last process had its first indication. Nothing if a process that should have one has none.
std::optional<Time> last_reached(const Measurements&, std::uint32_t processes);
/// The time from the last request to the last indication. Nothing if something had not arrived at the end.
std::optional<Duration> time_to_settle(const Measurements&, std::uint32_t processes);

}  // namespace faultline
