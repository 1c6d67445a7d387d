// clumsy_broadcast.hpp: a user's protocol with the mistake that a parameter names.
#pragma once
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
    while (*mistake == "hang") pause();
    if (*mistake == "unlisted over a link") p.trigger(pl, PerfectLink::Send{ProcessId{0}, Unlisted{}});
    if (*mistake == "unlisted message") p.send(ProcessId{0}, Unlisted{});
    if (*mistake == "unlisted timer") p.set_timer(std::chrono::milliseconds(1), Unlisted{});
  }
};

}  // namespace faultline
