#include "kernel/files/made_up.hpp"

namespace faultline::kernel {

void note_failed_lookup(Kernel& kernel, const Process& reader, const Inode& directory, std::string_view path) {
  const std::string_view name = path.substr(0, path.find('/'));
  if (name.find_first_not_of("-0123456789") == std::string_view::npos) return;
  std::string absolute = FileTree::path_of(directory) + "/" + std::string(path);
  const std::string own = "/proc/" + std::to_string(reader.id) + "/";
  if (absolute.starts_with(own)) absolute.replace(0, own.size(), "/proc/self/");
  kernel.note_missing(absolute);
}

void make_up_etc(FileTree& tree, Kernel& kernel, const InodePtr& folder) {
  const auto add = [&](const std::string& name, const std::string& text) {
    FileTree::set_entry(folder, name, tree.make_text_file(text, folder->volume));
  };
  std::string hosts = "127.0.0.1 localhost\n";
  for (const auto& [name, address] : kernel.setup.hosts) {
    if (kernel.setup.dns_names.contains(name) && (address != kernel.setup.address || kernel.setup.may_move)) continue;
    for (const int shift : {24, 16, 8, 0}) hosts += std::to_string(address >> shift & 255) + (shift > 0 ? "." : " ");
    hosts += name + "\n";
  }
  add("hosts", hosts);
  add("hostname", kernel.setup.name + "\n");
  add("resolv.conf", "nameserver 127.0.0.53\n");
  add("host.conf", "multi on\n");
  add("nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n");
  const Owner user = kernel.init.credentials.owner();
  const std::string uid = std::to_string(user.uid), gid = std::to_string(user.gid);
  const auto add_accounts = [&](const std::string& name, const std::string& of_root, const std::string& of_user,
                                const std::string& of_nobody) {
    if (!is_container(kernel.setup) || !tree.find(folder, name, nullptr)) add(name, of_root + of_user + of_nobody);
  };
  add_accounts("passwd", "root:x:0:0::/root:/bin/sh\n",
               user.uid == 0 ? "" : "user:x:" + uid + ":" + gid + "::/data:/bin/sh\n",
               "nobody:x:65534:65534::/nonexistent:/usr/sbin/nologin\n");
  add_accounts("group", "root:x:0:\n", user.gid == 0 ? "" : "user:x:" + gid + ":\n", "nogroup:x:65534:\n");
  const InodePtr mtab = tree.make(S_IFLNK | 0777, Volume::MadeUp);
  mtab->target = "../proc/self/mounts";
  FileTree::set_entry(folder, "mtab", mtab);
  for (const char* const hidden : {"localtime", "timezone", "machine-id"}) FileTree::set_entry(folder, hidden, nullptr);
}

}  // namespace faultline::kernel
