#include "check/history/workloads/workloads.hpp"

#include <algorithm>

#include "check/history/collections/collections.hpp"
#include "check/history/models.hpp"
#include "check/history/workloads/transfer.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace workload_table {

constexpr Function read{"read", Takes::Nothing, Returns::Value, true}, broadcast{"broadcast", Takes::Value},
    transfer{"transfer", Takes::Value, Returns::Success};
constexpr Function of_set_full[] = {{"add", Takes::Value}, read}, of_broadcast[] = {broadcast, read},
                   of_bank[] = {transfer, read};
constexpr Function of_total_queue[] = {
    Queue::functions[0], Queue::functions[1], {"drain", Takes::Nothing, Returns::Value}};
constexpr Function of_log[] = {{"send", Takes::Number, Returns::Value}, {"poll", Takes::Number, Returns::Value, true}};
constexpr Function of_fenced_lock[] = {{"acquire", Takes::Nothing, Returns::Value},
                                       {"release", Takes::Nothing, Returns::Success}};

struct Row {
  std::string_view name;
  std::string_view object;  ///< the model that knows its arguments and initial values, if there is one
  std::span<const Function> functions;
  std::string_view promise, unexercised;
};

constexpr std::string_view none_lost = "no element is lost",
                           none_to_lose = "no read began after an element was known to be in the set";
constexpr Row bank{"bank", "bank", of_bank, "no read has a wrong total or balance", "no read could have been wrong"};
constexpr Row set_full{"set-full", Set::name, of_set_full, none_lost, none_to_lose};
constexpr Row broadcasts{"broadcast", Set::name, of_broadcast, none_lost, none_to_lose};
constexpr Row counter_bounds{"counter-bounds", Counter::name, Counter::functions, "each read is within its bounds",
                             "no read returned, or no add took effect"};
constexpr Row pn_counter{"pn-counter", Counter::name, Counter::functions, "each final read is a possible sum",
                         "no read with :final? true returned, or no add took effect"};
constexpr Row total_queue{"total-queue", Queue::name, of_total_queue, none_lost, "no enqueue was acknowledged"};
constexpr Row bank_full{"bank-full", "", of_bank, bank.promise, bank.unexercised};
constexpr Row offset_log{"log", "", of_log, "no message is lost, duplicated or reordered", "no send was acknowledged"};
constexpr Row fenced_lock{"fenced-lock", "", of_fenced_lock, "fencing tokens grow", "no lock was granted twice"};
constexpr const Row* with_own_name[] = {&set_full,    &broadcasts, &counter_bounds, &pn_counter,
                                        &total_queue, &bank_full,  &offset_log,     &fenced_lock};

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

/// A workload without a sequential object needs only the parts of a model that reading a history uses.
Model model_of_row(const Row& row) {
  Model model = *find_model(row.object.empty() ? Register::name : row.object);
  model.name = row.name;
  model.functions = row.functions;
  if (!row.object.empty()) return model;
  model.observes = [](const Operation& o) { return o.argument.nil() || o.function == "poll"; };
  model.initial = &row == &bank_full ? "the opening balance of each account, from 0 to 2^31 - 1" : "";
  model.starts_with = is_amount;
  model.wanted = &row == &bank_full ? wanted_by_bank : nullptr;
  return model;
}

const Row* named(std::string_view name) {
  if (find_model(name)) return nullptr;  // a program has made a model of its own known by this name
  const auto* row = std::ranges::find(with_own_name, name, &Row::name);
  return row == std::end(with_own_name) ? nullptr : *row;
}

std::vector<Function> functions_and(const Model& model, const Function& extra) {
  std::vector<Function> all(model.functions.begin(), model.functions.end());
  all.push_back(extra);
  return all;
}

/// The functions of a history tell whether its bank or set is that of Jepsen or Maelstrom.
const Row* of_history(const History& history, const Model& model, const BankRules& rules) {
  const auto has = [&](std::string_view function) {
    return std::ranges::find(history.operations, function, &Operation::function) != history.operations.end();
  };
  const auto takes_map = [](const Operation& o) { return o.argument.entries() != nullptr; };
  if (model.name == Set::name && has(broadcast.name)) return &broadcasts;
  if (model.name != bank.name) return named(model.name);
  const bool is_jepsens = has(read.name) || (!has("audit") && std::ranges::any_of(history.operations, takes_map));
  return is_jepsens || rules.are_given() ? &bank : nullptr;
}

WorkloadVerdict judge(const Row& row, const History& history, const BankRules& rules) {
  const bool has_elements = row.object == Set::name || row.object == Queue::name || &row == &offset_log;
  WorkloadVerdict result{.workload = row.name, .unit = has_elements ? "element" : "read"};
  OperationsByKey by_key;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& o = history.operations[i];
    if (std::ranges::find(row.functions, o.function, &Function::name) == row.functions.end()) {
      result.why = "undecided: " + call_text(o) + " is not an operation of the workload " + std::string(row.name);
      return result;
    }
    by_key[o.key].push_back(i);
  }
  if (&row == &bank) judge_bank(history, by_key, rules, result);
  else if (&row == &counter_bounds) judge_counter_bounds(history, by_key, result);
  else if (&row == &pn_counter) judge_final_counts(history, by_key, result);
  else if (&row == &total_queue) check_total_queue(history, by_key, result);
  else if (&row == &bank_full) check_full_bank(history, by_key, rules, result);
  else if (&row == &offset_log) check_log(history, by_key, result);
  else if (&row == &fenced_lock) check_fenced_lock(history, by_key, result);
  else judge_converging_set(history, by_key, result);
  std::ranges::stable_sort(result.breaches, {}, &Breach::read);
  if (!result.breaches.empty()) {
    result.verdict = Verdict::Violated;
    result.why.clear();
  } else if (result.why.empty() && result.judged == 0) {
    result.why = "not exercised: " + std::string(row.unexercised);
  } else if (result.why.empty()) {
    result.verdict = Verdict::Ok;
    result.why = row.promise;
  }
  return result;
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

Value value_of_absent_object(const Model& model) {
  const auto* row = workload_table::named(model.name);
  const std::string_view object = row ? row->object : model.name;
  if (object == Counter::name) return 0;
  return object == Set::name ? Value(Value::List{}) : Value();
}

std::string workload_hint(const Model& model, std::string_view function) {
  if (model.find(function)) return "";
  for (const auto* row : workload_table::with_own_name)
    if (row->object == model.name && std::ranges::count(row->functions, function, &Function::name) > 0)
      return "; for " + std::string(function) + ", use the model " + std::string(row->name);
  return "";
}

std::optional<WorkloadVerdict> judge_workload(const History& history, const Model& model, const BankRules& rules) {
  const auto* row = workload_table::of_history(history, model, rules);
  if (!row) return std::nullopt;
  return workload_table::judge(*row, history, rules);
}

std::optional<std::string_view> accepting_workload(const History& history, const Model& model) {
  for (const auto* row : workload_table::with_own_name)
    if (row->object == model.name && workload_table::judge(*row, history, {}).verdict == Verdict::Ok) return row->name;
  return std::nullopt;
}

std::string brief_text(const Value& value) { return json_text::shorten(to_text(value), 100); }

}  // namespace faultline::history
