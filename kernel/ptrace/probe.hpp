// probe.hpp: stops a thread between two syscalls, at an instruction that is the same in each run.
//
// The thread runs at full speed to the nth hit of a hardware breakpoint, and then makes a number of single steps.
// Either part may be empty. No code is changed, and the breakpoint is gone when the turn ends.
#pragma once
#include "kernel/core/process.hpp"
#include "kernel/ptrace/opcodes.hpp"
#include "kernel/ptrace/spin.hpp"

namespace faultline::kernel {

struct Probe {
  Address breakpoint = 0;
  std::uint32_t wanted_hits = 0, wanted_steps = 0;

  // ---- results
  std::uint32_t hits = 0, steps = 0;
  std::uint32_t pauses = 0;  ///< the steps that executed the instruction `pause`
  /// How often the steps executed each instruction before which a thread may be preempted.
  std::map<std::pair<Opcode::Kind, Address>, std::uint32_t> executed{};
  bool lacks_breakpoint = false;  ///< the host has no debug registers, or "preempt_at" occupies them all
};

/// The vDSO works on values that are valid for only one turn.
bool is_in_vdso_code(const Tracee&);

/// Whether the SIGTRAP of a probe can be hidden from the thread in its next turn.
bool can_probe(const Thread&);

/// Returns nothing if the thread has arrived, and otherwise how its turn ended before that. `run` lets the thread run
/// to its next stop.
std::optional<Spin> run_probe(Tracee&, Probe&, const std::function<Spin()>& run);

}  // namespace faultline::kernel
