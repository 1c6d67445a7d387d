// mark_findings.hpp: the properties ALWAYS and UNREACHABLE, which the marks in the code of a protocol make.
#pragma once
#include "check/check.hpp"
#include "sim/process/mark_counts.hpp"

namespace faultline {

/// "ALWAYS" or "UNREACHABLE". A `sometimes` is no property of a run, so its check is "".
std::string_view check_of(MarkKind);
bool is_check_of_marks(std::string_view check);

/// The finding on a mark that is violated.
Finding finding_of_broken_mark(MarkKind, std::string_view name, std::string text);

/// Adds one finding for each mark that was violated. If marks `always` were evaluated and all held, it adds one finding
/// for all of them.
void add_mark_findings(const MarkCounts&, const RunFacts&, std::vector<Finding>&);

}  // namespace faultline
