#include "check/history/workloads/file_models.hpp"

#include "check/history/workloads/transfer.hpp"
#include "check/history/workloads/workload_table.hpp"

namespace faultline::history {
namespace workload_table {

/// The limit keeps the sums of bank-full within 64 bits.
bool is_amount(const Value& value) {
  const auto* amount = value.as<std::int64_t>();
  return amount && *amount >= 0 && *amount <= INT32_MAX;
}

std::string_view wanted_by_bank(std::string_view function, const Value& argument) {
  const auto order = transfer_order(argument);
  return function == read.name || (order && is_amount(order->amount)) ? ""
                                                                      : "[from to amount], with 0 <= amount < 2^31";
}

bool is_kafka_step(const Value& step) {
  const auto* parts = step.as<Value::List>();
  if (!parts || parts->empty()) return false;
  if (parts->front() == Value("poll")) return parts->size() <= 2;
  return parts->front() == Value("send") && parts->size() == 3 && !parts->back().as<Value::List>();
}

std::string_view wanted_by_log(std::string_view function, const Value& argument) {
  const auto* list = argument.as<Value::List>();
  if (function == "assign" || function == "subscribe") return list ? "" : "a list of keys";
  if (argument.nil() || (list && std::ranges::all_of(*list, is_kafka_step))) return "";
  if (function == "txn") return "a list of steps [:send key message] or [:poll]";
  return argument.as<std::int64_t>() ? "" : "an integer, or a list of steps [:send key message] or [:poll]";
}

/// A workload without a sequential object needs only the parts of a model that reading a history uses.
Model model_of_row(const Row& row) {
  Model model = *find_model(row.object.empty() ? Register::name : row.object);
  model.name = row.name;
  model.functions = row.functions;
  if (!row.object.empty()) return model;
  model.observes = [](const Operation& o) { return o.argument.nil() || o.function == "poll"; };
  model.initial = &row == &bank_full ? "the opening balance of each account, from 0 to 2^31 - 1" : "";
  model.starts_with = is_amount;
  if (&row == &bank_full) model.wanted = wanted_by_bank;
  if (&row == &offset_log) model.wanted = wanted_by_log;
  return model;
}

std::vector<Function> functions_and(const Model& model, const Function& extra) {
  std::vector<Function> all(model.functions.begin(), model.functions.end());
  all.push_back(extra);
  return all;
}

}  // namespace workload_table

std::vector<std::string> names_of_file_models() {
  std::vector<std::string> names;
  for (const Model* model : models()) names.emplace_back(model->name);
  for (const auto* row : workload_table::with_own_name)
    if (!find_model(row->name)) names.emplace_back(row->name);
  return names;
}

std::optional<Model> file_model(std::string_view name) {
  const Model* own = find_model(name);
  if (const auto* row = workload_table::named(name)) return workload_table::model_of_row(*row);
  if (!own) return std::nullopt;
  Model model = *own;
  if (name == Set::name) {
    static const auto of_set = workload_table::functions_and(model, workload_table::broadcast);
    model.functions = of_set;
  } else if (name == workload_table::bank.name) {
    static const auto of_bank = workload_table::functions_and(model, workload_table::read);
    model.functions = of_bank;
  }
  return model;
}

bool is_workload_model(std::string_view name) { return workload_table::named(name) != nullptr; }

}  // namespace faultline::history
