// Measured times, compared with closed formulas and with published figures.
#include <algorithm>
#include <catch2/catch.hpp>
#include <fstream>
#include <numeric>
#include <sstream>

#include "check/measure/recorder.hpp"
#include "protocols/catalog.hpp"
#include "protocols/replication/raft.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace {
using namespace faultline;

Scenario scenario_of(const std::string& text) {
  know_protocols();
  auto read = read_scenario(text, "a test");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
  return std::get<Scenario>(std::move(read));
}
double in_ms(Duration d) { return std::chrono::duration<double, std::milli>(d).count(); }
double mean(const std::vector<double>& values) {
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

// ---- queues -------------------------------------------------------------------------------------

/// The mean waiting time of an M/D/1 queue: requests arrive at random (Poisson), and each takes `service`. `load` is
/// the share of the time in which the server is busy (Pollaczek and Khinchine).
double waiting_time(double load, double service) { return load * service / (2 * (1 - load)); }

/// How long each message was on its way, in ms.
struct Delays final : Sink {
  std::map<RecordId, Time> sent;
  std::vector<double> all;
  void add(const Record& r) override {
    if (r.kind == Kind::Send) sent.emplace(r.id(), r.at);
    if (r.kind != Kind::Deliver) return;
    const auto at = sent.find(r.cause);
    all.push_back(in_ms(r.at - at->second));
    sent.erase(at);
  }
};

// ---- elections ----------------------------------------------------------------------------------

/// The time from the crash of the leader to the next election.
struct Downtime final : Observer {
  Time crashed{};
  std::optional<Time> elected;
  void observe(const Observation& o) override {
    if (o.type == &type_of<Raft::Elected> && crashed != Time{} && !elected) elected = o.at;
  }
  void crash(ProcessId, Time at) override { crashed = at; }
};

/// The times without a leader in ms, in ascending order. As in the paper, there are five servers, heartbeats have half
/// of the shortest time-out, and the leader crashes at any moment between two heartbeats. The runs end 11 s after the
/// crash.
std::vector<double> downtimes(int low, int high, std::uint64_t trials) {
  std::ifstream file("scenarios/election.json");
  std::stringstream text;
  text << file.rdbuf();
  Scenario s = scenario_of(text.str());
  const Duration heartbeat = std::chrono::microseconds(500 * low);
  s.protocol.parameters["Raft.election_low"] = json::encode(Duration(std::chrono::milliseconds(low)));
  s.protocol.parameters["Raft.election_high"] = json::encode(Duration(std::chrono::milliseconds(high)));
  s.protocol.parameters["Raft.heartbeat"] = json::encode(heartbeat);
  const Time first_crash = s.faults.back().at;
  const Deployment deployment = deploy(s);
  std::vector<double> all;
  for (s.seed = 1; s.seed <= trials; ++s.seed) {
    s.faults.back().at = first_crash + heartbeat * s.seed / trials;
    Downtime watch;
    Simulator run(s, deployment, {.observer = &watch, .layers = true});
    while (!watch.elected && run.step()) {}
    all.push_back(in_ms(watch.elected.value_or(run.now()) - watch.crashed));
  }
  std::ranges::sort(all);
  return all;
}
double median(const std::vector<double>& sorted) { return sorted[sorted.size() / 2]; }

}  // namespace

TEST_CASE("messages wait for a link of limited bandwidth as long as in an M/D/1 queue") {
  for (const double load : {0.5, 0.8}) {
    // A message of about 1 kB takes 1 ms on the link, and then 5 ms until it arrives.
    const auto rate = static_cast<int>(1000 * load);
    const Scenario s = scenario_of(R"({"processes": 2, "protocol": "DirectLink", "until": "200s", "network":
      {"latency": "5ms", "bandwidth": {"rate": "1MB/s", "queue": "1GB"}},
      "workload": [{"by": 0, "to": 1, "size": "1000B", "rate": ")" +
                                   std::to_string(rate) + R"(/s"}]})");
    Delays delays;
    Simulator(s, deploy(s), {.sink = &delays}).run();
    REQUIRE(delays.all.size() > 90'000);
    const double service = *std::ranges::min_element(delays.all) - 5;  // of a message that did not wait
    CHECK(service == Approx(1).epsilon(0.05));
    const double true_load = service * rate / 1000;
    const double waited = mean(delays.all) - service - 5;
    CHECK(waited == Approx(waiting_time(true_load, service)).epsilon(0.03));
    const auto at_once = std::ranges::count_if(delays.all, [&](double d) { return d < service + 5 + 0.01; });
    CHECK(static_cast<double>(at_once) / static_cast<double>(delays.all.size()) == Approx(1 - true_load).epsilon(0.05));
  }
}

