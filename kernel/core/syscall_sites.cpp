#include "kernel/core/syscall_sites.hpp"

#include <sys/mman.h>

#include "kernel/calls/memory.hpp"
#include "kernel/calls/paths.hpp"
#include "kernel/files/file_system.hpp"
#include "kernel/net/inet_socket.hpp"
#include "kernel/ptrace/regions.hpp"

namespace faultline::kernel {
namespace {

using MaybeSite = std::optional<SyscallSite>;

bool is_file_of_program(const Inode& inode) {
  return inode.volume == Volume::Disk && inode.bytes && inode.bytes->host_path().empty();
}

/// A directory counts if it contains such a file.
bool is_made_by_program(const Inode& inode) {
  const auto has_file = [](const auto& entry) { return entry.second && is_file_of_program(*entry.second); };
  return is_file_of_program(inode) || std::ranges::any_of(inode.entries, has_file);
}

/// Unlike FileTree::search(), it imports nothing from the host. So it finds only names that were used before, which
/// include all that programs have made.
PathEnd peek_at_path(const FileTree& tree, const InodePtr& start, std::string_view path, int links_left = 8) {
  PathEnd end{.inode = path.starts_with('/') ? tree.root : start};
  while (!path.empty()) {
    const std::string_view name = path.substr(0, path.find('/'));
    path.remove_prefix(std::min(path.size(), name.size() + 1));
    if (name.empty() || name == ".") continue;
    if (!end.inode || !end.inode->is_folder()) return {};
    const auto entry = end.inode->entries.find(name);
    if (name == "..") end = {.inode = tree.parent_of(end.inode)};
    else end = {end.inode, std::string(name), entry == end.inode->entries.end() ? nullptr : entry->second};
    if (end.inode && end.inode->is_link() && links_left > 0)
      end = peek_at_path(tree, end.folder, end.inode->target, links_left - 1);
  }
  return end;
}

/// `folder` is a descriptor or AT_FDCWD.
MaybeSite site_of_path(const Call& call, SyscallClass kind, int folder, Address address) {
  const std::string path = call.tracee.read_text(address);
  const auto* const opened = dynamic_cast<const OpenInode*>(call.process.descriptors.find(folder).get());
  if (path.empty() || (folder != AT_FDCWD && !opened)) return {};
  const PathEnd end = peek_at_path(files_of(call).tree, opened ? opened->inode : call.process.folder, path);
  if (kind == SyscallClass::Create && end.inode) kind = SyscallClass::Open;
  const bool makes_name = kind == SyscallClass::Create || call.number == SYS_mkdir || call.number == SYS_mkdirat;
  const bool counts = makes_name ? !end.inode && end.folder && end.folder->volume == Volume::Disk
                                 : end.inode && is_made_by_program(*end.inode);
  if (!counts) return {};
  return SyscallSite{kind, FileTree::path_of(end)};
}

MaybeSite site_of_open(const Call& call, int folder, Address address, int flags) {
  return site_of_path(call, (flags & O_CREAT) != 0 ? SyscallClass::Create : SyscallClass::Open, folder, address);
}

MaybeSite site_of_file(const Call& call, SyscallClass kind, int descriptor) {
  const auto* const file = dynamic_cast<const OpenFile*>(call.process.descriptors.find(descriptor).get());
  if (!file || file->inode->volume != Volume::Disk || (!changes_disk(kind) && !is_made_by_program(*file->inode)))
    return {};
  return SyscallSite{kind, FileTree::path_of(file->location())};
}

/// A disk fills up at the end of a block. An append could have begun anywhere in its block, so it is cut anywhere
/// unless it has whole blocks. A list is cut between two buffers.
MaybeSite site_of_file_write(const Call& call) {
  MaybeSite site = site_of_file(call, SyscallClass::Write, call.integer(0));
  if (!site) return {};
  const auto& file = static_cast<const OpenFile&>(*call.process.descriptors.find(call.integer(0)));
  const bool has_offset = call.number != SYS_write && call.number != SYS_writev && call.args[3] != UINT64_MAX;
  const std::uint64_t start = file.start_of_write(has_offset ? std::optional(call.args[3]) : std::nullopt);
  const std::uint64_t count = call.args[2], block = FileBytes::block;
  const bool is_append = start >= file.size() && (file.flags & O_DIRECT) == 0;
  if (call.number == SYS_write || call.number == SYS_pwrite64) {
    const std::uint64_t aligned = std::max((start + count / 2) / block, start / block + 1) * block - start;
    site->short_count = is_append && count % block != 0 ? count / 2 : aligned < count ? aligned : 0;
  } else if (const Pieces all = pieces_at(call, call.args[1], count); all.size() > 1) {
    const std::size_t written = size_of({all.begin(), all.begin() + std::ssize(all) / 2});
    const bool is_possible = is_append || (start + written) % block == 0;
    if (is_possible && written > 0 && written < size_of(all)) site->short_count = count / 2;
  }
  return site;
}

MaybeSite site_of_msync(const Call& call) {
  if ((call.integer(2) & MS_SYNC) == 0) return {};
  for (const MemoryRegion& region : regions_of(call.tracee))
    if (region.is_shared && region.from <= call.args[0] && call.args[0] < region.to && call.process.memory)
      if (const auto file = call.process.memory->find(region.path))
        return SyscallSite{SyscallClass::Sync, file->path()};
  return {};
}

const InetSocket* tcp_socket_of(const Call& call) {
  const auto* const socket = dynamic_cast<const InetSocket*>(call.process.descriptors.find(call.integer(0)).get());
  return socket && socket->type == SOCK_STREAM ? socket : nullptr;
}

std::string text_of_port(std::uint16_t port) { return "port " + std::to_string(port); }

/// The other port of a connection is ephemeral, so it would make each connection a site.
std::uint16_t port_of_server(const Call& call, const InetSocket& socket) {
  const auto [first, last] = call.kernel.network->parts().tcp_ports.equal_range(socket.address().port);
  const bool is_server = std::any_of(first, last, [](const auto& bound) { return bound.second->is_listening(); });
  return is_server ? socket.address().port : endpoint_of(socket.peer_name(), socket.family).port;
}

/// Only a transfer that will not wait counts, so that the number of sites does not depend on polling.
MaybeSite site_of_tcp_transfer(const Call& call, SyscallClass kind) {
  const InetSocket* const socket = tcp_socket_of(call);
  const bool receives = kind == SyscallClass::Receive;
  if (!socket || socket->is_listening() || (receives ? socket->unread() == 0 : socket->most_to_write() == 0)) return {};
  SyscallSite site{kind, text_of_port(port_of_server(call, *socket))};
  const bool has_flags = call.number == SYS_recvfrom && (call.integer(3) & (MSG_PEEK | MSG_WAITALL)) != 0;
  if (receives && !has_flags && socket->options->receive_lowat == 1)
    site.short_count = std::min<std::uint64_t>(call.args[2], socket->unread()) / 2;
  if (!receives && socket->is_nonblocking()) site.short_count = call.args[2] / 2;
  return site;
}

MaybeSite site_of_tcp_call(const Call& call) {
  constexpr int type_bits = 0xf;
  if (call.number == SYS_socket) {
    const bool is_ip = call.integer(0) == AF_INET || call.integer(0) == AF_INET6;
    return is_ip && (call.integer(1) & type_bits) == SOCK_STREAM ? MaybeSite({SyscallClass::Socket, "tcp"})
                                                                 : MaybeSite();
  }
  const InetSocket* const socket = tcp_socket_of(call);
  if (!socket) return {};
  if (call.number == SYS_connect && (socket->events() & POLLHUP) != 0) {  // it is neither connected nor connecting
    const Endpoint peer = endpoint_of(read_socket_name(call, call.args[1], call.integer(2)), socket->family);
    return SyscallSite{SyscallClass::Connect, text_of_port(peer.port)};
  }
  if (call.number == SYS_connect || !socket->is_listening()) return {};
  if (socket->is_nonblocking() && socket->events() == 0) return {};
  return SyscallSite{SyscallClass::Accept, text_of_port(socket->address().port)};
}

MaybeSite site_by_number(const Call& call) {
  using enum SyscallClass;
  const int first = call.integer(0);
  switch (call.number) {
    case SYS_fsync:
    case SYS_fdatasync:
      return site_of_file(call, Sync, first);
    case SYS_msync:
      return site_of_msync(call);
    case SYS_write:
      return tcp_socket_of(call) ? site_of_tcp_transfer(call, Send) : site_of_file_write(call);
    case SYS_writev:
    case SYS_pwrite64:
    case SYS_pwritev:
    case SYS_pwritev2:
      return site_of_file_write(call);
    case SYS_read:
      return tcp_socket_of(call) ? site_of_tcp_transfer(call, Receive) : site_of_file(call, Read, first);
    case SYS_readv:
    case SYS_pread64:
    case SYS_preadv:
    case SYS_preadv2:
    case SYS_getdents64:
      return site_of_file(call, Read, first);
    case SYS_ftruncate:
    case SYS_fallocate:
      return site_of_file(call, Resize, first);
    case SYS_mmap:
      return (call.integer(3) & MAP_ANONYMOUS) != 0 ? MaybeSite() : site_of_file(call, Map, call.integer(4));
    case SYS_open:
      return site_of_open(call, AT_FDCWD, call.args[0], call.integer(1));
    case SYS_creat:
      return site_of_open(call, AT_FDCWD, call.args[0], O_CREAT);
    case SYS_openat:
      return site_of_open(call, first, call.args[1], call.integer(2));
    case SYS_rename:
    case SYS_link:
    case SYS_mkdir:
      return site_of_path(call, Link, AT_FDCWD, call.args[0]);
    case SYS_renameat:
    case SYS_renameat2:
    case SYS_linkat:
    case SYS_mkdirat:
      return site_of_path(call, Link, first, call.args[1]);
    case SYS_unlink:
    case SYS_rmdir:
      return site_of_path(call, Unlink, AT_FDCWD, call.args[0]);
    case SYS_unlinkat:
      return site_of_path(call, Unlink, first, call.args[1]);
    case SYS_stat:
    case SYS_lstat:
    case SYS_access:
      return site_of_path(call, Lookup, AT_FDCWD, call.args[0]);
    case SYS_newfstatat:
    case SYS_statx:
      return site_of_path(call, Lookup, first, call.args[1]);
    case SYS_recvfrom:
      return site_of_tcp_transfer(call, Receive);
    case SYS_sendto:
      return site_of_tcp_transfer(call, Send);
    case SYS_socket:
    case SYS_accept:
    case SYS_accept4:
    case SYS_connect:
      return site_of_tcp_call(call);
    default:
      return {};
  }
}

}  // namespace

std::optional<SyscallSite> site_of_syscall(const Call& call) {
  try {
    const MaybeSite site = site_by_number(call);
    return site && site->object.contains("/__pycache__") ? std::nullopt : site;
  } catch (const Errno&) {  // the syscall fails by itself
    return {};
  }
}

}  // namespace faultline::kernel
