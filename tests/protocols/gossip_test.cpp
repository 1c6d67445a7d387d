// Gossip: how many processes a message misses, how long it takes, and what it costs; compared with published numbers
// and with formulas.
#include <catch2/catch.hpp>
#include <cmath>

#include "protocols/catalog.hpp"
#include "protocols/gossip/ports.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/item.hpp"
#include "sim/process/stack.hpp"
#include "sim/process/world.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

using Port = ProbabilisticBroadcast;
constexpr Duration period = 50ms;  // the default of all algorithms that have one

/// Process 0 broadcasts `count` messages, with 1 ms for each hop.
Scenario broadcasts(std::uint32_t processes, std::uint64_t count = 1) {
  know_protocols();
  Scenario s;
  s.processes.count = processes;
  s.network.base.latency = Distribution{Constant{1ms}, {}, {}};
  s.until = Time(60s);
  Work work;
  work.request = "Broadcast", work.by = {ProcessId{0}}, work.start = Time{}, work.count = count;
  work.every = Distribution{Constant{500ms}, {}, {}};
  s.workload = {work};
  return s;
}

/// What each process has delivered, and when the last delivery was.
struct Deliveries final : Observer {
  std::map<ProcessId, std::vector<std::uint64_t>> numbers;  // of the messages of process 0, in order
  Time last{};
  void observe(const Observation& o) override {
    const auto* e = o.as<Port::Deliver>();
    if (!e || o.module->parent()) return;
    numbers[o.process].push_back(e->message.as<Item>().value().number);
    last = o.at;
  }
  std::size_t count() const {
    std::size_t all = 0;
    for (const auto& [_, some] : numbers) all += some.size();
    return all;
  }
};

/// Means of many runs.
struct Epidemic {
  double residue = 0;  ///< the part of the processes that never get the message
  double traffic = 0;  ///< how often the message was sent, for each process
  double rounds = 0;   ///< periods until the last delivery
};

using Parameters = std::map<std::string, std::string>;

Epidemic rumour(const Parameters& parameters, std::uint64_t seeds = 40, std::uint32_t processes = 1'000) {
  Scenario s = broadcasts(processes);
  const auto stack = Stack::make({"RumourMongering", {}, parameters});
  Epidemic mean;
  for (s.seed = 1; s.seed <= seeds; ++s.seed) {
    Deliveries deliveries;
    Simulator run(s, stack, {.observer = &deliveries, .digest = false});
    REQUIRE(run.run() == EndReason::Quiescent);
    const double runs_and_processes = static_cast<double>(seeds) * processes;
    mean.residue += static_cast<double>(processes - deliveries.count()) / runs_and_processes;
    mean.traffic += static_cast<double>(run.counts().sent) / 2 / runs_and_processes;  // each message has an answer
    mean.rounds += static_cast<double>(deliveries.last.time_since_epoch() / period) / static_cast<double>(seeds);
  }
  return mean;
}

/// The mean number of periods until all processes have the message.
double rounds_for_all(const std::string& algorithm, const Parameters& parameters, std::uint32_t processes,
                      std::uint64_t seeds) {
  Scenario s = broadcasts(processes);
  const auto stack = Stack::make({algorithm, {}, parameters});
  double rounds = 0;
  for (s.seed = 1; s.seed <= seeds; ++s.seed) {
    Deliveries deliveries;
    Simulator run(s, stack, {.observer = &deliveries, .digest = false});
    while (deliveries.numbers.size() < processes && run.step()) {}
    REQUIRE(deliveries.numbers.size() == processes);
    rounds += static_cast<double>(deliveries.last.time_since_epoch() / period) / static_cast<double>(seeds);
  }
  return rounds;
}

}  // namespace

// ---- rumour mongering -------------------------------------------------------------------------------

TEST_CASE("rumours with feedback and a counter have the residue and the traffic of Demers et al., table 1") {
  const struct {
    const char* k;
    double residue, traffic;
  } published[] = {{"1", 0.18, 1.7}, {"2", 0.037, 3.3}, {"3", 0.011, 4.5}};
  for (const auto& [k, residue, traffic] : published) {
    INFO("k = " << k);
    const Epidemic measured = rumour({{"RumourMongering.k", k}});
    CHECK(measured.residue == Approx(residue).epsilon(0.1));
    CHECK(measured.traffic == Approx(traffic).epsilon(0.05));
  }
}

