// log_requests.hpp: the requests that a replica of PBFT or HotStuff waits for.
//
// A replica watches its oldest request. If it watched any request, a leader could execute all but one, for ever.
#pragma once
#include <algorithm>

#include "protocols/replication/ports.hpp"
#include "protocols/replication/session.hpp"
#include "protocols/transports/number_ranges.hpp"

namespace faultline {

struct LogRequests {
  /// The replica whose service asks signs it.
  struct Request {
    std::uint64_t number;  ///< counts the requests of that replica
    Payload command;
    /// A lie keeps the number. Otherwise each request that a liar passes on would become several new ones, and the
    /// requests would grow exponentially. The replicas do not limit such a flood.
    void edit(Editor& editor) { editor.payload(command); }
  };
  /// The command of a read. Reads are ordered like other commands.
  struct ReadMark {
    std::uint64_t number;
  };
  struct Waiting {
    Signed<Request> request;
    bool is_shared = false;  ///< this replica has sent it to all others
  };

  std::uint64_t count = 0;                     ///< of own requests
  std::vector<Waiting> waiting;                ///< the oldest one first
  std::map<ProcessId, NumberRanges> executed;  ///< the numbers, by signer

  static bool is_same(const Signed<Request>& a, const Signed<Request>& b) {
    return a.signer == b.signer && a.value.number == b.value.number;
  }
  /// A replica may ask only for its own client. A remote client signs its commands itself, and the service checks them.
  static bool is_valid(Context& log, const Signed<Request>& request) {
    const auto submission = request.value.command.as<Submission>();
    return (!submission || submission->client == request.signer) && log.verify(request);
  }

  /// Returns a new request of this replica. Returns nothing if the service repeats a command that still waits.
  std::optional<Signed<Request>> make(Context& log, const Payload& command) {
    for (const Waiting& w : waiting)
      if (w.request.signer == log.self() && w.request.value.command == command) return {};
    return log.sign(Request{++count, command});
  }
  /// Begins to wait for a request. Returns false if it is not valid or not new.
  bool add(Context& log, const Signed<Request>& request) {
    if (std::ranges::any_of(waiting, [&](const Waiting& w) { return is_same(w.request, request); })) return false;
    if (!is_valid(log, request) || executed[request.signer].contains(request.value.number)) return false;
    waiting.push_back({request});
    return true;
  }
  /// Returns the requests that the caller must now send to all replicas. They can only agree that the leader ignores a
  /// request if they know it.
  std::vector<Signed<Request>> share() {
    std::vector<Signed<Request>> unknown;
    for (Waiting& w : waiting)
      if (!std::exchange(w.is_shared, true)) unknown.push_back(w.request);
    return unknown;
  }
  bool is_oldest_shared() const { return !waiting.empty() && waiting.front().is_shared; }
  /// Commits the request at that index of the log. Returns whether it was the oldest one that waited.
  bool execute(Context& log, std::uint64_t index, const Signed<Request>& request) {
    const auto read = request.value.command.as<ReadMark>();
    log.trigger(ReplicatedLog::Commit{index, read ? Payload() : request.value.command});
    if (read && request.signer == log.self()) log.trigger(ReplicatedLog::Readable{read->number, index});
    executed[request.signer].insert(request.value.number);
    const bool is_oldest = !waiting.empty() && is_same(waiting.front().request, request);
    std::erase_if(waiting, [&](const Waiting& w) { return is_same(w.request, request); });
    return is_oldest;
  }
};

/// The time for which a replica waits for the leader. It doubles with each change of the view in a row.
struct LeaderTimer {
  struct Timeout {
    std::uint64_t number;
  };
  std::uint64_t number = 0;   ///< of the timer in force
  std::uint64_t changes = 0;  ///< of the view, since the oldest request was last executed

  void start(Context& log, Duration shortest) {
    constexpr std::uint64_t most_doublings = 8;
    log.set_timer(shortest * (1 << std::min(changes, most_doublings)), Timeout{++number});
  }
  void stop() { ++number; }
  bool is_in_force(const Timeout& t) const { return t.number == number; }
};

}  // namespace faultline
