// paths.hpp: the arguments of calls that name a file. These functions throw Errno.
#pragma once
#include "kernel/calls/call.hpp"
#include "kernel/files/open_file.hpp"
#include "kernel/files/parts.hpp"

namespace faultline::kernel {

inline FileSystem::Parts& files_of(const Call& call) { return call.kernel.files->parts(); }

/// `folder` is a descriptor or AT_FDCWD.
inline PathEnd search_at(const Call& call, int folder, const std::string& path, LastLink last) {
  FileTree& tree = files_of(call).tree;
  if (path.empty()) throw Errno{ENOENT};
  if (folder == AT_FDCWD || path.starts_with('/')) return tree.search(call.process, path, last);
  return tree.search(call.description_as<OpenInode>(folder, ENOTDIR)->inode, path, last, &call.process);
}

/// For a call that makes, moves or removes a name.
inline PathEnd name_at(const Call& call, int folder, Address path) {
  return search_at(call, folder, call.tracee.read_text(path), LastLink::Name);
}

/// Something that exists. Of `flags`, AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH count.
inline PathEnd existing_at(const Call& call, int folder, Address address, int flags = 0) {
  const bool may_be_empty = (flags & AT_EMPTY_PATH) != 0;
  std::string path = may_be_empty && address == 0 ? std::string() : call.tracee.read_text(address);
  if (path.empty() && may_be_empty) {
    if (folder != AT_FDCWD) return end_at(call.description(folder));
    path = ".";
  }
  PathEnd end = search_at(call, folder, path, (flags & AT_SYMLINK_NOFOLLOW) != 0 ? LastLink::Keep : LastLink::Follow);
  if (!end.exists()) throw Errno{ENOENT};
  return end;
}

/// The description of the first argument, which must not be one of O_PATH.
inline std::shared_ptr<Description> usable_description(const Call& call) {
  std::shared_ptr<Description> description = call.description(call.integer(0));
  if ((description->flags & O_PATH) != 0) throw Errno{EBADF};
  return description;
}

/// The same. Also throws Errno{error} if it is no file, folder or device.
inline std::shared_ptr<OpenFile> usable_file(const Call& call, int error) {
  auto file = std::dynamic_pointer_cast<OpenFile>(usable_description(call));
  if (!file) throw Errno{error};
  return file;
}

// The first argument of a call names a file in one of three ways.
inline PathEnd first_path(Call& call) { return existing_at(call, AT_FDCWD, call.args[0]); }
inline PathEnd first_path_or_link(Call& call) { return existing_at(call, AT_FDCWD, call.args[0], AT_SYMLINK_NOFOLLOW); }
inline PathEnd first_descriptor(Call& call) { return end_at(usable_description(call)); }

inline void allow_only_flags(std::uint64_t flags, unsigned allowed) {
  if ((static_cast<unsigned>(flags) & ~allowed) != 0) throw Errno{EINVAL};
}

}  // namespace faultline::kernel
