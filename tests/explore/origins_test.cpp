// The origins of states leave the memory, and the way to a wrong state is still found.
#include "explore/origins.hpp"

#include <sys/resource.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <span>

#include "explore/search.hpp"
#include "tests/support/folder.hpp"

using namespace faultline;

namespace {

std::vector<Origin> push_numbered(Origins& origins, std::uint32_t count) {
  std::vector<Origin> pushed;
  for (std::uint32_t i = 0; i < count; ++i) origins.push(pushed.emplace_back(Origin{i / 2, i % 7}));
  return pushed;
}

void check_origins(const Origins& origins, const std::vector<Origin>& pushed) {
  std::vector<Origin> single, blocks;
  single.reserve(pushed.size());
  for (std::size_t i = 0; i < pushed.size(); ++i) single.push_back(origins.at(i));
  origins.for_each_block([&](const void* bytes, std::size_t size) {
    const std::span block(static_cast<const Origin*>(bytes), size / sizeof(Origin));
    blocks.insert(blocks.end(), block.begin(), block.end());
  });
  CHECK((single == pushed));
  CHECK((blocks == pushed));
}

/// State n leads to 2n and 2n + 1. So the way to a state is written in its bits.
struct BinaryTree {
  struct State {
    std::uint32_t number = 1;
  };
  static constexpr std::uint32_t wrong = 2'234'567;
  static void begin(const Found<State>& found) { found({}); }
  static void next(const State& s, const Found<State>& found) {
    for (const std::uint32_t child : {2 * s.number, 2 * s.number + 1})
      if (child <= wrong) found({child});
  }
  static bool holds(const State& s) { return s.number != wrong; }
};

}  // namespace

TEST_CASE("origins are the same in memory and in their file") {
  const std::uint32_t count = GENERATE(0U, 999U, 1000U, 1001U, 70'500U);
  Origins origins(1000);
  check_origins(origins, push_numbered(origins, count));
  CHECK(origins.memory() == 8 * (count % 1000));
}

TEST_CASE("origins stay in memory if their file is full") {
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_FSIZE, &before) == 0);
  const rlimit small{20'000, before.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  Origins origins(1000);
  REQUIRE(setrlimit(RLIMIT_FSIZE, &small) == 0);
  const std::vector<Origin> pushed = push_numbered(origins, 5000);
  setrlimit(RLIMIT_FSIZE, &before);
  (void)std::signal(SIGXFSZ, handler);
  check_origins(origins, pushed);
  CHECK(origins.memory() == 8 * 3000);
}

TEST_CASE("origins of a large search are saved, and lead to the wrong state", "[no_sanitize][slow]") {
  const testing::Folder folder;
  SearchOptions options;
  options.file = folder / "search";
  options.go_on = [](const SearchResult& so_far) { return so_far.states < 1'500'000; };
  REQUIRE(search_model(BinaryTree{}, options).end == SearchEnd::Asked);
  options.go_on = [](const SearchResult& so_far) { return so_far.states >= 1'500'000; };  // it does not begin anew
  const auto result = search_model(BinaryTree{}, options);
  REQUIRE(result.path.size() == 22);
  for (std::size_t i = 0; i < result.path.size(); ++i) CHECK(result.path[i].number == BinaryTree::wrong >> (21 - i));
  CHECK(result.memory < 22 * result.states);
}
