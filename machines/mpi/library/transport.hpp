// transport.hpp: exchanges frames with other ranks, and blocks until they have had an effect.
//
// Frames are handled only inside wait_until() and poll(), and at the end of a call. So a handler may send, but must
// never wait.
#pragma once
#include <cstring>
#include <functional>
#include <string>

#include "machines/mpi/frames.hpp"
#include "machines/mpi/library/call.hpp"

namespace faultline::libmpi {

using nodes::FrameKind;

struct Job {
  int rank = 0, size = 1;
  std::size_t eager_limit = 0;
};
/// Opens the channel on first use.
const Job& job();
/// Whether a standard send of this size completes without its receive.
bool is_buffered(std::size_t bytes, int world_rank);

/// The beginning of each payload.
struct Envelope {
  enum class Kind : std::int32_t {
    Message,
    Reply,
    Window,
    Ready,
    Buffered
  };  // NOLINT(performance-enum-size): no padding
  std::uint64_t context = 0;  ///< identifies the communicator or window
  std::uint64_t reply = 0;    ///< from expect_reply(); 0 if the sender expects none
  std::int32_t source = 0;    ///< in the communicator
  std::int32_t tag = 0;
  std::int32_t sender = 0;  ///< in the world; send_frame() sets it
  Kind kind{};
};

struct Frame {
  Envelope envelope{};
  std::string data{};
};

void send_frame(FrameKind, int world_rank, const std::string& text, Frame);
/// Returns the value for Envelope::reply.
std::uint64_t expect_reply(std::function<void(const std::string& data)>);
void send_reply(FrameKind, const Envelope& request, const std::string& text, std::string data = {});

/// Tells the machine about the current call.
void report(nodes::FrameHeader, const std::string& text);
/// Reports the call, and waits for the machine to kill the process.
[[noreturn]] void end_job(FrameKind, const std::string& text, int exit_code = 0);

/// `activity` is what a deadlock report says about the thread, such as "MPI_Recv(source 2, tag 7)".
void wait_until(const std::function<bool()>& is_done, const std::string& activity);
/// Handles what has arrived, and returns `is_done`. A loop of fruitless calls lets more and more time pass.
bool poll(const std::function<bool()>& is_done);
/// Call it after reading the clock. A loop that does nothing else lets more and more time pass.
void pace_clock_reads();
/// Handles the frames that this rank has sent to itself.
void handle_own_frames();
/// Makes other threads check their conditions again.
void wake_other_threads();
/// From now on, a thread handles frames also while the program is outside MPI.
void start_progress_thread();

template <class T> void append_value(std::string& bytes, const T& value) {
  bytes.append(reinterpret_cast<const char*>(&value), sizeof value);
}
template <class T> T take_value(std::string_view& bytes) {
  T value{};
  bytes.remove_prefix(bytes.copy(reinterpret_cast<char*>(&value), sizeof value));
  return value;
}

}  // namespace faultline::libmpi
