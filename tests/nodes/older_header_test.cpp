// The constants of a released header can still be used when a program is compiled.
#include <catch2/catch.hpp>

#include "sim/scenario/maelstrom.hpp"

TEST_CASE("the workloads of Maelstrom are constants in their older header") {
  STATIC_REQUIRE(faultline::maelstrom_workloads.at(0).name == "echo");
  STATIC_REQUIRE(faultline::maelstrom_services == "MaelstromServices");
  CHECK(faultline::find_workload("echo") == faultline::maelstrom_workloads.data());
}
