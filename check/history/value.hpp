// value.hpp: what clients write and read: nothing, true or false, numbers, texts, and lists and maps of those.
#pragma once
#include <compare>
#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace faultline::history {

struct Value {
  using List = std::vector<Value>;
  std::variant<std::monostate, bool, std::int64_t, std::string, List> is;
  /// A text may stand for a number, and a list for a map.
  enum class Form : std::uint8_t { Plain, Numeral, Map };
  Form form = Form::Plain;

  Value() = default;  ///< nothing, "nil"
  template <std::integral T> Value(T v) {
    if constexpr (std::same_as<T, bool>) is = v;
    else is = static_cast<std::int64_t>(v);
  }
  Value(const char* text) : is(std::string(text)) {}
  Value(std::string_view text) : is(std::string(text)) {}
  Value(std::string text) : is(std::move(text)) {}
  Value(List items) : is(std::move(items)) {}

  bool nil() const { return is.index() == 0; }
  template <class T> const T* as() const { return form == Form::Plain ? std::get_if<T>(&is) : nullptr; }
  /// A number that is no std::int64_t, in the one spelling that number_value() gives it: 1.5, 1e100, 1/3, ##NaN.
  const std::string* numeral() const { return form == Form::Numeral ? std::get_if<std::string>(&is) : nullptr; }
  /// A map: key, value, key, value, in the order of the keys. map_value() makes one.
  const List* entries() const { return form == Form::Map ? std::get_if<List>(&is) : nullptr; }
  /// The value of a key in a map. Null if it has none, or if this is no map.
  const Value* find(const Value& key) const;

  bool operator==(const Value&) const;  ///< never equal if of two kinds
  std::strong_ordering operator<=>(const Value&) const;
};

/// As in EDN and nearly as in JSON: nil, true, -3, 1.5, "a \"text\"", [1 2], {1 2, 3 4}. Bytes that are no UTF-8
/// become \u00XX.
std::string to_text(const Value&);

/// The number that EDN or JSON spells so, without rounding; nothing if it is no number. 1, 1N, 1.0, 10e-1 and 2/2 are
/// the same value, and so are 1.5 and 1.50M. 3/2 is another one. ##NaN equals itself.
std::optional<Value> number_value(std::string_view spelling);
/// A map. The order of the entries does not matter. The caller refuses a key that is there twice.
Value map_value(std::vector<std::pair<Value, Value>> entries);

}  // namespace faultline::history
