// How long an object lives if disks fail again and again, compared with the Markov model of Patterson, Gibson and Katz
// (SIGMOD 1988).
#include <catch2/catch.hpp>
#include <cmath>

#include "protocols/catalog.hpp"
#include "protocols/storage/erasure_code.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ring.hpp"
#include "sim/fault/fault.hpp"
#include "sim/recording/scheduled.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/support/processes.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

constexpr double disk_life = 100, down_time = 20;  // means, in seconds
constexpr double repair_delay = 2;                 // after a restart, a process waits so long before it repairs

/// The mean time in seconds until more than `parity` blocks are missing at the same time. Each block that is there is
/// lost at the rate 1 / disk_life, and each missing one comes back after down_time + repair_delay.
double predicted_life(const ErasureCode& code) {
  double total = 0, before = 0;  // `before`: the mean time from i - 1 missing blocks to i
  for (std::uint64_t i = 0; i <= code.parity; ++i) {
    const double left = static_cast<double>(code.data + code.parity - i);
    before = disk_life / left * (1 + static_cast<double>(i) / (down_time + repair_delay) * before);
    total += before;
  }
  return total;
}

Duration draw_exponential(Draws& draws, double mean) {
  const double u = (static_cast<double>(draws.next() >> 11) + 1) / 9007199254740993.0;  // above 0, below 1
  return Duration(static_cast<std::int64_t>(-std::log(u) * mean * 1e9));
}

/// Sees when the object was there for the last time.
struct LastFetch final : Observer {
  Time at{};
  bool is_lost = false;
  void observe(const Observation& o) override {
    if (o.as<ObjectStore::Fetched>()) at = o.at;
    if (o.as<ObjectStore::Lost>()) is_lost = true;
  }
};

/// One object at code.data + code.parity processes, whose disks fail. Another process fetches it every two seconds.
/// Returns the time in seconds until it is lost.
double measured_life(const ErasureCode& code, std::uint64_t seed) {
  Scenario s;
  s.seed = seed;
  s.processes.count = static_cast<std::uint32_t>(code.data + code.parity + 1);
  s.protocol.algorithm = "CodedStore";
  s.protocol.parameters = {{"CodedStore.data", std::to_string(code.data)},
                           {"CodedStore.parity", std::to_string(code.parity)},
                           {"CodedStore.period", "\"2s\""}};
  s.until = Time{5'000s};
  std::vector<ProcessId> all;
  for (std::uint32_t p = 0; p < s.processes.count; ++p) all.push_back(ProcessId{p});
  const ProcessId client = ring_from("0", all).back();  // has no block
  Work store, fetch;
  store.request = "Store";
  store.by = {p0};
  store.at = Time{1ms};
  fetch.request = "Fetch";
  fetch.by = {client};
  fetch.start = Time{500ms};
  fetch.every = {Constant{2s}, {}, {}};
  fetch.count = 10'000;
  fetch.fields = {{"number", "0"}};
  s.workload = {store, fetch};
  for (ProcessId p : all) {
    if (p == client) continue;
    Draws draws(Key(seed, stream("disks")).of(index(p)));
    for (Time at = Time{1s} + draw_exponential(draws, disk_life); at < s.until;) {
      const Duration down = draw_exponential(draws, down_time);
      s.faults.push_back({at, down, CrashFault{std::vector{p}}});
      s.faults.push_back({at + 1ns, 1ns, DiskFault{.target = std::vector{p}, .wiped = true}});
      at += down + draw_exponential(draws, disk_life);
    }
  }
  std::ranges::stable_sort(s.faults, {}, &Fault::at);
  LastFetch last;
  with_run(s, deploy(s), {.observer = &last}, [&](auto& run) {
    while (!last.is_lost && run.step()) {}
  });
  return std::chrono::duration<double>(last.at.time_since_epoch()).count();
}

}  // namespace

TEST_CASE("an object lives as long as the Markov model says", "[slow]") {
  know_protocols();
  constexpr int runs = 100;  // so the standard error is 10 %
  for (const ErasureCode code : {ErasureCode{4, 1}, ErasureCode{3, 2}}) {
    double mean = 0;
    for (std::uint64_t seed = 1; seed <= runs; ++seed) mean += measured_life(code, seed) / runs;
    INFO(code.data << " data blocks and " << code.parity << " parity blocks, mean life in seconds");
    CHECK(mean == Approx(predicted_life(code)).epsilon(0.3));
  }
}
