// opcodes.hpp: classifies x86-64 instructions by their first bytes, as far as single-stepping needs it.
#pragma once
#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

struct Opcode {
  enum class Kind : std::uint8_t {
    Atomic,  ///< has a lock prefix, or is xchg with memory
    Store,   ///< mov to memory that is not addressed by rsp or rbp
    Plain,
    Uncountable,  ///< the CPU or hypervisor decides how many single steps it takes: cpuid and string instructions
    /// Enters the kernel, uses the trap flag, or cannot be read. After a step over popf or iret, Linux takes the trap
    /// flag for the program's own, and leaves it set.
    Unsteppable,
  };
  Kind kind;
  std::size_t length = 0;  ///< only of the last two kinds, and only if execution normally continues behind them
  bool is_pause = false;
};

/// The instruction that the thread executes next.
Opcode next_opcode(const Tracee&);

}  // namespace faultline::kernel
