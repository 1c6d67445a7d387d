#include "mpi_backend/rank.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <fstream>

#include "mpi_backend/hosted_process.hpp"
#include "sim/core/output_file.hpp"
#include "sim/trace/names.hpp"

namespace faultline::mpi {
using namespace std::chrono_literals;

Rank::Rank(Transport& transport, RankOptions options)
    : transport_(transport),
      event_loop_(transport.size()),
      options_(std::move(options)),
      rank_(transport.rank()),
      size_(transport.size()),
      peers_(static_cast<std::size_t>(size_)) {
  for (Peer& peer : peers_) peer.last_message = Clock::now();
  prctl(PR_SET_TIMERSLACK, 1000UL);  // sleeps end up to 1 us late, and not up to 50 us
}

Rank::~Rank() = default;

// ---- the run ------------------------------------------------------------------------------------

void Rank::run(const Scenario& scenario, Deployment deployment) {
  constexpr Clock::duration shortest_sleep = 20us;
  open_files(scenario);
  for (auto p = static_cast<std::uint32_t>(rank_); p < processes_; p += static_cast<std::uint32_t>(size_))
    hosted_.push_back(std::make_unique<HostedProcess>(*this, ProcessId{p}, scenario, deployment));
  until_ = scenario.until;
  for (const auto& process : hosted_) plan(*process);
  for (Envelope& early : std::exchange(early_envelopes_, {})) accept(std::move(early));
  for (const ResolvedTargets& early : std::exchange(early_targets_, {})) on(rank_, early);
  while (Clock::now() < begin_)
    if (!poll()) sleep_until(std::min(begin_, Clock::now() + 200us));
  follow_order();

  sleep_time_ = shortest_sleep;
  while (!agenda_.empty() && !has_failed_ && !stop_reason_) {
    if (options_.stop != nullptr && *options_.stop) stop_reason_ = EndReason::Interrupted;
    const bool has_received = poll();
    resolve_targets();
    if (is_run_quiescent()) {
      stop_reason_ = EndReason::Quiescent;
      broadcast(Stop{*stop_reason_});
    }
    handle_due_events();
    if (recording_ && recording_->problem()) {
      options_.print_error(*recording_->problem());
      stop_reason_ = EndReason::Interrupted;
    }
    if (stop_reason_ || agenda_.empty()) break;
    if (has_received) sleep_time_ = shortest_sleep;
    else sleep_and_back_off(real_time(next_due()));
  }
  if (has_failed_) stop_reason_ = EndReason::Interrupted;
  if (stop_reason_ == EndReason::Interrupted) broadcast(Stop{EndReason::Interrupted});
  finish(stop_reason_.value_or(EndReason::Until));
}

void Rank::open_files(const Scenario& scenario) {
  std::filesystem::create_directories(folder_);  // rank 0 may have made it on another machine
  const std::string name = "rank-" + std::to_string(rank_);
  if (options_.record) {
    const RecordingHead head{options_.scenario,
                             scenario.seed,
                             static_cast<std::uint32_t>(rank_),
                             static_cast<std::uint32_t>(size_),
                             options_.tool,
                             peer(rank_).hello->build};
    recording_ = std::make_unique<RecordingWriter>(folder_ / (name + ".recording"), head);
  }
  if (rlimit files{}; !has_one_process_each() && getrlimit(RLIMIT_NOFILE, &files) == 0) {  // each may need a disk
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }
  std::ofstream(folder_ / (name + ".pid")) << getpid() << '\n';  // for scripts that kill or stop this rank
}

/// The messages of all these batches leave together. It returns early enough for the rank to poll.
void Rank::handle_due_events() {
  const Clock::time_point latest = Clock::now() + 1ms;
  for (std::size_t left = hosted_.size(); left > 0 && !has_failed_ && Clock::now() < latest; --left) {
    const Time time = now();
    if (agenda_.empty() || time < next_due()) break;
    HostedProcess& process = hosted(agenda_.begin()->second);
    handle_batch(process, process.take_batch(time));
  }
  flush();
}

/// The batch is in the recording before the process handles it. So a replay can explain every message that leaves this
/// rank, even if the rank is killed now.
void Rank::handle_batch(HostedProcess& process, Batch batch) {
  ++batches_;
  const Entry entry(std::move(batch));
  record(process.id, entry);
  run_batch(process.simulator, std::get<Batch>(entry));
  if (process.simulator.ended() == EndReason::Failed) has_failed_ = true;
  plan(process);
  if (recording_ && Clock::now() >= process.next_snapshot) {
    process.next_snapshot = Clock::now() + 1s;
    record(process.id, Snapshot{process.simulator.process(process.id).bytes()});
  }
}

/// Each process has a last batch at the end of the scenario.
void Rank::plan(HostedProcess& process) {
  if (process.planned) agenda_.erase({*process.planned, process.id});
  process.planned.reset();
  if (process.simulator.ended()) return;
  process.planned = std::min(process.next_due().value_or(until_), until_);
  agenda_.emplace(*process.planned, process.id);
}

void Rank::record(ProcessId p, const Entry& entry) {
  if (!recording_) return;
  const auto begin = Clock::now();
  if (!has_one_process_each() && std::exchange(recorded_last_, p) != p)
    recording_->add(RecordingHead{.scenario = {}, .rank = index(p), .ranks = processes_, .tool = {}});
  recording_->add(entry);
  recording_time_ += Clock::now() - begin;
}

bool Rank::is_idle() const {
  return !hosted_.empty() && open_faults_.empty() &&
         std::ranges::none_of(hosted_, [](const auto& process) { return process->next_due().has_value(); });
}

/// Returns true in rank 0 if no process has anything left to do, and no message is on its way. Two heartbeats of each
/// rank must say so.
bool Rank::is_run_quiescent() const {
  if (rank_ != 0 || has_silent_rank()) return false;
  std::uint64_t sent = 0, received = 0;
  for (const Peer& p : peers_) {
    if (!p.heartbeat.is_idle || p.heartbeat != p.previous_heartbeat) return false;
    sent += p.heartbeat.sent;
    received += p.heartbeat.received;
  }
  return sent == received && is_idle();
}

void Rank::finish(EndReason reason) {
  for (const auto& process : hosted_) {
    Simulator& simulator = process->simulator;
    simulator.finish(reason);
    record(process->id, Finished{simulator.ended().value_or(reason), simulator.process_digest()});
  }
  recording_.reset();  // closes the file, which another machine may read now
  write_result();
  peer(rank_).has_recording = true;
  broadcast(RecordingComplete{});
}

/// Writes what this rank has counted to rank-N.json.
void Rank::write_result() const {
  const auto cpu_ms = std::clock() * 1000 / CLOCKS_PER_SEC;  // of all threads
  const auto recording_ms = std::chrono::duration_cast<std::chrono::milliseconds>(recording_time_).count();
  const auto ended = static_cast<std::uint64_t>(has_failed_ ? EndReason::Failed : *hosted_.back()->simulator.ended());
  std::uint64_t indications = 0;
  for (const auto& process : hosted_) indications += process->simulator.counts().indications;
  OutputFile file(folder_ / ("rank-" + std::to_string(rank_) + ".json"));
  std::ostream& out = file.stream();
  out << "{\"rank\": " << rank_ << ", \"ended\": \"" << end_reason_name(ended) << "\", \"batches\": " << batches_
      << ", \"indications\": " << indications << ", \"sent\": " << sent_ << ", \"received\": " << received_
      << ", \"dropped\": " << transport_.dropped() << ", \"cpu_ms\": " << cpu_ms
      << ", \"recording_ms\": " << recording_ms << ", \"silent\": [";
  const char* comma = "";
  for (int rank = 0; rank < size_; ++rank)
    if (peer(rank).is_silent) out << std::exchange(comma, ", ") << rank;
  out << "]}\n";
  if (const auto problem = file.commit()) options_.print_error(*problem);
}

// ---- time ---------------------------------------------------------------------------------------

/// Returns the simulated time that belongs to the real time now.
Time Rank::now() const {
  return Time{
      Duration(static_cast<std::int64_t>(static_cast<double>((Clock::now() - begin_).count()) * options_.speed))};
}

/// Returns the real time that belongs to a simulated time.
Rank::Clock::time_point Rank::real_time(Time at) const {
  constexpr double longest = 1e17;  // three years, so that no time overflows
  const double since = static_cast<double>(at.time_since_epoch().count()) / options_.speed;
  return begin_ + Clock::duration(static_cast<std::int64_t>(std::min(since, longest)));
}

/// Returns the time of the next batch, if no other message arrives. A process must be left.
Time Rank::next_due() const { return agenda_.begin()->first; }

}  // namespace faultline::mpi
