// xattr.cpp: extended attributes, as an ordinary user sees them on ext4 without POSIX ACLs (xattr(7)).
#include <linux/limits.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "kernel/calls/paths.hpp"
#include "kernel/files/fsnotify.hpp"

namespace faultline::kernel {
namespace {

std::string xattr_name_argument(const Call& call) {
  std::string name = call.tracee.read_text(call.args[1]);
  if (name.empty() || name.size() > XATTR_NAME_MAX) throw Errno{ERANGE};
  return name;
}

/// Returns the attributes of the file if the user may read (R_OK) or change (W_OK) the one called `name`.
const ExtendedAttributes& accessible_xattrs(const Call& call, const PathEnd& file, const std::string& name,
                                            int access) {
  const int denied = access == W_OK ? EPERM : ENODATA;
  if (name.starts_with("trusted.") || name.starts_with("security.")) throw Errno{denied};
  if (!name.starts_with("user.")) throw Errno{EOPNOTSUPP};
  if (!file.inode || (!file.inode->is_regular() && !file.inode->is_folder())) throw Errno{denied};
  file.inode->require(access, &call.process);
  if (file.inode->volume == Volume::MadeUp) throw Errno{EOPNOTSUPP};
  if (name == "user.") throw Errno{EINVAL};
  return file.inode->xattrs;
}

/// ext4 stores all attributes of a file in one block. The sizes are those of fs/ext4/xattr.h.
bool fit_in_xattr_block(const ExtendedAttributes& attributes) {
  constexpr std::size_t block_overhead = 36, entry_header = 16, prefix = std::string_view("user.").size();
  const auto padded = [](std::size_t size) { return (size + 3) / 4 * 4; };
  std::size_t size = block_overhead;
  for (const auto& [name, value] : attributes)
    size += entry_header + padded(name.size() - prefix) + padded(value.size());
  return size <= FileBytes::block;
}

long replace_xattrs(Call& call, const PathEnd& file, ExtendedAttributes attributes) {
  files_of(call).disk.change_xattrs(file.inode, std::move(attributes));
  notify_file(file, IN_ATTRIB);
  return 0;
}

/// A size of 0 asks for the size that is needed.
long put_xattr_result(Call& call, const std::string& bytes, Address buffer, std::size_t size) {
  if (size != 0 && size < bytes.size()) return -ERANGE;
  if (size != 0) call.tracee.write(buffer, bytes);
  return std::ssize(bytes);
}

long sys_setxattr(Call& call, const PathEnd& file) {
  const int flags = call.integer(4);
  allow_only_flags(flags, XATTR_CREATE | XATTR_REPLACE);
  const std::string name = xattr_name_argument(call);
  if (call.args[3] > XATTR_SIZE_MAX) return -E2BIG;
  ExtendedAttributes attributes = accessible_xattrs(call, file, name, W_OK);
  if ((flags & XATTR_CREATE) != 0 && attributes.contains(name)) return -EEXIST;
  if ((flags & XATTR_REPLACE) != 0 && !attributes.contains(name)) return -ENODATA;
  if (attributes.empty()) files_of(call).disk.require_space(file.inode->volume);
  attributes[name] = gather(call, {{call.args[2], call.args[3]}});
  return fit_in_xattr_block(attributes) ? replace_xattrs(call, file, std::move(attributes)) : -ENOSPC;
}

long sys_getxattr(Call& call, const PathEnd& file) {
  const std::string name = xattr_name_argument(call);
  const ExtendedAttributes& attributes = accessible_xattrs(call, file, name, R_OK);
  const auto found = attributes.find(name);
  return found == attributes.end() ? -ENODATA : put_xattr_result(call, found->second, call.args[2], call.args[3]);
}

long sys_listxattr(Call& call, const PathEnd& file) {
  if (!file.inode) return 0;
  std::string names;
  for (const auto& attribute : file.inode->xattrs) names += attribute.first + '\0';
  return put_xattr_result(call, names, call.args[1], call.args[2]);
}

long sys_removexattr(Call& call, const PathEnd& file) {
  const std::string name = xattr_name_argument(call);
  ExtendedAttributes attributes = accessible_xattrs(call, file, name, W_OK);
  return attributes.erase(name) == 0 ? -ENODATA : replace_xattrs(call, file, std::move(attributes));
}

template <long (*handle)(Call&, const PathEnd&)>
void add_xattr_handlers(Handlers& handlers, long by_path, long by_link, long by_descriptor) {
  handlers.push_back({by_path, [](Call& call) { return handle(call, first_path(call)); }});
  handlers.push_back({by_link, [](Call& call) { return handle(call, first_path_or_link(call)); }});
  handlers.push_back({by_descriptor, [](Call& call) { return handle(call, first_descriptor(call)); }});
}

}  // namespace

Handlers xattr_calls() {
  Handlers handlers;
  add_xattr_handlers<sys_setxattr>(handlers, SYS_setxattr, SYS_lsetxattr, SYS_fsetxattr);
  add_xattr_handlers<sys_getxattr>(handlers, SYS_getxattr, SYS_lgetxattr, SYS_fgetxattr);
  add_xattr_handlers<sys_listxattr>(handlers, SYS_listxattr, SYS_llistxattr, SYS_flistxattr);
  add_xattr_handlers<sys_removexattr>(handlers, SYS_removexattr, SYS_lremovexattr, SYS_fremovexattr);
  return handlers;
}

}  // namespace faultline::kernel
