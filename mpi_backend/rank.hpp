// rank.hpp: runs its share of a scenario's processes in real time, in one rank of an MPI job (rank_of_process).
//
// A Simulator runs each process alone (RunOptions::only). So the clock, the workload, the faults and the fate of a
// message have the same implementation as in a simulated run. But time is real, MPI carries the messages, and a file is
// the stable storage.
//
// Each rank has one thread. MPI does not report that a rank has died, so ranks send heartbeats. If a rank is silent for
// 3 s, the others do not wait for it any more, until they hear from it again. The lowest rank that is not silent is the
// *coordinator*. It resolves the targets of faults such as `leader`, and it judges the run.
#pragma once
#include <atomic>
#include <chrono>
#include <limits>
#include <optional>

#include "mpi_backend/disk_file.hpp"
#include "mpi_backend/event_loop.hpp"
#include "mpi_backend/messages.hpp"
#include "mpi_backend/transport.hpp"
#include "sim/recording/recording.hpp"

namespace faultline::mpi {

struct RankOptions {
  std::string scenario;  ///< the text of the file; empty if it could not be read
  std::string tool;      ///< the version of Faultline
  std::uint64_t seed = 1;
  double speed = 1;                                     ///< simulated seconds in a real second
  std::string folder;                                   ///< for the recordings; only rank 0 needs it, and makes it
  bool record = true;                                   ///< a run without recordings cannot be judged
  std::function<void(const std::string&)> print_error;  ///< gets a sentence for the user
  /// From simulate_order(). The rank handles these batches at their simulated times, and waits for their messages.
  std::vector<Batch> order{};
  std::vector<ProcessId> processes_in_order{};  ///< of those batches; may be empty if the rank runs one process
  const std::atomic<bool>* stop = nullptr;      ///< interrupts the run as a signal does
};

/// The batches of one process in a run in which no rank is ever late. Their envelopes have no bytes.
std::vector<Batch> simulate_order(Scenario, const Deployment&, ProcessId);
/// Fills in the order of all processes of a rank.
void simulate_order(Scenario, const Deployment&, std::uint32_t rank, std::uint32_t ranks, RankOptions&);

/// All ranks call `handshake`, `synchronize`, `run` and `wait_for_recordings`, in this order. Then the rank for which
/// `claim_judging` returns true judges the run and calls `send_exit_code`. The others call `wait_for_exit_code`.
class Rank final {
 public:
  Rank(Transport&, RankOptions);
  ~Rank();

  // ---- rank_startup.cpp
  /// Waits for the other ranks. Returns false if a rank is missing, or if the ranks cannot run this scenario together.
  /// Rank 0 then tells the user why.
  bool handshake(std::uint32_t processes);
  /// Could this rank read its scenario? Call it after `handshake`.
  bool has_scenario(int rank) const {
    const auto& hello = peer(rank).hello;
    return hello && hello->scenario;
  }
  /// Compares the clocks, and agrees with the other ranks when the run begins and where its recordings are. Returns
  /// false and tells the user if a rank does not answer.
  bool synchronize();
  const std::filesystem::path& folder() const { return folder_; }

  // ---- rank.cpp
  /// Returns at the end of the scenario, or when a rank has stopped the run.
  void run(const Scenario&, Deployment);

  // ---- rank_messages.cpp
  /// Handles messages, and sends a heartbeat if one is due. Call this several times a second during other work, or the
  /// other ranks take this rank for dead. Returns whether a message has arrived.
  bool poll();
  /// Is a rank silent? Then MPI_Finalize would wait for it for ever.
  bool has_silent_rank() const;

  // ---- rank_shutdown.cpp
  /// Waits until the recordings of all ranks are complete, except those of silent ranks.
  void wait_for_recordings();
  /// Returns true in exactly one rank, which must judge the run.
  bool claim_judging() const;
  /// Tells the other ranks with which code they exit.
  void send_exit_code(int);
  /// Returns nothing, and tells the user, if no rank sends an exit code within five minutes.
  std::optional<int> wait_for_exit_code();

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr Clock::duration silence_limit = std::chrono::seconds(3);
  static constexpr std::string_view judge_file = "judged";  // the rank that creates this file judges the run

  /// What this rank knows about a rank, also about itself.
  struct Peer {
    std::optional<Hello> hello;
    bool is_ready = false, has_recording = false, is_silent = false;
    Clock::time_point last_message;
    Heartbeat heartbeat, previous_heartbeat;
  };
  class HostedProcess;
  /// The reports that the coordinator has for one fault.
  struct StatusReports {
    std::map<ProcessId, ProcessStatus> by_process;
    Clock::time_point since;
  };

