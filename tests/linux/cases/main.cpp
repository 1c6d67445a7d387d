// Runs one case, or lists the compared ones.
#include <array>

#include "tests/linux/cases/case.hpp"

namespace linux_cases {
namespace {

struct Case {
  const char* name;
  void (*run)();
  bool is_compared;
};
std::array<Case, 1000> cases;
std::size_t count = 0;

}  // namespace

char** arguments = nullptr;

bool add_case(const char* name, void (*run)(), bool is_compared) {
  cases.at(count++) = {name, run, is_compared};
  return true;
}

long show_result(const char* what, long result) {
  const int error = errno;
  if (result == -1) std::printf("%s fails with %s\n", what, strerrorname_np(error));
  else std::printf("%s = %ld\n", what, result);
  errno = error;
  return result;
}

}  // namespace linux_cases

int main(int argc, char** argv) {
  using namespace linux_cases;
  std::setvbuf(stdout, nullptr, _IOLBF, 0);
  for (std::size_t i = 0; i < count; ++i) {
    if (argc == 1 && cases[i].is_compared) std::puts(cases[i].name);
    if (argc == 1 || std::strcmp(argv[1], cases[i].name) != 0) continue;
    arguments = argv + 2;
    cases[i].run();
    return 0;
  }
  return argc == 1 ? 0 : 127;
}
