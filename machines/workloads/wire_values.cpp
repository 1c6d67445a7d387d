#include "machines/workloads/wire_values.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <optional>
#include <stdexcept>

#include "nodes/foreign_json.hpp"
#include "sim/scenario/file/template_reader.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline::workloads {
namespace {

/// The items of a list, each as JSON text.
std::vector<std::string> items_of_argument(std::string_view json, std::optional<std::size_t> count = {}) {
  const auto document = request_text::document_of(json);
  if (!document || !document->root().is(json_text::JsonType::Array) || (count && document->root().size() != *count))
    throw std::logic_error("a workload has made the wrong argument " + std::string(json));
  std::vector<std::string> items;
  for (const json_text::Value item : document->root().children()) items.emplace_back(item.text());
  return items;
}

std::string json_list_of(const std::vector<std::string>& items) { return fmt::format("[{}]", fmt::join(items, ",")); }

/// Only the text that a number was written as is a number again. So "03" and "3 " stay visible as wrong values.
std::optional<std::string> json_of_stored_value(MachineWorkload::Kind kind, const StoredValue& value) {
  if (value.kind == StoredValue::Kind::List) return {};
  if (value.kind == StoredValue::Kind::Missing) return kind == MachineWorkload::Kind::Counter ? "0" : "null";
  const bool is_number = kind != MachineWorkload::Kind::KeyValue && request_text::is_whole_number(value.text);
  return is_number ? value.text : nodes::with_visible_zeros(json_text::quote(value.text));
}

std::optional<std::string> json_of_stored_list(MachineWorkload::Kind kind, const StoredValue& list) {
  if (list.kind == StoredValue::Kind::Text) return {};
  std::vector<std::string> items;
  for (const StoredValue& item : list.items) {
    auto json = json_of_stored_value(kind, item);
    if (!json) return {};
    items.push_back(std::move(*json));
  }
  return json_list_of(items);
}

std::optional<std::string> json_of_stored_success(const StoredValue& value) {
  if (value.kind == StoredValue::Kind::Missing || value.text == "false" || value.text == "0") return "false";
  if (value.text == "true" || value.text == "1" || value.text == "OK") return "true";
  return {};
}

std::optional<std::string> json_of_stored_steps(const std::vector<TransactionStep>& steps, const StoredValue& value) {
  const auto reads = std::count_if(steps.begin(), steps.end(), [](const auto& step) { return !step.is_append; });
  const bool has_appends = value.items.size() == steps.size();
  if (!has_appends && value.items.size() != static_cast<std::size_t>(reads)) return {};
  std::vector<std::string> out;
  std::size_t next = 0;
  for (const TransactionStep& step : steps) {
    const std::string& key = step.values.at("key");
    if (step.is_append) {
      out.push_back(json_list_of({"\"append\"", key, step.values.at("value")}));
      next += has_appends ? 1 : 0;
      continue;
    }
    const auto list = json_of_stored_list(MachineWorkload::Kind::ListAppend, value.items[next++]);
    if (!list) return {};
    out.push_back(json_list_of({"\"r\"", key, *list}));
  }
  return json_list_of(out);
}

WireAnswer answer_with_error(WireAnswer::Kind kind, std::string_view error) {
  constexpr std::size_t most = 200;
  std::string line(error.substr(0, most));
  for (char& c : line) {
    if (c == '\r' || c == '\n' || c == '\t') c = ' ';
    else if (c < ' ' || c > '~') c = '?';
  }
  line.erase(line.find_last_not_of(' ') + 1);
  if (error.size() > most) line += "...";
  return {.kind = kind, .error = line.empty() ? "an error without a text" : line};
}

}  // namespace

StoredValue stored_value_of_json(json_text::Value v) {
  if (v.is(json_text::JsonType::Null)) return {};
  if (!v.is(json_text::JsonType::Array)) return {StoredValue::Kind::Text, request_text::stored_text(v)};
  StoredValue list{StoredValue::Kind::List};
  for (const json_text::Value item : v.children()) list.items.push_back(stored_value_of_json(item));
  return list;
}

