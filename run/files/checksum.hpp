// checksum.hpp: marks a scenario or a history as Faultline's unedited output.
//
// Users write both in our layout, and edit ours, so no layout tells whose a file is. Ours end with a checksum.
#pragma once
#include <string>
#include <string_view>

#include "run/console/usage.hpp"

namespace faultline {

/// Adds the field "checksum" to the last JSON or EDN object of the text, or a last line to a log.
std::string with_checksum(std::string_view text, Writes kind);

/// Whether with_checksum() returned this text for this kind.
bool has_checksum(std::string_view text, Writes kind);

}  // namespace faultline
