// read_text.hpp: reads a file that a person has saved (sim/core/text_file.hpp).
#pragma once
#include <istream>
#include <memory>
#include <string>
#include <string_view>
#include <variant>

#include "sim/core/text_file.hpp"
#include "sim/scenario/problem.hpp"

namespace faultline {

/// Opens a file that may be too long to be read at once. Its bytes go through a TextStream. "-" is the standard input.
std::variant<std::unique_ptr<std::istream>, Problem> open_file(const std::string& file);

/// Returns the text of the file as UTF-8 with LF, or why it cannot be read or is no text. "-" is the standard input.
std::variant<std::string, Problem> read_text_file(const std::string& file, StrayBytes = StrayBytes::Refuse);

/// The same for bytes that have been read or received. `file` is their name in the problem.
std::variant<std::string, Problem> text_of_file(std::string_view bytes, const std::string& file,
                                                StrayBytes = StrayBytes::Refuse);

}  // namespace faultline
