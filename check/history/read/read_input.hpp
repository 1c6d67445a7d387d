// read_input.hpp: the stage of read_history() that follows decompression.
#pragma once
#include "check/history/read/read_history.hpp"

namespace faultline::history {

/// Like read_history(), but rejects compressed input.
std::variant<Reading, std::vector<Problem>> read_uncompressed_history(std::istream& bytes, const std::string& file,
                                                                      const Model&, const ReadingOptions&);

}  // namespace faultline::history
