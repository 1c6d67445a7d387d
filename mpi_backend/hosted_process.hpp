// hosted_process.hpp: one process of a rank, with its simulator, its disk and the events that wait for it.
#pragma once
#include "mpi_backend/rank.hpp"

namespace faultline::mpi {

class Rank::HostedProcess final : private Environment {
 public:
  HostedProcess(Rank&, ProcessId, const Scenario&, const Deployment&);

  /// When the process has something to do next, if no other message arrives.
  std::optional<Time> next_due();
  /// Removes the events that are due from those that wait.
  Batch take_batch(Time now);
  std::multimap<Time, Envelope>::iterator find_arrived(const Envelope&);

  const ProcessId id;
  std::multimap<Time, Envelope> arrived;          ///< by the time at which they are due
  std::vector<ResolvedTargets> resolved_targets;  ///< for the next batch
  std::optional<Time> planned;                    ///< its entry in the rank's agenda
  Clock::time_point next_snapshot{};

 private:
  DiskFile& disk();
  void send(Envelope&&) override;
  void request_status(std::size_t fault, const ProcessStatus&) override;
  bool store(const DiskSnapshot&) override;
  DiskSnapshot load() override;
  void replace(const DiskSnapshot&) override;

  Rank& rank_;
  std::optional<DiskFile> disk_;

 public:
  Simulator simulator;  // the last member, because it calls the functions above
};

}  // namespace faultline::mpi
