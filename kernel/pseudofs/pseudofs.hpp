// pseudofs.hpp: the generated files of /proc and /sys.
//
// A directory is a function that returns PseudoNodes, and runs at each lookup, so a machine pays only for the files
// that its programs read. Every value derives from the simulated kernel or is a constant, because a value of the host
// would make runs differ. Statistics that the simulation does not keep are 0. The formats are those of proc(5) and
// sysfs(5) in Linux 6.1.
#pragma once
#include "kernel/files/tree.hpp"

namespace faultline::kernel {

struct PseudoNode;
/// A key is a relative path. The directories on that path exist implicitly.
using PseudoNodes = std::map<std::string, PseudoNode>;

/// The recipe for an inode. A string or integer converts to a read-only file with that one line.
struct PseudoNode {
  PseudoNode(const std::string& line);
  PseudoNode(const char* line) : PseudoNode(std::string(line)) {}
  template <std::integral T> PseudoNode(T value) : PseudoNode(std::to_string(value)) {}

  static PseudoNode text(const std::string& content);
  /// With `write`, which may throw Errno, the file is writable.
  static PseudoNode file(const std::function<std::string()>& read,
                         const std::function<void(std::string_view)>& write = {});
  static PseudoNode link(const std::string& target, const std::weak_ptr<Description>& description = {});
  static PseudoNode directory(const std::function<PseudoNodes()>& list);

  std::function<void(Inode&)> initialize;

 private:
  explicit PseudoNode(std::function<void(Inode&)> function) : initialize(std::move(function)) {}
};

/// Creates new inodes, for Inode::make_entries.
FolderEntries instantiate(const PseudoNodes&);

[[gnu::format(printf, 1, 2)]] std::string string_printf(const char* format, ...);

/// Bit i stands for CPU i. A machine has at most 64.
using CpuSet = std::uint64_t;
CpuSet all_cpus(const Kernel&);
std::string cpu_list_text(CpuSet);  ///< such as "0-2,5"
std::string cpu_mask_text(CpuSet);  ///< such as "ff,ffffffff"

PseudoNodes procfs_process(Kernel&, int pid);  ///< /proc/PID
PseudoNodes procfs_net(const Kernel&);         ///< /proc/net
PseudoNodes procfs_sysctl(Kernel&);            ///< /proc/sys

}  // namespace faultline::kernel
