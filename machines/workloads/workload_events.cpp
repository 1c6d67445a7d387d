#include "machines/workloads/workload_events.hpp"

namespace faultline::workloads {

std::string history_line_of(const WorkloadEvent& event) {
  std::string line = "{\"process\": " + std::to_string(event.process);
  const auto add = [&](const std::string& name, const std::string& value) { line += ", \"" + name + "\": " + value; };
  add("type", json::encode(std::string(event.type)));
  add("f", json::encode(event.operation.function));
  if (!event.operation.key.empty()) add("key", json::encode(event.operation.key));
  if (!event.operation.value.empty()) add("value", event.operation.value);
  if (!event.node.empty()) add("node", json::encode(event.node));
  if (event.is_final) add("final?", "true");
  if (!event.error.empty()) add("error", json::encode(event.error));
  return line + "}";
}

std::string text_of_argument(const json::Value& value) {
  if (std::holds_alternative<std::nullptr_t>(value.is)) return "null";
  if (const auto* truth = std::get_if<bool>(&value.is)) return json::encode(*truth);
  if (const auto* number = std::get_if<std::int64_t>(&value.is)) return std::to_string(*number);
  if (const auto* number = std::get_if<std::uint64_t>(&value.is)) return std::to_string(*number);
  if (const auto* text = std::get_if<std::string>(&value.is)) return json::encode(*text);
  const auto* list = std::get_if<json::Array>(&value.is);
  if (!list) throw std::logic_error("the argument of a request has an object or a fraction");
  std::string text = "[";
  for (const json::Value& item : *list) text += (text.size() == 1 ? "" : ",") + text_of_argument(item);
  return text + "]";
}

}  // namespace faultline::workloads
