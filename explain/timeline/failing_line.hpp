// failing_line.hpp: the words of a violation of machines, and of the log lines that may explain it.
#pragma once
#include <set>

#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

using Terms = std::set<std::string>;

/// The words of a text, without a leading timestamp. Words without digits are reduced to a lower-case stem, so that
/// "charged" matches "/charges", and short or very common ones are omitted.
Terms terms_of(std::string_view text);
bool has_digit(std::string_view word);

/// The line that a program wrote at this event. Empty for other events, Faultline's remarks and stack frames.
std::string program_line_at(const RunLog&, std::size_t event);

struct FailingLine {
  std::string text;  ///< what the violation quotes, or a false assertion with its details
  ProcessId process = nobody;
  Time at{};
};
/// Returns nothing for a violation that the clients' history shows, which has an explanation of its own.
std::optional<FailingLine> find_failing_line(const Run&);

}  // namespace faultline::explain
