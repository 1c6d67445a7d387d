#include "kernel/ptrace/spin.hpp"

#include <algorithm>
#include <set>

#include "kernel/ptrace/opcodes.hpp"
#include "kernel/ptrace/regions.hpp"

namespace faultline::kernel {
namespace {

constexpr int longest_spin_cycle = 1000;  // instructions. The sweeper of Go 1.19 spins in a cycle of 154

std::string state_of_registers(const Tracee& tracee) {
  user_regs_struct registers = tracee.registers;
  registers.orig_rax = 0;
  registers.eflags &= 0xcd5;  // the flags that a program can set
  return std::string(bytes_of(registers)) + tracee.vector_registers();
}

std::uint64_t hash_of_used_memory(const Tracee& tracee) {
  std::uint64_t hash = 0;
  for (const MemoryRegion& region : regions_of(tracee))
    if (region.is_writable)
      read_region(tracee, region, Pages::Used, [&](Address at, std::string_view bytes) {
        hash = mix(mix(hash + at) + std::hash<std::string_view>{}(bytes));
      });
  return hash;
}

bool can_step_unseen(const Tracee& tracee) { return next_opcode(tracee).kind != Opcode::Kind::Unsteppable; }

/// Makes single steps until the registers are `goal`. Keeps the smallest state on the way.
Spin step_to_state(Tracee& tracee, const std::string& goal, std::string& smallest,
                   int most_steps = longest_spin_cycle) {
  // A step raises SIGTRAP, and the kernel would remove the handler of the program if the signal were blocked.
  const bool blocks_trap = (tracee.signal_mask() & set_of(SIGTRAP)) != 0;
  if (blocks_trap) tracee.block_trap(false);
  Spin spin;
  for (int steps = 0; steps < most_steps && !spin.is_cycle && can_step_unseen(tracee); ++steps) {
    const Stop stop = tracee.step();
    if (stop.signal != SIGTRAP || tracee.is_at_breakpoint()) {
      spin.stop = stop;
      break;
    }
    spin.lowest_address = std::min<Address>(spin.lowest_address, tracee.registers.rip);
    const std::string state = state_of_registers(tracee);
    smallest = std::min(smallest, state);
    spin.is_cycle = state == goal;
  }
  if (blocks_trap) tracee.block_trap(true);
  return spin;
}

Spin find_cycle(Tracee& tracee, int most_steps) {
  if (static_cast<long>(tracee.registers.orig_rax) >= 0) return {};  // it is leaving a call that had no stop
  std::string unused;
  const Spin first =
      step_to_state(tracee, state_of_registers(tracee), unused, std::min(most_steps, longest_spin_cycle));
  if (!first.is_cycle) return first;
  const std::uint64_t memory = hash_of_used_memory(tracee);
  std::string smallest = state_of_registers(tracee);
  if (const Spin second = step_to_state(tracee, state_of_registers(tracee), smallest); !second.is_cycle) return second;
  if (hash_of_used_memory(tracee) != memory) return {.lowest_address = first.lowest_address};
  return step_to_state(tracee, smallest, unused);
}

}  // namespace

Spin follow_cycle(Tracee& tracee) {
  std::string unused;
  return step_to_state(tracee, state_of_registers(tracee), unused);
}

std::optional<Spin> SpinSearch::run_if_due(Tracee& tracee, Duration cpu_time) {
  constexpr Duration longest_wait = 320ms;
  constexpr Duration cpu_time_per_step = 160us;      // so that a search adds about a tenth
  thread_local std::set<Address> pages_with_cycles;  // of any program; a wrong entry costs only time
  const Address page = tracee.registers.rip / MemoryRegion::page;
  const bool is_suspect = !has_searched_ && pages_with_cycles.contains(page);
  if (!is_suspect && cpu_time < due_) return std::nullopt;
  has_searched_ = true;
  const Spin spin = find_cycle(tracee, static_cast<int>(due_ / cpu_time_per_step));
  if (!is_suspect) due_ += std::min(due_, longest_wait);
  if (spin.is_cycle) pages_with_cycles.insert(page);
  return spin;
}

}  // namespace faultline::kernel
