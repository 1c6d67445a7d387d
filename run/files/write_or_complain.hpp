// write_or_complain.hpp: writes an output of a command.
#pragma once
#include <string>

#include "run/console/console.hpp"

namespace faultline {

/// Writes the file. Reports an error and returns false if that fails.
bool write_or_complain(const std::string& file, const std::string& text, const Console&);

}  // namespace faultline
