// Before the run: the handshake, the comparison of clocks, and the time at which the run begins.
#include <algorithm>
#include <fstream>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "mpi_backend/build_id.hpp"
#include "mpi_backend/rank.hpp"

namespace faultline::mpi {
namespace {
using namespace std::chrono_literals;

constexpr auto handshake_timeout = 20s, ready_timeout = 10s, start_timeout = 20s;

std::uint64_t hash(std::string_view text) { return XXH3_64bits(text.data(), text.size()); }

}  // namespace

// ---- handshake ----------------------------------------------------------------------------------

bool Rank::handshake(std::uint32_t processes) {
  processes_ = processes;
  const std::string settings = std::to_string(options_.speed) + " " + std::to_string(options_.seed);
  const Hello own{build_id(), options_.scenario.empty() ? 0 : hash(options_.scenario), hash(settings), boot_id(),
                  event_loop_.wakeup_address()};
  peer(rank_).hello = own;
  broadcast(own);
  const auto has_answered = [](const Peer& p) { return p.hello.has_value(); };
  const bool have_all_answered =
      wait_until([&] { return std::ranges::all_of(peers_, has_answered); }, handshake_timeout);
  const std::string problem = find_mismatch(processes);
  if (problem.empty()) return true;
  if (rank_ == 0 && own.scenario) options_.print_error(problem);  // the user already knows if rank 0 has none
  if (have_all_answered) {  // the others may still wait for the message of this rank
    const std::vector<bool> ignored(peers_.size());
    wait_until([&] { return transport_.is_flushed(ignored); }, 1s);
  }
  return false;
}

/// Returns why the ranks cannot run this scenario together, or an empty text if they can.
std::string Rank::find_mismatch(std::uint32_t processes) const {
  const Hello& own = *peer(rank_).hello;
  for (int rank = 0; rank < size_; ++rank) {
    const auto& hello = peer(rank).hello;
    const std::string name = "the run did not start: rank " + std::to_string(rank);
    if (!hello) return name + " did not respond within 20 s";
    if (hello->build != own.build)
      return name + " runs a different build of faultline-mpi than rank 0; all machines need the same binary";
    if (!hello->scenario) return name + " cannot read its scenario file";
    if (hello->scenario != own.scenario)
      return name + " has a different scenario than rank 0; all ranks need the same file";
    if (hello->settings != own.settings)
      return name + " has a different --seed or --speed than rank 0; all ranks need the same options";
  }
  if (static_cast<std::uint32_t>(size_) <= processes) return {};
  return "the run did not start: the scenario has " + std::to_string(processes) + " processes, but mpirun started " +
         std::to_string(size_) + " ranks; start at most one rank for each process";
}

void Rank::on(int from, const Hello& hello) {
  event_loop_.wake(hello.wakeup_address, rank_);  // shows the sender that this rank can wake it
  peer(from).hello = hello;
}

// ---- clocks -------------------------------------------------------------------------------------

/// Estimates the offset to the clock of rank 0 with Cristian's algorithm. The reply with the shortest round trip has
/// the smallest error.
void Rank::compare_clocks() {
  constexpr std::size_t requests = 16;
  for (std::size_t i = 0; i < requests; ++i) {
    const auto best_before = best_round_trip_;
    clock_requests_.push_back(Clock::now());
    send_to(0, ClockRequest{i});
    wait_until([&] { return best_round_trip_ != best_before; }, 20ms);
  }
}

void Rank::on(int from, const ClockRequest& request) {
  send_to(from, ClockReply{request.number, Clock::now().time_since_epoch().count()});
  flush();
}

void Rank::on(int, const ClockReply& reply) {
  const auto now = Clock::now();
  if (reply.number >= clock_requests_.size()) return;
  const auto sent = clock_requests_[reply.number];
  const auto round_trip = now - sent;
  if (round_trip >= best_round_trip_) return;
  best_round_trip_ = round_trip;
  clock_offset_ = Clock::duration(reply.time) - (sent + round_trip / 2).time_since_epoch();
}

// ---- start --------------------------------------------------------------------------------------

bool Rank::synchronize() {
  if (peer(rank_).hello->machine != peer(0).hello->machine) compare_clocks();
  return rank_ == 0 ? send_start() : wait_for_start();
}

/// Rank 0 makes the folder and decides when the run begins.
bool Rank::send_start() {
  const auto are_all_ready = [&] { return std::ranges::count(peers_, true, &Peer::is_ready) == size_ - 1; };
  if (!wait_until(are_all_ready, ready_timeout)) {
    options_.print_error("the run did not start: " + ranks_without(&Peer::is_ready) + " did not respond within 10 s");
    return false;
  }
  std::filesystem::create_directories(options_.folder);
  folder_ = std::filesystem::absolute(options_.folder);
  std::filesystem::remove(folder_ / judge_file);  // an earlier run may have left it
  begin_ = Clock::now() + 100ms + (processes_ / static_cast<std::uint32_t>(size_) - 1) * 500us;  // to set them up
  broadcast(Start{begin_.time_since_epoch().count(), folder_.string()});
  return true;
}

bool Rank::wait_for_start() {
  send_to(0, Ready{});
  wait_until([&] { return start_ || stop_reason_; }, start_timeout);
  if (!start_) {
    options_.print_error("rank " + std::to_string(rank_) + " exits, because rank 0 did not start the run");
    return false;
  }
  begin_ = Clock::time_point(Clock::duration(start_->time) - clock_offset_);
  folder_ = start_->folder;
  return true;
}

void Rank::on(int from, const Ready&) { peer(from).is_ready = true; }

void Rank::on(int, const Start& start) { start_ = start; }

}  // namespace faultline::mpi
