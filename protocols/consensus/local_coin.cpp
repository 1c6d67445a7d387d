// Local Coin: each process tosses its own coin (CGR Module 5.9; Ben-Or, PODC 1983).
//
// Model: any, with any number of crashes. Guarantees COIN-TERM and COIN-HIDE. The tosses are independent: N tosses
// are equal with probability domain^-(N-1). So consensus over this coin may need a number of rounds that is
// exponential in N.
// Cost: no messages and no time.
#include "protocols/consensus/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

struct LocalCoin {
  using Port = CommonCoin;
  static constexpr About about{
      .title = "Local Coin",
      .source = "Ben-Or, PODC 1983",
      .model = Model::FailSilent,
      .tolerates = "N",
      .liars = "N",
      .messages = "0",
      .steps = "0",
      .needs = Needs::Luck,
      .summary = "Every process tosses its own coin. The values of two processes may differ.",
      // Against so many liars, a process decides the value of the coin. So all must see the same.
      .unfit_for_liars = "(N - 1) / 3"};

  void on(Context& coin, const CommonCoin::Release& e) {
    coin.trigger(CommonCoin::Output{coin.random(std::max<std::uint64_t>(e.domain, 1))});
  }
};

template const Algorithm& algorithm<LocalCoin>();

}  // namespace faultline
