#include "sim/core/strong_components.hpp"

#include <array>
#include <catch2/catch.hpp>

TEST_CASE("in each graph of four nodes, a component has the nodes that reach each other") {
  constexpr std::uint32_t size = 4;
  for (unsigned graph = 0; graph < 1U << size * size; ++graph) {
    std::array<unsigned, size> reaches{}, expected{}, found{};  // by node: a set of nodes
    for (unsigned n = 0; n < size; ++n) reaches[n] = (graph >> n * size & 0xf) | 1U << n;
    for (unsigned via = 0; via < size; ++via)
      for (unsigned& set : reaches)
        if (set >> via & 1) set |= reaches[via];
    for (unsigned a = 0; a < size; ++a)
      for (unsigned b = 0; b < size; ++b) expected[a] |= (reaches[a] >> b & reaches[b] >> a & 1) << b;

    const auto count_edges = [](std::uint32_t) { return std::size_t{size}; };
    const auto follow = [&](std::uint32_t from, std::size_t to) {
      return (graph >> (from * size + to) & 1) ? std::optional(static_cast<std::uint32_t>(to)) : std::nullopt;
    };
    faultline::each_strong_component(size, count_edges, follow, [&](std::span<const std::uint32_t> members) {
      for (const std::uint32_t a : members)
        for (const std::uint32_t b : members) found[a] += 1U << b;
    });
    CAPTURE(graph);
    REQUIRE(found == expected);
  }
}
