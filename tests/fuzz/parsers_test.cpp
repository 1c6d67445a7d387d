// Properties that each parser of targets.hpp has. `test_parsers -c NAME` tries one of them.
#include <catch2/catch.hpp>
#include <filesystem>
#include <sstream>

#include "sim/core/json.hpp"
#include "tests/fuzz/mutation.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

constexpr std::uint64_t samples_of_a_target = 150;

std::string shown(std::string_view bytes) {
  std::string text;
  json::quote(text, bytes.substr(0, 4000));
  return text;
}

Meaning read_or_fail(const Target& target, const std::string& bytes) {
  try {
    return target.read(bytes);
  } catch (const std::exception& broken) {
    FAIL(broken.what() << "\nin " << shown(bytes));
    return {};
  }
}

/// May an input with checksums have this meaning after a change?
bool is_harmless(const Target& target, const std::string& damaged, const std::string& original) {
  if (!target.is_checked_by_line) return damaged == original;
  std::istringstream lines(damaged);
  for (std::string line; std::getline(lines, line);)
    if (('\n' + original).find('\n' + line + '\n') == std::string::npos) return false;
  return true;
}

void check_round_trips(const Target& target) {
  for (std::uint64_t seed = 0; seed < samples_of_a_target; ++seed) {
    const Sample sample = sample_of(target, seed);
    INFO("sample " << seed << ": " << shown(sample.bytes));
    const Meaning read = read_or_fail(target, sample.bytes);
    REQUIRE(read);
    REQUIRE(*read == sample.meaning);
  }
}

void check_mutations(const Target& target) {
  constexpr std::uint64_t mutations_of_a_sample = 20;
  std::uint64_t taken = 0, refused = 0;
  Sample sample;
  for (std::uint64_t seed = 0; seed < target.mutations; ++seed) {
    CAPTURE(seed);
    if (seed % mutations_of_a_sample == 0) sample = sample_of(target, seed / mutations_of_a_sample);
    Draws draws(Key(seed, stream("mutation")));
    std::string bytes = mutated(sample.bytes, draws);
    if (target.seal) {
      const Meaning damaged = read_or_fail(target, bytes);
      if (damaged && !is_harmless(target, *damaged, sample.meaning)) FAIL("a damaged file passes: " << shown(bytes));
      target.seal(bytes);
    }
    if (bytes != sample.bytes) ++(read_or_fail(target, bytes) ? taken : refused);
  }
  // Otherwise the changes do not get past the first check of the parser, or a checksum.
  CHECK(taken >= target.mutations / 100);
  CHECK(refused >= target.mutations / 100);
}

}  // namespace

TEST_CASE("a parser reads the value that was written") {
  for (const Target& target : targets()) {
    DYNAMIC_SECTION(target.name) { check_round_trips(target); }
  }
}

TEST_CASE("a changed input gives a result or a problem with its place") {
  for (const Target& target : targets()) {
    DYNAMIC_SECTION(target.name) { check_mutations(target); }
  }
}

TEST_CASE("no file of an earlier input is left for the next one") {
  const Target target = old_search_target();
  REQUIRE(target.read(sample_of(target, 0).bytes));
  CHECK(std::filesystem::is_empty(std::filesystem::path(fresh_file()).parent_path()));
}

TEST_CASE("a problem outside of its text does not count as located") {
  CHECK_NOTHROW(expect_located("ab\nc", {{input_name, 2, 2, "", "found the end"}}));
  CHECK_THROWS(expect_located("ab\nc", {{input_name, 3, 1, "", "found the end"}}));
  CHECK_THROWS(expect_located("ab\nc", {{input_name, 2, 3, "", "found the end"}}));
  CHECK_THROWS(expect_located("ab\nc", {{input_name, 1, 1, "", ""}}));
  CHECK_THROWS(expect_located("ab\nc", {}));
}

}  // namespace faultline::fuzz
