// stream_order.hpp: the order of the messages in the streams of a transport.
#pragma once
#include <algorithm>
#include <deque>
#include <set>

#include "check/forgetful.hpp"
#include "protocols/links/ports.hpp"

namespace faultline {

/// Judges STREAMFIFO. Messages may be missing, because a connection loses what is on its way when a process restarts.
/// So the messages that a stream delivers must be a part of those that were sent, in the same order.
class OrderInStreams {
 public:
  void send(const Observation& o, const Transport::Send& e) {
    if (e.stream) streams_[{o.process, e.to, *e.stream}].sent.push_back(e.message);
  }
  void deliver(const Observation& o, const Transport::Deliver& e) {
    if (!e.stream) return;
    ++deliveries_;
    Stream& stream = streams_[{e.from, o.process, *e.stream}];
    const auto found = std::ranges::find(stream.sent, e.message);
    if (found != stream.sent.end()) {
      stream.passed.insert(stream.sent.begin(), found);
      stream.sent.erase(stream.sent.begin(), found + 1);
      stream.last = e.message;
    } else if (!violation_ && stream.passed.contains(e.message)) {
      record_ = o.record;
      violation_ = Violation{"delivered-after-later-message",
                             "{} delivered {} from {} at {} after {}, which was sent later in the same stream",
                             {o.process, show(e.message), e.from, o.at, show(stream.last)}};
    }
  }
  /// Forgets the streams in which every message has arrived, and those to a process that is gone.
  void forget(const Forgetting& forgetting) {
    std::erase_if(streams_, [&](const auto& entry) {
      const Stream& stream = entry.second;
      return (stream.sent.empty() && stream.passed.empty()) || forgetting.is_gone(std::get<1>(entry.first));
    });
  }
  void finish(Tally& tally) const {
    tally.judged("STREAMFIFO", deliveries_);
    if (violation_) tally.broken("STREAMFIFO", record_, [&] { return *violation_; });
  }

 private:
  struct Stream {
    std::deque<Payload> sent;       // after the last message that was delivered
    std::multiset<Payload> passed;  // not delivered, although a later message was
    Payload last;
  };
  std::map<std::tuple<ProcessId, ProcessId, std::uint64_t>, Stream> streams_;
  std::uint64_t deliveries_ = 0;
  std::optional<std::uint64_t> record_;
  std::optional<Violation> violation_;  // the first one
};

}  // namespace faultline
