// made_up.hpp: the files that would tell a program something about the host. These functions fill the folders.
#pragma once
#include "nodes/linux/files/tree.hpp"

namespace faultline::nodes::os {

void make_up_dev(FileTree&, const InodePtr& folder);
void make_up_etc(FileTree&, Kernel&, const InodePtr& folder);
void make_up_proc(FileTree&, Kernel&, const InodePtr& folder);
void make_up_sys(FileTree&, Kernel&, const InodePtr& folder);

}  // namespace faultline::nodes::os
