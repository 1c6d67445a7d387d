// clumsy_broadcast.hpp: a user's protocol with the mistake that a parameter names.
#pragma once
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "protocols/broadcast/ports.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

struct ClumsyBroadcast {
  using Port = BestEffortBroadcast;
  static constexpr About about{.title = "Clumsy Broadcast",
                               .source = "these tests",
                               .model = Model::FailSilent,
                               .tolerates = "N",
                               .messages = "N",
                               .steps = "1",
                               .needs = Needs::Fair,
                               .summary = "Process 1 makes a mistake."};
  struct Data {
    Payload message;
  };
  struct Direct {
    std::uint32_t number;
  };
  struct Unlisted {};
  using Messages = types<Data, Direct>;
  struct Tick {};
  using Timers = types<Tick>;

  Use<PerfectLink> pl;
  Param<std::string> mistake{"none", "What process 1 does wrong."};
  Param<std::string> place{"link", "The handler that does it: start, request, link, direct or timer."};

  void on(Context& p, const Start&) { err(p, "start"); }
  void on(Context& p, const Port::Broadcast& e) {
    err(p, "request");
    for (ProcessId q : p.processes()) p.trigger(pl, PerfectLink::Send{q, Data{e.message}});
    for (ProcessId q : p.processes())
      if (q != p.self()) p.send(q, Direct{7});
    p.set_timer(std::chrono::milliseconds(30), Tick{});
  }
  void on(Context& p, const PerfectLink::Deliver& e, const Data& m) {
    err(p, "link");
    p.trigger(Port::Deliver{e.from, m.message});
  }
  void on(Context& p, ProcessId, const Direct&) { err(p, "direct"); }
  void on(Context& p, const Tick&) { err(p, "timer"); }
  void on(Context&, const PerfectLink::Deliver&, const Unlisted&) {}
  void on(Context&, ProcessId, const Unlisted&) {}
  void on(Context&, const Unlisted&) {}

  void err(Context& p, std::string_view here) {
    if (p.self() != ProcessId{1} || here != *place) return;
    if (*mistake == "segfault") std::raise(SIGSEGV);
    if (*mistake == "exit") std::exit(0);
    if (*mistake == "_exit") _exit(0);
    if (*mistake == "_Exit") std::_Exit(0);
    if (*mistake == "quick_exit") std::quick_exit(0);
    if (*mistake == "kill") kill(getpid(), SIGKILL);
    if (*mistake == "raise") std::raise(SIGKILL);
    if (*mistake == "assert") {
      std::fputs("Assertion `is_sane' failed.\n", stderr);
      std::abort();
    }
    if (*mistake == "no memory") throw std::bad_alloc();
    if (*mistake == "killed by the system") syscall(SYS_kill, getpid(), SIGKILL);  // Faultline does not see this call
    if (*mistake == "a library without memory") {
      std::fputs("memory allocation of 4096 bytes failed\n", stderr);
      std::abort();
    }
    while (*mistake == "hang") pause();
    if (*mistake == "unlisted over a link") p.trigger(pl, PerfectLink::Send{ProcessId{0}, Unlisted{}});
    if (*mistake == "unlisted message") p.send(ProcessId{0}, Unlisted{});
    if (*mistake == "unlisted timer") p.set_timer(std::chrono::milliseconds(1), Unlisted{});
  }
};

/// Process 0 broadcasts at 10 ms and process 1 at 20 ms. A message takes 2 ms.
inline std::string clumsy_scenario(const std::string& mistake, const std::string& place = "link") {
  return R"({"processes": 2, "network": {"latency": "2ms"}, "until": "1s",
    "workload": [{"at": "10ms", "by": 0}, {"at": "20ms", "by": 1}],
    "protocol": {"algorithm": "ClumsyBroadcast", "parameters": {"ClumsyBroadcast.mistake": ")" +
         mistake + R"(", "ClumsyBroadcast.place": ")" + place + R"("}}})";
}

}  // namespace faultline
