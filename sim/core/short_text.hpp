// short_text.hpp: short texts as numbers, because numbers are faster to hash and to compare.
#pragma once
#include <bit>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace faultline {

static_assert(std::endian::native == std::endian::little, "Faultline runs on little-endian machines");

/// The bytes at an address, as a number. `Word` is an unsigned integer type and says how many bytes.
template <class Word> std::uint64_t word(const char* at) {
  Word w;
  std::memcpy(&w, at, sizeof w);
  return w;
}

/// The same as memcpy, but faster for the few bytes of a usual message. The addresses may be null if `size` is 0.
inline void copy_bytes(char* to, const char* from, std::size_t size) {
  const auto copy_ends = [&](std::size_t each) {
    std::memcpy(to, from, each);
    std::memcpy(to + size - each, from + size - each, each);
  };
  if (size > 16) std::memcpy(to, from, size);
  else if (size >= 8) copy_ends(8);
  else if (size >= 4) copy_ends(4);
  else if (size >= 2) copy_ends(2);
  else if (size == 1) *to = *from;
}

/// The first and the last bytes of a text. Two texts of the same length, of at most 16 bytes, are equal if their Ends
/// are equal.
struct Ends {
  std::uint64_t first = 0, last = 0;

  /// `text` has at most 16 bytes.
  static Ends of(std::string_view text) {
    const char *const begin = text.data(), *const end = begin + text.size();
    if (text.size() >= 8) return {word<std::uint64_t>(begin), word<std::uint64_t>(end - 8)};
    if (text.size() >= 4) return {word<std::uint32_t>(begin), word<std::uint32_t>(end - 4)};
    if (text.empty()) return {};
    return {word<std::uint8_t>(begin) << 8 | word<std::uint8_t>(begin + text.size() / 2), word<std::uint8_t>(end - 1)};
  }
};

}  // namespace faultline
