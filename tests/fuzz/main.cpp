// The fuzzer's entry points: libFuzzer calls them. An exception of a target ends the process, as a sanitizer does.
#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <set>

#include "tests/fuzz/targets.hpp"

namespace {

using faultline::fuzz::Target;
const Target* chosen = nullptr;

void list_targets(std::ostream& out) {
  for (const Target& target : faultline::fuzz::targets()) out << target.name << '\n';
}

/// Writes each sample only once, because libFuzzer runs all files of a corpus before it looks at its time limit.
void write_corpus(const Target& target, const std::string& folder) {
  std::set<std::string> written;
  for (std::uint64_t seed = 0; seed < 300; ++seed)
    if (const auto [bytes, is_new] = written.insert(sample_of(target, seed).bytes); is_new)
      std::ofstream(folder + "/seed-" + std::to_string(seed), std::ios::binary) << *bytes;
}

}  // namespace

/// Takes the target's name off the arguments, the first one.
extern "C" int LLVMFuzzerInitialize(int* argc, char*** argv) {
  const std::string_view first = *argc > 1 ? (*argv)[1] : "";
  if (first == "--list") {
    list_targets(std::cout);
    std::exit(0);
  }
  for (const Target& target : faultline::fuzz::targets())
    if (target.name == first) chosen = &target;
  if (!chosen) {
    list_targets(std::cerr << "fuzz_decode: the first argument is one of these targets:\n");
    std::exit(2);
  }
  if (*argc == 4 && std::string_view((*argv)[2]) == "--corpus") {
    write_corpus(*chosen, (*argv)[3]);
    std::exit(0);
  }
  (*argv)[1] = (*argv)[0];
  ++*argv, --*argc;
  return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  chosen->read(bytes);
  if (chosen->seal) {
    std::string sealed(bytes);
    chosen->seal(sealed);
    chosen->read(sealed);
  }
  return 0;
}
