// sha256.hpp: SHA-256, by which the parts of an image refer to each other. A digest is 64 hexadecimal digits.
#pragma once
#include <functional>
#include <string>
#include <string_view>

namespace faultline {

/// Hashes what `read` returns, up to its first empty result.
std::string sha256_of_stream(const std::function<std::string()>& read);
std::string sha256_of(std::string_view bytes);
bool is_sha256(std::string_view text);

}  // namespace faultline
