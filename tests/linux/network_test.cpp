// Sockets between machines, and under faults. cases/network.cpp has the programs.
#include <catch2/catch.hpp>

#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

/// Machine 0 serves, and machine 1 is its client.
struct ClientAndServer : Cluster {
  ClientAndServer(const std::string& pause, std::vector<std::string> client) : Cluster(2) {
    start_case(0, {"network_server", pause});
    run_for(100ms);
    client.insert(client.begin(), "network_client");
    start_case(1, std::move(client));
  }
  void cut() {
    delay = [](const Packet&) { return std::nullopt; };
  }
  void heal() {
    delay = [](const Packet&) { return 1ms; };
  }
  std::string last_of_client() const { return output[1].substr(output[1].rfind('\n', output[1].size() - 2) + 1); }
};

Packet corrupted(Packet packet, Draws& draws) {
  switch (draws.below(5)) {
    case 0:
      packet.kind = static_cast<Packet::Kind>(static_cast<int>(packet.kind) + 1 + draws.below(255));
      break;
    case 1:
      packet.sequence += 1 + draws.below(1000);
      break;
    case 2:
      packet.acknowledged += 1 + draws.below(1000);
      break;
    case 3:
      packet.window += 1 + draws.below(1000000);
      break;
    default:
      packet.bytes.insert(0, "x");
  }
  return packet;
}

TEST_CASE("a write of more than a frame sometimes arrives in two parts") {
  const auto short_reads = [](const std::string& size) {
    Cluster cluster(2);
    cluster.start_case(0, {"network_read_messages", size});
    cluster.run_for(100ms);
    cluster.start_case(1, {"network_send_messages", size});
    cluster.run_for(1s);
    CHECK(cluster.statuses[0] == std::vector{0});
    return cluster.output[0];
  };
  CHECK(short_reads("1448") == "");
  const std::string reads = short_reads("2000");
  CHECK(reads.starts_with("1448 552\n"));
  CHECK(std::ranges::count(reads, '\n') < 30);
}

TEST_CASE("with TCP_DEFER_ACCEPT a connection waits for its first data, or for the time") {
  Cluster cluster(1);
  cluster.start_case(0, {"network_defer_accept"});
  cluster.run_for(10s);
  CHECK(cluster.output[0] == "accept: done after 0 s\naccept: done after 3 s\n");
}

TEST_CASE("megabytes arrive intact although packets are lost, repeated, reordered and changed") {
  ClientAndServer both("0", {"2000000"});
  Draws draws(Key(GENERATE(1, 2), stream("test")));
  std::vector<Packet> sent;
  both.delay = [&](const Packet& packet) -> std::optional<Duration> {
    sent.push_back(packet);
    const Packet& old = sent[draws.below(sent.size())];
    if (old.to == packet.to && draws.below(5) == 0) both[(old.to & 255) - 1].receive(old);
    if (draws.below(10) == 0) both[(packet.to & 255) - 1].receive(corrupted(packet, draws));
    if (draws.below(5) == 0) return std::nullopt;
    return 1ms + draws.below(5000) * 1us;
  };
  both.run_for(1h);
  CHECK(both.output[0] == "2000000 bytes, 0 wrong, then the end\n");
}

TEST_CASE("TCP needs few packets and few round trips, also on a slow link") {
  ClientAndServer both("0", {"2000000"});
  const auto [per_byte, enough] = GENERATE(std::pair<Duration, Duration>{0us, 2500ms}, std::pair{80us, 165s});
  std::size_t packets = 0, bytes = 0;
  Time is_free_at{};
  both.delay = [&, per_byte = per_byte](const Packet& packet) -> Duration {
    ++packets;
    bytes += packet.bytes.size();
    if (packet.bytes.empty()) return 50ms;
    is_free_at = std::max(is_free_at, both.now) + packet.bytes.size() * per_byte;
    return is_free_at - both.now + 50ms;
  };
  both.run_for(enough);
  CHECK(both.output[0] == "2000000 bytes, 0 wrong, then the end\n");
  CHECK(packets < (per_byte == 0us ? 200 : 250));  // segments stay smaller on a slow link
  CHECK(bytes < 2'050'000);
}

TEST_CASE("a writer waits for its reader, for longer than TCP waits for a silent peer") {
  ClientAndServer both("2001", {"5000000"});
  both.run_for(1h);
  CHECK(both.last_of_client() == "write: done after 2000 s\n");
  CHECK(both.output[0] == "5000000 bytes, 0 wrong, then the end\n");
}

TEST_CASE("a probe finds the open window if the packet that told of it was lost") {
  ClientAndServer both("10", {"1000000"});
  both.run_for(9s);
  both.cut();
  both.run_for(2s);
  both.heal();
  both.run_for(10s);
  CHECK(both.output[0] == "1000000 bytes, 0 wrong, then the end\n");
}

