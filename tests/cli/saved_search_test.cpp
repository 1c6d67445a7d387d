// What `explore --save` believes, and which programs a saved search or a sweep belongs to.
#include <catch2/catch.hpp>

#include "run/nodes/programs.hpp"
#include "tests/cli/command.hpp"

namespace faultline::saved_search_test {
using Catch::Matchers::Contains;
using command::call, command::Ran, testing::Folder, testing::read;

const std::string explore_small = "explore tests/cli/of_a9898f9/small.json --no-reductions --threads 1 --save ";

TEST_CASE("a damaged search of a9898f9 is refused, and the same file without its damage gives the right count") {
  const Folder folder;
  const std::string crash = read("tests/explore/saved/crash.search");
  const std::string wrong_count = read("tests/explore/saved/wrong-count.search");
  for (const std::string& bytes : {crash, wrong_count}) {
    for (const char* trust : {"", " --trust"}) {
      const Ran ran = call(explore_small + folder.write("search", bytes) + trust);
      CHECK(ran.code == 2);
      CHECK_THAT(ran.err, Contains("search is corrupt: "));
    }
    CHECK((read(folder / "search") == bytes));
  }
  constexpr std::size_t between_flipped_bits = 41'000;
  const std::string whole = wrong_count.substr(0, between_flipped_bits) + crash.substr(between_flipped_bits);
  const Ran ran = call(explore_small + folder.write("search", whole));
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("1,578, all reachable states") && Contains("an earlier release saved the checkpoint"));
  CHECK_THAT(call(explore_small + folder.write("search", whole) + " --trust").out,
             Contains("1,578, all reachable states") && Contains("The result relies on") && !Contains("started over"));
}

TEST_CASE("a search goes on from its own file, and not from one with a flipped bit") {
  const Folder folder;
  REQUIRE(call(explore_small + (folder / "search") + " --depth 4").code == 3);
  std::string bytes = read(folder / "search");
  CHECK_THAT(call(explore_small + (folder / "search")).out, Contains("1,578, all") && !Contains("started over"));
  bytes.at(bytes.size() - 20) ^= 4;
  const Ran ran = call(explore_small + folder.write("search", bytes));
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains("its checksum is wrong"));
}

TEST_CASE("the hash of a scenario's programs has each of them, and the interpreter of a script") {
  const Folder folder;
  Scenario s;
  s.protocol.parameters["A.program"] = '"' + folder.write("node.py", "a") + '"';
  s.protocol.except.emplace_back().parameters["B.program"] = '"' + folder.write("other.wasm", "b") + '"';
  folder.write("python.wasm", "c");
  for (const char* file : {"node.py", "other.wasm", "python.wasm"}) {
    INFO(file);
    const std::uint64_t before = hash_of_programs(s);
    CHECK_NOTHROW(check_programs(s, before));
    folder.write(file, "changed");
    CHECK_THROWS_WITH(check_programs(s, before), Contains("has changed") && Contains(file));
    CHECK_THROWS_AS(check_programs(s, before), ProgramChanged);
  }
}

}  // namespace faultline::saved_search_test
