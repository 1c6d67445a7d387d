// What the real kernel cannot show about outputs, clocks and the settings of a machine.
#include <catch2/catch.hpp>

#include "kernel/core/constant_names.hpp"
#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

TEST_CASE("the output of a command is a pipe that hands over lines of at most 64 KiB") {
  Cluster cluster(1);
  cluster.start_case(0, {"io_lines"});
  cluster.run_for(1s);
  const std::string longest = std::string(65536, 'x') + "\n";
  CHECK((cluster.output[0] == "ab\n\nc\n" + longest + longest + "xx\n"));
  CHECK(cluster.errors[0] == "pipe\n");
}

TEST_CASE("a line without its end comes out as a copy, and later as a whole") {
  Cluster cluster(1);
  const auto lines_in_next_second = [&] {
    std::string lines;
    const Time end = cluster.now + 1s;
    for (std::optional<Time> wakes = cluster.now; wakes && *wakes < end;) {
      cluster.now = *wakes;
      const kernel::MachineOutput output = cluster[0].go_on();
      for (const auto& line : output.texts) lines += line.text + "\n";
      for (const auto& line : output.unfinished) lines += line.text + "...";
      wakes = output.wakes;
    }
    cluster.now = end;
    return lines;
  };
  cluster.start(0, {"sh", "-c", "printf a; sleep 1.5; printf b; sleep 1; printf 'c\\nd'; sleep 9"});
  CHECK(lines_in_next_second() == "a...");
  CHECK(lines_in_next_second() == "ab...");
  CHECK(lines_in_next_second() == "abc\nd...");
  cluster[0].kill_programs();
  CHECK(lines_in_next_second() == "d\n");
}

TEST_CASE("a gap names the constants that Faultline knows") {
  CHECK(kernel::name_of_socket_option(270, 11) == "NETLINK_EXT_ACK of level SOL_NETLINK");
  CHECK(kernel::name_of_socket_option(6, 999) == "999 of level SOL_TCP");
  CHECK(kernel::name_of_socket_option(999, 1) == "1 of level 999");
  CHECK(kernel::name_of_control_message(1, 2) == "SCM_CREDENTIALS of level SOL_SOCKET");
  CHECK(kernel::name_of_socket_request(0x8946) == "SIOCETHTOOL");
  CHECK(kernel::name_of_netlink_request(26) == "RTM_GETROUTE");
  CHECK(kernel::name_of_fcntl_command(8) == "F_SETOWN");
  CHECK(kernel::unsupported_prctl_option(22).value() == "PR_SET_SECCOMP");
}

TEST_CASE("a step of the wall clock moves the deadlines on this clock, and no durations") {
  const int step = GENERATE(30, -30);
  Cluster cluster(1);
  cluster.start_case(0, {"time_steps"});
  cluster.run_for(10s);
  cluster.wall_ahead = std::chrono::seconds(step);
  cluster[0];
  cluster.run_for(300s);
  const std::string moved = std::to_string(100 - step) + "\n";
  CHECK(cluster.output[0] == moved + "100\n" + moved + "100\n10 cancelled\n" + moved);
}

TEST_CASE("the timers of a process end with it") {
  Cluster cluster(1);
  cluster.start_case(0, {"time_ends_with_timers"});
  cluster.run_for(100ms);
  CHECK(cluster.statuses[0] == std::vector{0});
  CHECK(!cluster[0].go_on().wakes);
}

TEST_CASE("a program sees the setup of its machine, and a limit that has no effect is a gap") {
  Cluster cluster(1, 1, [](MachineSetup& setup) { setup.cpus = 70; });
  cluster.start_case(0, {"system_of_machine"});
  cluster.run_for(1s);
  CHECK(cluster.output[0] == "m0, 70 processors, user 1000, clock kept\n");
  REQUIRE(cluster[0].gaps().size() == 1);
  CHECK_THAT(cluster[0].gaps()[0], Catch::Contains("to limit CPU time, memory or the size of files"));
}

}  // namespace
}  // namespace faultline::linux_test