request_text::Values placeholders_of_operation(MachineWorkload::Kind kind, const WireOperation& operation) {
  const std::string_view key = operation.key.empty() ? request_text::only_key(kind) : operation.key;
  request_text::Values values = {{"key", json_text::quote(key)}, {"id", json_text::quote(operation.id)}};
  for (const auto& [name, value] : operation.from_read) values[name] = value;
  if (operation.function == "cas") {
    const std::vector<std::string> pair = items_of_argument(operation.value, 2);
    values["old"] = pair[0];
    values["new"] = pair[1];
  } else if (!operation.value.empty()) {
    values["value"] = operation.value;
  }
  return values;
}

std::vector<TransactionStep> steps_of_transaction(const WireOperation& operation) {
  std::vector<TransactionStep> steps;
  for (const std::string& step : items_of_argument(operation.value)) {
    const std::vector<std::string> parts = items_of_argument(step, 3);
    steps.push_back({parts[0] == "\"append\"", {{"key", parts[1]}, {"id", json_text::quote(operation.id)}}});
    if (steps.back().is_append) steps.back().values["value"] = parts[2];
  }
  return steps;
}

bool is_writing_operation(const WireOperation& operation) {
  if (operation.function != "txn")
    return operation.function != "read" && operation.function != "get" && operation.function != "poll";
  const std::vector<TransactionStep> steps = steps_of_transaction(operation);
  return std::any_of(steps.begin(), steps.end(), [](const TransactionStep& step) { return step.is_append; });
}

bool needs_stored_value(MachineWorkload::Kind kind, const WireOperation& operation) {
  if (operation.function != "txn")
    return operation.function == "cas" || operation.function == request_text::reading_function(kind);
  const std::vector<TransactionStep> steps = steps_of_transaction(operation);
  return std::any_of(steps.begin(), steps.end(), [](const TransactionStep& step) { return !step.is_append; });
}

WireAnswer answer_with_value(MachineWorkload::Kind kind, const WireOperation& operation, const StoredValue& value) {
  const auto answer = [](const std::optional<std::string>& result, const std::string& expected) {
    if (!result) return unknown_answer("the result in the answer is not " + expected);
    return WireAnswer{.kind = WireAnswer::Kind::Ok, .result = *result};
  };
  if (operation.function == "txn")
    return answer(json_of_stored_steps(steps_of_transaction(operation), value), "a list of values for each read");
  if (!needs_stored_value(kind, operation)) return answer(operation.value, "");
  if (operation.function == "cas") return answer(json_of_stored_success(value), "true, false, 1 or 0");
  if (kind == MachineWorkload::Kind::Set) return answer(json_of_stored_list(kind, value), "a list of values");
  return answer(json_of_stored_value(kind, value), "one value");
}

WireAnswer failed_answer(std::string_view error) { return answer_with_error(WireAnswer::Kind::Failed, error); }

WireAnswer unknown_answer(std::string_view error) { return answer_with_error(WireAnswer::Kind::Unknown, error); }

WireAnswer too_long_answer() {
  return unknown_answer("the answer has more than " + std::to_string(most_bytes_of_answer >> 20) + " MiB");
}

WireAnswer partial_answer(std::string_view received, bool is_closed) {
  if (received.size() > most_bytes_of_answer) return too_long_answer();
  if (!is_closed) return {};
  WireAnswer answer = unknown_answer(received.empty() ? "the server has closed the connection without an answer"
                                                      : "the server has closed the connection within its answer");
  answer.wants_other_server = true;
  return answer;
}

std::optional<WireFollowUp> follow_up_at(WireOperation operation, const std::string& authority) {
  const bool has_host = !authority.starts_with(':');
  const auto to = split_name_and_port(has_host ? authority : "same" + authority);
  if (!to) return {};
  return WireFollowUp{std::move(operation), has_host ? to->name : "", to->port};
}

bool has_one_of_texts(std::string_view text, const std::vector<std::string>& parts) {
  return std::any_of(parts.begin(), parts.end(), [&](const std::string& part) { return text.contains(part); });
}

}  // namespace faultline::workloads
