// cache.hpp: executes a scenario from the deepest snapshot of an earlier run that shares its beginning.
//
// A *snapshot* is a process that has stopped between two events, together with its machines. For each run it forks a
// *branch*, which amends the scenario and continues. A branch can in turn become a snapshot, so the processes of a
// cache form a tree below its worker. Only one of them is active at a time. A snapshot must outlive its descendants,
// so the cache evicts the least recently used leaf.
//
// Snapshots never affect a result. If anything goes wrong in a branch (a crash, an exception, a limit), the worker
// itself repeats the run from the start, and so fails in the way that Workers reports. Killing the worker kills the
// tree.
#pragma once
#include <list>

#include "faults/snapshots/branch.hpp"
#include "faults/workers/snapshot_usage.hpp"

namespace faultline::snapshots {

/// Use it only in a worker process, because it reaps all children. It may be constructed before the worker's fork.
class Cache {
 public:
  /// `memory` limits the bytes of all snapshots. With 0, every run executes in this process.
  Cache(Job job, std::uint64_t memory) : job_(std::move(job)), memory_(memory) {}
  ~Cache() { clear(); }
  Cache(const Cache&) = delete;

  /// Returns the result of Job::execute. If the result comes from a branch and `needs_confirmation` accepts it, returns
  /// that of a run from the start instead. A difference counts as a mismatch, and turns snapshots off.
  std::string run(std::string_view task, const std::function<bool(const std::string&)>& needs_confirmation = {});
  std::string run_from_start(std::string_view task) const;
  /// Returns whether there were any.
  bool drop_snapshots();
  /// Returns the usage since the last call.
  SnapshotUsage take_usage();

 private:
  struct Snapshot {
    pid_t process = 0;
    Snapshot* parent = nullptr;
    Time time{};
    std::uint64_t seed = 0, options = 0, bytes = 0, last_use = 0;
  };

  std::string execute_here(std::string_view task, Scenario) const;
  std::optional<std::string> execute_in_branch(std::string_view task, const PreparedRun&);
  BranchReport resume(std::string_view task, const PreparedRun&);
  std::string confirm(std::string_view task, const std::string& of_branch);
  BranchReport ask(pid_t, std::string_view message) const;
  std::uint64_t bytes() const;
  std::uint64_t room_below_current() const;
  void evict();
  void end_process(pid_t) const;
  void clear();

  const Job job_;
  std::uint64_t memory_;
  std::optional<Mailbox> mailbox_;  // created at first use, so that each worker has its own
  std::list<Snapshot> snapshots_;   // parents come before their children
  Snapshot* current_ = nullptr;     // the parent of the latest branch
  std::uint64_t finished_ = 0, failed_ = 0;
  SnapshotUsage usage_;
};

}  // namespace faultline::snapshots
