#include "run/console/measured_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <cmath>
#include <cstdio>
#include <ostream>

#include "check/measure/protocol_metrics.hpp"
#include "sim/core/words.hpp"

namespace faultline {
namespace {

std::string three_digits(double value, const char* unit) {
  return fmt::format("{:.{}f} {}", value, value < 10 ? 2 : value < 100 ? 1 : 0, unit);
}

}  // namespace

std::string approximate(double seconds) {
  if (seconds >= 7200) return grouped(static_cast<std::uint64_t>(std::round(seconds / 3600))) + " h";
  if (seconds >= 120) return grouped(static_cast<std::uint64_t>(std::round(seconds / 60))) + " min";
  const char* units[] = {"s", "ms", "us", "ns"};
  int unit = 0;
  while (unit < 3 && seconds < 1) seconds *= 1000, ++unit;
  return three_digits(seconds, units[unit]);
}

std::string progress_text(std::uint64_t done, std::uint64_t wanted, double seconds) {
  constexpr std::uint64_t width = 30;
  const std::uint64_t full = wanted == 0 ? width : done * width / wanted;
  std::string text =
      "[" + std::string(full, '=') + std::string(width - full, ' ') + "] " + grouped(done) + " of " + grouped(wanted);
  if (done == 0) return text;
  const double rate = static_cast<double>(done) / seconds;
  text += rate < 1 ? "" : ", " + grouped(static_cast<std::uint64_t>(rate)) + " per second";
  return text + ", " + approximate(static_cast<double>(wanted - done) / rate) + " left";
}

std::string rounded(Duration span) {
  const double seconds = std::chrono::duration<double>(span).count();
  if (seconds >= 7200) return three_digits(seconds / 3600, "h");
  if (seconds >= 120) return three_digits(seconds / 60, "min");
  return span == Duration{} ? "0 s" : approximate(seconds);
}

std::string rounded(Time at) {
  const double span = std::chrono::duration<double>(at.time_since_epoch()).count();
  if (span < 100) return rounded(at.time_since_epoch());
  char text[32];
  std::snprintf(text, sizeof text, "%.2f s", span);
  return text;
}

std::string rounded(const Percentile& percentile) {
  return (percentile.is_lower_bound ? ">" : "") + rounded(percentile.time);
}

std::string metric_summary(const std::vector<double>& samples) {
  const auto number = [&](std::string_view quantile) {
    const double value = metric_statistic(samples, quantile);
    return std::abs(value) < 1000 ? fmt::format("{:.3g}", value) : fmt::format("{:.0f}", value);
  };
  return "mean " + number("") + ", p50 " + number("p50") + ", p99 " + number("p99") + ", max " + number("max");
}

void print_wrapped(const std::string& text, Style style, const Console& console) {
  std::string indent = "  ";
  for (const std::string& line : wrapped(text, console.width - 4)) {
    console.out << indent << console.paint(style, line) << '\n';
    indent = "    ";
  }
}

}  // namespace faultline
