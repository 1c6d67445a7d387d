// wasm_writer.hpp: writes the binary format of WebAssembly.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace faultline::fuzz::wasm {

inline constexpr std::string_view head("\0asm\1\0\0\0", 8);
enum class Section : char { Custom, Types, Imports, Functions, Memories = 5, Exports = 7, Code = 10, Data };

/// LEB128.
inline std::string number(std::size_t value) {
  std::string bytes;
  for (; value >= 0x80; value >>= 7) bytes += static_cast<char>(value | 0x80);
  return bytes + static_cast<char>(value);
}

inline std::string with_length(const std::string& bytes) { return number(bytes.size()) + bytes; }

inline std::string list(const std::vector<std::string>& items) {
  std::string bytes = number(items.size());
  for (const std::string& item : items) bytes += item;
  return bytes;
}

inline std::string section(Section kind, const std::string& bytes) {
  return static_cast<char>(kind) + with_length(bytes);
}

}  // namespace faultline::fuzz::wasm