TEST_CASE("however a process loses interest, the residue is e to the power of minus the traffic", "[slow]") {
  for (const char* feedback : {"true", "false"}) {
    for (const char* counter : {"true", "false"}) {
      INFO("feedback " << feedback << ", counter " << counter);
      const Epidemic measured = rumour(
          {{"RumourMongering.k", "2"}, {"RumourMongering.feedback", feedback}, {"RumourMongering.counter", counter}});
      CHECK(measured.residue == Approx(std::exp(-measured.traffic)).epsilon(0.1));
    }
  }
}

TEST_CASE("pushed to all n processes, a message needs log2 n + ln n rounds, and a constant") {
  // The mean is at least 1.116 below the formula and at most 2.765 above it, with log2 n rounded down and up (Doerr and
  // Kuennemann, ANALCO 2014).
  for (const std::uint32_t n : {100u, 1000u}) {
    INFO("n = " << n);
    const double rounds = rounds_for_all("RumourMongering", {{"RumourMongering.k", "1000"}}, n, 30);
    CHECK(rounds >= std::floor(std::log2(n)) + std::log(n) - 1.116);
    CHECK(rounds <= std::ceil(std::log2(n)) + std::log(n) + 2.765);
  }
}

// ---- anti-entropy -----------------------------------------------------------------------------------

TEST_CASE("anti-entropy is faster by pull than by push, and fastest by both") {
  const char* const digests = GENERATE("false", "true");
  INFO("digests " << digests);
  const auto rounds = [&](const char* push, const char* pull) {
    return rounds_for_all("AntiEntropy",
                          {{"AntiEntropy.push", push}, {"AntiEntropy.pull", pull}, {"AntiEntropy.digests", digests}},
                          300, 20);
  };
  const double push = rounds("true", "false"), pull = rounds("false", "true"), both = rounds("true", "true");
  CHECK(push == Approx(std::log2(300) + std::log(300)).margin(2));
  CHECK(pull < push - 1);
  CHECK(both < pull - 1);
}

TEST_CASE("anti-entropy brings every message to every process, through losses and a partition") {
  const std::string way = GENERATE("push", "pull", "both", "digests");
  Scenario s = broadcasts(20, 5);
  s.network.base.loss = 0.3;
  s.faults = {Fault{Time(100ms), 2s, PartitionFault{{std::vector{ProcessId{0}, ProcessId{1}}}}}};
  s.until = Time(10s);
  const auto stack = Stack::make({"AntiEntropy",
                                  {},
                                  {{"AntiEntropy.push", way == "pull" ? "false" : "true"},
                                   {"AntiEntropy.pull", way == "push" ? "false" : "true"},
                                   {"AntiEntropy.digests", way == "digests" ? "true" : "false"}}});
  for (s.seed = 1; s.seed <= 10; ++s.seed) {
    INFO(way << ", seed " << s.seed);
    Deliveries deliveries;
    Simulator run(s, stack, {.observer = &deliveries});
    run.run();
    CHECK(run.counts().cut > 0);
    CHECK(deliveries.count() == 20 * 5);
  }
}

TEST_CASE("anti-entropy with digests finds one missing message among a thousand with few bytes") {
  know_protocols();
  const auto bytes_for_one_more = [](const std::string& digests) {
    World world(2, Choice{"AntiEntropy", {}, {{"AntiEntropy.digests", digests}}});
    const auto tell = [&](std::uint64_t number) {
      world.request(ProcessId{0}, ProbabilisticBroadcast::Broadcast{Item{ProcessId{0}, number, "x"}});
    };
    const auto heard = [&] { return world.indications<ProbabilisticBroadcast::Deliver>(ProcessId{1}).size(); };
    for (std::uint64_t n = 1; n <= 1000; ++n) tell(n);
    while (heard() < 1000) REQUIRE(world.round());
    for (int i = 0; i < 100; ++i) REQUIRE(world.round());  // until everything about the first thousand has arrived
    tell(1001);
    std::size_t bytes = 0;
    while (heard() < 1001) {
      for (const auto& waiting : world.waiting()) bytes += waiting.wire.size();
      REQUIRE(world.round());
    }
    return bytes;
  };
  CHECK(bytes_for_one_more("true") < bytes_for_one_more("false") / 3);
}

// ---- gossip with partial views -----------------------------------------------------------------------

