// matching.hpp: pairs messages with receives, each in the order in which they came (MPI 3.1, section 3.5).
#pragma once
#include <chrono>
#include <optional>

#include "machines/mpi/library/communicator.hpp"
#include "machines/mpi/library/transport.hpp"

namespace faultline::libmpi {

struct MessagePattern {
  std::uint64_t context;
  int peer, tag;  ///< a receive may have wildcards
};

/// `on_match` may be null. Otherwise it is called once a receive has matched the message. With `is_ready`,
/// that receive must have been posted already.
void send_message(const Communicator&, MessagePattern, FrameKind, const std::string& text, std::string data,
                  std::function<void()> on_match, bool is_ready = false);

/// Calls `on_match` with the time at which a receive has matched the message, which the news of it may follow by far.
void send_buffered_message(const Communicator&, MessagePattern, const std::string& text, std::string data,
                           std::function<void(std::chrono::steady_clock::time_point)> on_match);
/// Machines run so far ahead of each other.
inline constexpr std::chrono::milliseconds clock_margin{1};

/// `take` may be called at once. `owner` identifies the receive for cancel_receive().
void post_receive(MessagePattern, const void* owner, std::function<void(Frame&)> take);
/// Returns false if a message has matched it already.
bool cancel_receive(const void* owner);

/// The first message that has arrived without a receive, or null.
const Frame* probe_message(MessagePattern);

/// Takes a frame that has arrived.
void match_message(Frame);

/// Such as " [unreceived: tag 7 from rank 2]", or empty.
std::string describe_unreceived_messages();
/// Tells the machine what this rank has sent and received, and which receives are still posted.
void report_unfinished_messages();

}  // namespace faultline::libmpi
