// A saved search goes on unless it is stale or damaged. The release a9898f9 has written the files of the folder
// `saved`.
#include <unistd.h>

#include <filesystem>

#include "explore/steps.hpp"
#include "sim/core/build_id.hpp"
#include "tests/explore/fragile.hpp"
#include "tests/support/folder.hpp"

namespace faultline {
namespace {

std::string own_search_file() {
  return (std::filesystem::temp_directory_path() / ("faultline-saved-" + std::to_string(getpid()))).string();
}

/// Goes on from a copy of the file, and checks that the search ends like one that was never interrupted. Returns why it
/// has begun anew. The search has one crash, or else a limit of timers.
std::string go_on_from(bool is_trusted, const std::string& name, const std::string& keys,
                       std::optional<std::uint32_t> timers = {}) {
  const Scenario s = WithFragileAlgorithms::read(keys);
  ExploreOptions options;
  options.faults.crashes = timers ? 0 : 1;
  options.most_timers = timers;
  const Exploration whole = explore(s, options);
  const testing::Folder folder;
  const std::string saved = testing::read("tests/explore/saved/" + name + ".search");
  options.file = folder.write("search", saved);
  options.identity = saved_identity(options.file).value();
  options.trusts_file = is_trusted;
  const Exploration e = explore(s, options);
  CHECK(e.rests_on_trust == e.why_anew.empty());
  testing::check_sound(e);
  CHECK(e.states == whole.states);
  CHECK_FALSE(std::filesystem::remove(options.file));
  CHECK((testing::read(e.old_search) == (e.why_anew.empty() ? "" : saved)));
  return e.why_anew;
}

/// The states are the numbers below 3,000. It counts the states whose next ones are asked for.
struct CountedTree {
  struct State {
    std::uint32_t number;
  };
  std::uint64_t& calls;
  void begin(const Found<State>& found) const { found({1}); }
  void next(const State& s, const Found<State>& found) const {
    ++calls;
    for (const std::uint32_t child : {2 * s.number, 2 * s.number + 1})
      if (child < 3000) found({child});
  }
  static bool holds(const State&) { return true; }
};

/// A search of that tree, whose file has 63 states. 31 of them are done.
struct WithSavedTree {
  WithSavedTree() {
    options.file = folder / "search";
    options.most_depth = 5;
    REQUIRE(search_model(CountedTree{calls}, options).states == 63);
    options.most_depth = SearchOptions{}.most_depth;
  }
  /// Returns the number of states that the search visits.
  std::uint64_t finish() {
    calls = 0;
    CHECK(search_model(CountedTree{calls}, options).states == 2999);
    return calls;
  }
  testing::Folder folder;
  SearchOptions options;
  std::uint64_t calls = 0;
};

}  // namespace

TEST_CASE_METHOD(WithSavedTree, "a saved search goes on only with its own build and its own programs") {
  SECTION("the same") {
    CHECK(why_anew(options).empty());
    CHECK_FALSE(rests_on_trust(options));
    CHECK(finish() == 2999 - 31);
  }
  SECTION("another program") {
    options.programs = 1;
    CHECK_THAT(why_anew(options), Catch::Contains("a program in the scenario has changed"));
    const std::string saved = testing::read(options.file), older = folder.write("search.old", "older");
    options.save_every = {};
    CHECK(finish() == 2999);
    CHECK((testing::read(folder / "search.old2") == saved));
    CHECK(testing::read(older) == "older");
  }
  SECTION("another program that the user trusts, of which later files know") {
    options.programs = 1;
    options.trusts_file = true;
    options.most_depth = 6;
    search_model(CountedTree{calls}, options);
    CHECK(calls == 63);
    options.trusts_file = false;
    CHECK(why_anew(options).empty());
    CHECK(rests_on_trust(options));
  }
  SECTION("another build") {
    const auto bytes_of = [](std::uint64_t n) { return std::string(reinterpret_cast<const char*>(&n), sizeof n); };
    std::string bytes = testing::read(options.file);
    bytes.resize(bytes.size() - sizeof(std::uint64_t));
    bytes.at(bytes.find(bytes_of(build_id()))) ^= 1;
    folder.write("search", bytes + bytes_of(hash_of_file(folder.write("body", bytes))));
    CHECK_THAT(why_anew(options), Catch::Contains("another build"));
    CHECK(finish() == 2999);
  }
}

TEST_CASE_METHOD(WithSavedTree, "a saved search with a flipped bit, a cut or more bytes is refused and kept",
                 "[slow]") {
  const std::string whole = testing::read(options.file);
  const auto check_refusal = [&](const std::string& bytes) {
    folder.write("search", bytes);
    CHECK_THROWS_WITH(search_model(CountedTree{calls}, options), Catch::Contains(options.file));
    CHECK((testing::read(options.file) == bytes));
  };
  for (std::size_t at = 0; at < whole.size(); at += at < 100 || at + 400 > whole.size() ? 1 : 301) {
    INFO(at);
    std::string flipped = whole;
    flipped[at] = static_cast<char>(flipped[at] ^ (1 << at % 8));
    check_refusal(flipped);
    if (at > 0) check_refusal(whole.substr(0, at));
  }
  check_refusal(whole + '\0');
  folder.write("search", "");  // as mktemp makes it
  CHECK_NOTHROW(search_model(CountedTree{calls}, options));
}

TEST_CASE("no state that waits is lost if the last ones were loaded to the disk") {
  const testing::Folder folder;
  const auto state = [](int number) { return std::to_string(number) + std::string(20'000, 'x'); };
  Frontier saved(0), loaded(0);
  for (int i = 0; i < 20; ++i) saved.push(state(i));
  SavedFile out(folder / "f", "wb");
  saved.save(out);
  out.close();
  SavedFile in(folder / "f", "rb");
  loaded.load(in);
  loaded.push(state(20));
  for (int i = 0; i <= 20; ++i) {
    std::string first;
    loaded.pop(first);
    CHECK((first == state(i)));
  }
}

TEST_CASE_METHOD(WithSavedTree, "a search is saved from time to time, so one that is killed loses little") {
  options.save_every = {};
  std::string at_kill;
  options.go_on = [&](const SearchResult& so_far) {
    if (so_far.depth == 10) at_kill = testing::read(options.file);
    return true;
  };
  finish();
  folder.write("search", at_kill);
  options.go_on = {};
  CHECK(finish() == 2999 - 1023);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a search that finds out that it needs other options drops what it has saved") {
  const Scenario s = read(unlucky_link(20, 0, 0));
  ExploreOptions options;
  const Exploration whole = explore(s, options);
  const testing::Folder folder;
  options.file = folder / "search";
  options.save_every = {};
  int calls = 0;
  options.go_on = [&](const SearchResult&) {
    if (++calls == 3) throw NeedsClocks{};
    return true;
  };
  const Exploration e = explore(s, options);
  CHECK(calls > 3);
  CHECK(e.is_ok() == whole.is_ok());
  CHECK(e.why_anew.empty());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a trusted search of version 2 begins anew only if it has left out states") {
  using Catch::Contains;
  const std::string coin = "'processes': 2, 'protocol': 'IdealCoin', 'workload': ";
  CHECK(go_on_from(true, "ideal-coin", coin + "[{'at': 0, 'fields': {'domain': 2}}]").empty());
  CHECK_THAT(
      go_on_from(true, "uneven-coin",
                 coin + "[{'by': 0, 'at': 0, 'fields': {'domain': 2}}, {'by': 1, 'at': 0, 'fields': {'domain': 3}}]"),
      Contains("several domains"));
  const std::string fifo = "'processes': 2, 'protocol': 'DirectLink', 'network': {'fifo': true}, ";
  CHECK(go_on_from(true, "fifo", fifo + sends).empty());
  CHECK_THAT(go_on_from(true, "own-messages", fifo + "'workload': [{'by': 0, 'to': 0, 'every': '1ms', 'count': 2}]"),
             Contains("sends to itself"));
  CHECK_THAT(go_on_from(false, "fifo", fifo + sends),
             Contains("an earlier release saved the checkpoint, without a checksum"));
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a saved search begins anew if its algorithm has other states or properties") {
  const std::string store =
      "'processes': 2, 'protocol': 'QuorumStore', 'workload': [{'by': 0, 'at': 0, 'commands': {'Put': 1}}]";
  for (const bool is_trusted : {false, true}) CHECK_FALSE(go_on_from(is_trusted, "quorum-store", store, 0).empty());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "no flipped bit in a search of version 2 changes the result") {
  const Scenario s = read("'processes': 2, 'protocol': 'DirectLink', 'network': {'fifo': true}, " + sends);
  ExploreOptions options;
  options.faults.crashes = 1;
  options.use_local_graph = options.use_symmetry = false;
  const std::uint64_t states = explore(s, options).states;
  const testing::Folder folder;
  const std::string old = "tests/explore/saved/fifo.search", whole = testing::read(old);
  options.identity = saved_identity(old).value();
  int refused = 0;
  for (std::size_t at = 0; at < whole.size(); at += at + 1000 < whole.size() ? 997 : 7) {
    INFO(at);
    std::string flipped = whole;
    flipped[at] = static_cast<char>(flipped[at] ^ (1 << at % 8));
    options.file = folder.write("search", flipped);
    std::uint64_t found = states;
    try {
      found = explore(s, options).states;
    } catch (const std::runtime_error& error) {
      CHECK_THAT(error.what(), Catch::Contains(options.file));
      ++refused;
    }
    CHECK(found == states);
  }
  CHECK(refused > 60);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a search that is interrupted while it tries more values goes on with them") {
  const Scenario s = read(unlucky_link(20, 0, 0));
  ExploreOptions options;
  const Exploration whole = explore(s, options);
  options.file = own_search_file();
  options.tries_more = true;
  options.most_depth = 4;
  REQUIRE(explore(s, options).end == SearchEnd::Depth);
  options.tries_more = false;
  options.most_depth = ExploreOptions{}.most_depth;
  const Exploration e = explore(s, options);
  CHECK(e.why_anew.empty());
  CHECK(e.is_ok());
  CHECK(e.transitions == whole.transitions);
}

}  // namespace faultline
