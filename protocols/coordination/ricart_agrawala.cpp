// Ricart and Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer Networks", CACM 1981.
//
// Model: asynchronous, without crashes. Guarantees ME1 and ME2. After a crash ME1 still holds, but nobody may enter.
// Cost: 2 (N - 1) messages for each entry: a request and a reply for each other process.
//
// A process enters when all others have replied. It defers its own reply while it has an earlier request, so a reply
// does the work of both the acknowledgement and the release of Lamport's algorithm.
#include "protocols/coordination/ports.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct RicartAgrawala {
  using Port = MutualExclusion;
  static constexpr About about{
      .title = "Ricart-Agrawala Mutual Exclusion",
      .source = "Ricart and Agrawala, CACM 1981",
      .model = Model::CrashStop,
      .tolerates = "0",
      .needs = Needs::Fair | Needs::Tolerated,
      .outside = {{.without = {Assumption::Stop},
                   .breaks = "ME-EXCL",
                   .why = "a restarted process has forgotten its replies, and asks with a lower number"}},
      .summary = "A process defers its reply if it has asked earlier. An entry costs 2 (N - 1) messages.",
      .hooks = {.upon = true},
      .known_as = "distributed lock, permission-based mutual exclusion"};

  struct Request {
    std::uint64_t number;
  };
  struct Reply {};
  using Messages = types<Request, Reply>;
  struct WorkDone {};
  using Timers = types<WorkDone>;

  Use<PerfectLink> pl;
  Param<Duration> work{20ms, "How long a process stays in the critical section."};
  std::uint64_t highest = 0;                     // of all requests that it has seen
  std::optional<std::uint64_t> own;              // the number of its request, until it leaves
  std::optional<std::uint64_t> missing_replies;  // while it waits
  std::set<ProcessId> deferred;

  void on(Context& me, const MutualExclusion::Enter&) {
    own = ++highest;
    missing_replies = me.N() - 1;
    for (const ProcessId q : me.processes())
      if (q != me.self()) me.trigger(pl, PerfectLink::Send{q, Request{highest}});
  }
  void on(Context& me, const PerfectLink::Deliver& e, const Request& m) {
    highest = std::max(highest, m.number);
    if (own && std::pair(*own, me.self()) < std::pair(m.number, e.from)) deferred.insert(e.from);
    else me.trigger(pl, PerfectLink::Send{e.from, Reply{}});
  }
  void on(Context&, const PerfectLink::Deliver&, const Reply&) {
    if (missing_replies) --*missing_replies;
  }
  bool upon(Context& me) {
    if (missing_replies != 0U) return false;
    missing_replies.reset();
    me.trigger(MutualExclusion::Entered{});
    me.set_timer(work, WorkDone{});
    return true;
  }
  void on(Context& me, const WorkDone&) {
    own.reset();
    for (const ProcessId q : std::exchange(deferred, {})) me.trigger(pl, PerfectLink::Send{q, Reply{}});
    me.trigger(MutualExclusion::Left{});
  }
};

template const Algorithm& algorithm<RicartAgrawala>();

}  // namespace faultline
