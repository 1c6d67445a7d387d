// The search finds exactly as many states as are known for published models.
#include <sys/resource.h>

#include <array>
#include <catch2/catch.hpp>
#include <numeric>

#include "explore/search.hpp"
#include "tests/explore/commit_models.hpp"

using namespace faultline;
using namespace faultline::commit_models;

namespace {

/// Threads that add 1 to a counter without a lock: each reads it, and then writes what it has read plus 1.
template <std::size_t n> struct Counter {
  struct State {
    int counter = 0;
    std::array<int, n> place{}, read{};
  };
  void begin(const Found<State>& found) const { found({}); }
  void next(const State& s, const Found<State>& found) const {
    for (std::size_t t = 0; t < n; ++t) {
      State after = s;
      if (s.place[t] == 0) after.read[t] = s.counter;
      else if (s.place[t] == 1) after.counter = s.read[t] + 1;
      else continue;
      ++after.place[t];
      found(after);
    }
  }
  bool holds(const State& s) const {
    const bool is_done = std::accumulate(s.place.begin(), s.place.end(), 0) == 2 * static_cast<int>(n);
    return is_correct || !is_done || s.counter == static_cast<int>(n);
  }
  bool is_correct = false;  // do not look for the lost addition
};

/// Dijkstra's detection of termination in a ring, EWD 840. A token goes round; a node that has sent a message to one
/// with a higher number is black, and makes the token black.
template <std::size_t n> struct Termination {
  struct State {
    std::array<bool, n> is_active{}, is_black{};
    std::uint8_t token = 0;
    bool token_is_black = true;
  };
  void begin(const Found<State>& found) const {
    for (unsigned bits = 0; bits < 1u << 2 * n; ++bits)
      for (std::uint8_t token = 0; token < n; ++token) {
        State s;
        for (std::size_t i = 0; i < n; ++i) s.is_active[i] = bits >> i & 1, s.is_black[i] = bits >> (n + i) & 1;
        s.token = token;
        found(s);
      }
  }
  void next(const State& s, const Found<State>& found) const {
    const std::size_t at = s.token;
    if (at == 0 && (s.token_is_black || s.is_black[0])) {
      State after = s;
      after.token = n - 1;
      after.token_is_black = after.is_black[0] = false;
      found(after);
    }
    if (at > 0 && (!s.is_active[at] || s.is_black[at] || s.token_is_black)) {
      State after = s;
      --after.token;
      after.token_is_black = s.token_is_black || s.is_black[at];
      after.is_black[at] = false;
      found(after);
    }
    for (std::size_t i = 0; i < n; ++i) {
      if (!s.is_active[i]) continue;
      State after = s;
      after.is_active[i] = false;
      found(after);
      for (std::size_t j = 0; j < n; ++j) {
        if (j == i) continue;
        after = s;
        after.is_active[j] = true;
        after.is_black[i] = s.is_black[i] || j > i;
        found(after);
      }
    }
  }
  bool holds(const State& s) const {
    const bool is_detected = s.token == 0 && !s.token_is_black && !s.is_black[0] && !s.is_active[0];
    return !is_detected || std::ranges::find(s.is_active, true) == s.is_active.end();
  }
};

std::uint64_t power(std::uint64_t base, std::size_t exponent) {
  return exponent ? base * power(base, exponent - 1) : 1;
}

template <class Model> std::uint64_t states(const Model& model) {
  const auto result = search_model(model);
  CHECK(result.is_complete());
  CHECK(result.path.empty());
  CHECK(result.chance_of_a_miss() < 1e-8);
  return result.states;
}

template <std::size_t n> void check_commit() {
  INFO(n << " participants");
  CHECK(states(TransactionCommit<n>{}) == power(3, n) + power(2, n) - 1);
  CHECK(states(TwoPhase<n>{}) == power(6, n) + power(4, n) + power(2, n));
}

}  // namespace

TEST_CASE("atomic commit and two-phase commit have as many states as their specifications in TLA+") {
  check_commit<1>();
  check_commit<2>();
  check_commit<3>();
  check_commit<4>();
  check_commit<5>();
}

TEST_CASE("two-phase commit with seven participants has 296,448 states", "[no_sanitize][slow]") {
  check_commit<6>();
  check_commit<7>();
  CHECK(states(TwoPhase<7>{}) == 296'448);
}

TEST_CASE("ten million states need at most 40 bytes each", "[.][large]") {
  const auto result = search_model(TwoPhase<9>{});
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  CHECK(result.states == 10'340'352);
  CHECK(1024 * static_cast<double>(usage.ru_maxrss) / static_cast<double>(result.states) <= 40);
}

TEST_CASE("a counter without a lock has 13, 84 and 755 states, and loses an addition after four events") {
  CHECK(states(Counter<2>{true}) == 13);
  CHECK(states(Counter<3>{true}) == 84);
  CHECK(states(Counter<4>{true}) == 755);
  const auto lost = search_model(Counter<2>{});
  CHECK_FALSE(lost.is_complete());
  REQUIRE(lost.path.size() == 5);
  CHECK(lost.path.front().counter == 0);
  CHECK(lost.path.back().place == std::array{2, 2});
  CHECK(lost.path.back().counter == 1);
}

TEST_CASE("termination detection in a ring has 54, 302, 1566 and 7742 states") {
  CHECK(states(Termination<2>{}) == 54);
  CHECK(states(Termination<3>{}) == 302);
  CHECK(states(Termination<4>{}) == 1566);
  CHECK(states(Termination<5>{}) == 7742);
}

TEST_CASE("a search ends at its limits, and says that it is not complete") {
  SearchOptions few;
  few.most_states = 100;
  CHECK(search_model(Counter<4>{true}, few).end == SearchEnd::States);
  SearchOptions shallow;
  shallow.most_depth = 3;
  const auto result = search_model(Counter<4>{true}, shallow);
  CHECK(result.end == SearchEnd::Depth);
  CHECK(result.depth == 3);
  SearchOptions small;
  small.most_memory = 100'000;
  CHECK(search_model(Termination<5>{}, small).end == SearchEnd::Memory);
  SearchOptions interrupted;
  interrupted.go_on = [](const SearchResult&) { return false; };
  CHECK(search_model(Termination<5>{}, interrupted).end == SearchEnd::Asked);
}
