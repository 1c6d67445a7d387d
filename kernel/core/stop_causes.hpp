// stop_causes.hpp: tells whether a process has ended because of an injected error, or of a feature that we lack.
//
// A program that cannot go on after an error stops at once, and so does a wrapper that waits for it. A program that
// keeps running has handled the error, so the error explains no later failure.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

/// Call this when an Absent syscall returns ENOSYS.
void note_absent_syscall(Kernel&, Process&, long number, const std::string& name);
/// Call this when a fault makes a syscall fail, or kills its process.
void note_injected_error(const Kernel&, Process&, StopCause);
/// Call this once for each process that has ended. If it has failed, its parent may stop for the same cause.
StopCause explain_end(Kernel&, const Process&, int status);
/// Whether a process of the command has just stopped for StopCause::InjectedError.
bool has_just_stopped_for_error(const Kernel&, int command);
/// Notes a gap if the new output of programs shows that they need a missing feature.
void note_needed_features(Kernel&);

}  // namespace faultline::kernel
