#include "machines/mpi/library/matching.hpp"

#include <algorithm>
#include <list>

namespace faultline::libmpi {
namespace {

struct PostedReceive {
  MessagePattern pattern;
  const void* owner;
  std::function<void(Frame&)> take;
};
auto& posted_receives = *new std::list<PostedReceive>;
auto& unexpected_messages = *new std::list<Frame>;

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
  if (message.reply != 0)
    send_reply(FrameKind::Acknowledgement, message,
               is_of_collective(message) ? "received" : "received tag " + std::to_string(message.tag));
  take(frame);
}

}  // namespace

void send_message(const Communicator& comm, MessagePattern to, FrameKind kind, const std::string& text,
                  std::string data, std::function<void()> on_match) {
  const int receiver = comm.world_rank_of(to.peer);
  Envelope envelope{.context = to.context, .source = comm.rank, .tag = to.tag};
  if (on_match) envelope.reply = expect_reply([done = std::move(on_match)](const std::string&) { done(); });
  send_frame(kind, receiver, text, {envelope, std::move(data)});
}

void post_receive(MessagePattern pattern, const void* owner, std::function<void(Frame&)> take) {
  const auto found = find_unexpected(pattern);
  if (found == unexpected_messages.end()) return posted_receives.push_back({pattern, owner, std::move(take)});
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

}  // namespace faultline::libmpi
