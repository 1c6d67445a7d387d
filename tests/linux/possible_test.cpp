// tests.cmake runs this hidden test first, and skips the others if it ends with 77.
#include <catch2/catch.hpp>
#include <cstdio>
#include <cstdlib>

#include "tests/linux/cluster.hpp"

namespace faultline::linux_test {
namespace {

TEST_CASE("this computer can run machines", "[.possible]") {
  if (const auto why = Machine::why_impossible()) {
    std::printf("skipped: %s\n", why->c_str());
    std::exit(77);
  }
  CHECK_NOTHROW(Cluster(1));
}

}  // namespace
}  // namespace faultline::linux_test
