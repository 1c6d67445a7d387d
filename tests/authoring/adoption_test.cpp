// An algorithm adopts the properties of a built-in one.
#include <catch2/catch.hpp>
#include <faultline/protocol.hpp>
#include <faultline/simulation.hpp>

namespace adoption {
using namespace faultline;

constexpr std::string_view adopters[] = {"AdoptsKademlia", "AdoptsChord", "AdoptsRaft"};

/// Every process says that process 0 owns every key, which satisfies the port.
template <int number> struct CentralLookup {
  using Port = KeyLookup;
  static constexpr std::string_view name = adopters[number];
  static constexpr About about{.model = Model::FailStop,
                               .tolerates = "0",
                               .is_only_outermost = true,
                               .adopts_properties_of = name.substr(std::string_view("Adopts").size())};
  void on(Context& ctx, const KeyLookup::Lookup& /*e*/) { ctx.trigger(KeyLookup::Found{ProcessId{0}, 0}); }
};

Scenario lookups_with(const std::string& algorithm) {
  know<CentralLookup<0>, CentralLookup<1>, CentralLookup<2>>();
  return load_scenario_file("scenarios/kademlia-lookup.json", {"protocol=" + algorithm, "faults=[]"});
}

TEST_CASE("the checker of the adopted properties finds a wrong owner") {
  const SimulationResult result = simulate_scenario(lookups_with("AdoptsKademlia"));
  CHECK(result.finding("LOOKUP-AGREE").verdict == Verdict::Ok);
  CHECK(result.finding("KAD-CLOSEST").verdict == Verdict::Violated);
}

struct SelfishLookup {
  using Port = KeyLookup;
  static constexpr About about{.model = Model::FailStop, .tolerates = "2", .is_only_outermost = true};
  void on(Context& ctx, const KeyLookup::Lookup& /*e*/) { ctx.trigger(KeyLookup::Found{ctx.self(), 0}); }
};

TEST_CASE("the port alone rejects a table in which every process claims every key") {
  know<SelfishLookup>();
  const Scenario lookups = load_scenario_file("scenarios/chord-lookup.json", {"protocol=adoption::SelfishLookup"});
  CHECK(simulate_scenario(lookups).finding("LOOKUP-AGREE").verdict == Verdict::Violated);
  CHECK(fuzz_algorithm("adoption::SelfishLookup").property == "LOOKUP-AGREE");
}

TEST_CASE("properties that could not be checked cannot be adopted") {
  CHECK_THROWS_WITH(lookups_with("AdoptsChord"), Catch::Contains("RingPointers"));
  CHECK_THROWS_WITH(lookups_with("AdoptsRaft"),
                    Catch::Contains("expected one of: Chord, ChordWithTimeouts, Kademlia, KademliaWithTimeouts"));
}

}  // namespace adoption
