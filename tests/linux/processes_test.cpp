// Commands, the order of threads, and the records of calls.
#include <catch2/catch.hpp>
#include <csignal>

#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

TEST_CASE("the seed alone chooses the order of the threads of a machine") {
  const auto race = [](std::uint64_t seed) {
    Cluster cluster(1, seed);
    cluster.start_case(0, {"process_race"});
    cluster.run_for(1s);
    CHECK(cluster.output[0].size() == 25);
    return std::pair(cluster.output[0], cluster[0].digest());
  };
  const auto first = race(1), other = race(2);
  CHECK(race(1) == first);
  CHECK(other.first != first.first);
  CHECK(other.second != first.second);
}

TEST_CASE("a command that cannot start names the program and the cause") {
  Cluster cluster(1);
  cluster.start(0, {"sh", "-c", "echo '#!/bin/missing' > lost; echo text > text; chmod +x lost text; : > plain"});
  cluster.run_for(1s);
  const auto fails = [&](const std::string& program, const std::string& cause) {
    CHECK_THROWS_WITH(cluster.start(0, {program}), "cannot start \"" + program + "\": " + cause);
    CHECK_THROWS_AS(cluster.start(0, {program}), kernel::CannotStart);
  };
  fails("missing", "it is in no directory of PATH, which is /usr/local/bin:/usr/bin:/bin");
  fails("./missing", "./missing does not exist on the machine");
  fails("./plain", "./plain is not an executable file");
  fails("./lost", "its interpreter /bin/missing does not exist on the machine");
  fails("./text", "./text is neither a program for x86-64 Linux nor a script that begins with #!");
  CHECK_THROWS_WITH(cluster[0].start({.arguments = {"true"}, .folder = "/nowhere"}),
                    "cannot start \"true\": the machine has no directory /nowhere");
  CHECK(cluster.start(0, {"false"}) == 1);
  cluster.run_for(1s);
  CHECK(cluster.statuses[0] == std::vector{0, 256});
}

TEST_CASE("a command reports its own end, but not one by a fault") {
  Cluster cluster(1);
  cluster.start(0, {"sh", "-c", "(sleep 2; echo orphan) & kill $$"});
  cluster.start(0, {"sh", "-c", "sleep 5; echo late"});
  cluster.run_for(3s);
  cluster[0].kill_programs();
  cluster.run_for(10s);
  CHECK(cluster.output[0] == "orphan\n");
  CHECK(cluster.statuses[0] == std::vector{SIGTERM});
}

TEST_CASE("the input of a command has no limit") {
  Cluster cluster(1);
  const int command = cluster[0].start({.arguments = {"sh", "-c", "head -c 300000 | wc -c"}, .has_input = true});
  cluster[0].give_input(command, std::string(300'000, 'x'));
  cluster.run_for(1s);
  CHECK(cluster.output[0] == "300000\n\n");
}

TEST_CASE("a step of the wall clock ends a wait of a futex on this clock") {
  Cluster cluster(1);
  cluster.start_case(0, {"futex_waits_an_hour_of_the_wall_clock"});
  cluster.run_for(1s);
  cluster.wall_ahead = 3590s;
  cluster[0];
  cluster.run_for(8s);
  CHECK(cluster.output[0].empty());
  cluster.run_for(2s);
  CHECK_THAT(cluster.output[0], Catch::EndsWith("fails with ETIMEDOUT\n"));
}

TEST_CASE("a machine names the calls of newer kernels that it has refused, but for the probes of the C library") {
  Cluster cluster(1);
  cluster.start_case(0, {"process_makes_absent_calls"});
  cluster.run_for(1s);
  CHECK(cluster[0].absent_calls() == std::vector<std::string>{"io_uring_setup", "openat2"});
  CHECK(cluster[0].gaps().empty());
}

TEST_CASE("a call without a handler is a gap, and records change no digest") {
  std::vector<kernel::CallRecord> records;
  Cluster recorded(1), plain(1);
  recorded[0].record_calls(&records);
  for (Cluster* cluster : {&recorded, &plain}) {
    cluster->start_case(0, {"process_makes_unknown_call"});
    cluster->run_for(1s);
  }
  CHECK(plain[0].gaps() == std::vector<std::string>{"linux_cases made the call tuxcall, which Faultline lacks"});
  REQUIRE(records.size() > 2);
  CHECK(records.back().digest == plain[0].digest());
  CHECK(records.back().text == "linux_cases, thread 100: exit_group(0) = 0");
  CHECK(records[records.size() - 2].text ==
        R"(linux_cases, thread 100: write(1, "syscall(SYS_tuxcall) fails with ENOSYS\n", 39) = 39)");
}

}  // namespace
}  // namespace faultline::linux_test
