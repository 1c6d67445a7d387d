// restarted_replicas.hpp: does a replica of a ConvergentObject still have the updates that it saw before a crash?
//
// A restart indicates nothing, so only the next Changed tells. Until then, an honest disk is believed unless it is
// empty.
#pragma once
#include "check/check.hpp"
#include "sim/process/process.hpp"

namespace faultline::crdt {

class RestartedReplicas {
 public:
  explicit RestartedReplicas(std::uint32_t processes) : kept_(processes, Kept::All) {}

  void request(const Observation&);
  /// A process has crashed after it had seen an update.
  void crash(ProcessId p);
  /// `has_all` says whether the replica has each update that it has ever seen.
  void changed(ProcessId p, bool has_all);
  /// A replica that has stored nothing has lost its updates.
  void see_disk(ProcessId p, const Process&);
  /// Leaves SPREAD open if a correct process has lost updates, or may have.
  void judge(const RunFacts&, Tally&) const;

 private:
  enum class Kept : std::uint8_t {
    All,
    NotShown,
    Silent,  ///< it has not answered an update since its crash
    Fewer,
  };

  std::vector<Kept> kept_;  // by process
  bool has_storage_ = true;
};

}  // namespace faultline::crdt