TEST_CASE("messages wait for a slow process as long as in an M/D/1 queue") {
  for (const double load : {0.3, 0.5, 0.8}) {
    const auto rate = static_cast<int>(1000 * load);  // process 1 takes 1 ms for each message
    const Scenario s = scenario_of(R"({"processes": 2, "protocol": "DirectLink", "until": "200s",
      "network": {"latency": "5ms"}, "faults": [{"at": 0, "fault": "slow", "target": 1, "step": "1ms"}],
      "workload": [{"by": 0, "to": 1, "start": "1s", "rate": ")" +
                                   std::to_string(rate) + R"(/s"}]})");
    Delays delays;
    Simulator(s, deploy(s), {.sink = &delays}).run();
    REQUIRE(delays.all.size() > 50'000);
    CHECK(*std::ranges::min_element(delays.all) == 5);
    CHECK(mean(delays.all) - 5 == Approx(waiting_time(load, 1)).epsilon(0.03));
    const auto at_once = std::ranges::count(delays.all, 5.0);
    CHECK(static_cast<double>(at_once) / static_cast<double>(delays.all.size()) == Approx(1 - load).epsilon(0.03));
  }
}

TEST_CASE("the measured latency of requests that wait for their client is that of an M/D/1 queue") {
  // A write asks all processes and waits for a majority, so it takes two messages of 1 ms.
  const Scenario s = scenario_of(R"({"processes": 3, "until": "300s", "network": {"latency": "1ms"},
    "protocol": {"algorithm": "MajorityVotingRegularRegister", "uses": {"PerfectLink": "DirectLink"}},
    "workload": [{"request": "Write", "by": 0, "rate": "350/s"}]})");
  const Deployment deployment = deploy(s);
  RunRecorder recorder(s, deployment);
  Simulator run(s, deployment, {.sink = &recorder});
  recorder.watch(run);
  run.run();
  std::vector<double> latencies;
  for (const ClientOperation& operation : recorder.finish().operations)
    if (operation.is_answered()) latencies.push_back(in_ms(operation.latency()));
  REQUIRE(latencies.size() > 100'000);
  CHECK(*std::ranges::min_element(latencies) == 2);
  CHECK(mean(latencies) == Approx(2 + waiting_time(0.7, 2)).epsilon(0.03));
}

TEST_CASE("Raft is without a leader for as long as the time-outs say") {
  // The first of four time-outs ends the wait. Each began with the last heartbeat, on average half a heartbeat before
  // the crash. The votes take two writes to disk of 2 ms, and two messages of 0.4 ms.
  // The clocks of the others stand still for 1 s, so process 0 leads at first if no time-out is longer than that.
  const std::vector<double> all = downtimes(150, 1000, 1000);
  CHECK(mean(all) == Approx(150 + (1000 - 150) / 5.0 - 75 / 2.0 + 4.8).epsilon(0.03));
}

TEST_CASE("elections take as long as in figure 16 of the Raft paper", "[slow]") {
  // Ongaro and Ousterhout, USENIX ATC 2014, section 9.3. Their messages were slower, and some of their servers could
  // not win. That matters most for the shortest time-outs.
  CHECK(downtimes(150, 150, 20).front() > 10'000);                      // "consistently took longer than 10 seconds"
  CHECK(median(downtimes(150, 155, 400)) == Approx(287).epsilon(0.2));  // "a median downtime of 287ms"
  CHECK(downtimes(150, 200, 1000).back() == Approx(513).epsilon(0.5));  // "the worst-case completion time was 513ms"
  CHECK(downtimes(150, 200, 1000).front() ==
        Approx(150 / 2).margin(15));  // "about half of the minimum election timeout"
  const std::vector<double> shortest = downtimes(12, 24, 1000);
  CHECK(mean(shortest) == Approx(35).epsilon(0.4));  // "it takes only 35ms on average"
  CHECK(shortest.back() < 152 * 1.2);                // "the longest trial took 152ms"
}
