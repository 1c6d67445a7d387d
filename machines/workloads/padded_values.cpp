#include "machines/workloads/padded_values.hpp"

#include <algorithm>
#include <bit>

#include "sim/core/hash.hpp"
#include "sim/core/random.hpp"

namespace faultline::workloads {
namespace {

constexpr std::string_view characters_of_integers = "-0123456789";

/// As JSON. Each order of magnitude of the size is equally likely.
std::string padded_value(std::string_view integer, std::uint32_t most_bytes) {
  constexpr int letters = 26;
  Draws draws(Key(hash_of(integer), stream("padding")));
  const std::uint64_t scale = most_bytes >> draws.below(std::bit_width(most_bytes));
  const std::uint64_t size = scale - draws.below(scale / 2 + 1);
  std::string text = '"' + std::string(integer) + '_';
  while (text.size() <= size) text += static_cast<char>('a' + draws.below(letters));
  return text + '"';
}

/// Of a string, an integer, or else one character.
std::size_t length_of_json_token(std::string_view json) {
  if (json.front() != '"')
    return std::clamp<std::size_t>(json.find_first_not_of(characters_of_integers), 1, json.size());
  std::size_t end = 1;
  while (end < json.size() && json[end] != '"') end += json[end] == '\\' ? 2 : 1;
  return std::min(end + 1, json.size());
}

template <class Change> std::string with_changed_tokens(std::string_view json, const Change& change) {
  std::string changed;
  while (!json.empty()) {
    const std::string_view token = json.substr(0, length_of_json_token(json));
    changed += change(token);
    json.remove_prefix(token.size());
  }
  return changed;
}

bool is_integer_token(std::string_view token) {
  return !token.empty() && token.find_first_not_of(characters_of_integers) == std::string_view::npos;
}

}  // namespace

std::string with_padded_values(std::string_view json, std::uint32_t most_bytes) {
  if (most_bytes == 0) return std::string(json);
  return with_changed_tokens(json, [&](std::string_view token) {
    return is_integer_token(token) ? padded_value(token, most_bytes) : std::string(token);
  });
}

std::string without_padding(std::string_view json, std::uint32_t most_bytes) {
  if (most_bytes == 0) return std::string(json);
  return with_changed_tokens(json, [&](std::string_view token) {
    const std::string_view integer = token.substr(1, token.find('_') - 1);
    return is_integer_token(integer) && token == padded_value(integer, most_bytes) ? integer : token;
  });
}

}  // namespace faultline::workloads