TEST_CASE("connect gives up after 127 seconds") {
  ClientAndServer both("0", {"0"});
  std::vector<long> seconds;
  both.delay = [&](const Packet&) {
    seconds.push_back(both.now.time_since_epoch() / 1s);
    return std::nullopt;
  };
  both.run_for(1h);
  CHECK(both.output[1] == "connect: ETIMEDOUT after 127 s\n");
  CHECK(seconds == std::vector<long>{0, 1, 3, 7, 15, 31, 63});
}

TEST_CASE("a connection to a silent peer ends when it does on Linux") {
  const auto [client, expected] = GENERATE(table<std::vector<std::string>, std::string>({
      {{"1", "read"}, "read: ETIMEDOUT after 926 s\n"},
      {{"1", "read", "impatient"}, "read: ETIMEDOUT after 20 s\n"},
      {{"0", "read", "keepalive"}, "read: ETIMEDOUT after 7874 s\n"},
      {{"1", "linger"}, "close: done after 30 s\n"},
      {{"0", "read"}, "connect: done after 0 s\n"},
  }));
  ClientAndServer both("0", client);
  both.run_for(500ms);
  both.cut();
  both.run_for(5h);
  CHECK(both.last_of_client() == expected);
}

TEST_CASE("a peer sees a kill at once, and a loss of power only when it sends") {
  const bool keeps_alive = GENERATE(false, true);
  ClientAndServer killed("100000", {keeps_alive ? "1" : "0", "read"});
  killed.run_for(11500ms);
  killed[0].kill_programs();
  killed.run_for(1s);
  CHECK(killed.last_of_client() == (keeps_alive ? "read: ECONNRESET after 10 s\n" : "read: done after 10 s\n"));

  ClientAndServer dark("0", {"0", "read", keeps_alive ? "keepalive" : ""});
  dark.run_for(11500ms);
  dark[0].lose_power();
  dark.run_for(5h);
  CHECK(dark.last_of_client() == (keeps_alive ? "read: ECONNRESET after 7199 s\n" : "connect: done after 0 s\n"));
}

TEST_CASE("a killed process still sends what it has written, unless the power fails") {
  const bool loses_power = GENERATE(false, true);
  ClientAndServer both("0", {"50000", "read"});
  both.run_for(500ms);
  both.cut();
  both.run_for(5s);
  if (loses_power) both[1].lose_power();
  else both[1].kill_programs();
  both.run_for(5s);
  both.heal();
  both.run_for(1h);
  CHECK(both.output[0] == (loses_power ? "" : "50000 bytes, 0 wrong, then the end\n"));
}

TEST_CASE("another machine answers a datagram, and refuses where nobody listens") {
  Cluster cluster(3);
  cluster.start_case(0, {"network_echo"});
  cluster.start_case(1, {"network_ask"});
  cluster.start_case(2, {"network_client", "0"});
  cluster.run_for(5s);
  CHECK(cluster.output[1] == "answer = 3\nanswer fails with ECONNREFUSED\n");
  CHECK(cluster.output[2] == "connect: ECONNREFUSED after 0 s\n");
}

TEST_CASE("no packet leaves a machine for its own addresses, for those of nobody, or for names") {
  Cluster cluster(2);
  int packets = 0;
  cluster.delay = [&](const Packet&) {
    ++packets;
    return std::nullopt;
  };
  cluster.start_case(0, {"network_addresses"});
  cluster.start_case(1, {"network_names"});
  cluster.run_for(1s);
  CHECK(cluster.output[0] ==
        "127.0.0.9 ::ffff:127.0.0.1\n10.0.0.1 ::ffff:10.0.0.1\n::1 ::1\n::ffff:127.0.0.1 ::ffff:127.0.0.1\n"
        "0.0.0.0 ::ffff:127.0.0.1\n10.0.0.9 fails with ENETUNREACH\nfd00::9 fails with ENETUNREACH\n"
        "beside both fails with EADDRINUSE\nforeign fails with EADDRNOTAVAIL\n"
        "to only IPv6 fails with ECONNREFUSED\nbeside only IPv6 = 0\n");
  CHECK_THAT(cluster.output[1], Catch::Matches("lo 127.0.0.1\neth0 10.0.0.2\nlo ::1\n.* = 2\n.* = 2\n"
                                               "m1 10.0.0.2\nnobody is unknown\nDNS 10.2\n.* = 1\n"));
  CHECK(packets == 0);
  CHECK(cluster[0].gaps().empty());
  CHECK(cluster[1].gaps().empty());
}

TEST_CASE("an unknown option of a socket is a gap") {
  Cluster cluster(1);
  cluster.start_case(0, {"network_unknown_option"});
  cluster.run_for(1s);
  REQUIRE(cluster[0].gaps().size() == 1);
  CHECK_THAT(cluster[0].gaps()[0], Catch::Contains("setsockopt"));
}

}  // namespace
}  // namespace faultline::linux_test
