// snapshot.hpp: forks the supervisor together with the real processes of its machines.
//
// fork() copies the engine, the checkers and the simulated kernels, so nothing is serialized. What remains lives in the
// host kernel:
//
// 1. The parent, or *snapshot*, records what a fork loses, injects a fork into each real process, and detaches from the
//    copies (process_image.hpp).
// 2. It forks itself. The child, or *branch*, gets new stores, which copy a file before its first change (store.hpp).
// 3. The branch attaches to the copies, gives them shared memory of their own (mappings.hpp), and recreates their
//    threads. Then it reports to the snapshot, so a failure at any step leaves only a reason.
//
// Snapshots form a tree. A branch reads the files of its ancestors, so they must not run while it lives, and it dies
// with them. A copy is a sibling of its original, and thus a child of the ancestor that first started the program.
// Each snapshot must therefore keep reaping its children, which also adds their CPU time to its own.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

ForkResult fork_machines(const std::vector<Kernel*>&);          ///< see Machine::fork()
std::uint64_t memory_of_machines(const std::vector<Kernel*>&);  ///< see Machine::memory_bytes()

}  // namespace faultline::kernel
