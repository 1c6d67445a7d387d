#include "check/history/value.hpp"

#include <algorithm>
#include <charconv>
#include <numeric>

#include "sim/core/json.hpp"

namespace faultline::history {
namespace numerals {

constexpr std::int64_t most_zeros = 40;  // a number that would be written with more gets an exponent

template <class Integer> std::optional<Integer> whole(std::string_view text) {
  Integer number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

bool are_digits(std::string_view text) { return text.find_first_not_of("0123456789") == std::string_view::npos; }

/// Removes the sign from the text, and returns "-" or "".
std::string take_sign(std::string_view& text) {
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  return is_negative ? "-" : "";
}

Value spelled(std::string spelling) {
  if (const auto number = whole<std::int64_t>(spelling)) return *number;
  Value value(std::move(spelling));
  value.form = Value::Form::Numeral;
  return value;
}

/// The spelling of digits * 10^exponent. The first and the last digit are not 0.
std::string scaled(std::string digits, std::int64_t exponent) {
  const std::int64_t before_point = std::ssize(digits) + exponent;
  if (exponent > most_zeros || before_point < -most_zeros) {
    if (digits.size() > 1) digits.insert(1, 1, '.');
    return digits + "e" + std::to_string(before_point - 1);
  }
  if (exponent >= 0) return digits + std::string(static_cast<std::size_t>(exponent), '0');
  if (before_point <= 0) return "0." + std::string(static_cast<std::size_t>(-before_point), '0') + digits;
  return digits.insert(static_cast<std::size_t>(before_point), 1, '.');
}

/// Such as 12, 1.5 or 1.5e-3.
std::optional<Value> decimal(const std::string& sign, std::string_view text) {
  std::int64_t exponent = 0;
  if (const auto mark = text.find_first_of("eE"); mark != std::string_view::npos) {
    std::string_view power = text.substr(mark + 1);
    const bool is_negative = !take_sign(power).empty();
    const auto size = whole<std::uint32_t>(power);
    if (!size) return std::nullopt;
    exponent = is_negative ? -std::int64_t{*size} : std::int64_t{*size};
    text = text.substr(0, mark);
  }
  std::string digits(text);
  if (const auto point = digits.find('.'); point != std::string::npos && point > 0) {
    digits.erase(point, 1);
    exponent -= static_cast<std::int64_t>(digits.size() - point);
  }
  if (digits.empty() || !are_digits(digits)) return std::nullopt;
  const auto first = digits.find_first_not_of('0'), last = digits.find_last_not_of('0');
  if (first == std::string::npos) return Value(0);
  exponent += static_cast<std::int64_t>(digits.size() - 1 - last);
  return spelled(sign + scaled(digits.substr(first, last + 1 - first), exponent));
}

/// Parts beyond 64 bits stay as they are. Clojure writes no ratio that could be reduced.
std::optional<Value> ratio(const std::string& sign, std::string_view above, std::string_view below) {
  const bool is_by_zero = below.find_first_not_of('0') == std::string_view::npos;
  if (above.empty() || is_by_zero || !are_digits(above) || !are_digits(below)) return std::nullopt;
  const auto numerator = whole<std::uint64_t>(above), denominator = whole<std::uint64_t>(below);
  if (!numerator || !denominator) return spelled(sign + std::string(above) + "/" + std::string(below));
  const std::uint64_t common = std::gcd(*numerator, *denominator);
  const std::string reduced = std::to_string(*numerator / common);
  if (*denominator == common) return decimal(sign, reduced);
  return spelled(sign + reduced + "/" + std::to_string(*denominator / common));
}

}  // namespace numerals

bool Value::operator==(const Value&) const = default;
/// By hand, because clang cannot compare a variant of lists of what the variant is in.
std::strong_ordering Value::operator<=>(const Value& o) const {
  const auto by_items = [](const List& a, const List& b) {
    return std::lexicographical_compare_three_way(a.begin(), a.end(), b.begin(), b.end());
  };
  if (form != o.form) return form <=> o.form;
  if (const auto kinds = is.index() <=> o.is.index(); kinds != 0) return kinds;
  if (auto truth = as<bool>()) return *truth <=> *o.as<bool>();
  if (auto number = as<std::int64_t>()) return *number <=> *o.as<std::int64_t>();
  if (auto text = as<std::string>()) return *text <=> *o.as<std::string>();
  if (auto list = as<List>()) return by_items(*list, *o.as<List>());
  if (numeral()) return *numeral() <=> *o.numeral();
  if (entries()) return by_items(*entries(), *o.entries());
  return std::strong_ordering::equal;
}

const Value* Value::find(const Value& key) const {
  const List* flat = entries();
  for (std::size_t i = 0; flat && i < flat->size(); i += 2)
    if ((*flat)[i] == key) return &(*flat)[i + 1];
  return nullptr;
}

std::string to_text(const Value& value) {
  if (value.nil()) return "nil";
  if (auto truth = value.as<bool>()) return *truth ? "true" : "false";
  if (auto number = value.as<std::int64_t>()) return std::to_string(*number);
  if (auto numeral = value.numeral()) return *numeral;
  std::string out;
  if (auto text = value.as<std::string>()) {
    json::quote(out, *text);
    return out;
  }
  if (auto entries = value.entries()) {
    for (std::size_t i = 0; i < entries->size(); i += 2)
      out += (i == 0 ? "" : ", ") + to_text((*entries)[i]) + " " + to_text((*entries)[i + 1]);
    return "{" + out + "}";
  }
  for (const Value& item : *value.as<Value::List>()) out += (out.empty() ? "" : " ") + to_text(item);
  return "[" + out + "]";
}

std::optional<Value> number_value(std::string_view spelling) {
  if (spelling == "##NaN" || spelling == "##Inf" || spelling == "##-Inf")
    return numerals::spelled(std::string(spelling));
  const std::string sign = numerals::take_sign(spelling);
  if (const auto stroke = spelling.find('/'); stroke != std::string_view::npos)
    return numerals::ratio(sign, spelling.substr(0, stroke), spelling.substr(stroke + 1));
  if (spelling.ends_with('M') || (spelling.ends_with('N') && spelling.find_first_of(".eE") == std::string_view::npos))
    spelling.remove_suffix(1);
  return numerals::decimal(sign, spelling);
}

Value map_value(std::vector<std::pair<Value, Value>> entries) {
  std::sort(entries.begin(), entries.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  Value::List flat;
  flat.reserve(2 * entries.size());
  for (auto& [key, value] : entries) {
    flat.push_back(std::move(key));
    flat.push_back(std::move(value));
  }
  Value map(std::move(flat));
  map.form = Value::Form::Map;
  return map;
}

}  // namespace faultline::history
