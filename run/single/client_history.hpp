// client_history.hpp: writes the history of client operations of a run to a file.
#pragma once
#include <optional>
#include <string>

#include "check/check.hpp"

namespace faultline {

/// Does the name end in .edn, .jsonl, .log or .svg?
bool is_history_file(const std::string& path);
/// Writes the history in the format of the file's ending. Returns a sentence if that is impossible.
std::optional<std::string> write_history_file(const std::optional<ClientHistory>&, const std::string& path);

}  // namespace faultline
