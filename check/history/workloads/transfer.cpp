#include "check/history/workloads/transfer.hpp"

namespace faultline::history {

std::optional<TransferOrder> transfer_order(const Value& argument) {
  const auto* list = argument.as<Value::List>();
  const auto part = [&](std::size_t place, const char* name) {
    return list && list->size() == 3 ? &(*list)[place] : argument.find(name);
  };
  const Value *from = part(0, "from"), *to = part(1, "to"), *amount = part(2, "amount");
  if (!from || !to || !amount || !amount->as<std::int64_t>()) return std::nullopt;
  return TransferOrder{*from, *to, *amount->as<std::int64_t>()};
}

}  // namespace faultline::history
