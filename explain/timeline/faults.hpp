// faults.hpp: what a page must know about a fault to draw it.
#pragma once
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline::explain {

/// The processes that a fault hits, as resolved. Of a partition, the smaller side, or all minorities.
std::vector<ProcessId> hit_by(const Fault&, std::uint32_t processes);
/// Does the fault act only when it begins, as a wiped disk does?
bool is_momentary(const Fault&);

/// A fault as a page shows it.
struct ShownFault {
  std::vector<std::uint32_t> hit{};  ///< the processes of hit_by()
  std::string label{}, text{};       ///< such as "crash 2" and "process 2 crashes"
  bool is_crash = false, is_pause = false, is_momentary = false;
};
/// The targets of the fault must be resolved.
ShownFault show_fault(const Fault&, std::uint32_t processes);

}  // namespace faultline::explain
