// replay.hpp: repeats a real run from the recordings of its processes, and compares.
//
// Each process runs alone in a simulator, and gets what its recording has. It must do the same again: the replay
// compares the digest of the process after each batch of events, the bytes of every message that another process has
// received, and the whole state at every Snapshot. The batches run in the order of their time, but no message arrives
// before it was sent.
#pragma once
#include "sim/recording/merged_run.hpp"

namespace faultline {

/// The first difference between a replay and its recordings.
struct ReplayDivergence {
  ProcessId process{};
  std::uint64_t batch = 0;   ///< counts the batches of this process, from 0
  std::uint64_t record = 0;  ///< a position in the merged run; no record before it differs
  Time at{};
  std::string what;                ///< a sentence
  std::string recorded, replayed;  ///< two messages in hexadecimal, or two states in JSON; may be empty
};

class Replay final : public MergedRun {
 public:
  /// Takes the recordings of all processes, in order. The scenario must have the seed of the recordings, and must
  /// outlive the replay. Of the options, it uses the sink, the observer and `layers`.
  Replay(const Scenario&, Deployment, std::vector<Recording>, RunOptions);
  ~Replay();

  /// Replays one entry of one recording. Returns false when the run is over, or differs from its recordings.
  bool step() override;
  const std::optional<ReplayDivergence>& divergence() const { return divergence_; }
  /// Returns the schedule with which the scenario gives the same run without the recordings. Returns a sentence if
  /// there is no such schedule. The replay must be over.
  std::variant<Schedule, std::string> schedule() const;

 private:
  class RecordedProcess;

  // Each of these returns false if the process differs from its recording.
  bool replay_next_entry(RecordedProcess&);
  bool replay_batch(RecordedProcess&, const Batch&);
  bool compare_state(RecordedProcess&, const Snapshot&);
  bool finish_process(RecordedProcess&, const Finished&);

  bool are_envelopes_sent(const Batch&) const;
  void report_missing_envelope(const RecordedProcess&, const Batch&);
  void diverge(const RecordedProcess&, std::string what, std::string recorded = {}, std::string replayed = {});
  void add_states_to_divergence(RecordedProcess&);

  void add_to_schedule(const RecordedProcess&, const Batch&);
  void add_lost_messages_to_schedule();

  std::vector<RecordedProcess*> processes_;
  std::set<std::pair<Time, std::uint32_t>> unfinished_;  // the processes, by the time of their next entry
  std::optional<ReplayDivergence> divergence_;
  Schedule schedule_;  // of the batches that were replayed
  std::optional<std::string> why_no_schedule_;
};

}  // namespace faultline
