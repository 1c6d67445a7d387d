// Files that want to crash the reader or to eat the machine. Each is read in a process of its own,
// whose end and memory are measured. bench/read_speed measures the time.
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <fstream>

#include "random_scenario.hpp"
#include "sim/core/random.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/scenario/hostile_files.hpp"

using namespace faultline;

namespace {

#ifdef __SANITIZE_ADDRESS__
constexpr bool sanitized = true;  // keeps freed memory
#elif defined(__has_feature)
constexpr bool sanitized = __has_feature(address_sanitizer);
#else
constexpr bool sanitized = false;
#endif

/// Ends a reader that hangs, or whose time grows with the square of a file of 16 MB. A good one needs about a second.
constexpr rlim_t most_cpu_seconds = 120;

/// A line of /proc/self/status, in kB.
long status(const std::string& name) {
  std::ifstream file("/proc/self/status");
  for (std::string line; std::getline(file, line);)
    if (line.starts_with(name + ":")) return std::stol(line.substr(name.size() + 1));
  return 0;
}

struct Cost {
  bool ended = false, scenario = false;
  std::size_t problems = 0;
  long kilobytes = 0;
};

Cost cost_of_reading(const std::string& text) {
  int ends[2];
  REQUIRE(pipe(ends) == 0);
  const pid_t child = fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    const rlimit limit{most_cpu_seconds, most_cpu_seconds};
    if (setrlimit(RLIMIT_CPU, &limit) != 0) _exit(1);
    std::ofstream("/proc/self/clear_refs") << "5";  // the peak starts here
    const long before = status("VmRSS");
    Cost cost;
    {
      const auto result = read_scenario(text, "hostile.json");
      cost.scenario = std::holds_alternative<Scenario>(result);
      if (!cost.scenario) cost.problems = std::get<std::vector<Problem>>(result).size();
      cost.ended = true;
    }
    cost.kilobytes = status("VmHWM") - before;
    const bool told = write(ends[1], &cost, sizeof cost) == sizeof cost;
    _exit(told ? 0 : 1);
  }
  close(ends[1]);
  Cost cost;
  if (read(ends[0], &cost, sizeof cost) != sizeof cost) cost = {};
  close(ends[0]);
  int how = 0;
  waitpid(child, &how, 0);
  cost.ended = cost.ended && WIFEXITED(how) && WEXITSTATUS(how) == 0;
  return cost;
}

/// A good scenario, damaged.
std::string damaged(std::uint64_t seed) {
  Draws draws(Key(seed, stream("hostile")));
  std::string text = to_json(test::random_scenario(seed));
  const char* const pieces[] = {"{",
                                "}",
                                "[",
                                "]",
                                "\"",
                                ",",
                                ":",
                                "0",
                                "-1",
                                "1e999",
                                "null",
                                "\"all\"",
                                "\"9..0\"",
                                "\"1ms\"",
                                "\\",
                                "\xff",
                                "{\"a\":{}}",
                                "[[]]",
                                "99999999999999999999",
                                "\n",
                                "\"\\ud800\"",
                                "true"};
  switch (draws.below(4)) {
    case 0:
      text.resize(draws.below(text.size()));
      break;
    case 1:
      text[draws.below(text.size())] = '\0';
      break;
    case 2: {  // one value becomes another
      const auto colon = text.find(": ", draws.below(text.size()));
      if (colon == text.npos) break;
      text.replace(colon + 2, text.find_first_of(",}\n", colon) - colon - 2, pieces[draws.below(22)]);
      break;
    }
    default:
      for (auto n = 1 + draws.below(8); n > 0; --n) {
        const auto at = draws.below(text.size());
        if (draws.below(2) == 0) text.insert(at, pieces[draws.below(22)]);
        else text.erase(at, 1 + draws.below(6));
        if (text.empty()) text = "{";
      }
  }
  return text;
}

void check(const std::string& text, const std::string& which, Cost& worst) {
  const Cost cost = cost_of_reading(text);
  INFO(which << ", " << text.size() << " bytes: " << text.substr(0, 200));
  CHECK(cost.ended);
  CHECK((cost.scenario || cost.problems > 0));
  if (!sanitized) CHECK(cost.kilobytes < 200'000);
  worst.kilobytes = std::max(worst.kilobytes, cost.kilobytes);
}

}  // namespace

TEST_CASE("Hostile files give problems or a scenario, in under 200 MB", "[slow]") {
  Cost worst;
  const auto files = hostile::crafted();
  for (std::size_t i = 0; i < files.size(); ++i) check(files[i].text(), "crafted file " + std::to_string(i), worst);
  for (std::uint64_t seed = 0; seed < 200; ++seed)
    check(damaged(seed), "damaged scenario " + std::to_string(seed), worst);
  std::printf("hostile files: at most %ld MB\n", worst.kilobytes / 1000);
}

TEST_CASE("Of damaged scenarios some are still scenarios and most are not", "[slow]") {
  int good = 0;
  for (std::uint64_t seed = 0; seed < 1000; ++seed)
    good += std::holds_alternative<Scenario>(read_scenario(damaged(seed), "d.json"));
  CHECK(good > 10);
  CHECK(good < 500);
}
