// faults.hpp: what a page must know about a fault to draw it.
#pragma once
#include <vector>

#include "sim/fault/fault.hpp"

namespace faultline::tools {

/// The processes that a fault hits, as resolved. Of a partition, the smaller side, or all minorities.
std::vector<ProcessId> hit_by(const Fault&, std::uint32_t processes);
/// Does the fault act only when it begins, as a wiped disk does?
bool is_momentary(const Fault&);

}  // namespace faultline::tools
