// sha256.hpp: SHA-256 (FIPS 180-4), by which the parts of an image refer to each other.
#pragma once
#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace faultline::tools {

class Sha256 {
 public:
  void add(std::string_view bytes);
  /// Returns 64 hexadecimal digits. Call it once.
  std::string finish();

 private:
  void compress(const char* block);

  std::array<std::uint32_t, 8> state_{0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a,
                                      0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19};
  std::string pending_;  // less than a block
  std::uint64_t size_ = 0;
};

std::string sha256_of(std::string_view bytes);
bool is_sha256(std::string_view text);

}  // namespace faultline::tools
