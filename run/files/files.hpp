// files.hpp: reads and writes the files that a command names.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/scenario/problem.hpp"

namespace faultline {

/// Returns the bytes of the file, or why it cannot be read.
std::variant<std::string, Problem> read_file(const std::string& file);
/// Says why the file cannot be written, before there is anything to write. Reasons are: it is one of the files that are
/// read, or a folder, or its folder does not exist or is read-only. Returns nothing if there is no problem, or if the
/// name is empty.
std::optional<std::string> why_not_writable(const std::string& file, const std::vector<std::string>& read = {});
/// The same for a folder, which need not exist yet.
std::optional<std::string> why_not_writable_folder(const std::string& folder);
/// Writes the file. Returns a sentence if that fails.
std::optional<std::string> write_file(const std::string& file, std::string_view bytes);
/// The name of the file in messages: "<stdin>" for "-".
std::string file_name(const std::string& file);

}  // namespace faultline
