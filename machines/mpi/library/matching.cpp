#include "machines/mpi/library/matching.hpp"

#include <algorithm>
#include <chrono>
#include <list>
#include <map>

namespace faultline::libmpi {
namespace {

struct PostedReceive {
  MessagePattern pattern;
  const void* owner;
  std::function<void(Frame&)> take;
  std::chrono::steady_clock::time_point at;
};
auto& posted_receives = *new std::list<PostedReceive>;
auto& unexpected_messages = *new std::list<Frame>;
/// Point-to-point messages, by the world rank of the peer.
auto& sent_counts = *new std::map<int, std::uint64_t>;
auto& received_counts = *new std::map<int, std::uint64_t>;

bool matches(MessagePattern pattern, const Envelope& message) {
  return pattern.context == message.context && (pattern.peer == any_source || pattern.peer == message.source) &&
         (pattern.tag == any_tag || pattern.tag == message.tag);
}

auto find_unexpected(MessagePattern pattern) {
  return std::ranges::find_if(unexpected_messages,
                              [&](const Frame& frame) { return matches(pattern, frame.envelope); });
}

bool is_of_collective(const Envelope& message) { return message.context % 2 == 1; }

void deliver(Frame& frame, const std::function<void(Frame&)>& take) {
  const Envelope& message = frame.envelope;
  if (!is_of_collective(message)) ++received_counts[message.sender];
  std::string stamp;
  if (message.kind == Envelope::Kind::Buffered) append_value(stamp, std::chrono::steady_clock::now());
  if (message.reply != 0)
    send_reply(FrameKind::Acknowledgement, message,
               is_of_collective(message) ? "received" : "received tag " + std::to_string(message.tag), stamp);
  take(frame);
}

/// The message begins with the time of its send, because a rank handles messages later than they arrive.
void check_ready_send(Frame& frame, const PostedReceive* receive) {
  std::string_view data = frame.data;
  const auto sent_at = take_value<std::chrono::steady_clock::time_point>(data);
  frame.data = std::string(data);
  if (receive && receive->at <= sent_at + clock_margin) return;
  end_job(FrameKind::Misused, "receiving MPI_Rsend(tag " + std::to_string(frame.envelope.tag) + ") of rank " +
                                  std::to_string(frame.envelope.sender) + ", which began before a receive was posted");
}

}  // namespace

void send_message(const Communicator& comm, MessagePattern to, FrameKind kind, const std::string& text,
                  std::string data, std::function<void()> on_match, bool is_ready) {
  const int receiver = comm.world_rank_of(to.peer);
  Envelope envelope{.context = to.context, .source = comm.rank, .tag = to.tag};
  if (on_match) envelope.reply = expect_reply([done = std::move(on_match)](const std::string&) { done(); });
  if (!is_of_collective(envelope)) ++sent_counts[receiver];
  if (is_ready) {
    envelope.kind = Envelope::Kind::Ready;
    std::string stamp;
    append_value(stamp, std::chrono::steady_clock::now());
    data.insert(0, stamp);
  }
  send_frame(kind, receiver, text, {envelope, std::move(data)});
}

void send_buffered_message(const Communicator& comm, MessagePattern to, const std::string& text, std::string data,
                           std::function<void(std::chrono::steady_clock::time_point)> on_match) {
  const int receiver = comm.world_rank_of(to.peer);
  Envelope envelope{.context = to.context, .source = comm.rank, .tag = to.tag, .kind = Envelope::Kind::Buffered};
  envelope.reply = expect_reply([done = std::move(on_match)](std::string_view stamp) {
    done(take_value<std::chrono::steady_clock::time_point>(stamp));
  });
  ++sent_counts[receiver];
  send_frame(FrameKind::Message, receiver, text, {envelope, std::move(data)});
}

void post_receive(MessagePattern pattern, const void* owner, std::function<void(Frame&)> take) {
  const auto found = find_unexpected(pattern);
  if (found == unexpected_messages.end())
    return posted_receives.push_back({pattern, owner, std::move(take), std::chrono::steady_clock::now()});
  Frame frame = std::move(*found);
  unexpected_messages.erase(found);
  deliver(frame, take);
}

bool cancel_receive(const void* owner) {
  return posted_receives.remove_if([&](const PostedReceive& receive) { return receive.owner == owner; }) > 0;
}

const Frame* probe_message(MessagePattern pattern) {
  const auto found = find_unexpected(pattern);
  return found == unexpected_messages.end() ? nullptr : &*found;
}

void match_message(Frame frame) {
  const auto found = std::ranges::find_if(
      posted_receives, [&](const PostedReceive& receive) { return matches(receive.pattern, frame.envelope); });
  if (frame.envelope.kind == Envelope::Kind::Ready)
    check_ready_send(frame, found == posted_receives.end() ? nullptr : &*found);
  if (found == posted_receives.end()) return unexpected_messages.push_back(std::move(frame));
  const auto take = std::move(found->take);
  posted_receives.erase(found);
  deliver(frame, take);
}

std::string describe_unreceived_messages() {
  constexpr int most = 2;
  std::string text;
  int count = 0;
  for (const Frame& frame : unexpected_messages) {
    if (is_of_collective(frame.envelope)) continue;
    if (++count > most) return text + " and more]";
    text += count == 1 ? " [unreceived: tag " : ", tag ";
    text += std::to_string(frame.envelope.tag) + " from rank " + std::to_string(frame.envelope.sender);
  }
  return count == 0 ? text : text + "]";
}

void report_unfinished_messages() {
  for (const auto& [peer, count] : sent_counts)
    report({.number = count, .rank = peer, .kind = FrameKind::SentInAll}, "");
  for (const auto& [peer, count] : received_counts)
    report({.number = count, .rank = peer, .kind = FrameKind::ReceivedInAll}, "");
  for (const PostedReceive& receive : posted_receives) {
    const int tag = receive.pattern.tag;
    if (!is_of_collective({.context = receive.pattern.context}))
      return report({.kind = FrameKind::LeftReceive}, tag == any_tag ? "any tag" : "tag " + std::to_string(tag));
  }
}

}  // namespace faultline::libmpi
