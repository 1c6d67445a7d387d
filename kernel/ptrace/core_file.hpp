// core_file.hpp: writes the state of a process in the format of the core files of Linux.
#pragma once
#include "kernel/core/process.hpp"

namespace faultline::kernel {

/// `threads` is not empty. Files in `store` get into the core whole, because they vanish with the machine. Throws
/// std::runtime_error.
void write_core_file(const std::string& path, const std::vector<const Thread*>& threads, const std::string& store);

}  // namespace faultline::kernel
