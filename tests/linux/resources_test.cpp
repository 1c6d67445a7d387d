// What a machine has of its own: memory, a processor, and ids that begin again after a loss of power.
#include <catch2/catch.hpp>
#include <fstream>
#include <set>

#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

std::string output_of_next_case(Cluster& cluster, const std::string& name) {
  cluster.output[0].clear();
  cluster.start_case(0, {name});
  cluster.run_for(1s);
  return cluster.output[0];
}

TEST_CASE("a mapping may be larger than the memory of the host, or that is a gap") {
  constexpr int strict = 2;
  int overcommit = 0;
  std::ifstream("/proc/sys/vm/overcommit_memory") >> overcommit;
  Cluster cluster(1);
  const std::string output = output_of_next_case(cluster, "resources_huge_mappings");
  CHECK(cluster[0].gaps().size() == (overcommit == strict ? 1 : 0));
  if (overcommit != strict) CHECK_THAT(output, Catch::Contains("!= MAP_FAILED = 1\n") && Catch::EndsWith(" = 0\n"));
}

TEST_CASE("cpuid hides rdrand, rdseed and the core, where the processor can trap it") {
  std::ifstream processor("/proc/cpuinfo");
  bool can_trap = false;
  for (std::string word; !can_trap && processor >> word;) can_trap = word == "cpuid_fault";
  Cluster cluster(1);
  CHECK_THAT(output_of_next_case(cluster, "resources_processor"),
             Catch::StartsWith(can_trap ? "trapped 1, rdrand 0, core 0, rdseed 0\n" : "trapped 0"));
}

TEST_CASE("a kill releases a robust mutex and ids go on; a loss of power releases none, and ids begin again") {
  Cluster cluster(1);
  const std::string name = "resources_robust_mutex_in_file";
  CHECK(output_of_next_case(cluster, name) == "100 locked\n");
  cluster[0].kill_programs();
  CHECK(output_of_next_case(cluster, name) == "101 EOWNERDEAD\n");
  std::set<std::string> outputs;
  for (int boot = 0; boot < 16; ++boot) {
    cluster[0].lose_power();
    outputs.insert(output_of_next_case(cluster, name));
  }
  CHECK(outputs == std::set<std::string>{"100 EBUSY\n", "101 EBUSY\n", "102 EBUSY\n"});
}

}  // namespace
}  // namespace faultline::linux_test
