// version_vector.hpp: a number for each process.
#pragma once
#include <algorithm>
#include <cstdint>
#include <map>

#include "sim/core/types.hpp"

namespace faultline {

/// Mostly the numbers of updates that a replica contains: the first so many of each process. A missing number is 0.
using VersionVector = std::map<ProcessId, std::uint64_t>;

inline std::uint64_t number_of(const VersionVector& vector, ProcessId p) {
  const auto at = vector.find(p);
  return at == vector.end() ? 0 : at->second;
}
/// The sum, or the largest number if the sum does not fit. A number that wrapped would lose every later merge.
inline std::uint64_t saturated_sum(std::uint64_t a, std::uint64_t b) { return a + std::min(b, ~a); }
/// Raises each number to that of `other` if that is larger.
inline void raise_to(VersionVector& vector, const VersionVector& other) {
  for (const auto& [p, number] : other) vector[p] = std::max(vector[p], number);
}
/// Is each number at least that of `other`?
inline bool includes(const VersionVector& vector, const VersionVector& other) {
  return std::ranges::all_of(other, [&](const auto& entry) { return number_of(vector, entry.first) >= entry.second; });
}

}  // namespace faultline
