// tried_syscalls_report.hpp: which faults a campaign has tried at syscalls, and how its operator actions have ended.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "faults/summary/tried_calls.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

void print_tried_syscalls(const TriedCalls&, const Console&);
/// Adds the lists "syscalls" and "actions", unless they are empty.
void add_tried_syscalls_json(const TriedCalls&, nlohmann::ordered_json&);

}  // namespace faultline::cli
