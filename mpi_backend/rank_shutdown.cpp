// After the run: the ranks wait for all recordings, one rank judges the run, and all exit with the same code.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

#include "mpi_backend/rank.hpp"

namespace faultline::mpi {
using namespace std::chrono_literals;

void Rank::wait_for_recordings() {
  const auto count_silent = [&] { return std::ranges::count_if(peers_, &Peer::is_silent); };
  const auto silent_before = count_silent();
  const auto is_done = [](const Peer& p) { return p.has_recording || p.is_silent; };
  if (!wait_until([&] { return std::ranges::all_of(peers_, is_done); }, silence_limit + 5s))
    options_.print_error("rank " + std::to_string(rank_) + " timed out waiting for the recording of " +
                         ranks_without(&Peer::has_recording));
  // The death of a rank near the end of the run is detected only now.
  if (peer(rank_).has_recording && count_silent() != silent_before) write_result();
}

void Rank::on(int from, const RecordingComplete&) { peer(from).has_recording = true; }

/// Two ranks may take themselves for the coordinator, because they disagree on which ranks are silent. But only one of
/// them can create the file.
bool Rank::claim_judging() const {
  if (rank_ != coordinator()) return false;
  const int file = ::open((folder_ / judge_file).c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
  return file >= 0 && ::close(file) == 0;
}

void Rank::send_exit_code(int code) {
  broadcast(Judged{code});
  std::vector<bool> silent;
  for (const Peer& p : peers_) silent.push_back(p.is_silent);
  wait_until([&] { return transport_.is_flushed(silent); }, 1s);
}

std::optional<int> Rank::wait_for_exit_code() {
  if (!wait_until([&] { return exit_code_.has_value(); }, 5min))
    options_.print_error("rank " + std::to_string(rank_) + " exits, because rank " + std::to_string(coordinator()) +
                         " did not check the run within five minutes");
  return exit_code_;
}

void Rank::on(int, const Judged& judged) { exit_code_ = judged.exit_code; }

}  // namespace faultline::mpi
