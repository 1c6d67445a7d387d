// Exploring processes: every schedule of a small system, and the shortest way to a violation.
#include "tests/explore/explored.hpp"

#include <deque>
#include <unordered_set>

#include "check/judge/judge.hpp"
#include "sim/process/item.hpp"
#include "sim/process/world.hpp"

namespace faultline {
template const Algorithm& algorithm<NobodyRelays>();
template const Algorithm& algorithm<NobodyStops>();
}  // namespace faultline

namespace {
using namespace faultline;
using namespace faultline::testing;
using What = ExploredEvent::Kind;

/// Searches without numbers for states and without remembered steps: copies of whole processes.
std::size_t states_by_copying(const Choice& choice, std::uint32_t n, const ReliableBroadcast::Broadcast& request) {
  struct State {
    std::vector<Process> processes;
    std::multiset<std::tuple<ProcessId, ProcessId, std::string>> messages;
    std::string bytes() const {
      std::string all = codec::encode(std::vector(messages.begin(), messages.end()));
      for (const Process& p : processes) all += codec::encode(p.bytes());
      return all;
    }
  };
  std::vector<ProcessId> ids;
  for (std::uint32_t p = 0; p < n; ++p) ids.push_back(ProcessId{p});
  Step step;
  const auto act = [&](State& s, std::uint32_t p, auto&& handler) {
    step.reset();
    step.self = ids[p];
    step.processes = ids;
    handler(s.processes[p]);
    for (const Effect& e : step.effects)
      if (e.kind == Effect::Kind::Send) s.messages.emplace(ids[p], e.to, std::string(step.text(e)));
  };
  State first{std::vector<Process>(n, Process(Stack::make(choice))), {}};
  for (std::uint32_t p = 0; p < n; ++p) act(first, p, [&](Process& process) { process.start(step); });
  std::unordered_set<std::string> seen{first.bytes()};
  std::deque<State> open{first};
  const auto add = [&](State s) {
    if (seen.insert(s.bytes()).second) open.push_back(std::move(s));
  };
  State asked = first;
  act(asked, 0, [&](Process& process) { process.request(step, request); });
  add(asked);
  for (open.pop_front(); !open.empty(); open.pop_front()) {
    const State s = open.front();
    for (auto m = s.messages.begin(); m != s.messages.end(); m = s.messages.upper_bound(*m)) {
      State next = s;
      next.messages.erase(next.messages.find(*m));
      const auto& [from, to, wire] = *m;
      act(next, index(to), [&](Process& process) { process.receive(step, from, wire); });
      add(std::move(next));
    }
  }
  return seen.size();
}

}  // namespace

TEST_CASE("the search finds the same states as one that copies whole processes") {
  const std::string links = "'PerfectLink': 'DirectLink'";
  for (const std::uint32_t n : {2, 3}) {
    ExploreOptions all;
    all.use_local_graph = all.use_symmetry = all.use_partial_order = false;
    const Exploration e = explore(scenario("EagerReliableBroadcast", static_cast<int>(n), one_broadcast, links), all);
    check_sound(e);
    const Choice choice{"EagerReliableBroadcast", {{"PerfectLink", "DirectLink"}}, {}};
    const std::size_t expected = states_by_copying(choice, n, ReliableBroadcast::Broadcast{Item{ProcessId{0}, 1, ""}});
    CHECK(e.states == expected + n);  // and those in which some processes have not started
  }
}

TEST_CASE("reliable broadcast keeps its promises in every schedule with a crash") {
  check_sound(explored(scenario("EagerReliableBroadcast", 3, one_broadcast), {.crashes = 1}));
  check_sound(explored(scenario("EagerReliableBroadcast", 3, one_broadcast), {.crashes = 2}));
}

TEST_CASE("a broadcast that nobody relays is found out by a crash in the middle of the broadcast") {
  const Scenario s = scenario("NobodyRelays", 3, one_broadcast);
  check_sound(explored(s, FaultBudget{}));
  const Exploration e = explored(s, {.crashes = 1});
  REQUIRE(e.violation);
  CHECK(e.violation->check == "AGREE");
  const auto count = [&](What kind) { return std::ranges::count(e.events, kind, &ExploredEvent::kind); };
  for (const What kind : {What::Request, What::Crash, What::Deliver, What::Lose}) CHECK(count(kind) == 1);
  const auto delivery = std::ranges::find(e.events, What::Deliver, &ExploredEvent::kind);
  REQUIRE(delivery->indications.size() == 1);
  CHECK(delivery->indications[0].is<ReliableBroadcast::Deliver>());
}

TEST_CASE("a message that may be lost breaks an algorithm that does not send it again") {
  const std::string links = "'PerfectLink': 'DirectLink'";
  const Exploration e = explored(scenario("BasicBroadcast", 2, one_broadcast, links), {.duplicates = 1});
  REQUIRE(e.violation);
  CHECK(e.violation->check == "NODUP");
}

TEST_CASE("what cannot be explored is refused with a reason") {
  CHECK_THROWS_WITH(explored(scenario("EagerReliableBroadcast", 3, one_broadcast), {.crashes = 1000}),
                    "at most 255 faults of each kind can be explored");
}

TEST_CASE("one lie of the commander divides three generals, and no lies divide four") {
  const auto generals = [](int n, std::uint32_t lies) {
    Scenario s = scenario("OralMessages", n, one_broadcast);
    s.faults.emplace_back().what.emplace<LieFault>().target = std::vector{ProcessId{0}};
    return explored(s, {.lies = lies});
  };
  const Exploration three = generals(3, 1);
  REQUIRE(three.violation);
  CHECK(three.is_confirmed);
  check_sound(generals(4, FaultBudget::most));
}

TEST_CASE("a limit of random draws ends the rounds of a consensus, and leaves its termination open") {
  ExploreOptions options;
  options.most_draws = 4;
  const Exploration e = explore(scenario("BenOr", 2,
                                         "{'request': 'Propose', 'by': 0, 'fields': {'value': false}, 'at': 0},"
                                         "{'request': 'Propose', 'by': 1, 'fields': {'value': true}, 'at': 0}"),
                                options);
  check_sound(e);
  CHECK(e.endless_runs == EndlessRuns::NeedBudget);
}

TEST_CASE("a client makes all its requests, even if a run of the scenario ends before") {
  Scenario s = scenario("MajorityVotingRegularRegister", 2,
                        "{'request': 'Write', 'by': 0, 'at': 0}, {'request': 'Read', 'by': 0, 'at': 0}");
  s.until = Time{std::chrono::nanoseconds(1)};
  CHECK(explored(s, {}).requests == 2);
}
