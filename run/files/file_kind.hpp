// file_kind.hpp: recognizes Faultline's own outputs by their content.
#pragma once
#include <optional>
#include <string>

#include "run/console/usage.hpp"

namespace faultline {

/// Whether this release or an earlier one wrote the file as an output of that kind. A saved failure never counts.
bool is_own_output(const std::string& file, Writes);

/// Whether the file is a scenario that expects a violation, or an unconfirmed counterexample.
bool is_file_of_saved_failure(const std::string& file);

/// Whether the name ends in .yaml or .yml, in any case.
bool has_yaml_suffix(const std::string& file);

/// The text of a regular file that is small enough for a scenario. It does not count as an input of the command.
std::optional<std::string> old_text_of(const std::string& file);

}  // namespace faultline
