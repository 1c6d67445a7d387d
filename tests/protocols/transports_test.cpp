// Transports: TCP and QUIC over datagrams, compared with the numbers of their RFCs.
#include <catch2/catch.hpp>

#include <cmath>

#include "protocols/links/ports.hpp"
#include "protocols/transports/congestion_window.hpp"
#include "protocols/transports/number_ranges.hpp"
#include "protocols/transports/round_trip.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/process/item.hpp"
#include "sim/process/transport.hpp"
#include "tests/protocols/timed_world.hpp"

namespace faultline {
namespace {

Item numbered(std::uint64_t n) { return {p0, n, ""}; }
void send(TimedWorld& world, std::uint64_t n, std::optional<std::uint64_t> stream = 0, ProcessId from = p0,
          ProcessId to = p1) {
  world.request(from, Transport::Send{to, stream, numbered(n)});
}
/// When each message was delivered, by its number.
std::multimap<std::uint64_t, Time> delivered(const TimedWorld& world) {
  std::multimap<std::uint64_t, Time> all;
  for (const auto& d : world.seen<Transport::Deliver>()) all.emplace(d.event.message.as<Item>()->number, d.at);
  return all;
}
/// The times at which a process sent something.
std::vector<Duration> sending_times(const TimedWorld& world, ProcessId p) {
  std::vector<Duration> all;
  for (const Sent& m : world.messages)
    if (m.from == p) all.push_back(m.at.time_since_epoch());
  return all;
}

/// Loses a tenth of the messages, doubles a tenth, and everything overtakes everything.
TestNetwork poor(Duration longest) {
  return [longest](const Sent& m) {
    const auto copies = draw(m, 10) == 0 ? 0u : draw(m, 10, 1) == 0 ? 2u : 1u;
    std::vector<Duration> delays;
    for (std::uint64_t i = 0; i < copies; ++i) delays.push_back(longest / 100 * (1 + draw(m, 100, 2 + i)));
    return delays;
  };
}

// ---- the parts that both have -------------------------------------------------------------------

TEST_CASE("the time-out for a retransmission follows the formulas of RFC 6298") {
  RoundTrip round_trip;
  round_trip.measure(100ms);  // SRTT = 100, RTTVAR = 100 / 2
  CHECK(round_trip.timeout() == 300ms);
  round_trip.measure(200ms);  // RTTVAR = 3/4 * 50 + 1/4 * 100 = 62.5; SRTT = 7/8 * 100 + 1/8 * 200 = 112.5
  CHECK(round_trip.timeout() == 362'500us);
  round_trip.measure(112'500us);  // RTTVAR = 3/4 * 62.5 = 46.875; SRTT stays
  CHECK(round_trip.timeout() == 300ms);
  round_trip.measure(-5ms);  // a clock was set back
  CHECK(round_trip.timeout() == 300ms);
  RoundTrip steady;
  for (int i = 0; i < 100; ++i) steady.measure(10ms);
  CHECK(steady.timeout() == 11ms);  // the granularity of the clock is 1 ms
  CHECK(back_off(50s) == 60s);
}

TEST_CASE("the window doubles in each round trip of slow start, and then grows by one packet") {
  CongestionWindow window;
  window.grow(10, 10);
  CHECK(window.size == 20);
  window.grow(5, 10);  // the sender had too little to send
  CHECK(window.size == 20);
  window.halve();
  CHECK(window.size == 10);
  window.grow(10, 10);
  CHECK(window.size == 11);
  window.grow(11, 11);
  CHECK(window.size == 12);
}

TEST_CASE("a set of packet numbers has one range if none is missing") {
  NumberRanges numbers;
  for (const std::uint64_t n : {1, 2, 7, 5, 3, 6}) CHECK(numbers.insert(n));
  CHECK_FALSE(numbers.insert(6));
  CHECK(numbers.ranges == std::map<std::uint64_t, std::uint64_t>{{1, 3}, {5, 7}});
  CHECK_FALSE(numbers.contains(4));
  CHECK(numbers.insert(4));
  CHECK(numbers.ranges == std::map<std::uint64_t, std::uint64_t>{{1, 7}});
  CHECK(numbers.largest() == 7);
  CHECK(numbers.insert(~std::uint64_t{0}));
  CHECK(numbers.insert(0));
  CHECK(numbers.ranges.size() == 2);
}

// ---- handshakes ---------------------------------------------------------------------------------

TEST_CASE("TCP closes an idle connection, and the next message waits for a new handshake") {
  TimedWorld world(2, Choice{"Tcp", {}, {{"Tcp.idle_timeout", "\"300ms\""}}});
  world.network = steady(40ms);
  send(world, 1);
  world.run_until(after(1s));
  CHECK(world.messages.size() == 6);
  send(world, 2);
  world.run_until(after(2s));
  CHECK(delivered(world).find(2)->second == after(1120ms));
}

TEST_CASE("a link of constant latency keeps a window in order, so slow start sends 1,270 messages in 7 rounds") {
  struct Arrivals final : Observer {
    std::vector<Time> times;
    void observe(const Observation& o) override {
      if (o.as<Transport::Deliver>()) times.push_back(o.at);
    }
  } arrivals;
  know_protocols();
  Scenario s;
  s.processes.count = 2;
  s.network.base.latency = Distribution{Constant{50ms}, {}, {}};
  s.until = Time(1s);
  Work& work = s.workload.emplace_back();
  work.by = {p0}, work.to = {p1}, work.count = 1270;
  Simulator(s, Stack::make(choose(GENERATE("Tcp", "Quic"))), {.observer = &arrivals}).run();
  REQUIRE(arrivals.times.size() == 1270);
  CHECK(arrivals.times.back() == after(750ms));  // the handshake, 6 round trips, and one way
}

TEST_CASE("TCP repeats a segment after three later ones, even if its halved window is full") {
  TimedWorld world(2, choose("Tcp"));
  world.network = steady(10ms);
  send(world, 0);
  world.run_until(after(1s));
  world.network = [sent = 0](const Sent& m) mutable {  // of the next ten segments, only the second to fourth arrive
    const bool is_lost = m.from == p0 && ++sent <= 10 && (sent == 1 || sent > 4);
    return std::vector<Duration>(is_lost ? 0 : 1, 10ms);
  };
  for (std::uint64_t n = 1; n <= 10; ++n) send(world, n);
  world.run_until(after(2s));
  CHECK(delivered(world).find(1)->second == after(1030ms));
}

TEST_CASE("the first message waits for a handshake of one round trip, and the second one does not") {
  TimedWorld world(2, choose(GENERATE("Tcp", "Quic")));
  world.network = steady(40ms);
  send(world, 1);
  world.run_until(after(1s));
  CHECK(world.messages.size() == 4);
  send(world, 2);
  world.run_until(after(2s));
  CHECK(world.messages.size() == 6);
  CHECK(delivered(world) == std::multimap<std::uint64_t, Time>{{1, after(120ms)}, {2, after(1040ms)}});
}

TEST_CASE("QUIC needs no handshake between processes that know each other") {
  TimedWorld world(2, {"Quic", {}, {{"Quic.known_peers", "true"}}});
  world.network = steady(40ms);
  send(world, 1);
  world.run_until(after(1s));
  CHECK(delivered(world) == std::multimap<std::uint64_t, Time>{{1, after(40ms)}});
  CHECK(world.messages.size() == 2);
}

TEST_CASE("two processes that open a connection at the same time have one") {
  TimedWorld world(2, choose(GENERATE("Tcp", "Quic")));
  world.network = steady(40ms);
  send(world, 1, 0, p0, p1);
  send(world, 2, 0, p1, p0);
  world.run_until(after(5s));
  CHECK(delivered(world).size() == 2);
  for (const auto& [_, at] : delivered(world)) CHECK(at <= after(120ms));
  CHECK(world.at_rest());
}

// ---- losses -------------------------------------------------------------------------------------

TEST_CASE("TCP doubles its time-out until there is an answer") {
  TimedWorld world(2, choose("Tcp"));
  world.network = [](const Sent& m) { return std::vector<Duration>(m.at < after(10s) ? 0 : 1, 10ms); };
  send(world, 1);
  world.run_until(after(14s));
  CHECK(sending_times(world, p0) == std::vector<Duration>{0s, 1s, 3s, 7s});
  world.run_until(after(20s));
  CHECK(delivered(world) == std::multimap<std::uint64_t, Time>{{1, after(15'030ms)}});
}

TEST_CASE("TCP does not measure segments that were sent twice") {
  TimedWorld world(2, choose("Tcp"));
  bool is_cut = false;
  world.network = [&](const Sent&) { return std::vector<Duration>(is_cut ? 0 : 1, 50ms); };
  send(world, 1);
  world.run_until(after(1s));  // the time-out is now 100 ms + max(1 ms, 4 * RTTVAR), with RTTVAR = 50 * 3/4
  is_cut = true;
  send(world, 2);
  world.run_until(after(1s + 250ms + 500ms + 1ms));  // sent at 1 s, again after 250 ms, and again after 500 ms
  is_cut = false;
  CHECK(sending_times(world, p0).back() == 1750ms);
  world.run_until(after(4s));  // again after 1 s: the answer comes 1.75 s after the first try
  CHECK(sending_times(world, p0).back() == 2750ms);
  is_cut = true;
  send(world, 3);
  world.run_until(after(4s + 2001ms));
  CHECK(sending_times(world, p0).back() == 6s);  // the time-out is still 2 s, because nothing new was measured
}

TEST_CASE("one lost packet delays all later messages of TCP, but only one stream of QUIC") {
  const auto [transport, late] = GENERATE(std::pair("Tcp", 10u), std::pair("Quic", 3u));
  TimedWorld world(2, choose(transport));
  world.network = steady(40ms);
  send(world, 0);
  world.run_until(after(1s));
  const std::uint64_t next = world.messages.size();
  world.network = [next](const Sent& m) { return std::vector<Duration>(m.nth == next ? 0 : 1, 40ms); };
  for (std::uint64_t n = 1; n <= 10; ++n) send(world, n, n % 4);  // numbers 1, 5 and 9 have one stream
  world.run_until(after(3s));
  const auto all = delivered(world);
  CHECK(all.size() == 11);
  CHECK(std::ranges::count_if(all, [](const auto& d) { return d.second > after(1040ms); }) == late);
  // Three later packets arrive, their acknowledgements come back, and the message is sent again.
  CHECK(all.find(1)->second.time_since_epoch() / 1ms == 1120);
}

TEST_CASE("transports deliver each message once, and in the order of its stream, in any network") {
  TimedWorld world(3, choose(GENERATE("Tcp", "Quic", "Datagrams")));
  world.network = poor(GENERATE(Duration(5ms), Duration(150ms)));
  for (std::uint64_t n = 0; n < 200; ++n) {
    for (ProcessId from : world.ids())
      for (ProcessId to : world.ids()) send(world, n, n % 5 ? std::optional(n % 5) : std::nullopt, from, to);
    world.run_for(1ms);
  }
  world.run_for(600s);
  std::map<std::tuple<ProcessId, ProcessId, std::uint64_t>, std::vector<std::uint64_t>> streams;
  for (const auto& d : world.seen<Transport::Deliver>()) {
    const auto n = d.event.message.as<Item>()->number;
    CHECK(d.event.stream == (n % 5 ? std::optional(n % 5) : std::nullopt));
    streams[{d.event.from, d.process, n % 5}].push_back(n);
  }
  CHECK(streams.size() == 9 * 5);
  for (auto& [stream, numbers] : streams) {
    CHECK(numbers.size() == 40);
    if (std::get<2>(stream) == 0) std::ranges::sort(numbers);  // these need no order
    CHECK(std::ranges::adjacent_find(numbers, std::greater_equal()) == numbers.end());
  }
  CHECK(world.at_rest());
}

/// Messages that arrive in a round trip if one of `1 / loss` packets is lost and the sender always has more to send.
double measure_throughput(const char* transport, std::uint64_t one_of) {
  constexpr Duration round_trip = 100ms;
  TimedWorld world(2, choose(transport));
  world.network = [&](const Sent& m) {
    const bool is_lost = m.from == p0 && m.nth > 4 && draw(m, one_of) == 0;
    return std::vector<Duration>(is_lost ? 0 : 1, round_trip / 2);
  };
  std::uint64_t sent = 0;
  const auto run_until = [&](Time end) {
    while (world.now() < end) {
      for (const std::uint64_t wanted = world.indications.size() + 500; sent < wanted;) send(world, ++sent, {});
      world.run_for(round_trip);
    }
  };
  run_until(after(10s));
  const auto before = world.indications.size();
  run_until(after(70s));
  return static_cast<double>(world.indications.size() - before) * (round_trip / 1ms) / 60'000;
}

TEST_CASE("the throughput under loss is near the formula of Mathis") {
  // Mathis et al., "The macroscopic behavior of the TCP congestion avoidance algorithm", CCR 1997: sqrt(3/2) / sqrt(p)
  // packets in a round trip if each one is acknowledged. The formula takes losses for periodic. Random ones give less,
  // and so do time-outs, of which the formula has none.
  const auto transport = GENERATE("Tcp", "Quic");
  for (const std::uint64_t one_of : {50, 200}) {
    const double formula = std::sqrt(1.5 * static_cast<double>(one_of));
    const double measured = measure_throughput(transport, one_of);
    INFO(transport << ", one of " << one_of << " lost: " << measured << " and not " << formula);
    CHECK(measured > formula * 0.6);
    CHECK(measured < formula * 1.3);
  }
}

// ---- restarts -----------------------------------------------------------------------------------

TEST_CASE("after a restart old connections are reset, and later messages arrive over new ones") {
  TimedWorld world(2, choose(GENERATE("Tcp", "Quic")));
  const ProcessId restarted = GENERATE(p0, p1);
  send(world, 1);
  send(world, 2, 0, p1, p0);
  world.run_until(after(1s));
  world.restart(restarted);
  send(world, 3);
  send(world, 4, 0, p1, p0);
  world.run_until(after(5s));
  send(world, 5);
  send(world, 6, 0, p1, p0);
  world.run_until(after(10s));
  const auto all = delivered(world);
  for (const std::uint64_t n : {1, 2, 5, 6}) CHECK(all.count(n) == 1);
  CHECK(all.count(restarted == p0 ? 4 : 3) == 0);  // sent over a connection that the receiver has forgotten
  CHECK(world.at_rest());
}

TEST_CASE("an acknowledgement of an old connection has no effect on a new one") {
  TimedWorld world(2, choose(GENERATE("Tcp", "Quic")));
  bool is_late = false;
  world.network = [&](const Sent& m) {
    return std::vector<Duration>{m.from == p1 && is_late ? Duration(3s) : Duration(1ms)};
  };
  send(world, 1);
  world.run_until(after(500ms));
  is_late = true;  // the acknowledgement of the second message is on its way for 3 s
  send(world, 2);
  world.run_until(after(510ms));
  is_late = false;
  world.restart(p0);
  bool is_lost = true;
  world.run_until(after(520ms));
  send(world, 3);
  world.run_until(after(3400ms));
  world.network = [&](const Sent&) { return std::vector<Duration>(is_lost ? 0 : 1, 1ms); };
  send(world, 4);
  send(world, 5);
  world.run_until(after(3600ms));  // the old acknowledgement of a second message has come
  is_lost = false;
  world.run_until(after(10s));
  const auto all = delivered(world);
  for (const std::uint64_t n : {1, 2, 3, 4, 5}) CHECK(all.count(n) == 1);
}

// ---- below other protocols ----------------------------------------------------------------------

TEST_CASE("a transport carries the messages of any protocol") {
  const auto transport = GENERATE("Tcp", "Quic", "Datagrams");
  TimedWorld world(3, choose("DirectLink", {{"Transport", transport}}));
  world.network = poor(20ms);
  for (std::uint64_t n = 0; n < 50; ++n)
    for (ProcessId from : world.ids()) {
      const ProcessId to{(index(from) + 1) % 3};
      world.request(from, PerfectLink::Send{to, numbered(n)});
    }
  world.run_for(600s);
  CHECK(world.indications.size() == 50 * 3);
  CHECK(world.unreadable.empty());
  TimedWorld read = world;
  read.pass_through_bytes();
  CHECK(read[p0] == world[p0]);
}

}  // namespace
}  // namespace faultline
