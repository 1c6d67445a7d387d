// merged_run.hpp: processes that each run in a simulator of their own, merged into one run. The records of all
// processes form one sequence, as in a simulated run.
#pragma once
#include <map>
#include <set>

#include "sim/recording/recording.hpp"

namespace faultline {

/// Derived classes implement `step()`.
class MergedRun {
 public:
  virtual ~MergedRun();
  MergedRun(const MergedRun&) = delete;

  /// Lets one process handle something. Returns false when the run is over.
  virtual bool step() = 0;

  // ---- the same as in Simulator
  void interrupt();
  Time now() const { return now_; }
  std::optional<EndReason> ended() const { return ended_; }
  std::uint64_t digest() const { return chains_.digest(); }
  std::string failure() const;
  FailureCode failure_code() const;
  RunCounts counts() const;
  RunFacts facts() const;
  std::vector<FaultReport> faults() const;
  std::vector<std::uint64_t> fault_effects() const;
  std::vector<Fault> resolved() const;
  std::uint32_t processes() const { return static_cast<std::uint32_t>(simulators_.size()); }
  const Process& process(ProcessId p) const { return simulators_[index(p)]->process(p); }

  /// The simulator of each process.
  const std::vector<const Simulator*>& parts() const { return simulators_; }
  void before_each_batch(std::function<void(ProcessId, const Batch&)> watch) { watch_ = std::move(watch); }

 protected:
  using EnvelopeId = std::pair<ProcessId, std::uint64_t>;  // sender, number
  struct Sent {
    Envelope envelope;
    std::uint64_t number_on_link;  ///< counts the envelopes from its sender to its receiver, from 1
  };
  class Part;
  static EnvelopeId id_of(const Envelope& e) { return {e.from, e.number}; }

  MergedRun(const Scenario&, RunOptions);
  void add(std::unique_ptr<Part>);
  /// Lets the process handle a batch of events. Its envelopes must be in `sent_`.
  void handle(Part&, const Batch&);
  /// Ends the run, because no process has anything left to do.
  void finish();

  const Scenario& scenario_;
  RunOptions options_;
  std::vector<std::unique_ptr<Part>> parts_;
  std::map<EnvelopeId, Sent> sent_;  // without those that were received
  std::uint64_t records_ = 0;
  Time now_{};
  std::optional<EndReason> ended_;

 private:
  void record(const Record&);

  std::vector<const Simulator*> simulators_;  // of `parts_`
  std::set<RecordId> recorded_faults_;        // beginnings and ends that the run already has a record of
  RecordChains chains_;
  std::function<void(ProcessId, const Batch&)> watch_;
};

/// One process with its simulator. It is also the environment of the process: it keeps the messages and the disk.
class MergedRun::Part : public Environment, public Sink, public Observer {
 public:
  Part(MergedRun& run, ProcessId p, const Deployment& deployment)
      : id(p),
        run_(run),
        simulator(run.scenario_, deployment,
                  {.sink = this,
                   .observer = run.options_.observer ? this : nullptr,
                   .layers = run.options_.layers,
                   .check_determinism = run.options_.check_determinism,
                   .most_events = run.options_.most_events,
                   .extension = run.options_.extension,
                   .environment = this,
                   .only = p,
                   .sent_types = run.options_.sent_types}) {}

  // ---- Sink and Observer: pass on what the process does to the merged run
  void add(const Record&) final;
  void observe(const Observation&) final;
  void observe_mark(const MarkObservation&) final;
  bool wants_states() const final { return run_.options_.observer->wants_states(); }
  void observe_state(const StateObservation&) final;
  void crash(ProcessId p, Time) final { run_.options_.observer->crash(p, run_.now_); }
  void restart(ProcessId p, Time) final { run_.options_.observer->restart(p, run_.now_); }

  // ---- Environment
  void send(Envelope&&) override;
  void request_status(std::size_t, const ProcessStatus&) override {}
  bool store(const DiskSnapshot& written) override;
  DiskSnapshot load() override { return disk; }
  void replace(const DiskSnapshot& contents) override { disk = contents; }

  const ProcessId id;
  std::uint64_t first_record = 0;  ///< position in the merged run of the first record of the last batch
  DiskSnapshot disk;
  bool is_killed = false;

 private:
  MergedRun& run_;
  std::vector<std::uint64_t> positions_;            // of the records of this process in the merged run
  std::map<ProcessId, std::uint64_t> link_counts_;  // the number of envelopes to each process

 public:
  Simulator simulator;  // the last member, because its constructor already calls the functions above
};

}  // namespace faultline
