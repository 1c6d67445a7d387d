#include "kernel/ptrace/probe.hpp"

#include "kernel/core/signals.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {
namespace {

/// Each function returns nothing if the turn continues, and otherwise how it has ended.
struct ProbeRunner {
  Tracee& tracee;
  Probe& probe;
  const std::function<Spin()>& run;

  std::optional<Spin> run_to(Address address, std::uint32_t& hits, std::uint32_t wanted_hits) {
    const std::vector<Address> permanent = tracee.breakpoints();
    std::vector<Address> all = permanent;
    all.push_back(address);
    probe.lacks_breakpoint = !tracee.set_breakpoints(all);
    if (probe.lacks_breakpoint) return run();
    std::optional<Spin> end;
    for (; hits < wanted_hits; ++hits) {
      const Spin spin = run();
      const bool is_hit = spin.stop && spin.stop->signal == SIGTRAP && tracee.registers.rip == address &&
                          tracee.signal_info().si_code != SI_KERNEL;  // that would be the program's own int3
      if (!is_hit) {
        end = spin;
        break;
      }
      tracee.registers.eflags |= resume_flag;
    }
    tracee.set_breakpoints(permanent);
    return end;
  }

  std::optional<Spin> execute_one_instruction() {
    const Address address = tracee.registers.rip;
    const Opcode opcode = next_opcode(tracee);
    if (opcode.length > 0) return run_to(address + opcode.length, probe.steps, probe.steps + 1);
    if (opcode.kind == Opcode::Kind::Unsteppable) return run();
    if (!is_in_vdso_code(tracee)) ++probe.executed[{opcode.kind, address}];
    ++probe.steps;
    if (opcode.is_pause) ++probe.pauses;
    // If the thread is still inside a syscall, the first step only leaves the kernel.
    for (int tries = 0; tries < 2 && tracee.registers.rip == address; ++tries)
      if (const Stop stop = tracee.step(); stop.signal != SIGTRAP || tracee.is_at_breakpoint())
        return Spin{.stop = stop};
    return {};
  }

  std::optional<Spin> run_to_goal() {
    std::optional<Spin> end;
    if (probe.hits < probe.wanted_hits) end = run_to(probe.breakpoint, probe.hits, probe.wanted_hits);
    while (!end && (probe.steps < probe.wanted_steps || is_in_vdso_code(tracee))) end = execute_one_instruction();
    return end;
  }
};

}  // namespace

bool is_in_vdso_code(const Tracee& tracee) {
  return tracee.registers.rip - SharedLayout::vdso_address < SharedLayout::vdso_size;
}

bool can_probe(const Thread& thread) {
  constexpr std::uint64_t trap_flag = 0x100;
  const bool expects_signal = thread.signals->delivered != 0 || thread.signals->really_pending != 0;
  if (expects_signal || thread.tracee.is_spinning || (thread.tracee.registers.eflags & trap_flag) != 0) return false;
  // Inside a handler of SIGTRAP, run_probe() could not distinguish its own change of the mask from rt_sigreturn.
  return !thread.process.signals->actions[SIGTRAP].has_handler() || (mask_of(thread) & set_of(SIGTRAP)) == 0;
}

std::optional<Spin> run_probe(Tracee& tracee, Probe& probe, const std::function<Spin()>& run) {
  // Linux unblocks the signal of each trap, and of a trapped rdtsc. Any other change comes from rt_sigreturn, and
  // stays.
  constexpr SignalSet forced = set_of(SIGTRAP) | set_of(SIGSEGV);
  const SignalSet mask = tracee.signal_mask();
  const std::optional<Spin> end = ProbeRunner{tracee, probe, run}.run_to_goal();
  if ((mask & set_of(SIGTRAP)) != 0 && (tracee.signal_mask() | forced) == (mask | forced)) tracee.block_trap(true);
  return end;
}

}  // namespace faultline::kernel
