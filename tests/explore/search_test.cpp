// A search with several threads, and one that was interrupted.
#include "explore/search.hpp"

#include <filesystem>
#include <fstream>

#include "tests/explore/explored.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

const std::string two_broadcasts = "{'request': 'Broadcast', 'by': [0, 1], 'at': 0}";

ExploreOptions all_states() {
  ExploreOptions options;
  options.use_local_graph = options.use_symmetry = false;
  return options;
}

void check_equal(const Exploration& a, const Exploration& b) {
  CHECK(a.states == b.states);
  CHECK(a.transitions == b.transitions);
  CHECK(a.depth == b.depth);
  CHECK(a.ends == b.ends);
  CHECK(a.end == b.end);
  CHECK(a.judged == b.judged);
  CHECK(a.path == b.path);
}

}  // namespace

TEST_CASE("the result does not depend on the number of threads") {
  const Scenario s = scenario("EagerReliableBroadcast", 2, two_broadcasts);
  const Scenario wrong = scenario("NobodyRelays", 3, two_broadcasts);
  for (const Scenario* scenario : {&s, &wrong}) {
    ExploreOptions options = all_states();
    options.faults.crashes = 1;
    const Exploration one = explore(*scenario, options);
    for (std::uint32_t threads : {2, 3}) {
      options.threads = threads;
      check_equal(explore(*scenario, options), one);
    }
  }
}

TEST_CASE("a search that was interrupted goes on from its file, and has the same result") {
  const Scenario s = scenario("EagerReliableBroadcast", 3, two_broadcasts);
  ExploreOptions options = all_states();
  options.most_depth = 13;
  const Exploration whole = explore(s, options);
  options.file = (std::filesystem::temp_directory_path() / "faultline-search-test").string();
  options.identity = "a test";
  std::filesystem::remove(options.file);
  int calls = 0;
  options.go_on = [&](const SearchResult&) { return ++calls % 4 != 0; };
  int interruptions = 0;
  Exploration e = explore(s, options);
  for (; e.end == SearchEnd::Asked; ++interruptions) {
    CHECK(std::filesystem::exists(options.file));
    e = explore(s, options);
  }
  CHECK(interruptions >= 2);
  check_equal(e, whole);
  CHECK(std::filesystem::exists(options.file) == (whole.end == SearchEnd::Depth));  // a deeper search can go on
  options.most_states = 1;
  options.most_depth = 100;
  explore(s, options);
  CHECK_FALSE(std::filesystem::exists(options.file));

  std::ofstream(options.file) << "something else";
  CHECK_THROWS_AS(explore(s, options), std::runtime_error);
  std::filesystem::remove(options.file);
  options.file += "/no-such-folder/search";
  options.go_on = {};
  CHECK_THROWS_AS(explore(s, options), std::runtime_error);
}
