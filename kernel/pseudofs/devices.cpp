// devices.cpp: /dev.
#include "kernel/files/made_up.hpp"

namespace faultline::kernel {

void make_up_dev(FileTree& tree, const InodePtr& folder) {
  const auto add = [&](std::string_view name, mode_t mode) {
    InodePtr inode = tree.make(mode, Volume::MadeUp);
    FileTree::set_entry(folder, std::string(name), inode);
    return inode;
  };
  using enum Device;
  for (const auto& [name, device] : {std::pair{"null", Null},
                                     {"zero", Zero},
                                     {"full", Full},
                                     {"random", Random},
                                     {"urandom", Urandom},
                                     {"tty", Tty},
                                     {"ptmx", Ptmx}})
    add(name, S_IFCHR | 0666)->device = device;
  add(path_of_sdk_output.substr(path_of_sdk_output.rfind('/') + 1), S_IFCHR | 0666)->device = Sdk;
  add("vda", S_IFBLK)->device = RootDisk;  // without permissions, because an ordinary user may not open a disk
  add("pts", S_IFDIR | 0755);
  for (const auto& [name, suffix] : {std::pair{"fd", ""}, {"stdin", "/0"}, {"stdout", "/1"}, {"stderr", "/2"}})
    add(name, S_IFLNK | 0777)->target = std::string("/proc/self/fd") + suffix;
}

}  // namespace faultline::kernel
