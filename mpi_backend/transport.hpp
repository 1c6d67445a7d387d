// transport.hpp: sends and receives messages among the ranks of an MPI job, without ever blocking.
//
// The messages from one rank to another form a stream of bytes. The transport cuts the stream into frames that are
// small enough for MPI's eager protocol, so a send does not wait for its receiver. It posts its receives in advance,
// and limits the number of sends that MPI has not completed. Other messages wait in a queue. If a rank receives
// nothing, its queue becomes full, and the transport drops messages to it and counts them. The transport does not
// report that a rank has died, because Open MPI does not always know it.
#pragma once
#include <mpi.h>

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::mpi {

/// Call this before MPI_Init. Otherwise the job may end if a TCP connection breaks because a rank has died.
void survive_broken_connections();

class Transport {
 public:
  using Handler = std::function<void(int from, std::string_view message)>;

  /// MPI must be initialised. No other code may use MPI_COMM_WORLD.
  Transport();
  ~Transport();
  Transport(const Transport&) = delete;

  int rank() const { return rank_; }
  int size() const { return size_; }

  /// Puts a message into the queue for rank `to`. `flush` sends it. Messages to one rank arrive in order.
  void send(int to, std::string_view message);
  /// Passes as much to MPI as it takes now, and calls `on_sent` for each rank that gets something. Returns true if
  /// nothing is left to send.
  bool flush(const std::function<void(int to)>& on_sent);
  /// Has everything been sent, except to the ranks for which `ignored` is true?
  bool is_flushed(const std::vector<bool>& ignored) const;
  /// Calls the handler for each message that has arrived. Returns false if there is nothing to receive.
  bool poll(const Handler&);
  /// Returns the number of messages that were dropped because a queue was full.
  std::uint64_t dropped() const { return dropped_; }

 private:
  static constexpr std::size_t frame_size = 3072;  // with MPI's header it is below the eager limit of every network
  static constexpr std::size_t posted_receives = 32, max_sends = 32;
  static constexpr std::size_t max_queue = std::size_t{8} << 20;  // bytes

  struct Send {
    MPI_Request request = MPI_REQUEST_NULL;
    std::unique_ptr<char[]> bytes;
  };
  struct Peer {
    std::deque<Send> sends;          // that MPI has not completed
    std::string queue;               // messages to this rank, each after its length
    std::size_t sent = 0;            // the number of bytes of `queue` that MPI already has
    std::string incomplete_message;  // the beginning of a message from this rank
    bool is_flushed() const { return queue.empty() && sends.empty(); }
  };
  void send_frames(int to, Peer&);
  void receive(int from, std::string_view frame, const Handler&);

  int rank_ = 0, size_ = 0;
  std::vector<Peer> peers_;
  std::array<MPI_Request, posted_receives> receives_;
  std::vector<std::array<char, frame_size>> buffers_;  // of `receives_`
  std::size_t next_receive_ = 0;                       // MPI completes the receives in the order in which they start
  std::uint64_t dropped_ = 0;
};

}  // namespace faultline::mpi
