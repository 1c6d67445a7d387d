// Scenarios to explore, and algorithms that have a mistake.
#pragma once
#include <algorithm>
#include <catch2/catch.hpp>

#include "explore/explore.hpp"
#include "protocols/broadcast/ports.hpp"
#include "protocols/catalog.hpp"
#include "protocols/links/ports.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline {

/// Wrong: nobody relays a message, so only some processes may get it.
struct NobodyRelays {
  using Port = ReliableBroadcast;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "N - 1", .needs = Needs::Fair};
  Use<PerfectLink> pl;
  void on(Context& rb, const ReliableBroadcast::Broadcast& e) {
    for (ProcessId p : rb.processes()) rb.trigger(pl, PerfectLink::Send{p, e.message});
  }
  void on(Context& rb, const PerfectLink::Deliver& e) { rb.trigger(ReliableBroadcast::Deliver{e.from, e.message}); }
};

/// Wrong: a process delivers a message only if its neighbour has given it back, but the neighbour gives it back for
/// ever.
struct NobodyStops {
  using Port = ReliableBroadcast;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  Use<PerfectLink> pl;
  void on(Context& rb, const ReliableBroadcast::Broadcast& e) { pass_on(rb, e.message); }
  void on(Context& rb, const PerfectLink::Deliver& e) { pass_on(rb, e.message); }
  void pass_on(Context& rb, const Payload& m) {
    rb.trigger(pl, PerfectLink::Send{rb.processes()[(index(rb.self()) + 1) % rb.N()], m});
  }
};

namespace testing {

/// A scenario of an algorithm. Single quotes stand for double ones.
inline Scenario scenario(const std::string& algorithm, int processes, const std::string& workload,
                         const std::string& uses = "") {
  know_protocols();
  know_checkers();
  know<NobodyRelays>();
  know<NobodyStops>();
  std::string text = "{'processes': " + std::to_string(processes) + ", 'protocol': {'algorithm': '" + algorithm +
                     "', 'uses': {" + uses + "}}, 'workload': [" + workload + "], 'until': '10s'}";
  std::ranges::replace(text, '\'', '"');
  const auto read = read_scenario(text, "a test");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
  return std::get<Scenario>(read);
}

inline Exploration explored(const Scenario& s, FaultBudget faults, std::uint64_t most_states = 3'000'000) {
  ExploreOptions options;
  options.faults = faults;
  options.most_states = most_states;
  return explore(s, options);
}

inline void check_sound(const Exploration& e) {
  INFO((e.violation ? e.violation->check + ": " + e.violation->text : ""));
  CHECK(e.is_complete());
  CHECK_FALSE(e.violation);
}

inline const std::string one_broadcast = "{'request': 'Broadcast', 'by': 0, 'at': 0}";

}  // namespace testing
}  // namespace faultline
