#include "nodes/foreign_json.hpp"

#include <spdlog/fmt/fmt.h>

#include "sim/core/characters.hpp"

namespace faultline::nodes {
namespace {

constexpr std::size_t size_of_json_escape = 6;

/// What stands for the first `size` bytes of a text.
struct ReadablePiece {
  std::size_t size = 1;
  std::string text{};
};

ReadablePiece piece_of_json_string(std::string_view rest) {
  const auto kept = [&](std::size_t size) { return ReadablePiece{size, std::string(rest.substr(0, size))}; };
  if (const auto escaped = escaped_character(rest)) {
    if (is_surrogate(escaped->code)) return {escaped->size, '\\' + kept(escaped->size).text};
    return kept(escaped->size);
  }
  if (const auto character = first_character(rest)) return kept(character->size);
  return {1, fmt::format(R"(\\x{:02x})", static_cast<unsigned char>(rest.front()))};
}

ReadablePiece piece_between_json_strings(std::string_view rest) {
  for (const std::string_view word : {"NaN", "Infinity", "-Infinity"})
    if (rest.starts_with(word)) return {word.size(), '"' + std::string(word) + '"'};
  return {1, std::string(1, rest.front())};
}

}  // namespace

std::string with_visible_zeros(std::string json) {
  for (std::size_t at = json.find('\\'); at != std::string::npos; at = json.find('\\', at + 2))
    if (json.compare(at, size_of_json_escape, "\\u0000") == 0) json.replace(at, size_of_json_escape, "\\u2400");
  return json;
}

std::string readable_json(std::string_view json) {
  std::string out;
  JsonNesting nesting;
  while (!json.empty()) {
    const ReadablePiece piece = nesting.is_after_backslash() ? ReadablePiece{1, std::string(1, json.front())}
                                : nesting.is_in_string()     ? piece_of_json_string(json)
                                                             : piece_between_json_strings(json);
    for (const char byte : json.substr(0, piece.size)) nesting.see(byte);
    json.remove_prefix(piece.size);
    out += piece.text;
  }
  return with_visible_zeros(std::move(out));
}

std::string_view first_json_object(std::string_view text) {
  JsonNesting nesting;
  for (std::size_t i = 0; i < text.size(); ++i) {
    nesting.see(text[i]);
    if (nesting.depth() == 0) return text.substr(0, text[i] == '}' ? i + 1 : 0);
  }
  return {};
}

std::string json_without_depths(std::string_view json, std::size_t depth) {
  std::string out;
  JsonNesting nesting;
  for (const char byte : json) {
    const bool was_too_deep = nesting.depth() > depth;
    nesting.see(byte);
    if (was_too_deep) continue;
    if (nesting.depth() > depth) out += R"("...")";
    else out += byte;
  }
  return out;
}

}  // namespace faultline::nodes
