// The loader of WebAssembly with its engine. libFuzzer does not get this target, because Wasmtime is not instrumented.
#include <catch2/catch.hpp>
#include <cstdlib>
#include <iostream>

#include "nodes/wasm/program.hpp"
#include "nodes/wasm/wasmtime.hpp"
#include "tests/fuzz/mutation.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/fuzz/wasm_writer.hpp"
#include "tests/support/folder.hpp"

namespace faultline::fuzz {
namespace {

/// Writes "hello" with fd_write, and exits with 7.
std::string greeting_program() {
  using namespace std::string_literals;
  using wasm::list, wasm::section, wasm::Section, wasm::with_length;
  const auto from_wasi = [](const std::string& name, char type) {
    return with_length("wasi_snapshot_preview1") + with_length(name) + '\0' + type;
  };
  const std::string write = "\x41\1\x41\0\x41\1\x41\x20\x10\0\x1a"s, leave = "\x41\7\x10\1";
  const std::string place_and_length = "\x08\0\0\0\6\0\0\0"s;
  return std::string(wasm::head) +
         section(Section::Types, list({"\x60\4\x7f\x7f\x7f\x7f\1\x7f", "\x60\1\x7f\0"s, "\x60\0\0"s})) +
         section(Section::Imports, list({from_wasi("fd_write", 0), from_wasi("proc_exit", 1)})) +
         section(Section::Functions, list({"\2"})) + section(Section::Memories, list({"\0\1"s})) +
         section(Section::Exports, list({with_length("memory") + "\2\0"s, with_length("_start") + "\0\2"s})) +
         section(Section::Code, list({with_length('\0' + write + leave + '\x0b')})) +
         section(Section::Data, list({"\0\x41\0\x0b"s + with_length(place_and_length + "hello\n")}));
}

/// Returns why the program has ended. Nothing if the loader refuses it.
std::optional<std::string> load_and_run(const std::string& file) {
  std::shared_ptr<const nodes::Program> program;
  try {
    program = nodes::Program::load(file);
  } catch (const std::runtime_error& refusal) {
    CHECK_THAT(refusal.what(), Catch::StartsWith(file));
    return {};
  }
  const auto instance = nodes::Instance::make(program, Draws(Key(1, stream("program"))));
  instance->run();
  return instance->ended;
}

}  // namespace

TEST_CASE("a changed WebAssembly program is refused by its name, or runs", "[.][engine]") {
  try {
    nodes::wasmtime();
  } catch (const std::runtime_error& missing) {
    std::cout << "skipped: " << missing.what() << '\n';
    std::exit(77);
  }
  const testing::Folder folder;
  setenv("XDG_CACHE_HOME", (folder / "cache").c_str(), 1);  // the cache of the user does not get these programs
  REQUIRE(load_and_run(folder.write("right.wasm", greeting_program())) == "it ended with exit code 7");

  std::uint64_t refused = 0, ran = 0;
  for (std::uint64_t seed = 0; seed < 1500; ++seed) {
    CAPTURE(seed);
    Draws draws(Key(seed, stream("mutation")));
    const std::string file = folder.write(std::to_string(seed) + ".wasm", mutated(greeting_program(), draws));
    ++(load_and_run(file) ? ran : refused);
  }
  CHECK(ran >= 20);
  CHECK(refused >= 20);
}

}  // namespace faultline::fuzz
