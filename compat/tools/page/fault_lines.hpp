// fault_lines.hpp: replaced by tools/explain/.
#pragma once
#include "tools/explain/fault_spans.hpp"
#include "tools/page/families/family.hpp"

namespace faultline::tools {

/// What the fault in this line of the plan did, and for how long: "Process 2 stands still, for 1 s."
std::string tell_fault(const families::ToldRun&, std::size_t line, const FaultSpan&);

}  // namespace faultline::tools
