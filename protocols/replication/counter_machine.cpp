// Counter Machine: a sum, as a replicated state machine (Schneider, 1990).
//
// Model: any. The state machine runs at one process and sends no messages. Guarantees SM1, because its state
// depends only on the applied commands. The sum is modulo 2^64, and one that wraps violates LIN.
#include "protocols/replication/machine.hpp"

namespace faultline {

struct CounterMachine {
  using Commands = Counter::Commands;
  static constexpr std::string_view title = "Counter",
                                    summary = "A sum, which shows if a command is executed twice. Commands: add, read.";
  static constexpr BrokenModels outside{
      {.without = {Assumption::Storage}, .why = "the response to Add does not depend on the sum"}};

  std::uint64_t sum = 0;

  Done apply(const Counter::Add& c) {
    sum += c.amount;
    return {};
  }
  Counter::Value apply(const Counter::Read&) const { return {sum}; }
};

template const Algorithm& algorithm<Machine<CounterMachine>>();

}  // namespace faultline
