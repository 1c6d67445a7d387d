#include "machines/images/sha256.hpp"

#include <sodium.h>

#include <array>
#include <utility>

namespace faultline {

constexpr std::size_t sha256_digits = 64;

std::string sha256_of_stream(const std::function<std::string()>& read) {
  crypto_hash_sha256_state state;
  crypto_hash_sha256_init(&state);
  for (std::string part = read(); !part.empty(); part = read())
    crypto_hash_sha256_update(&state, reinterpret_cast<const unsigned char*>(part.data()), part.size());
  std::array<unsigned char, crypto_hash_sha256_BYTES> digest{};
  crypto_hash_sha256_final(&state, digest.data());
  std::array<char, sha256_digits + 1> text{};
  return sodium_bin2hex(text.data(), text.size(), digest.data(), digest.size());
}

std::string sha256_of(std::string_view bytes) {
  return sha256_of_stream([&] { return std::string(std::exchange(bytes, {})); });
}

bool is_sha256(std::string_view text) {
  return text.size() == sha256_digits && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

}  // namespace faultline
