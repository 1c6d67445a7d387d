// Socket options that cannot be compared with every host, because they depend on IPv6, timing or a second machine.
#include <catch2/catch.hpp>

#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

std::string output_of_socket_case(const std::string& name, std::size_t unsupported = 0) {
  Cluster cluster(1);
  cluster.start_case(0, {name});
  cluster.run_for(10s);
  CHECK(cluster.statuses[0] == std::vector{0});
  CHECK(cluster[0].gaps().size() == unsupported);
  return cluster.output[0];
}

// The expected values are the output of `linux_cases NAME` on an idle Linux host.
TEST_CASE("socket options have the effects that were recorded on Linux", "[socket-options]") {
  CHECK(output_of_socket_case("socket_control_ip6") ==
        "size 1 flags 0 used 88 41/50=0000000000000000000000000000000101000000 41/52=05000000 41/67=21000000\n"
        "size 1 flags 2000 used 64 "
        "41/25=6f0000000301040000000000000000000a000000000000000000000000000000000000000000000100000000\n"
        "size 1 flags 0 used 64 41/50=00000000000000000000ffff7f00000101000000 0/2=40000000\n"
        "size 1 flags 2000 used 64 "
        "41/25=6f0000000203030000000000000000000a0000000000000000000000000000000000ffff7f00000100000000\n");
  CHECK(output_of_socket_case("socket_control_timestamps") == "3\n3\n3\n3\n3\n3\n");
  CHECK(output_of_socket_case("socket_control_drops") == "50\n");
  CHECK(output_of_socket_case("socket_effects_cork") == "2\n0\n0\n");
  CHECK(output_of_socket_case("socket_effects_notsent_lowat") == "little is unsent = 1\nevents = 0\nevents = 1\n");
  CHECK(output_of_socket_case("socket_effects_fin_timeout") == "reset = 0\nreset = 1\n");
}

TEST_CASE("a datagram keeps its TTL and TOS between machines, and obeys the MTU of eth0", "[socket-options]") {
  Cluster cluster(2);
  cluster.start_case(0, {"socket_control_server"});
  cluster.run_for(100ms);
  cluster.start_case(1, {"socket_control_client"});
  cluster.run_for(1s);
  CHECK(cluster.output[0] == "size 1472 flags 0 used 80 0/8=020000000a0000010a000001 0/2=01000000 0/1=01\n");
  CHECK(cluster.output[1] ==
        "mtu = 1500\nsend fails with EMSGSIZE\nsend = 1472\n"
        "size 0 flags 2000 used 48 0/11=5a00000001000000dc0500000000000000000000000000000000000000000000\n");
}

TEST_CASE("IP_FREEBIND binds to an absent address, which cannot send", "[socket-options]") {
  CHECK(output_of_socket_case("socket_effects_free_bind") ==
        "bind fails with EADDRNOTAVAIL\nbind = 0\nsend fails with ENETUNREACH\n");
}

TEST_CASE("an option value whose effect is not simulated fails and is reported", "[socket-options]") {
  CHECK(output_of_socket_case("socket_effects_unsupported", 2) ==
        "default = 0\nother fails with ENOPROTOOPT\nbbr fails with ENOPROTOOPT\n");
}

}  // namespace
}  // namespace faultline::linux_test
