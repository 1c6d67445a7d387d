#include "random_scenario.hpp"

#include <set>

#include <catch2/catch.hpp>

#include "sim/fault/fault.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/json_text.hpp"

TEST_CASE("Random scenarios show every kind of fault, target and distribution") {
  using namespace faultline;
  std::set<std::size_t> faults, targets, shapes, exceptions;
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    const Scenario s = test::random_scenario(seed);
    REQUIRE(s == test::random_scenario(seed));
    shapes.insert(s.network.loopback.shape.index());
    exceptions.insert(s.protocol.except.size());
    for (const Fault& f : s.faults) {
      faults.insert(f.what.index());
      if (const auto* crash = std::get_if<CrashFault>(&f.what)) targets.insert(crash->target.index());
    }
  }
  CHECK(faults.size() == std::variant_size_v<decltype(Fault::what)::Variant>);
  CHECK(targets.size() == std::variant_size_v<Target::Variant>);
  CHECK(shapes.size() == std::variant_size_v<decltype(Distribution::shape)::Variant>);
  CHECK(exceptions.size() == 3);
}

TEST_CASE("A fault is written on one line as any other JSON is") {
  using namespace faultline;
  for (std::uint64_t seed = 0; seed < 300; ++seed)
    for (const Fault& f : test::random_scenario(seed).faults) {
      const std::string text = to_json(f);
      const auto parsed = json_text::parse(text);
      REQUIRE(text == json_text::one_line(std::get<json_text::Document>(parsed).root()));
    }
}
