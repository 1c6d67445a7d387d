// environment.hpp: the variables of the environment that choose the seeds of a test. An empty variable is an unset one.
#pragma once
#include <charconv>
#include <cstdint>
#include <cstdlib>
#include <iterator>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

namespace faultline::test {

inline std::string text_from_environment(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

/// Returns nothing unless the whole text is a number, such as "25000".
inline std::optional<std::uint64_t> to_number(const std::string& text) {
  std::uint64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc{} || stop != end) return std::nullopt;
  return number;
}

/// Throws std::invalid_argument if the variable is no number from 0 to `most`.
inline std::uint64_t number_from_environment(const char* name, std::uint64_t by_default,
                                             std::uint64_t most = 1'000'000'000) {
  const std::string text = text_from_environment(name);
  if (text.empty()) return by_default;
  const auto number = to_number(text);
  if (number && *number <= most) return *number;
  throw std::invalid_argument(name + (": found \"" + text + "\"; write a number from 0 to ") + std::to_string(most));
}

/// The words of the variable, which blanks separate.
inline std::vector<std::string> words_from_environment(const char* name) {
  std::istringstream text(text_from_environment(name));
  return {std::istream_iterator<std::string>(text), {}};
}

/// FAULTLINE_ROUND, such as the number of the commit. Each round has other seeds.
inline std::uint64_t round_from_environment() { return number_from_environment("FAULTLINE_ROUND", 0); }

}  // namespace faultline::test
