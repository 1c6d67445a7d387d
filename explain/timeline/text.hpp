// text.hpp: renders a timeline as lines of text, for the terminal, JUnit and a saved failure's `about`.
#pragma once
#include "explain/timeline/timeline.hpp"
#include "run/console/console.hpp"

namespace faultline::explain {

/// The earliest violation of a run, if it has any.
std::optional<Focus> first_violation(const JudgedRun&, const RunLog&);

/// The same, but a violation that the scenario expects comes first, as in the timeline of a saved failure.
std::optional<Focus> focus_of(const Scenario&, const JudgedRun&, const RunLog&);

/// The text of each of select_steps(). Further entries and stack frames are indented lines of the same string.
std::vector<std::string> text_lines(const Run&);
/// The last line of a timeline that stands alone.
std::string conclusion(const std::string& property, const std::string& violation);
std::vector<std::string> numbered(std::vector<std::string> lines);

/// Prints numbered steps or notes, which `text` contains line by line.
void print_steps(const std::string& text, const Console&);
/// Prints the lines of text_lines() under a heading, unless there are none.
void print_timeline(const std::vector<std::string>& lines, const Focus&, const Console&);

}  // namespace faultline::explain
