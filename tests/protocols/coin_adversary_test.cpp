// An adversary against randomized consensus with three processes. It crashes nobody and loses nothing. It reads only
// messages that were sent, so it learns a coin only after a process has released it.
//
// Two processes with different values see no majority, and the first one adopts the coin. The third process is slow: it
// has not ended the round before, so it can still be led to either value. It gives the second process the opposite of
// the coin. The next round begins like this one. Every message arrives within two rounds.
#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "protocols/consensus/ports.hpp"
#include "sim/process/world.hpp"

namespace faultline {
namespace {

class SlowProcessAdversary {
 public:
  /// The first `phases` types of the messages of the algorithm are those of its phases.
  SlowProcessAdversary(const std::string& algorithm, std::size_t phases, const std::string& coin, std::uint64_t seed)
      : algorithm_(*catalog().algorithm(algorithm)),
        last_(phases),
        world_(3, Choice{algorithm, {{"PerfectLink", "DirectLink"}, {"CommonCoin", coin}}, {}}, seed) {
    for (ProcessId p : {first, second, slow}) world_.request(p, RandomizedBinaryConsensus::Propose{p != first});
  }

  enum class Result : std::uint8_t {
    Divided,   ///< the first and the second process begin the next round with different values
    Unlucky,   ///< the slow process does not have the opposite of the coin
    Resisted,  ///< it has, but the second process has adopted the coin
  };
  Result attack() {
    const std::uint64_t r = ++round_;
    for (std::size_t phase = 1; phase < last_; ++phase)
      for (ProcessId p : {first, second}) show(p, phase, r, {first, second});
    show(first, last_, r, {first, second});
    REQUIRE(begins_with(first, r + 1, true) != begins_with(first, r + 1, false));
    const bool wanted = begins_with(first, r + 1, false);
    if (r > 1) show(slow, last_, r - 1, {first, wanted == last_coin_ ? second : slow});
    if (!begins_with(slow, r, wanted)) return Result::Unlucky;
    const ProcessId ally = begins_with(first, r, wanted) ? first : second;
    for (std::size_t phase = 1; phase < last_; ++phase) show(slow, phase, r, {slow, ally});
    show(second, last_, r, {second, slow});
    REQUIRE(begins_with(second, r + 1, true) != begins_with(second, r + 1, false));
    last_coin_ = !wanted;
    while (world_.deliver_if([&](const auto& w) { return is_of(w, 1, r) || is_of(w, last_, r - 1); })) {}
    return begins_with(second, r + 1, wanted) ? Result::Divided : Result::Resisted;
  }
  void give_up() { REQUIRE(world_.run()); }
  std::ptrdiff_t count_decisions() const { return std::ranges::count(world_.events, false, &World::Event::is_request); }

 private:
  static constexpr ProcessId first{0}, second{1}, slow{2};

  template <class Value> bool has(const World::Waiting& w, std::size_t phase, std::uint64_t r, Value value) const {
    const Payload message(algorithm_.messages[phase - 1]->id, codec::encode(std::tuple(r, value)));
    return w.wire.ends_with(codec::encode(message));
  }
  bool is_of(const World::Waiting& w, std::size_t phase, std::uint64_t r) const {
    using Vote = std::optional<bool>;
    if (phase == 1) return has(w, 1, r, false) || has(w, 1, r, true);
    return has(w, phase, r, Vote{false}) || has(w, phase, r, Vote{true}) || has(w, phase, r, Vote{});
  }
  bool begins_with(ProcessId p, std::uint64_t r, bool value) const {
    return std::ranges::any_of(world_.waiting(), [&](const auto& w) { return w.from == p && has(w, 1, r, value); });
  }
  void show(ProcessId to, std::size_t phase, std::uint64_t r, std::initializer_list<ProcessId> senders) {
    for (ProcessId from : senders)
      REQUIRE(world_.deliver_if([&](const auto& w) { return w.from == from && w.to == to && is_of(w, phase, r); }));
  }

  const Algorithm& algorithm_;
  const std::size_t last_;  // phase
  World world_;
  std::uint64_t round_ = 0;
  bool last_coin_ = false;
};

}  // namespace

TEST_CASE("an adversary that sees the coin keeps the consensus of the book undecided, but not the binding one") {
  using Result = SlowProcessAdversary::Result;
  know_protocols();
  int attacks = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    INFO("seed " << seed);
    SlowProcessAdversary of_book("RandomizedBinaryConsensusWithCoin", 2, "IdealCoin", seed);
    SlowProcessAdversary binding("BindingRandomizedConsensus", 3, "IdealCoin", seed);
    if (of_book.attack() == Result::Divided) {  // it needs luck only in the first round
      ++attacks;
      for (int round = 2; round <= 30; ++round) REQUIRE(of_book.attack() == Result::Divided);
      CHECK(of_book.count_decisions() == 0);
      CHECK(binding.attack() == Result::Resisted);
    } else {
      CHECK(binding.attack() == Result::Unlucky);
    }
    binding.give_up();
    CHECK(binding.count_decisions() == 3);
  }
  CHECK(attacks >= 5);
}

TEST_CASE("the algorithms that such an adversary can stop say that they need a blind schedule") {
  know_protocols();
  const auto needs_it = [](const char* name) {
    return has(catalog().algorithm(name)->about.needs, Needs::BlindSchedule);
  };
  for (const char* name : {"RandomizedBinaryConsensusWithCoin", "RandomizedConsensusWithLargeDomain",
                           "ByzantineRandomizedBinaryConsensus"})
    CHECK(needs_it(name));
  for (const char* name : {"BindingRandomizedConsensus", "BenOr", "SignatureFreeConsensus"})
    CHECK_FALSE(needs_it(name));
}

}  // namespace faultline