TEST_CASE("lightweight probabilistic broadcast reaches processes that joined later, with small views", "[slow]") {
  constexpr std::uint32_t processes = 200;
  Scenario s = broadcasts(processes, 5);
  s.until = Time(10s);
  std::vector<ProcessId> late;
  for (std::uint32_t p = 100; p < processes; ++p) late.push_back(ProcessId{p});
  for (Work& work : s.workload) work.start = Time(3s);
  s.faults = {Fault{Time{}, 1s, CrashFault{late}}};
  std::size_t delivered = 0;
  for (s.seed = 1; s.seed <= 5; ++s.seed) {
    Deliveries deliveries;
    Simulator run(s, Stack::make({"LightweightProbabilisticBroadcast", {}, {}}), {.observer = &deliveries});
    run.run();
    delivered += deliveries.count();
  }
  CHECK(static_cast<double>(delivered) > 0.98 * 5 * 5 * processes);  // some are in few views
}

// ---- the probabilistic broadcasts of CGR -------------------------------------------------------------

TEST_CASE("eager probabilistic broadcast misses as many processes as the formula says") {
  constexpr std::uint32_t processes = 200;
  constexpr double fanout = 3, rounds = 5, runs = 100;
  Scenario s = broadcasts(processes);
  const auto stack = Stack::make({"EagerProbabilisticBroadcast", {}, {{"EagerProbabilisticBroadcast.rounds", "5"}}});
  const double senders = (std::pow(fanout, rounds) - 1) / (fanout - 1);
  double missed = 0;
  for (s.seed = 1; s.seed <= runs; ++s.seed) {
    Deliveries deliveries;
    Simulator run(s, stack, {.observer = &deliveries, .digest = false});
    REQUIRE(run.run() == EndReason::Quiescent);
    REQUIRE(static_cast<double>(run.counts().sent) == fanout * senders);
    missed += static_cast<double>(processes - deliveries.count()) / runs;
  }
  // Each time that a process passes the message on, it chooses a given other one with probability fanout / (n - 1).
  CHECK(missed == Approx((processes - 1) * std::pow(1 - fanout / (processes - 1), senders)).epsilon(0.05));
}

TEST_CASE("lazy probabilistic broadcast finds what a rumour has missed, and keeps the order") {
  constexpr std::uint32_t processes = 100;
  constexpr std::uint64_t messages = 20;
  Scenario s = broadcasts(processes, messages);
  const Parameters soon_boring{{"RumourMongering.k", "1"}, {"RumourMongering.period", "\"5ms\""}};
  std::size_t rumours = 0, found = 0;
  for (s.seed = 1; s.seed <= 10; ++s.seed) {
    INFO("seed " << s.seed);
    Deliveries without, with;
    Simulator(s, Stack::make({"RumourMongering", {}, soon_boring}), {.observer = &without}).run();
    Simulator(s, Stack::make({"LazyProbabilisticBroadcast", {}, soon_boring}), {.observer = &with}).run();
    rumours += without.count(), found += with.count();
    for (const auto& [_, numbers] : with.numbers) CHECK(std::ranges::is_sorted(numbers));
  }
  const double all = 10.0 * processes * messages;
  CHECK(static_cast<double>(rumours) < 0.9 * all);
  // Nobody notices that the last message is missing, because no later one comes.
  CHECK(static_cast<double>(found) > 0.98 * all);
}

TEST_CASE("lazy probabilistic broadcast skips a message that nobody has stored, and delivers the next ones") {
  Scenario s = broadcasts(3, 4);
  // The second message reaches only its own process, which does not store it for others.
  s.faults = {Fault{Time(499ms), 300ms, PartitionFault{{std::vector{ProcessId{0}}}}}};
  const auto stack = Stack::make({"LazyProbabilisticBroadcast",
                                  {{"ProbabilisticBroadcast", "EagerProbabilisticBroadcast"}},
                                  {{"LazyProbabilisticBroadcast.store_one_in", "1000000"}}});
  Deliveries deliveries;
  Simulator(s, stack, {.observer = &deliveries}).run();
  using Numbers = std::vector<std::uint64_t>;
  CHECK(deliveries.numbers[ProcessId{0}] == Numbers{1, 2, 3, 4});
  CHECK(deliveries.numbers[ProcessId{1}] == Numbers{1, 3, 4});
  CHECK(deliveries.numbers[ProcessId{2}] == Numbers{1, 3, 4});
}
