// Liars that use values of earlier messages.
#include "sim/fault/fault.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/process/struct_names.hpp"
#include "tests/engine/world.hpp"

namespace faultline::test {
namespace {

struct Stamping {
  struct Issue {};
  struct Got {
    std::uint64_t round, number;
    bool is_valid;
  };
  using Requests = types<Issue>;
  using Indications = types<Got>;
  static constexpr std::string_view source = "for tests";
  static constexpr std::string_view summary = "Passes signed numbers on.";
  static constexpr std::string_view by_default = "test::Notary";
  static constexpr std::span<const Property> properties = {};
};

/// In round r, process 0 signs the number 10 r and sends it to process 1, which passes it on to process 2.
struct Notary {
  using Port = Stamping;
  static constexpr About about{.model = Model::FailArbitrary, .tolerates = "N", .liars = "N"};
  struct Stamp {
    std::uint64_t number;
  };
  struct Notice {
    std::uint64_t round;
    Signed<Stamp> stamp;
  };
  using Messages = types<Notice>;

  Param<std::uint64_t> fails_in{0, "Process 1 fails in this round."};
  std::uint64_t round = 0;

  void on(Context& ctx, const Port::Issue&) {
    ++round;
    ctx.send(p1, Notice{round, ctx.sign(Stamp{10 * round})});
  }
  void on(Context& ctx, ProcessId, const Notice& m) {
    if (ctx.self() == p1 && m.round == *fails_in) throw std::logic_error("this cannot happen");
    ctx.trigger(Port::Got{m.round, m.stamp.value.number, ctx.verify(m.stamp)});
    if (ctx.self() == p1) ctx.send(p2, m);
  }
};

/// Four rounds, at 10, 20, 30 and 40 ms.
Scenario notaries(const std::string& lie, std::uint64_t fails_in = 0) {
  know<Notary>();
  Scenario s = actors(
      "'processes': 3, 'network': {'latency': '1ms'}, 'until': '1s', 'workload': [{'by': 0, 'start': '10ms', "
      "'every': '10ms', 'count': 4}], 'faults': [{'fault': 'lie', " +
      lie + "}]");
  s.protocol.algorithm = algorithm<Notary>().name;
  s.protocol.parameters[s.protocol.algorithm + ".fails_in"] = std::to_string(fails_in);
  return s;
}

using StampNumbers = std::vector<std::uint64_t>;
/// The numbers that process 2 got. Each must have a valid signature, and come in its round.
StampNumbers stamps_at_last_process(const World& world) {
  StampNumbers numbers;
  for (const auto& told : world.told<Stamping::Got>(p2)) {
    numbers.push_back(told.value.number);
    CHECK(told.value.is_valid);
    CHECK(told.value.round == numbers.size());
  }
  return numbers;
}

}  // namespace

TEST_CASE("a liar passes on a value that it got before the fault began, with its signature", "[engine]") {
  const World world(notaries("'at': '15ms', 'for': '10ms', 'target': 1, 'says': 'stale', 'value': 'Signed'"));
  CHECK(stamps_at_last_process(world) == StampNumbers{10, 10, 30, 40});
}

TEST_CASE("a liar signs an old value of its own again, but not that of an honest process", "[engine]") {
  const std::string lie = "'at': '15ms', 'for': '10ms', 'says': 'stale', 'value': 'Stamp', 'target': ";
  CHECK(stamps_at_last_process(World(notaries(lie + "0"))) == StampNumbers{10, 10, 30, 40});
  CHECK(stamps_at_last_process(World(notaries(lie + "1"))) == StampNumbers{10, 20, 30, 40});
}

TEST_CASE("a stale lie that names no value changes one of any type, and breaks no signature", "[engine]") {
  const World world(notaries("'at': 0, 'target': 1, 'says': 'stale'"));
  const auto all = world.told<Stamping::Got>(p2);
  REQUIRE(all.size() == 4);
  for (std::size_t i = 1; i < all.size(); ++i) {
    CHECK(all[i].value.is_valid);
    CHECK(all[i].value.number <= 10 * i);
  }
}

TEST_CASE("a liar acts on the value that it knew when the fault began, or else on the first one", "[engine]") {
  const std::string lie = "'target': 1, 'hears': 'stale', 'value': 'Signed', ";
  const World later(notaries(lie + "'at': '25ms'"));
  CHECK(stamps_at_last_process(later) == StampNumbers{10, 20, 20, 20});
  CHECK(later.sim.faults()[0].effects == 2);
  CHECK(later.all(Kind::Note, p1).size() == 2);
  CHECK(stamps_at_last_process(World(notaries(lie + "'at': 0, 'for': '35ms'"))) == StampNumbers{10, 10, 10, 40});
}

TEST_CASE("a liar that fails after it has misled itself crashes, and any other failure ends the run", "[engine]") {
  const std::string lie = "'at': '25ms', 'target': 1, 'hears': 'stale', 'value': 'Signed'";
  const World misled(notaries(lie, 3));
  CHECK(misled.all(Kind::Crash, p1).size() == 1);
  CHECK(misled.sim.ended() != EndReason::Failed);
  CHECK(World(notaries(lie, 2)).sim.ended() == EndReason::Failed);
}

TEST_CASE("the name of a struct is the same with every compiler", "[engine]") {
  const auto name = [](std::string_view full) {
    Type type{};
    type.name = full;
    return name_of_struct(type);
  };
  CHECK(name("HotStuff::Certificate") == "Certificate");
  CHECK(name("Item") == "Item");
  CHECK(name("Signed<std::pair<long unsigned int, faultline::Item> >") == "Signed");
  CHECK(name("Machine<faultline::Bank>::Entry") == "Entry");
}

}  // namespace faultline::test
