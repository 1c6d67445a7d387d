// version.hpp: the key "version" of the JSON files that users write. A file without this key has version 1.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario/problem.hpp"

namespace faultline {

/// The version of scenario files that this build writes. It reads this version and all earlier ones.
inline constexpr std::uint64_t scenario_file_version = 1;

/// Returns a problem if the file has a version above `latest`, or if its version is no whole number above 0. Call it
/// before any other check, because a later version may have other keys. Returns nothing if the text is no JSON object.
std::optional<Problem> check_version(std::string_view text, std::string_view file, std::uint64_t latest);

/// Returns the text without `"version": 1`, and every other text as it is. Hash or compare a scenario in this form,
/// because a file without the key describes the same run.
std::string without_default_version(std::string text);

}  // namespace faultline
