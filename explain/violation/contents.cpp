#include "explain/violation/contents.hpp"

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>

#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::violation {
namespace {
using ContentJson = nlohmann::ordered_json;

ContentJson parse_content(const std::string& json) {
  return is_json(json) ? ContentJson::parse(json) : ContentJson::object();
}

/// A payload is written as {"Type": {fields}}. Only the names of types begin with a capital.
bool is_payload_json(const ContentJson& v) {
  if (!v.is_object() || v.size() != 1 || !v.front().is_object()) return false;
  const std::string name(short_name(v.begin().key()));
  return !name.empty() && name.front() >= 'A' && name.front() <= 'Z';
}

std::string json_in_words(const ContentJson& v);

std::string elements_in_words(const ContentJson& v) {
  std::string words;
  for (const auto& element : v.items())
    words += (words.empty() ? "" : ", ") + (v.is_object() ? element.key() + " " : "") + json_in_words(element.value());
  return words;
}

std::string struct_in_words(std::string_view type, const ContentJson& fields) {
  std::string name(short_name(type));
  if (!fields.is_object() || fields.empty()) return name;
  const bool repeats_name = fields.size() == 1 && capitalized(fields.begin().key()) == name;
  if (repeats_name && fields.front() == true) return name;
  return name + (repeats_name ? " " + json_in_words(fields.front()) : " (" + elements_in_words(fields) + ")");
}

std::string json_in_words(const ContentJson& v) {
  if (v.is_array()) return "[" + elements_in_words(v) + "]";
  if (!v.is_object()) return v.dump();
  if (!is_payload_json(v)) return "(" + elements_in_words(v) + ")";
  if (short_name(v.begin().key()) == "Item") return value_in_words(v.dump());
  return struct_in_words(v.begin().key(), v.front());
}

/// Returns how many numbers and texts the value has.
std::size_t add_distinctive_values(const ContentJson& v, Values& values) {
  if (!v.is_structured()) {
    if (v.is_string() && !v.get_ref<const std::string&>().empty()) values.insert(v.dump());
    return v.is_string() || v.is_number() ? 1 : 0;
  }
  std::size_t count = 0;
  for (const ContentJson& element : v) count += add_distinctive_values(element, values);
  if (count >= 2) values.insert(v.dump());
  return count;
}

}  // namespace

std::string message_in_words(const Content& content) {
  constexpr std::size_t longest = 90;
  if (short_name(content.type) == "Item") return shortened(value_in_words("{\"Item\":" + content.json + "}"), longest);
  return shortened(struct_in_words(content.type, parse_content(content.json)), longest);
}

std::string json_text_in_words(const std::string& json) { return json_in_words(parse_content(json)); }

Content unwrapped(const Content& content) {
  const ContentJson v = parse_content(content.json);
  if (!v.is_object() || v.size() != 1 || !is_payload_json(v.front())) return content;
  const std::string type = v.front().begin().key();
  return short_name(type) == "Item" ? content : Content{type, v.front().front().dump()};
}

Values distinctive_values(const std::string& json) {
  Values values;
  add_distinctive_values(parse_content(json), values);
  return values;
}

bool carries(const std::string& json, const Values& values) {
  return std::ranges::any_of(values, [&](const std::string& value) { return json.contains(value); });
}

std::vector<NamedNumber> numbers_in(const Content& content) {
  constexpr std::uint64_t largest = std::numeric_limits<std::int64_t>::max();
  const ContentJson v = parse_content(content.json);
  std::vector<NamedNumber> numbers;
  if (!v.is_object()) return numbers;
  for (const auto& field : v.items()) {
    const ContentJson& number = field.value();
    if (!number.is_number_integer() || (number.is_number_unsigned() && number.get<std::uint64_t>() > largest))
      return {};
    numbers.push_back({field.key(), number.get<std::int64_t>()});
  }
  return numbers;
}

}  // namespace faultline::explain::violation
