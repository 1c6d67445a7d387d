// history_file.hpp: reads the file of a history, of any length.
#pragma once
#include "check/history/read/read_history.hpp"

namespace faultline {

/// "-" is the standard input.
std::variant<history::Reading, std::vector<Problem>> read_history_file(const std::string& file, const history::Model&,
                                                                       const history::ReadingOptions&);

}  // namespace faultline
