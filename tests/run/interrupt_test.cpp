#include "run/console/interrupt.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <thread>

namespace faultline {

TEST_CASE("a second signal is fatal, unless it follows the first at once") {
  const bool is_late = GENERATE(false, true);
  const pid_t child = fork();
  if (child == 0) {
    const Interrupt interrupt;
    std::raise(SIGTERM);
    if (is_late) std::this_thread::sleep_for(std::chrono::milliseconds(200));
    std::raise(SIGTERM);
    _exit(Interrupt::asked() ? 0 : 1);
  }
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  CHECK(status == (is_late ? SIGTERM : 0));
}

}  // namespace faultline
