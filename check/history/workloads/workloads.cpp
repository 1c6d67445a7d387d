#include "check/history/workloads/workloads.hpp"

#include <algorithm>

#include "check/history/linearizability/collections.hpp"
#include "check/history/models.hpp"
#include "check/history/workloads/workload_table.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace workload_table {

/// The functions of a history tell whether its bank or set is that of Jepsen or Maelstrom.
const Row* of_history(const History& history, const Model& model, const BankRules& rules) {
  const auto has = [&](std::string_view function) {
    return std::ranges::contains(history.operations, function, &Operation::function);
  };
  const auto takes_map = [](const Operation& o) { return o.argument.entries() != nullptr; };
  if (model.name == Set::name && has(broadcast.name)) return &broadcasts;
  if (model.name != bank.name) return named(model.name);
  const bool is_jepsens = has(read.name) || (!has("audit") && std::ranges::any_of(history.operations, takes_map));
  return is_jepsens || rules.are_given() ? &bank : nullptr;
}

WorkloadVerdict judge(const Row& row, const History& history, const BankRules& rules) {
  const bool has_elements =
      row.object == Set::name || row.object == Queue::name || &row == &offset_log || &row == &unique_ids;
  WorkloadVerdict result{.workload = row.name, .unit = has_elements ? "element" : "read"};
  OperationsByKey by_key;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& o = history.operations[i];
    if (!std::ranges::contains(row.functions, o.function, &Function::name)) {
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
  else if (&row == &unique_ids) check_unique_ids(history, by_key, result);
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

Value value_of_absent_object(const Model& model) {
  const auto* row = workload_table::named(model.name);
  const std::string_view object = row ? row->object : model.name;
  if (object == Counter::name) return 0;
  return object == Set::name ? Value(Value::List{}) : Value();
}

std::string workload_hint(const Model& model, std::string_view function) {
  if (model.find(function)) return "";
  for (const auto* row : workload_table::with_own_name)
    if (row->object == model.name && std::ranges::contains(row->functions, function, &Function::name))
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
