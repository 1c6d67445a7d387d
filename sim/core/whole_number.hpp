// whole_number.hpp: whole numbers as scripts write them in JSON, such as 3.0 and 1e6.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace faultline {

/// Returns the sign and the digits of a JSON number whose exact value is whole: "1000" for 1e3, and "0" for -0.0.
/// Returns nothing for any other text, for an exponent above 1000, and if `may_group_thousands`.
std::optional<std::string> whole_digits(std::string_view number);

/// Is it a number such as 5.000, which is five in some countries and five thousand in others?
bool may_group_thousands(std::string_view number);

}  // namespace faultline
