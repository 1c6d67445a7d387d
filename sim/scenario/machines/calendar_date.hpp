// calendar_date.hpp: a date such as "2027-01-31", as days since 1970.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

namespace faultline {

/// Nothing unless it is a date from 2021, after the fixed time of host files, to 2099.
std::optional<std::int32_t> parse_calendar_date(const std::string&);
std::string format_calendar_date(std::int32_t days);

}  // namespace faultline
