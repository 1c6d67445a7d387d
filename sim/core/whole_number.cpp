#include "sim/core/whole_number.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace faultline {
namespace {

bool is_all_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// Reads what follows the letter e.
std::optional<std::int64_t> exponent_from(std::string_view text) {
  constexpr std::int64_t largest = 1000;
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  std::int64_t size = 0;
  if (!is_all_digits(text) || std::from_chars(text.data(), text.data() + text.size(), size).ec != std::errc{})
    return {};
  if (size > largest) return {};
  return is_negative ? -size : size;
}

}  // namespace

bool may_group_thousands(std::string_view number) {
  if (number.starts_with('-')) number.remove_prefix(1);
  if (!number.ends_with(".000") || number.starts_with('0')) return false;
  number.remove_suffix(4);
  return number.size() <= 3 && is_all_digits(number);
}

std::optional<std::string> whole_digits(std::string_view number) {
  if (may_group_thousands(number)) return {};
  const bool is_negative = number.starts_with('-');
  if (is_negative) number.remove_prefix(1);
  const std::size_t letter = number.find_first_of("eE");
  std::optional<std::int64_t> exponent = 0;
  if (letter != std::string_view::npos) exponent = exponent_from(number.substr(letter + 1));
  std::string digits(number.substr(0, letter));
  const std::size_t point = std::min(digits.find('.'), digits.size());
  digits.erase(point, 1);
  if (!exponent || !is_all_digits(digits)) return {};
  const std::size_t first = digits.find_first_not_of('0');
  if (first == std::string::npos) return "0";
  const std::int64_t before_point = static_cast<std::int64_t>(point) + *exponent;
  if (static_cast<std::int64_t>(digits.find_last_not_of('0')) >= before_point) return {};
  digits.resize(static_cast<std::size_t>(before_point), '0');
  return (is_negative ? "-" : "") + digits.substr(first);
}

}  // namespace faultline
