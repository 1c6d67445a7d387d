// The search and the simulator must agree on every run, not only on the runs that violate a property. This test takes
// random paths through the states of the scenarios, and runs each path in the simulator.
#include "explore/counterexample.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/explore/explored.hpp"
#include "tests/scenarios/runs.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

/// The sender, the receiver, the type and the body of each message, in the order of sending.
using Sends = std::vector<std::tuple<ProcessId, ProcessId, std::uint32_t, std::string>>;

std::vector<std::string> random_path(SystemStates& states, std::size_t most_states, Draws& draws) {
  std::vector<std::string> path, next;
  EachState collect([&](std::string_view state) {
    // A fault is always possible. With equal weights, all faults would happen at the start.
    using enum ExploredEvent::Kind;
    const bool is_fault = std::set{Crash, Restart, Lose, Duplicate}.contains(states.last_event().kind);
    next.insert(next.end(), is_fault ? 1 : 10, std::string(state));
  });
  states.begin(collect);
  while (!next.empty() && path.size() < most_states) {
    path.push_back(next[draws.below(next.size())]);
    next.clear();
    states.next(path.back(), collect);
  }
  return path;
}

Sends sends_of_path(SystemStates& states, const std::vector<std::string>& path) {
  Sends sends;
  for (std::size_t i = 1; i < path.size(); ++i) {
    const Outcome* outcome = states.event_between(path[i - 1], path[i]).outcome;
    if (!outcome) continue;
    for (std::uint32_t number : outcome->sent) {
      const SentMessage& m = states.steps().message(number);
      if (Wire wire; wire.read(m.wire)) sends.emplace_back(m.from, m.to, wire.type, wire.body);
    }
  }
  return sends;
}

struct MessageLog final : Sink {
  Sends sends;
  std::map<std::pair<ProcessId, ProcessId>, std::set<RecordId>> on_their_way;
  std::set<std::pair<ProcessId, ProcessId>> overtaking;  // links on which a message arrived before an earlier one
  std::string failure;

  void add(const Record& r) override {
    if (r.kind == Kind::Failure) failure = r.body;
    auto& link = on_their_way[{sender_of(r), receiver_of(r)}];
    if (r.kind == Kind::Send) {
      sends.emplace_back(r.process, r.peer, r.type, r.body);
      link.insert(r.id());
    }
    if (r.kind == Kind::Deliver && !link.empty() && *link.begin() < r.cause) overtaking.emplace(r.peer, r.process);
    if (r.kind == Kind::Deliver || r.kind == Kind::Drop) link.erase(r.cause);
  }
};

/// Returns the number of messages that were compared.
std::size_t compare_paths(const Scenario& s, const ExploreOptions& options, Draws& draws) {
  SystemStates states(s, deploy(s), options);
  const std::size_t most_states = options.use_partial_order ? 25 : 60;  // it is slow if many messages wait
  std::size_t compared = 0;
  for (int i = 0; i < 5; ++i) {
    const std::vector<std::string> path = random_path(states, most_states, draws);
    const Scenario replay = Counterexample(s, states, path, false).scenario();
    if (replay.schedule.empty()) continue;
    const std::string file = to_json(replay);
    INFO(file);
    const auto read = read_scenario(file, "replay.json");
    if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL_CHECK(to_string(problems->front()));
    else CHECK(std::get<Scenario>(read).schedule == replay.schedule);
    MessageLog log;
    Simulator(replay, deploy(replay), {.sink = &log}).run();
    CHECK(log.failure == "");
    CHECK((log.sends == sends_of_path(states, path)));
    if (!states.steps().has_detector())  // heartbeats arrive at once
      for (const auto& [from, to] : log.overtaking)
        if (states.link_order().is_fifo(from, to)) CHECK(states.steps().is_liar(from));
    compared += log.sends.size();
  }
  return compared;
}

bool is_small_and_explorable(const Scenario& s) {
  const Deployment deployment = deploy(s);
  for (std::uint32_t p = 0; p < s.processes.count; ++p)
    if (!deployment.takes_part(deployment.identity(ProcessId{p}))) return false;
  return s.processes.count <= 5;
}

/// Draws the faults and the options of the search. Returns the number of messages that were compared.
std::size_t compare_scenario(Scenario s, std::uint64_t seed) {
  Draws draws(Key(seed, stream("paths")).of(hash_of(s.name)));
  const auto up_to = [&](std::uint32_t n) { return static_cast<std::uint32_t>(draws.below(n + 1)); };
  for (Work& line : s.workload) line.count = std::min<std::uint64_t>(line.count, 3);
  ExploreOptions options;
  options.faults = {.crashes = up_to(2), .restarts = up_to(1), .losses = up_to(1), .duplicates = up_to(1), .lies = 3};
  options.use_symmetry = false;
  options.use_partial_order = up_to(1) == 1;
  s.network.base.fifo = up_to(1) == 1;
  if (up_to(1) == 1) s = with_simple_links(s, {});
  try {
    return compare_paths(s, options, draws);
  } catch (NeedsClocks) {
    options.keeps_clocks = true;
    return compare_paths(s, options, draws);
  }
}

}  // namespace

TEST_CASE("the simulator sends the same messages as the search on random paths", "[slow]") {
  std::size_t compared = 0;
  for (const auto& [name, s] : scenarios()) {
    if (!is_small_and_explorable(s)) continue;
    INFO(name);
    compared += compare_scenario(s, Catch::rngSeed());  // --rng-seed gives other paths
  }
  CHECK(compared > 20'000);
}

TEST_CASE("the simulator follows the search where it once did not") {
  Scenario s;
  SECTION("lines of the workload take turns, and one begins after most paths") {
    s = scenario("LamportClock", 3,
                 "{'request': 'Stamp', 'at': '9s'}, {'request': 'Send', 'every': '10ms', 'count': 30},"
                 "{'request': 'Stamp', 'every': '30ms', 'count': 10}");
  }
  SECTION("a FIFO link has idle messages") {
    s = scenario("EagerReliableBroadcast", 2, "{'at': 0}", "'PerfectLink': 'DirectLink'");
    s.network.base.fifo = true;
  }
  SECTION("a client names the copy of a twin") {
    s = scenario("DirectLink", 3, "{'by': 1, 'every': '1ms', 'count': 3}");
    s.processes.twins = {ProcessId{0}};
  }
  ExploreOptions options;
  options.use_symmetry = false;
  Draws draws(Key(1, stream("paths")));
  for (int i = 0; i < 4; ++i) CHECK(compare_paths(s, options, draws) > 0);
}
