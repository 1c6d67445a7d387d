// sanitizers.hpp: recognizes the report of a sanitizer as its runtime writes it.
//
// An exit status is not enough, because ThreadSanitizer lets a server continue and a parent may ignore its child's
// status. The log is not enough either, because a daemon writes to a file.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace faultline::nodes::os {

/// Returns a summary if `written`, the buffer of one write, is the line that identifies a report.
inline std::optional<std::string> sanitizer_summary(std::string_view written) {
  constexpr std::string_view prefix = "SUMMARY: ";
  if (written == "WARNING: DATA RACE" || written == "WARNING: DATA RACE\n") return "Go race detector: data race";
  if (!written.starts_with(prefix) || written.find('\n') != written.size() - 1) return std::nullopt;
  const std::string_view summary = written.substr(prefix.size(), written.size() - prefix.size() - 1);
  if (!summary.substr(0, summary.find(' ')).ends_with("Sanitizer:")) return std::nullopt;
  return std::string(summary);
}

}  // namespace faultline::nodes::os
