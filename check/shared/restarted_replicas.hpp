// restarted_replicas.hpp: does a replica of a ConvergentObject still have the updates that it saw before a crash?
//
// A restart need not indicate anything, so only the next Changed tells. If none comes, a copy of the process gets one
// more update at the end of the run.
#pragma once
#include <optional>
#include <vector>

#include "check/goals.hpp"
#include "protocols/crdt/ports.hpp"

namespace faultline::crdt {

class RestartedReplicas {
 public:
  explicit RestartedReplicas(std::uint32_t processes) : replicas_(processes) {}

  void request(const Observation&, const ConvergentObject::Update&);
  /// A process has crashed after it had seen an update. `own` is the number of its own ones.
  void crash(ProcessId, Time, std::uint64_t own);
  /// The replica has indicated the updates `now`. `before` are all that it has indicated earlier.
  void changed(ProcessId, const VersionVector& now, const VersionVector& before);
  /// Asks a copy of the process which updates it has. `seen` are those that the process has ever indicated.
  void ask_copy(ProcessId, const Process&, const VersionVector& seen, const RunFacts&);
  /// Adds a goal of SPREAD for each correct process that has lost updates. Leaves SPREAD open if one may have. `seen`
  /// has the updates that each process has ever indicated.
  void judge(const RunFacts&, const std::vector<VersionVector>& seen, Goals&, Tally&) const;

 private:
  enum class Kept : std::uint8_t {
    All,
    NotShown,
    Silent,  ///< it has not answered an update since its crash
    Fewer,
  };
  /// The own updates of a process since its last crash.
  struct OwnUpdates {
    std::uint64_t old = 0;                ///< it had indicated so many before the crash; 0 once it has shown them all
    std::uint64_t count = 0;              ///< the old ones, and those that it has been asked for since
    std::optional<Time> lacking_since{};  ///< it has counted fewer ever since
    bool seems_reused = false;            ///< it seems to have given the number of an old one to a new one
  };
  struct Restarted {
    Kept kept = Kept::All;
    Time since{};                     ///< of the crash, or of the update if it is Silent
    std::optional<OwnUpdates> own{};  ///< nothing before its first crash
    bool crashed_after_reuse = false;
  };
  static void show(Restarted&, bool has_all);
  void judge_own(const RunFacts&, const std::vector<VersionVector>& seen, Goals&, Tally&) const;

  std::vector<Restarted> replicas_;  // by process
  std::optional<ConvergentObject::Update> first_update_;
};

}  // namespace faultline::crdt
