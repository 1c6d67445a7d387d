// marked_broadcast.hpp: a user's protocol with marks, of which a parameter breaks some.
#pragma once
#include "protocols/broadcast/ports.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "tests/cli/own_process.hpp"

namespace faultline {

inline void mark_in_free_function(Context& p) { p.sometimes<"a free function is called">(); }

struct MarkedBroadcast {
  using Port = BestEffortBroadcast;
  static constexpr About about{.title = "Marked Broadcast",
                               .source = "these tests",
                               .model = Model::FailSilent,
                               .tolerates = "N",
                               .needs = Needs::Fair,
                               .summary = "Has marks."};
  struct Data {
    Payload message;
  };
  struct Direct {};
  struct Rare {};
  using Messages = types<Data, Direct, Rare>;

  Use<PerfectLink> pl;
  Param<std::string> mistake{"none", "What is wrong at process 1; or \"no marks\"."};
  std::uint32_t received = 0;

  void on(Context& p, const Port::Broadcast& e) {
    for (ProcessId q : p.processes()) p.trigger(pl, PerfectLink::Send{q, Data{e.message}});
    p.send(p.self(), Direct{});
  }
  void on(Context& p, const PerfectLink::Deliver& e, const Data& m) {
    ++received;
    if (*mistake != "no marks") mark(p, e.from);
    p.trigger(Port::Deliver{e.from, m.message});
  }
  void on(Context& /*p*/, ProcessId /*from*/, const Direct& /*m*/) {}
  void on(Context& p, ProcessId /*from*/, const Rare& /*m*/) {
    p.sometimes<"a rare message comes">();
    p.always<"a rare message comes late">(received > 0);
    mark_in_free_function(p);
  }

  void mark(Context& p, ProcessId from) const {
    const auto has = [&](std::string_view name) { return p.self() == ProcessId{1} && *mistake == name; };
    p.sometimes<"a message is of another process">(from != p.self());
    p.sometimes<"the system is huge">(p.N() > 1000);
    p.always<"at most one message comes">(!(has("always") || has("two") || has("throw")) || received < 2);
    p.always<"process 0 is heard first">(!(has("order") || has("two")) || received > 1 || from == ProcessId{0});
    if (has("unreachable")) p.unreachable<"process 1 gets a message">();
    if (has("throw") && received == 2) throw std::out_of_range("no room");
  }
};

/// No test runs it.
struct OtherMarkedBroadcast {
  using Port = BestEffortBroadcast;
  static constexpr About about = MarkedBroadcast::about;
  void on(Context& p, const Port::Broadcast& /*e*/) { p.sometimes<"the other algorithm runs">(); }
};

/// Process 0 broadcasts at 10 ms and process 1 at 20 ms. A message takes 2 ms. `more` has further keys.
inline std::string marked_scenario(const std::string& mistake, const std::string& more = "") {
  return R"({"processes": 2, "network": {"latency": "2ms"}, "until": "1s", )" + more + R"(
    "workload": [{"at": "10ms", "by": 0}, {"at": "20ms", "by": 1}],
    "protocol": {"algorithm": "MarkedBroadcast", "parameters": {"MarkedBroadcast.mistake": ")" +
         mistake + R"("}}})";
}

/// Does the work in a process of its own, which knows these algorithms.
inline command::Ran with_marked_broadcast(const std::function<int()>& work) {
  return command::in_fork([&] {
    know<MarkedBroadcast, OtherMarkedBroadcast>();
    return work();
  });
}

inline command::Ran call_marked(const std::vector<std::string>& words) {
  return with_marked_broadcast([&] { return command::main_with("marked", words); });
}

}  // namespace faultline
