// What the real kernel cannot show about outputs, clocks and the settings of a machine.
#include <catch2/catch.hpp>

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
