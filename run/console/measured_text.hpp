// measured_text.hpp: measured times as reports print them.
#pragma once
#include <string>

#include "check/measure/waits.hpp"
#include "run/console/console.hpp"

namespace faultline {

/// "1.23 s", "12.3 ms", "5 min": three digits at most.
std::string approximate(double seconds);
/// A progress bar with numbers: "[====    ] 200 of 400, 50 a second, 4.00 s left".
std::string progress_text(std::uint64_t done, std::uint64_t wanted, double seconds);

/// "12.3 ms", "2.83 min". Reports state bounds with it, which whole minutes would make false.
std::string rounded(Duration);
/// A late time has decimals too, because two events may follow each other closely: "240.02 s".
std::string rounded(Time);
/// "12.3 ms", or ">12.3 ms" for a lower bound.
std::string rounded(const Percentile&);

/// "mean 4.81, p50 5, p99 8, max 9"
std::string metric_summary(const std::vector<double>& samples);

/// Prints the text in lines that are indented, the second and later ones more than the first.
void print_wrapped(const std::string& text, Style, const Console&);

}  // namespace faultline
