// Calls that read folders, and those about the current folder and the mask of new files.
#include <dirent.h>
#include <unistd.h>

#include <utility>

#include "kernel/calls/paths.hpp"
#include "kernel/files/fsnotify.hpp"
#include "sim/core/hash.hpp"

namespace faultline::kernel {
namespace {

/// A record of getdents64, or of the older getdents, which has the type in its last byte.
std::string record_of_entry(const Inode& inode, const std::string& name, std::uint64_t next, bool is_old) {
  const auto size = static_cast<std::uint16_t>((name.size() + 20 + 7) / 8 * 8);
  const auto type = static_cast<char>(IFTODT(inode.mode));
  std::string record;
  record.append(bytes_of(inode.number)).append(bytes_of(next)).append(bytes_of(size));
  if (!is_old) record += type;
  record += name;
  record.resize(size);
  if (is_old) record.back() = type;
  return record;
}

/// As on ext4, the order is stable while other entries come and go, and "." and ".." need not be first.
void sort_by_keyed_hash(std::vector<std::string>& names, std::uint64_t key) {
  std::ranges::stable_sort(names, {}, [key](const std::string& name) { return mix(hash_of(name) ^ key); });
}

long read_folder(Call& call) {
  const auto folder = usable_file(call, ENOTDIR);
  const InodePtr& inode = folder->inode;
  if (!inode->is_folder()) return -ENOTDIR;
  if (inode->links == 0) return -ENOENT;
  FileTree& tree = files_of(call).tree;
  const bool begins = folder->position == 0 || folder->names.empty();
  const FolderEntries listed = begins || inode->make_entries ? tree.list(inode, &call.process) : FolderEntries{};
  if (begins) {
    folder->names = {".", ".."};
    for (const auto& entry : listed) folder->names.push_back(entry.first);
    if (const auto key = call.kernel.setup.directory_order; key && inode->volume == Volume::Disk)
      sort_by_keyed_hash(folder->names, *key);
  }
  const FolderEntries& entries = inode->make_entries ? listed : inode->entries;
  std::string records;
  std::uint64_t at = folder->position;
  for (; at < folder->names.size(); ++at) {
    const std::string& name = folder->names[at];
    InodePtr entry = name == "." ? inode : tree.parent_of(inode);
    if (name != "." && name != "..") {
      const auto found = entries.find(name);
      if (found == entries.end()) continue;
      entry = found->second;
    }
    const std::string record = record_of_entry(*entry, name, at + 1, call.number == SYS_getdents);
    if (records.size() + record.size() > static_cast<unsigned>(call.args[2])) break;
    records += record;
  }
  if (records.empty() && at < folder->names.size()) return -EINVAL;
  call.tracee.write(call.args[1], records);
  folder->position = at;
  notify_file(folder->location(), IN_ACCESS);
  return std::ssize(records);
}

long enter_folder(Call& call, const PathEnd& end) {
  if (!end.inode || !end.inode->is_folder()) return -ENOTDIR;
  end.inode->require(X_OK, &call.process);
  call.process.folder = end.inode;
  return 0;
}

long put_current_folder(Call& call) {
  if (call.process.folder->links == 0) return -ENOENT;
  const std::string path = FileTree::path_of(*call.process.folder) + '\0';
  if (path.size() > PATH_MAX) return -ENAMETOOLONG;
  if (path.size() > call.args[1]) return -ERANGE;
  call.tracee.write(call.args[0], path);
  return std::ssize(path);
}

}  // namespace

Handlers folder_calls() {
  return {
      {SYS_getdents, read_folder},
      {SYS_getdents64, read_folder},
      {SYS_chdir, [](Call& c) { return enter_folder(c, existing_at(c, AT_FDCWD, c.args[0])); }},
      {SYS_fchdir, [](Call& c) { return enter_folder(c, end_at(c.description(c.integer(0)))); }},
      {SYS_getcwd, put_current_folder},
      {SYS_umask, [](Call& c) -> long { return std::exchange(c.process.umask, c.args[0] & 0777); }},
  };
}

}  // namespace faultline::kernel
