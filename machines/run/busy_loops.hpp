// busy_loops.hpp: finds the values of "preempt_at" that a scenario needs.
//
// A thread that waits for another one in a loop without syscalls never yields, so the kernel kills it. That happens at
// a moment of real time, so the run cannot continue deterministically, and is repeated with a breakpoint in the loop.
#pragma once
#include <string>
#include <vector>

#include "sim/engine/facts.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Runs the scenario with ever more preemption points, until no loop is killed. Returns them as values for --set.
/// Returns none if they do not help: a breakpoint also slows a long computation down, which could cause a violation.
std::vector<std::string> find_preemption_settings(Scenario, const std::vector<KilledLoop>& killed);

}  // namespace faultline
