// erasure_code.hpp: Reed-Solomon codes (Reed and Solomon, 1960), calculated by the library ISA-L.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace faultline {

/// Makes `data` + `parity` blocks of an object. Any `data` of them are enough to get the object back.
///
/// Two special cases have names of their own. With one data block, all blocks are copies of the object (replication).
/// With one parity block, it is the XOR of the others, as in RAID 5.
struct ErasureCode {
  std::uint64_t data, parity;

  /// Up to these numbers, every choice of `data` blocks is known to be enough.
  static constexpr std::uint64_t most_data = 20, most_parity = 4;

  /// Returns all blocks, first those that hold the object. All have the same size.
  std::vector<std::string> encode(std::string_view object) const;
  /// Returns an object of `size` bytes from `data` or more of its blocks, by their positions in encode().
  std::string decode(const std::map<std::uint64_t, std::string>& blocks, std::uint64_t size) const;
};

}  // namespace faultline
