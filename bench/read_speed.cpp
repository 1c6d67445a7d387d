// read_speed: the CPU time for reading the slowest of the hostile scenario files, which have up to 40 MB.
#include <cstdio>
#include <ctime>

#include "sim/scenario/file/read.hpp"
#include "tests/scenario/hostile_files.hpp"

int main() {
  const auto files = faultline::hostile::crafted();
  double longest = 0;
  std::size_t slowest = 0;
  for (std::size_t i = 0; i < files.size(); ++i) {
    const std::string text = files[i].text();
    const std::clock_t began = std::clock();
    static_cast<void>(faultline::read_scenario(text, "hostile.json"));
    const double seconds = static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
    if (seconds <= longest) continue;
    longest = seconds;
    slowest = i;
  }
  std::printf("%zu files; the slowest is number %zu, with %.2f s\n", files.size(), slowest, longest);
}
