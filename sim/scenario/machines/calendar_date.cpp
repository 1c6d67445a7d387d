#include "sim/scenario/machines/calendar_date.hpp"

#include <array>
#include <chrono>
#include <cstdio>
#include <sstream>

namespace faultline {

std::optional<std::int32_t> parse_calendar_date(const std::string& text) {
  using namespace std::chrono_literals;
  std::chrono::year_month_day date{};
  std::istringstream in(text);
  if (!(in >> std::chrono::parse("%F", date)) || date.year() < 2021y || date.year() > 2099y) return {};
  const auto days = static_cast<std::int32_t>(std::chrono::sys_days(date).time_since_epoch().count());
  return format_calendar_date(days) == text ? std::optional(days) : std::nullopt;
}

std::string format_calendar_date(std::int32_t days) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days))};
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%04d-%02u-%02u", static_cast<int>(date.year()),
                static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
  return text.data();
}

}  // namespace faultline
