// program_memory.hpp: gives programs their memory. Wasmtime could do that itself, but it tells nobody of a refusal.
#pragma once
#include <cstddef>

#include "nodes/wasm/wasmtime.hpp"

namespace faultline::nodes {

enum class MemoryRefusal : std::uint8_t {
  None,
  OverLimit,    ///< the program has asked for more than it may have
  BySystem,     ///< the system has refused memory
  NoAddresses,  ///< the system has refused to reserve the addresses
};

/// Each memory of a program of this engine may grow to `most_bytes`. Call it only once.
void provide_memories(wasm_config_t*, std::size_t most_bytes);

/// Returns the last refusal on this thread, and forgets it.
MemoryRefusal take_memory_refusal();

}  // namespace faultline::nodes
