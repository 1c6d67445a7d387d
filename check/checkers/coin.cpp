// The checkers of common coins. They judge COIN-TERM and COIN-HIDE of one toss, and COIN-MATCH of the threshold coin.
// Other coins may match only with some probability. Tests judge that and COIN-BIAS with statistics.hpp.
#include "check/goals.hpp"
#include "protocols/consensus/ports.hpp"

namespace faultline {
namespace {

class CoinChecker final : public Checker {
 public:
  explicit CoinChecker(std::uint32_t processes) : tosses_(processes) {}

  void see(const Observation& o) override {
    if (o.as<CommonCoin::Release>()) release(o);
    else if (auto* e = o.as<CommonCoin::Output>()) output(o, e->value);
  }

  Tally finish(const RunFacts& run) override {
    tally_.judged("COIN-HIDE", outputs_);
    judge_termination(run);
    return std::move(tally_);
  }

 private:
  struct Toss {
    std::optional<Time> released;
    std::uint64_t record = 0;
    bool learned = false;
  };

  void release(const Observation& o) {
    Toss& toss = tosses_[index(o.process)];
    if (!toss.released) {
      toss.released = o.at;
      toss.record = o.record;
    }
    is_released_ = true;
  }
  void output(const Observation& o, std::uint64_t value) {
    ++outputs_;
    tosses_[index(o.process)].learned = true;
    if (!is_released_)
      tally_.broken("COIN-HIDE", o.record, [&] {
        return Violation{"learned-before-release",
                         "{} learned {} at {}, and nobody had released the coin",
                         {o.process, value, o.at}};
      });
  }
  /// The coin must show its value only after all correct processes have released it.
  void judge_termination(const RunFacts& run) {
    Goals goals(tally_, run, "COIN-TERM");
    Time last{};
    for (std::uint32_t p = 0; p < tosses_.size(); ++p) {
      if (!is_correct(run, ProcessId{p})) continue;
      if (!tosses_[p].released) return goals.close(name(ProcessId{p}) + " is correct and did not release the coin");
      last = std::max(last, *tosses_[p].released);
    }
    for (std::uint32_t p = 0; p < tosses_.size(); ++p) {
      const Toss& toss = tosses_[p];
      if (is_correct(run, ProcessId{p}))
        goals.add(last, toss.learned, toss.record, [&] {
          return Violation{"never-learned",
                           "{} never learned what the coin shows, which it released at {}",
                           {ProcessId{p}, *toss.released}};
        });
    }
    goals.close("no process is correct");
  }

  std::vector<Toss> tosses_;  // by process
  bool is_released_ = false;
  std::uint64_t outputs_ = 0;
  Tally tally_;
};

class CoinMatchChecker final : public Checker {
 public:
  explicit CoinMatchChecker(std::uint32_t processes) : domains_(processes) {}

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

void coin_checkers() {
  know_checker<CommonCoin, CoinChecker>();
  know_checker("ThresholdCoin", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<CoinMatchChecker>(processes);
  });
}

}  // namespace faultline
