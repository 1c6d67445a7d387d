// transfer.hpp: the argument of a transfer between two accounts.
#pragma once
#include <optional>

#include "check/history/value.hpp"

namespace faultline::history {

struct TransferOrder {
  Value from, to;
  std::int64_t amount = 0;
};

/// Reads [from to amount], or Jepsen's {:from 0, :to 1, :amount 5}. Nothing if the value has another form.
std::optional<TransferOrder> transfer_order(const Value& argument);

}  // namespace faultline::history
