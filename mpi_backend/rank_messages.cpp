// Messages among ranks, heartbeats, and how a rank waits.
#include <algorithm>
#include <fstream>

#include "mpi_backend/hosted_process.hpp"
#include "mpi_backend/watchdog.hpp"

namespace faultline::mpi {
using namespace std::chrono_literals;

// ---- messages -----------------------------------------------------------------------------------

bool Rank::poll() {
  const bool has_received = transport_.poll([this](int from, std::string_view bytes) { handle_message(from, bytes); });
  if (Clock::now() >= next_heartbeat_) {
    send_heartbeat();
    find_silent_ranks();
    if (!hosted_.empty()) write_leader_file();
  }
  flush();
  return has_received;
}

/// Sends the messages that wait, and wakes their receivers.
void Rank::flush() {
  is_everything_sent_ = transport_.flush([this](int to) {
    if (const auto& hello = peer(to).hello) event_loop_.wake(hello->wakeup_address, rank_);
  });
}

void Rank::handle_message(int from, std::string_view bytes) {
  peer(from).last_message = Clock::now();
  peer(from).is_silent = false;
  auto message = codec::decode<Message>(bytes);
  if (message) {
    std::visit([&](auto& m) { on(from, std::move(m)); }, *message);
  } else {
    options_.print_error("rank " + std::to_string(rank_) + " cannot read a message from rank " + std::to_string(from));
  }
}

void Rank::on(int, Envelope&& envelope) {
  ++received_;
  if (hosted_.empty()) early_envelopes_.push_back(std::move(envelope));
  else accept(std::move(envelope));
}

void Rank::accept(Envelope&& envelope) {
  if (index(envelope.from) >= processes_ || index(envelope.to) >= processes_ || rank_of(envelope.to) != rank_) return;
  HostedProcess& process = hosted(envelope.to);
  process.arrived.emplace(envelope.due, std::move(envelope));
  plan(process);
}

void Rank::on(int, const Stop& stop) {
  if (!stop_reason_) stop_reason_ = stop.reason;
}

// ---- heartbeats ---------------------------------------------------------------------------------

void Rank::send_heartbeat() {
  reset_watchdog();
  next_heartbeat_ = Clock::now() + std::max<Clock::duration>(100ms, size_ * 5ms);
  const Heartbeat heartbeat{is_idle(), sent_, received_};
  broadcast(heartbeat);
  on(rank_, heartbeat);
  peer(rank_).last_message = Clock::now();
}

void Rank::on(int from, const Heartbeat& heartbeat) {
  peer(from).previous_heartbeat = std::exchange(peer(from).heartbeat, heartbeat);
}

void Rank::find_silent_ranks() {
  for (int rank = 0; rank < size_; ++rank) {
    if (peer(rank).is_silent || Clock::now() - peer(rank).last_message < silence_limit) continue;
    peer(rank).is_silent = true;
    if (rank_ == coordinator()) options_.print_error("rank " + std::to_string(rank) + " has been silent for 3 s");
  }
}

int Rank::coordinator() const {
  for (int rank = 0; rank < size_; ++rank)
    if (!peer(rank).is_silent) return rank;
  return rank_;
}

bool Rank::has_silent_rank() const { return std::ranges::any_of(peers_, &Peer::is_silent); }

/// Returns the names of the other ranks for which `flag` is false, such as "ranks 1, 3".
std::string Rank::ranks_without(bool Peer::* flag) const {
  std::string numbers;
  int count = 0;
  for (int rank = 0; rank < size_; ++rank) {
    if (rank == rank_ || peer(rank).*flag) continue;
    numbers += (count > 0 ? ", " : "") + std::to_string(rank);
    ++count;
  }
  return (count == 1 ? "rank " : "ranks ") + numbers;
}

/// Writes the leader that the first process believes in to a file. Scripts that inject a fault into the leader read it.
void Rank::write_leader_file() {
  const auto leader = hosted_.front()->simulator.process(hosted_.front()->id).leader();
  if (!leader || leader == leader_) return;
  leader_ = leader;
  std::ofstream(folder_ / ("rank-" + std::to_string(rank_) + ".leader")) << index(*leader) << '\n';
}

// ---- waiting ------------------------------------------------------------------------------------

/// Handles messages until the condition is true. Returns false after the timeout.
bool Rank::wait_until(const std::function<bool()>& condition, Clock::duration timeout) {
  const auto end = Clock::now() + timeout;
  while (!condition()) {
    if (Clock::now() >= end) return false;
    if (!poll()) sleep_until(Clock::now() + 200us);
  }
  return true;
}

void Rank::sleep_until(Clock::time_point time) {
  event_loop_.sleep_until(time);
  if (event_loop_.is_stop_requested() && !stop_reason_) stop_reason_ = EndReason::Interrupted;
}

/// Sleeps until the next event is due, or until a rank wakes this one. It also wakes after `sleep_time_`, because some
/// ranks may be unable to wake it.
void Rank::sleep_and_back_off(Clock::time_point next_event) {
  if (can_be_woken()) sleep_time_ = 20ms;
  else sleep_time_ = std::min<Clock::duration>(sleep_time_ * 3 / 2, 1300us);
  sleep_until(std::min(next_event, Clock::now() + sleep_time_));
}

/// Is there nothing that this rank must poll for?
bool Rank::can_be_woken() const {
  if (!is_everything_sent_) return false;
  for (int rank = 0; rank < size_; ++rank)
    if (rank != rank_ && !event_loop_.can_be_woken_by(rank) && !peer(rank).is_silent) return false;
  return true;
}

}  // namespace faultline::mpi
