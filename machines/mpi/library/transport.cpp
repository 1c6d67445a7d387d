#include "machines/mpi/library/transport.hpp"

#include <fcntl.h>
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdio>
#include <deque>
#include <map>
#include <thread>

#include "kernel/channel.hpp"
#include "machines/mpi/library/matching.hpp"
#include "machines/mpi/library/window.hpp"

namespace faultline::libmpi {
namespace {
using namespace std::chrono_literals;
using kernel::ChannelRequest;

/// A polling loop cannot tell whether it waits for a message, for a time, or for a count of iterations. Its pauses grow
/// with the time that it has been idle, so a timeout is late by an eighth at most. Without a syscall in between nothing
/// can arrive, so a tight loop skips more and more pauses, and a long count of iterations ends in time too.
class PollingPace {
 public:
  bool skips() {
    constexpr int most_skipped = 64, polls_per_skipped = 16;
    const auto previous = std::exchange(last_poll_, std::chrono::steady_clock::now());
    const bool is_tight = last_poll_ - previous < 1us;  // the cost of a syscall
    polls_ = std::min(polls_ + 1, most_skipped * polls_per_skipped);
    skipped_ = is_tight && skipped_ < polls_ / polls_per_skipped ? skipped_ + 1 : 0;
    return skipped_ > 0;
  }
  std::chrono::nanoseconds next_pause() {
    const auto pause = std::min<std::chrono::nanoseconds>(idle_ / 8, 20ms);
    idle_ += pause + 1us;
    return pause;
  }
  void end_pause() { last_poll_ = std::chrono::steady_clock::now(); }

