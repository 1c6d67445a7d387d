#include "mpi_backend/transport.hpp"

#include <dlfcn.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <cstring>

namespace faultline::mpi {
namespace {

constexpr int tag = 1;

/// Removes completed sends from the front.
template <class Sends> void remove_completed(Sends& sends) {
  while (!sends.empty()) {
    int completed = 0;
    MPI_Test(&sends.front().request, &completed, MPI_STATUS_IGNORE);
    if (!completed) return;
    sends.pop_front();
  }
}

/// Once Open MPI 5 knows of a death, each receive from any rank fails until this is called. Open MPI 4 lacks the
/// function, so it is looked up in the library that has been loaded.
void acknowledge_deaths(int ranks) {
  using Acknowledge = int (*)(MPI_Comm, int most, int* acknowledged);
  static const auto acknowledge = reinterpret_cast<Acknowledge>(dlsym(RTLD_DEFAULT, "MPIX_Comm_ack_failed"));
  int acknowledged = 0;
  if (acknowledge) acknowledge(MPI_COMM_WORLD, ranks, &acknowledged);
}

}  // namespace

void survive_broken_connections() {
  setenv("OMPI_MCA_mpi_ft_enable", "1", 0);
  // Open MPI 4 writes to its sockets without MSG_NOSIGNAL. SIG_IGN would be inherited by the programs that a rank runs.
  std::signal(SIGPIPE, [](int) {});
}

Transport::Transport() : buffers_(posted_receives) {
  MPI_Comm_set_errhandler(MPI_COMM_WORLD, MPI_ERRORS_RETURN);
  MPI_Comm_rank(MPI_COMM_WORLD, &rank_);
  MPI_Comm_size(MPI_COMM_WORLD, &size_);
  peers_ = std::vector<Peer>(static_cast<std::size_t>(size_));
  for (std::size_t i = 0; i < posted_receives; ++i) {
    MPI_Recv_init(buffers_[i].data(), frame_size, MPI_BYTE, MPI_ANY_SOURCE, tag, MPI_COMM_WORLD, &receives_[i]);
    MPI_Start(&receives_[i]);
  }
}

Transport::~Transport() {
  int is_finalized = 0;
  MPI_Finalized(&is_finalized);
  if (is_finalized) return;
  for (MPI_Request& receive : receives_) {
    MPI_Cancel(&receive);
    MPI_Request_free(&receive);
  }
  for (Peer& peer : peers_) {
    for (Send& send : peer.sends) {
      if (send.request != MPI_REQUEST_NULL) MPI_Request_free(&send.request);  // null if MPI_Isend has failed
      send.bytes.release();  // a leak on purpose, because MPI may still read these bytes
    }
  }
}

void Transport::send(int to, std::string_view message) {
  Peer& peer = peers_[static_cast<std::size_t>(to)];
  if (peer.queue.size() - peer.sent + message.size() > max_queue) {
    ++dropped_;
    return;
  }
  const auto length = static_cast<std::uint32_t>(message.size());
  peer.queue.append(reinterpret_cast<const char*>(&length), sizeof length).append(message);
}

bool Transport::flush(const std::function<void(int)>& on_sent) {
  bool is_everything_sent = true;
  for (int to = 0; to < size_; ++to) {
    Peer& peer = peers_[static_cast<std::size_t>(to)];
    remove_completed(peer.sends);
    const auto sent_before = peer.sent;
    send_frames(to, peer);
    if (peer.sent != sent_before) on_sent(to);
    if (peer.sent == peer.queue.size() || peer.sent > max_queue / 2) {
      peer.queue.erase(0, peer.sent);
      peer.sent = 0;
    }
    if (!peer.is_flushed()) is_everything_sent = false;
  }
  return is_everything_sent;
}

void Transport::send_frames(int to, Peer& peer) {
  while (peer.sent < peer.queue.size() && peer.sends.size() < max_sends) {
    const auto size = std::min(frame_size, peer.queue.size() - peer.sent);
    Send& send = peer.sends.emplace_back();
    send.bytes = std::make_unique_for_overwrite<char[]>(size);
    std::memcpy(send.bytes.get(), peer.queue.data() + peer.sent, size);
    peer.sent += size;
    MPI_Isend(send.bytes.get(), static_cast<int>(size), MPI_BYTE, to, tag, MPI_COMM_WORLD, &send.request);
  }
}

bool Transport::is_flushed(const std::vector<bool>& ignored) const {
  for (std::size_t to = 0; to < peers_.size(); ++to)
    if (!ignored[to] && !peers_[to].is_flushed()) return false;
  return true;
}

bool Transport::poll(const Handler& handler) {
  constexpr std::size_t max_frames = 4 * posted_receives;  // so that the caller can do other work
  for (std::size_t frames = 0; frames < max_frames; ++frames) {
    int has_arrived = 0;
    MPI_Status status;
    const bool has_failed = MPI_Test(&receives_[next_receive_], &has_arrived, &status) != MPI_SUCCESS;
    if (has_failed) acknowledge_deaths(size_);
    if (!has_arrived) return frames > 0;
    if (!has_failed) {  // or else the sender has died, and the status means nothing
      int size = 0;
      MPI_Get_count(&status, MPI_BYTE, &size);
      receive(status.MPI_SOURCE, {buffers_[next_receive_].data(), static_cast<std::size_t>(size)}, handler);
    }
    MPI_Start(&receives_[next_receive_]);
    next_receive_ = (next_receive_ + 1) % posted_receives;
  }
  return true;
}

/// Calls the handler for each message that is complete with this frame.
void Transport::receive(int from, std::string_view frame, const Handler& handler) {
  std::string& bytes = peers_[static_cast<std::size_t>(from)].incomplete_message;
  bytes += frame;
  std::size_t at = 0;
  for (std::uint32_t length = 0; bytes.size() - at >= sizeof length; at += sizeof length + length) {
    std::memcpy(&length, bytes.data() + at, sizeof length);
    if (bytes.size() - at - sizeof length < length) break;
    handler(from, std::string_view(bytes).substr(at + sizeof length, length));
  }
  bytes.erase(0, at);
}

}  // namespace faultline::mpi
