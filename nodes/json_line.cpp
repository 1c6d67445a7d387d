// The values in the messages of programs, as JSON text. There is no algorithm here.
#include "nodes/json_line.hpp"

namespace faultline {

std::string quoted_json(std::string_view text) {
  std::string out;
  json::quote(out, text);
  return out;
}

std::string to_json_text(const json::Value& value) {
  const auto text = [&]<class T>(const T& v) -> std::string {
    std::string out;
    if constexpr (std::is_same_v<T, std::nullptr_t>) return "null";
    else if constexpr (std::is_same_v<T, bool>) return v ? "true" : "false";
    else if constexpr (std::is_same_v<T, std::string>) return quoted_json(v);
    else if constexpr (std::is_same_v<T, json::Array>) {
      for (const json::Value& element : v) out += (out.empty() ? "" : ",") + to_json_text(element);
      return "[" + out + "]";
    } else if constexpr (std::is_same_v<T, json::Object>) {
      for (const auto& [name, member] : v)
        out += (out.empty() ? "" : ",") + quoted_json(name) + ":" + to_json_text(member);
      return "{" + out + "}";
    } else return std::to_string(v);
  };
  return std::visit(text, value.is);
}

std::optional<std::vector<std::int64_t>> numbers_in(const json::Value& value) {
  const auto list = JsonBody::as<json::Array>(value);
  if (!list) return {};
  std::vector<std::int64_t> numbers;
  for (const json::Value& element : *list) {
    const auto number = JsonBody::as<std::int64_t>(element);
    if (!number) return {};
    numbers.push_back(*number);
  }
  return numbers;
}

}  // namespace faultline
