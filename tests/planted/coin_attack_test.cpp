// The attack of MacBrough (2018) on the consensus of Mostefaoui, Moumen and Raynal (2014).
//
// The adversary chooses the order of all messages, and speaks for one liar. It lets two processes accept both values,
// so they adopt the coin. It learns the coin from them. Then it lets the third process see only the other value. The
// next round begins like this one. Every message of a round arrives before the next round ends, so the run is fair.
#include <catch2/catch.hpp>

#include "protocols/byzantine/ports.hpp"
#include "protocols/catalog.hpp"
#include "protocols/consensus/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/process/world.hpp"
#include "tests/planted/planted.hpp"

namespace faultline {

/// A link whose messages the adversary can read and write.
struct TappedLink {
  using Port = AuthenticatedLink;
  static constexpr About about{.model = Model::FailArbitrary};
  struct Data {
    Payload message;
  };
  using Messages = types<Data>;
  void on(Context& al, const Port::Send& e) { al.send(e.to, Data{e.message}); }
  void on(Context& al, ProcessId from, const Data& m) { al.trigger(Port::Deliver{from, m.message}); }
};

namespace {

class CoinAdversary {
 public:
  CoinAdversary(const std::string& algorithm, std::uint64_t seed)
      : algorithm_(*catalog().algorithm(algorithm)),
        world_(4, Choice{algorithm, {{"AuthenticatedLink", "TappedLink"}}, {}}, seed) {
    world_.crash(liar);  // so its algorithm says nothing, and messages to it stay readable
    for (ProcessId p : {a0, a1, b}) world_.request(p, RandomizedBinaryConsensus::Propose{p != b});
  }

  /// Attacks the next round. Returns whether the estimates of the honest processes differ after it.
  bool attack() {
    const bool v = estimate(a0, ++round_).value();
    show(a0, message("Support", !v));
    show(a1, message("Support", v));
    for (ProcessId p : {a1, a0, a1})
      for (bool value : {v, !v}) show(p, message("Support", value));
    for (ProcessId p : {a0, a1})
      for (bool value : {v, !v}) show(p, message("Accepted", value));
    for (ProcessId p : {a0, a1}) show(p, message("Confirm", std::set{false, true}));
    const bool coin = estimate(a0, round_ + 1).value();
    show(b, message("Support", !coin));
    show(b, message("Accepted", !coin));
    show(b, message("Confirm", std::set{!coin}));
    while (world_.deliver_if([&](const World::Waiting& w) { return round_of(content(w)) == round_; })) {}
    return estimate(b, round_ + 1).value() != coin;
  }
  void give_up() { world_.run(); }
  std::size_t count_decisions() const {
    return static_cast<std::size_t>(std::ranges::count(world_.events, false, &World::Event::is_request));
  }

 private:
  static constexpr ProcessId a0{0}, a1{1}, b{2}, liar{3};

  static Payload content(const World::Waiting& w) {
    Wire wire;
    wire.read(w.wire);
    return codec::decode<TappedLink::Data>(wire.body).value().message;
  }
  static std::uint64_t round_of(const Payload& message) {
    codec::Reader in(message.bytes());
    return in.varint();
  }
  /// A message of the current round.
  template <class Value> Payload message(std::string_view type, const Value& value) const {
    const auto at = std::ranges::find_if(algorithm_.messages, [&](const Type* t) { return t->name.ends_with(type); });
    return Payload((*at)->id, codec::encode(std::tuple(round_, value)));
  }
  /// The liar sends this message to p. It arrives, and so do all equal messages of the others.
  void show(ProcessId p, const Payload& message) {
    world_.inject(p, std::string(FieldAddress("al")), TappedLink::Data{message}, liar);
    while (world_.deliver_if([&](const World::Waiting& w) { return w.to == p && content(w) == message; })) {}
  }
  /// The value with which p has begun that round, as its first message to the liar says.
  std::optional<bool> estimate(ProcessId p, std::uint64_t round) const {
    for (const World::Waiting& w : world_.waiting())
      if (w.from == p && w.to == liar && round_of(content(w)) == round) return content(w).bytes().back() != 0;
    return {};
  }

  const Algorithm& algorithm_;
  World world_;
  std::uint64_t round_ = 0;
};

}  // namespace

TEST_CASE("an adversary that sees the coin too early prevents every decision, and the correction stops it") {
  const std::uint64_t seed = GENERATE(1, 2, 3, 4);
  know_protocols();
  const Catalog before = catalog();
  know<TappedLink>();
  planted::find("EarlyCoinConsensus")->know();
  CoinAdversary of_2014("EarlyCoinConsensus", seed), of_2018("SignatureFreeConsensus", seed);
  catalog() = before;

  for (int round = 1; round <= 100; ++round) REQUIRE(of_2014.attack());
  CHECK(of_2014.count_decisions() == 0);

  CHECK_FALSE(of_2018.attack());
  of_2018.give_up();
  CHECK(of_2018.count_decisions() == 3);
}

}  // namespace faultline
