// secret_sharing.hpp: Shamir, "How to Share a Secret", CACM 22(11), 1979, with the integers modulo 2^61 - 1.
//
// The secret is the value of a polynomial at 0, and the share of process p is its value at p + 1. If the polynomial has
// k coefficients, any k shares give the secret, and fewer shares say nothing about it.
#pragma once
#include <map>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline::shamir {

inline constexpr std::uint64_t prime = (std::uint64_t{1} << 61) - 1;

/// A coin reports the share of its process when it gives it away. So a checker can tell what a few shares reveal.
struct Released {
  std::uint64_t share;
};

constexpr std::uint64_t product(std::uint64_t a, std::uint64_t b) {
  return static_cast<std::uint64_t>(static_cast<__uint128_t>(a) * b % prime);
}
/// a^(prime - 2), by Fermat's little theorem. `a` must not be 0.
constexpr std::uint64_t inverse(std::uint64_t a) {
  std::uint64_t result = 1;
  for (std::uint64_t exponent = prime - 2; exponent > 0; exponent /= 2) {
    if (exponent % 2 == 1) result = product(result, a);
    a = product(a, a);
  }
  return result;
}

/// The coefficients are below `prime`. The last one is the secret.
inline std::uint64_t share_of(ProcessId p, const std::vector<std::uint64_t>& coefficients) {
  std::uint64_t y = 0;
  for (std::uint64_t c : coefficients) y = (product(y, index(p) + 1) + c) % prime;
  return y;
}

/// Returns the secret, by Lagrange interpolation. The result means nothing if there are too few shares.
inline std::uint64_t combine(const std::map<ProcessId, std::uint64_t>& shares) {
  std::uint64_t secret = 0;
  for (const auto& [p, share] : shares) {
    std::uint64_t numerator = share, denominator = 1;
    for (const auto& [q, _] : shares) {
      if (q == p) continue;
      numerator = product(numerator, index(q) + 1);
      denominator = product(denominator, prime + index(q) - index(p));
    }
    secret = (secret + product(numerator, inverse(denominator))) % prime;
  }
  return secret;
}

}  // namespace faultline::shamir
