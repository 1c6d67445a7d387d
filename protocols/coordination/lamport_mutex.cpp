// Lamport's mutual exclusion: Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM 1978.
//
// Model: asynchronous, without crashes. Guarantees ME1 and ME2. After a crash ME1 still holds, but nobody may enter.
// Cost: 3 (N - 1) messages for each entry: a request, an acknowledgement and a release for each other process.
//
// Every process keeps all requests in the order of their Lamport timestamps. It enters when its own is the first, and
// all others have acknowledged it. The links are FIFO, so no earlier request can then still arrive.
//
// Differences from the paper:
// - A process waits for acknowledgements, and not for any message with a later timestamp.
#include "protocols/coordination/ports.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct LamportMutex {
  using Port = MutualExclusion;
  static constexpr About about{
      .title = "Lamport's Mutual Exclusion",
      .source = "Lamport, CACM 1978",
      .model = Model::CrashStop,
      .tolerates = "0",
      .needs = Needs::Fair | Needs::Tolerated,
      .outside = {{.without = {Assumption::Stop},
                   .breaks = "ME-EXCL",
                   .why = "a restarted process has forgotten the requests before its own"}},
      .summary = "All processes queue the requests by timestamp. An entry costs 3 (N - 1) messages.",
      .hooks = {.upon = true},
      .known_as = "distributed lock, Lamport's queue"};

  struct Request {
    std::uint64_t time;
  };
  struct Ack {};
  struct Release {};
  using Messages = types<Request, Ack, Release>;
  struct WorkDone {};
  using Timers = types<WorkDone>;

  Use<FifoLink> link;
  Param<Duration> work{20ms, "How long a process stays in the critical section."};
  std::uint64_t clock = 0;
  std::set<std::pair<std::uint64_t, ProcessId>> queue;
  std::optional<std::uint64_t> missing_acks;  // while this process waits

  void on(Context& me, const MutualExclusion::Enter&) {
    queue.emplace(++clock, me.self());
    missing_acks = me.N() - 1;
    send_to_others(me, Request{clock});
  }
  void on(Context& me, const FifoLink::Deliver& e, const Request& m) {
    clock = std::max(clock, m.time);
    queue.emplace(m.time, e.from);
    me.trigger(link, FifoLink::Send{e.from, Ack{}});
  }
  void on(Context&, const FifoLink::Deliver&, const Ack&) {
    if (missing_acks) --*missing_acks;
  }
  bool upon(Context& me) {
    if (missing_acks != 0U || queue.begin()->second != me.self()) return false;
    missing_acks.reset();
    me.trigger(MutualExclusion::Entered{});
    me.set_timer(work, WorkDone{});
    return true;
  }
  void on(Context& me, const WorkDone&) {
    remove_request_of(me.self());
    send_to_others(me, Release{});
    me.trigger(MutualExclusion::Left{});
  }
  void on(Context&, const FifoLink::Deliver& e, const Release&) { remove_request_of(e.from); }

  void remove_request_of(ProcessId p) {
    std::erase_if(queue, [&](const auto& request) { return request.second == p; });
  }
  void send_to_others(Context& me, const Payload& message) const {
    for (const ProcessId q : me.processes())
      if (q != me.self()) me.trigger(link, FifoLink::Send{q, message});
  }
};

template const Algorithm& algorithm<LamportMutex>();

}  // namespace faultline
