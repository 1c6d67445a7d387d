// The bully election, mutual exclusion, the Two Generals and Flexible Paxos, with a chosen order of events.
#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "protocols/commit/coordinated_attack.hpp"
#include "protocols/consensus/ports.hpp"
#include "protocols/coordination/ports.hpp"
#include "protocols/detectors/ports.hpp"
#include "sim/process/item.hpp"
#include "sim/process/world.hpp"
#include "tests/protocols/timed_world.hpp"

using namespace faultline;

namespace {

World world_of_choice(std::size_t n, const Choice& choice, std::uint64_t seed = 0) {
  know_protocols();
  return {n, choice, seed};
}

/// Runs two generals that both vote for the attack, and returns whether each attacks. General `sender` loses its
/// message of round `lost`, if there is such a round.
std::vector<bool> attacks_of_generals(std::uint32_t rounds, std::uint32_t sender, std::uint32_t lost) {
  World world = world_of_choice(2, {"TwoGenerals", {}, {{"TwoGenerals.rounds", std::to_string(rounds)}}});
  for (ProcessId p : world.ids()) world.request(p, CoordinatedAttack::Propose{true});
  for (std::uint32_t round = 0; round <= rounds; ++round) {
    if (round == lost) world.lose(ProcessId{sender}, ProcessId{1 - sender});
    world.round();
  }
  REQUIRE(world.run_rounds());
  std::vector<bool> attacks;
  for (ProcessId p : world.ids())
    for (const auto& decision : world.indications<CoordinatedAttack::Decide>(p)) attacks.push_back(decision.commit);
  return attacks;
}

/// Runs one ballot of five processes, of which only the first `promising` are up in phase 1 and only the first
/// `accepting` in phase 2. Returns whether the leader decides.
bool flexible_ballot_decides(const std::map<std::string, std::string>& sizes, std::uint32_t promising,
                             std::uint32_t accepting) {
  const ProcessId leader{0};
  World world = world_of_choice(5, {"FlexiblePaxos", {{"PerfectLink", "DirectLink"}}, sizes});
  for (ProcessId p : world.ids()) world.request(p, EpochConsensus::Init{1, leader, {}});
  for (std::uint32_t p = promising; p < 5; ++p) world.crash(ProcessId{p});
  world.request(leader, EpochConsensus::Propose{Item{leader, 1, "value"}});
  world.round();  // delivers Prepare
  for (std::uint32_t p = accepting; p < promising; ++p) world.crash(ProcessId{p});
  REQUIRE(world.run_rounds());
  return !world.indications<EpochConsensus::Decide>(leader).empty();
}

}  // namespace

TEST_CASE("bully election: the highest live process wins, whenever the best candidate crashes") {
  for (std::size_t delay = 0; delay <= 400; delay += 20) {  // in rounds of 1 ms: before, in and after the election
    INFO(delay);
    World world = world_of_choice(4, {"BullyElection", {{"PerfectLink", "DirectLink"}}, {}});
    world.run_rounds(10);
    world.crash(ProcessId{3});
    world.run_rounds(delay);
    world.crash(ProcessId{2});
    world.run_rounds(1000);
    for (const ProcessId p : {ProcessId{0}, ProcessId{1}}) {
      const auto leaders = world.indications<LeaderElection::Leader>(p);
      REQUIRE(leaders.size() >= 2);
      CHECK(leaders.front().process == ProcessId{3});
      CHECK(leaders.back().process == ProcessId{1});
    }
  }
}

TEST_CASE("dining philosophers: nobody starves although all get hungry again at once") {
  constexpr std::size_t steps = 1500, fewest_meals = 5;  // enough steps for dozens of meals each
  for (std::uint32_t n = 2; n <= 5; ++n) {
    INFO(n);
    World world = world_of_choice(n, {"ChandyMisra", {{"PerfectLink", "DirectLink"}}, {}}, n);
    std::vector<std::size_t> meals(n);
    for (ProcessId p : world.ids()) world.request(p, DiningPhilosophers::Hungry{});
    for (std::size_t step = 0, seen = 0; step < steps; ++step) {
      REQUIRE(world.step());
      for (; seen < world.events.size(); ++seen) {
        if (!world.events[seen].payload.is<DiningPhilosophers::Thinking>()) continue;
        const ProcessId p = world.events[seen].process;
        ++meals[index(p)];
        world.request(p, DiningPhilosophers::Hungry{});
      }
    }
    CHECK(std::ranges::min(meals) >= fewest_meals);
  }
}

TEST_CASE("two generals: for every number of rounds, exactly the loss of a last message breaks agreement") {
  for (std::uint32_t rounds = 1; rounds <= 12; ++rounds) {
    INFO(rounds);
    CHECK(attacks_of_generals(rounds, 0, rounds + 1) == std::vector{true, true});
    CHECK(attacks_of_generals(rounds, 0, rounds) == std::vector{true, false});
    CHECK(attacks_of_generals(rounds, 1, rounds) == std::vector{false, true});
    for (std::uint32_t lost = 0; lost < rounds; ++lost)
      for (const std::uint32_t sender : {0U, 1U})
        CHECK(attacks_of_generals(rounds, sender, lost) == std::vector{false, false});
  }
}

TEST_CASE("flexible Paxos: each phase needs exactly its quorum, and one size determines the other") {
  using Sizes = std::map<std::string, std::string>;
  for (const Sizes& sizes :
       {Sizes{{"FlexiblePaxos.phase1_quorum", "4"}}, Sizes{{"FlexiblePaxos.phase2_quorum", "2"}}}) {
    CHECK(flexible_ballot_decides(sizes, 4, 2));
    CHECK_FALSE(flexible_ballot_decides(sizes, 3, 3));
    CHECK_FALSE(flexible_ballot_decides(sizes, 4, 1));
  }
}

TEST_CASE("an entry to the critical section costs the published number of messages") {
  const auto [algorithm, for_five] =
      GENERATE(table<std::string, std::size_t>({{"LamportMutex", 12}, {"RicartAgrawala", 8}, {"SuzukiKasami", 5}}));
  TimedWorld world(5, choose(algorithm, {{"PerfectLink", "DirectLink"}}));
  for (std::uint32_t p = 0; p < 4; ++p) world.request(ProcessId{p}, MutualExclusion::Enter{});
  world.run_for(1s);
  CAPTURE(algorithm);
  CHECK(world.seen<MutualExclusion::Left>().size() == 4);
  CHECK(world.messages.size() == 4 * for_five);
}

TEST_CASE("a restarted process of the highest rank takes over from the live coordinator") {
  TimedWorld world(3, choose("BullyWithRecovery"));
  world.run_for(1s);
  world.crash(ProcessId{2});
  world.run_for(1s);
  world.restart(ProcessId{2});
  world.run_for(1s);
  std::map<std::uint32_t, std::vector<std::uint32_t>> trusted;
  for (const auto& seen : world.seen<EventualLeaderDetector::Trust>())
    trusted[index(seen.process)].push_back(index(seen.event.process));
  CHECK(trusted[0] == std::vector<std::uint32_t>{2, 1, 2});
  CHECK(trusted[1] == trusted[0]);
}
