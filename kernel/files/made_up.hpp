// made_up.hpp: the files that would tell a program something about the host. These functions fill the folders.
#pragma once
#include "kernel/files/tree.hpp"

namespace faultline::kernel {

/// A machine with its own root and user keeps the accounts, /data, /tmp and /run of that root.
inline bool is_container(const MachineSetup& setup) { return setup.uid && setup.root != "/"; }

void make_up_dev(FileTree&, const InodePtr& folder);
void make_up_etc(FileTree&, Kernel&, const InodePtr& folder);
void make_up_proc(FileTree&, Kernel&, const InodePtr& folder);
void make_up_sys(FileTree&, Kernel&, const InodePtr& folder);

/// Records that `reader` did not find the relative `path` in a directory of /dev, /proc or /sys. A process, descriptor
/// or terminal that does not exist is not recorded, because Linux would not have it either.
void note_failed_lookup(Kernel&, const Process& reader, const Inode& directory, std::string_view path);

}  // namespace faultline::kernel
