// mark_line.hpp: the lines of its log by which a program of another language says a mark (docs/guide/fuzzing.md):
//
//     faultline-mark always [the log has no gap] true
//     faultline-mark sometimes [a snapshot is installed] false
//     faultline-mark unreachable [a vote of a later term]
//     faultline-mark declare sometimes [a snapshot is installed]
//
// Other text may come before "faultline-mark", such as the time that a logger adds.
#pragma once
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/mark.hpp"

namespace faultline::nodes {

struct MarkLine {
  MarkSite site;  ///< its name points into the text
  MarkOutcome outcome{};
};

bool is_mark_line(std::string_view line);
/// Does a second mark begin in the line? A program that forgets its line breaks writes such lines.
bool has_several_marks(std::string_view line);
/// Returns the mark, or what is wrong with the line. is_mark_line() must hold for it.
std::expected<MarkLine, std::string> read_mark_line(std::string_view line);

/// The marks whose lines stand as text in the file of a program, at least up to the end of their names. The names point
/// into `bytes`. A name with a placeholder, such as "%s" or "{}", is left out.
std::vector<MarkSite> find_marks_in_program(std::string_view bytes);

}  // namespace faultline::nodes
