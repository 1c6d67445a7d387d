// The checker of the threshold coin. It judges COIN-MATCH of one toss.
#include "check/check.hpp"
#include "protocols/consensus/ports.hpp"

namespace faultline {
namespace {

class ThresholdCoinChecker final : public Checker {
 public:
  explicit ThresholdCoinChecker(std::uint32_t processes) : domains_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<CommonCoin::Release>()) domains_[index(o.process)] = e->domain;
    else if (auto* e = o.as<CommonCoin::Output>()) compare(o, e->value);
  }
  Tally finish(const RunFacts&) override { return std::move(tally_); }

 private:
  struct Output {
    ProcessId process;
    std::uint64_t value;
  };

  void compare(const Observation& o, std::uint64_t value) {
    const std::uint64_t domain = domains_[index(o.process)];
    if (domain < 2) return;  // there is only one value
    const auto [known, is_new] = first_.try_emplace(domain, Output{o.process, value});
    if (is_new) return;
    const Output& first = known->second;
    tally_.judged("COIN-MATCH", 1);
    if (value == first.value) return;
    tally_.broken("COIN-MATCH", o.record, [&] {
      return Violation{"different-values",
                       "{} learned {} at {}, but {} had learned {}",
                       {o.process, value, o.at, first.process, first.value}};
    });
  }

  std::vector<std::uint64_t> domains_;     // by process
  std::map<std::uint64_t, Output> first_;  // by domain
  Tally tally_;
};

}  // namespace

void threshold_coin_checkers() {
  know_checker("ThresholdCoin", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<ThresholdCoinChecker>(processes);
  });
}

}  // namespace faultline