 private:
  std::chrono::steady_clock::time_point last_poll_{};
  std::chrono::nanoseconds idle_{};
  int polls_ = 0, skipped_ = 0;
};

struct Transport {
  int channel = -1;
  std::uint64_t received = 0;  // bytes
  std::deque<Frame> unhandled;
  std::map<std::uint64_t, std::function<void(const std::string&)>> replies;
  std::uint64_t last_reply = 0;
  int blocked_threads = 0;  // of the program
  bool is_handling = false;
  PollingPace pace;
};
auto& transport = *new Transport;

int number_in_environment(const char* name) {
  const char* const text = std::getenv(name);
  return text ? std::atoi(text) : 0;
}

Job join_job() {
  transport.channel = open(kernel::path_of_channel, O_RDWR | O_CLOEXEC);
  const Job joined{number_in_environment(nodes::variable_of_rank), number_in_environment(nodes::variable_of_job_size),
                   static_cast<std::size_t>(number_in_environment(nodes::variable_of_eager_limit))};
  if (transport.channel >= 0 && joined.size > 0) return joined;
  std::fputs("this libmpi works only in a rank that Faultline has started, with its environment\n", stderr);
  _exit(1);
}

long call_channel(ChannelRequest request, std::string_view data, kernel::ChannelCall arguments = {}) {
  job();
  arguments.data = reinterpret_cast<std::uint64_t>(data.data());
  arguments.size = data.size();
  return syscall(SYS_ioctl, transport.channel, static_cast<unsigned>(request), &arguments);
}

std::uint64_t native_caller() {
  return current_call().script_line.empty() ? reinterpret_cast<std::uint64_t>(current_call().caller) : 0;
}

std::string frame_head(nodes::FrameHeader header, const std::string& text) {
  header.text_size = static_cast<std::uint16_t>(std::min<std::size_t>(text.size(), UINT16_MAX));
  std::string bytes;
  append_value(bytes, header);
  return bytes.append(text, 0, header.text_size);
}

/// The machine writes whole frames, so what was pending ends with one.
void receive_frames(std::size_t pending) {
  std::string input(pending, '\0');
  call_channel(ChannelRequest::Receive, input);
  transport.received += input.size();
  for (std::string_view rest = input; !rest.empty();) {
    const auto size = take_value<std::uint64_t>(rest);
    std::string_view payload = rest.substr(0, size);
    rest.remove_prefix(size);
    if (size == 0) continue;  // of wake_other_threads()
    const auto envelope = take_value<Envelope>(payload);
    transport.unhandled.push_back({envelope, std::string(payload)});
    transport.pace = {};
  }
}

/// Returns whether there were any.
bool handle_frames() {
  if (transport.unhandled.empty() || std::exchange(transport.is_handling, true)) return false;
  while (!transport.unhandled.empty()) {
    Frame frame = std::move(transport.unhandled.front());
    transport.unhandled.pop_front();
    if (frame.envelope.kind == Envelope::Kind::Window) serve_window(frame);
    else if (frame.envelope.kind == Envelope::Kind::Reply)
      transport.replies.extract(frame.envelope.reply).mapped()(frame.data);
    else match_message(std::move(frame));
  }
  transport.is_handling = false;
  return true;
}

/// Other threads wake for the same input, and check their conditions after this one has handled it.
void block(const std::string& activity, std::chrono::nanoseconds timeout = -1ns) {
  const kernel::ChannelCall wait{.caller = native_caller(), .received = transport.received, .timeout = timeout.count()};
  const std::string& line = current_call().script_line;
  const std::string text = activity + (line.empty() ? "" : " at " + line) +
                           (activity.empty() || timeout >= 0ns ? "" : describe_unreceived_messages());
  const int is_of_program = activity.empty() ? 0 : 1;
  transport.blocked_threads += is_of_program;
  library_mutex().unlock();
  const long pending = call_channel(ChannelRequest::Wait, text, wait);
  library_mutex().lock();
  transport.blocked_threads -= is_of_program;
  if (pending > 0 && transport.received == wait.received) receive_frames(pending);
  handle_frames();
}

}  // namespace

const Job& job() {
  static const Job joined = join_job();
  return joined;
}

bool is_buffered(std::size_t bytes, int world_rank) {
  constexpr std::size_t header = 56, limit_to_self = 1024;  // Open MPI's, measured with version 4.1
  return bytes + header <= std::min(job().eager_limit, world_rank == job().rank ? limit_to_self : SIZE_MAX);
}

void send_frame(FrameKind kind, int world_rank, const std::string& text, Frame frame) {
  frame.envelope.sender = job().rank;
  if (world_rank == job().rank) return transport.unhandled.push_back(std::move(frame));
  transport.pace = {};
  std::string bytes = frame_head({.stream = frame.envelope.context, .rank = world_rank, .kind = kind}, text);
  append_value(bytes, frame.envelope);
  call_channel(ChannelRequest::Send, bytes += frame.data);
}

std::uint64_t expect_reply(std::function<void(const std::string&)> take) {
  transport.replies[++transport.last_reply] = std::move(take);
  return transport.last_reply;
}

void send_reply(FrameKind kind, const Envelope& request, const std::string& text, std::string data) {
  send_frame(kind, request.sender, text, {{.reply = request.reply, .kind = Envelope::Kind::Reply}, std::move(data)});
}

void report(nodes::FrameHeader header, const std::string& text) {
  call_channel(ChannelRequest::Send, frame_head(header, text) + current_call().script_line,
               {.caller = native_caller()});
}

void end_job(FrameKind kind, const std::string& text, int exit_code) {
  std::fflush(stdout);
  report({.rank = exit_code, .kind = kind}, text);
  for (;;) pause();
}

void wait_until(const std::function<bool()>& is_done, const std::string& activity) {
  for (handle_own_frames(); !is_done();) block(activity);
}

bool poll(const std::function<bool()>& is_done) {
  handle_own_frames();
  if (is_done()) return true;
  if (transport.pace.skips()) return false;
  block(current_call().name, transport.pace.next_pause());
  transport.pace.end_pause();
  return is_done();
}

void pace_clock_reads() {
  constexpr int reads_per_pause = 1000;  // so that a loop that counts its iterations is not slowed down much
  thread_local std::chrono::steady_clock::time_point began{}, last_read{};
  thread_local int reads = 0, quick_reads = 0;
  const auto now = std::chrono::steady_clock::now();
  const auto gap = now - std::exchange(last_read, now);
  // A syscall costs 1 us, and about every hundredth read of the clock is one. More of them mean other work.
  constexpr int fewest_quick_reads = 10;
  if (gap >= 10us || (gap >= 1us && quick_reads < fewest_quick_reads)) {
    began = now;
    reads = 0;
  }
  quick_reads = gap < 1us ? quick_reads + 1 : 0;
  if (++reads % reads_per_pause != 0) return;
  std::this_thread::sleep_for(std::min<std::chrono::nanoseconds>((now - began) / 64, 20ms));
  last_read = std::chrono::steady_clock::now();
  quick_reads = fewest_quick_reads;
}

void handle_own_frames() {
  if (handle_frames()) wake_other_threads();
}

void wake_other_threads() {
  if (transport.blocked_threads > 0)
    call_channel(ChannelRequest::Send, frame_head({.rank = job().rank, .kind = FrameKind::Acknowledgement}, ""));
}

void start_progress_thread() {
  static bool has_started = false;
  if (std::exchange(has_started, true)) return;
  const auto serve = [](void*) -> void* {
    library_mutex().lock();
    for (;;) block("");
  };
  sigset_t all, of_program;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &of_program);
  pthread_t thread{};
  const int error = pthread_create(&thread, nullptr, serve, nullptr);
  pthread_sigmask(SIG_SETMASK, &of_program, nullptr);
  if (error != 0) unsupported(" in a process that cannot start a thread");
}

}  // namespace faultline::libmpi
