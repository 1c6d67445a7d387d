#include "tools/report/measured_text.hpp"

#include <cstdio>
#include <ostream>

#include "tools/report/report.hpp"

namespace faultline::tools {

std::string rounded(Duration span) {
  return span == Duration{} ? "0 s" : approximate(std::chrono::duration<double>(span).count());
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

void print_wrapped(const std::string& text, Style style, const Console& console) {
  std::string indent = "  ";
  for (const std::string& line : wrapped(text, console.width - 4)) {
    console.out << indent << console.paint(style, line) << '\n';
    indent = "    ";
  }
}

}  // namespace faultline::tools