  Peer& peer(int rank) { return peers_[static_cast<std::size_t>(rank)]; }
  const Peer& peer(int rank) const { return peers_[static_cast<std::size_t>(rank)]; }
  int rank_of(ProcessId p) const { return static_cast<int>(rank_of_process(p, static_cast<std::uint32_t>(size_))); }
  bool has_one_process_each() const { return processes_ == static_cast<std::uint32_t>(size_); }
  HostedProcess& hosted(ProcessId p) { return *hosted_[index(p) / static_cast<std::uint32_t>(size_)]; }

  // ---- rank_startup.cpp
  std::string find_mismatch(std::uint32_t processes) const;
  void compare_clocks();
  bool send_start();
  bool wait_for_start();
  void on(int from, const Hello&);
  void on(int from, const ClockRequest&);
  void on(int from, const ClockReply&);
  void on(int from, const Ready&);
  void on(int from, const Start&);

  // ---- rank.cpp
  void open_files(const Scenario&);
  void handle_due_events();
  void handle_batch(HostedProcess&, Batch);
  void record(ProcessId, const Entry&);
  void plan(HostedProcess&);
  void finish(EndReason);
  void write_result() const;
  bool is_idle() const;
  bool is_run_quiescent() const;
  Time now() const;
  Time next_due() const;
  Clock::time_point real_time(Time) const;

  // ---- rank_order.cpp
  void follow_order();
  bool wait_for_batch(HostedProcess&, const Batch&, Clock::time_point due);

  // ---- rank_messages.cpp
  template <class M> void send_to(int rank, const M& message) {
    transport_.send(rank, codec::encode(Message(message)));
  }
  template <class M> void broadcast(const M& message) {
    const std::string bytes = codec::encode(Message(message));
    for (int rank = 0; rank < size_; ++rank)
      if (rank != rank_) transport_.send(rank, bytes);
  }
  void flush();
  void handle_message(int from, std::string_view bytes);
  void send_heartbeat();
  void find_silent_ranks();
  void write_leader_file();
  void on(int from, Envelope&&);
  void accept(Envelope&&);
  void on(int from, const Heartbeat&);
  void on(int from, const Stop&);
  int coordinator() const;
  std::string ranks_without(bool Peer::* flag) const;
  bool wait_until(const std::function<bool()>& condition, Clock::duration timeout);
  void sleep_until(Clock::time_point);
  void sleep_and_back_off(Clock::time_point next_event);
  bool can_be_woken() const;

  // ---- rank_faults.cpp
  void report_status(const StatusReport&);
  void resolve_targets();
  void resolve_targets(std::uint64_t fault, const StatusReports&);
  bool is_complete(const StatusReports&) const;
  void on(int from, const StatusReport&);
  void on(int from, const ResolvedTargets&);

  // ---- rank_shutdown.cpp
  void on(int from, const RecordingComplete&);
  void on(int from, const Judged&);

  Transport& transport_;
  EventLoop event_loop_;
  const RankOptions options_;
  const int rank_, size_;
  std::vector<Peer> peers_;
  Clock::time_point next_heartbeat_{};
  Clock::duration sleep_time_{};  // of the last sleep during the run
  bool is_everything_sent_ = true;

  std::vector<Clock::time_point> clock_requests_;  // when each was sent
  Clock::duration best_round_trip_ = Clock::duration::max();
  Clock::duration clock_offset_{};  // the clock of rank 0 minus the clock of this rank
  std::optional<Start> start_;
  Clock::time_point begin_{};  // of the run
  std::filesystem::path folder_;

  std::uint32_t processes_ = 0;  // of all ranks
  Time until_{};
  std::vector<std::unique_ptr<HostedProcess>> hosted_;
  std::vector<Envelope> early_envelopes_;        // that arrived before the processes existed
  std::vector<ResolvedTargets> early_targets_;   // likewise
  std::set<std::pair<Time, ProcessId>> agenda_;  // the next batch of each hosted process that has not ended
  bool has_failed_ = false;                      // a handler of this rank
  std::unique_ptr<RecordingWriter> recording_;
  ProcessId recorded_last_ = nobody;
  std::uint64_t batches_ = 0, sent_ = 0, received_ = 0;
  Clock::duration recording_time_{};                    // the time that writing the recording has taken
  std::map<std::uint64_t, StatusReports> reports_;      // by fault, at the coordinator
  std::set<std::uint64_t> open_faults_, known_faults_;  // the targets are requested; the targets are known
  std::optional<ProcessId> leader_;                     // in the leader file
  std::optional<EndReason> stop_reason_;
  std::optional<int> exit_code_;
};

}  // namespace faultline::mpi
