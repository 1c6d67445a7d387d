// export_history.hpp: writes the history of the clients of machines, from the notes of a trace.
#pragma once
#include <iosfwd>

#include "sim/trace/trace_file.hpp"

namespace faultline {

/// Writes lines of JSON for `history check`. Returns a sentence and writes nothing if the run has no history, or if an
/// event cannot be read.
std::optional<std::string> export_history(const Trace&, std::ostream& out);

}  // namespace faultline
