// Suzuki and Kasami, "A Distributed Mutual Exclusion Algorithm", ACM TOCS, 1985.
//
// Model: asynchronous, without crashes. Guarantees ME1 and ME2. After a crash ME1 still holds, but the token may be
// lost.
// Cost: N messages for each entry, which are N - 1 requests and the token. None if the process has the token.
//
// The token counts how often each process has entered, so its holder can tell a waiting request from an old one. The
// last process has it at the start.
#include "protocols/coordination/ports.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct SuzukiKasami {
  using Port = MutualExclusion;
  static constexpr About about{
      .title = "Suzuki-Kasami Mutual Exclusion",
      .source = "Suzuki and Kasami, ACM TOCS 1985",
      .model = Model::CrashStop,
      .tolerates = "0",
      .needs = Needs::Fair | Needs::Tolerated,
      .outside = {{.without = {Assumption::Stop},
                   .breaks = "ME-EXCL",
                   .why = "the process that had the token at the start has a second one after its restart"}},
      .summary = "A process asks all others for the token. An entry costs at most N messages.",
      .hooks = {.upon = true},
      .known_as = "distributed lock, token-based mutual exclusion"};

  struct Request {
    std::uint64_t number;
  };
  struct Token {
    std::map<ProcessId, std::uint64_t> served;  // the number of each process's last request that was granted
    std::vector<ProcessId> queue;
  };
  using Messages = types<Request, Token>;
  struct WorkDone {};
  using Timers = types<WorkDone>;
  enum class Phase : std::uint8_t { Idle, Waiting, Inside };

  Use<PerfectLink> pl;
  Param<Duration> work{20ms, "How long a process stays in the critical section."};
  Phase phase = Phase::Idle;
  std::map<ProcessId, std::uint64_t> requested;  // the highest number that it has seen from each process
  std::optional<Token> token;

  void on(Context& me, const Start&) {
    if (me.self() == me.processes().back()) token.emplace();
  }
  void on(Context& me, const MutualExclusion::Enter&) {
    phase = Phase::Waiting;
    if (token) return;
    const Request request{++requested[me.self()]};
    for (const ProcessId q : me.processes())
      if (q != me.self()) me.trigger(pl, PerfectLink::Send{q, request});
  }
  void on(Context&, const PerfectLink::Deliver& e, const Request& m) {
    requested[e.from] = std::max(requested[e.from], m.number);
  }
  void on(Context&, const PerfectLink::Deliver&, const Token& m) { token = m; }
  void on(Context& me, const WorkDone&) {
    phase = Phase::Idle;
    me.trigger(MutualExclusion::Left{});
  }
  bool upon(Context& me) {
    if (!token || phase == Phase::Inside) return false;
    if (phase == Phase::Idle) return pass_token(me);
    phase = Phase::Inside;
    token->served[me.self()] = requested[me.self()];
    me.trigger(MutualExclusion::Entered{});
    me.set_timer(work, WorkDone{});
    return true;
  }
  bool pass_token(Context& me) {
    for (const auto& [q, number] : requested)
      if (number > token->served[q] && !std::ranges::contains(token->queue, q)) token->queue.push_back(q);
    if (token->queue.empty()) return false;
    const ProcessId next = token->queue.front();
    token->queue.erase(token->queue.begin());
    me.trigger(pl, PerfectLink::Send{next, *std::exchange(token, std::nullopt)});
    return true;
  }
};

template const Algorithm& algorithm<SuzukiKasami>();

}  // namespace faultline
