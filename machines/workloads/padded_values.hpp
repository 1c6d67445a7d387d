// padded_values.hpp: with "value_bytes", a server stores long strings in place of the integers of the history.
//
// The padding depends only on the integer, so a compare-and-set still matches, and damaged padding is a wrong value.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace faultline::workloads {

/// Replaces each integer in the JSON text by a string such as "17_kqzx". `most_bytes` 0 changes nothing.
std::string with_padded_values(std::string_view json, std::uint32_t most_bytes);
/// The reverse, for strings with exactly their padding.
std::string without_padding(std::string_view json, std::uint32_t most_bytes);

}  // namespace faultline::workloads
