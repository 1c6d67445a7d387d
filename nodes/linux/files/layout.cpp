// The files of a machine at its first start.
#include <filesystem>
#include <set>
#include <stdexcept>
#include <utility>

#include "nodes/linux/files/made_up.hpp"
#include "nodes/linux/files/tree.hpp"

namespace faultline::nodes::os {

/// A folder adds its entries to a folder that is there. Everything else replaces what is there.
void FileTree::place(const InodePtr& folder, const std::string& name, const InodePtr& inode) {
  if (folder->volume == Volume::MadeUp && name != "shm") throw Errno{EROFS};
  const InodePtr old = find(folder, name, nullptr);
  if (old && old->is_link() && inode->is_folder()) {
    const PathEnd end = search(folder, name, LastLink::Follow, nullptr);
    if (end.has_plain_name()) return place(end.folder, end.name, inode);
  }
  if (old && old->is_folder() && !inode->is_folder()) throw Errno{EISDIR};
  if (old && old->is_folder()) {
    if (!inode->is_of_host && !old->is_of_host && (old->mode & S_ISVTX) == 0) old->mode = inode->mode;
    for (const auto& [inner_name, inner] : list(inode, nullptr)) place(old, inner_name, inner);
    return;
  }
  inode->volume = folder->volume;
  inode->links = 0;
  set_entry(folder, name, inode);
}

void FileTree::place(const std::string& path, const InodePtr& inode) {
  for (std::size_t slash = path.find('/', 1); slash != std::string::npos; slash = path.find('/', slash + 1)) {
    const PathEnd above = search(root, path.substr(0, slash), LastLink::Follow, nullptr);
    if (!above.exists()) place(above.folder, above.name, make(S_IFDIR | 0755, Volume::Disk));
  }
  const PathEnd end = search(root, path, LastLink::Name, nullptr);
  if (end.has_plain_name()) return place(end.folder, end.name, inode);
  if (!inode->is_folder()) throw Errno{EISDIR};
  for (const auto& [name, inner] : list(inode, nullptr)) place(end.inode, name, inner);
}

void FileTree::show_host_path(const std::string& path) {
  const auto seen_at = [&](const std::string& where) -> InodePtr {
    try {
      return search(root, where, LastLink::Follow, nullptr).inode;
    } catch (const Errno&) {
      return nullptr;
    }
  };
  std::error_code error;
  const std::string real = std::filesystem::canonical(path, error);
  if (error) return;
  const InodePtr seen = seen_at(real);
  if (seen && seen->volume == Volume::MadeUp) return;
  const InodePtr inode = seen && seen->is_of_host ? nullptr : import(real, Volume::Disk);
  if (inode) {
    inode->is_of_host = true;
    place(real, inode);
  }
  // A path may have a symbolic link that lies in a hidden folder.
  const auto link_if_hidden = [&](const std::string& from, const std::string& to) {
    if (seen_at(from)) return;
    const InodePtr link = make(S_IFLNK | 0777, Volume::Disk);
    link->target = to;
    place(from.substr(0, from.find_last_not_of('/') + 1), link);
  };
  // The folder before each ".." must exist too, but it may be empty.
  std::filesystem::path passed;
  for (const std::filesystem::path& name : std::filesystem::path(path)) {
    if (name == "..") {
      const std::string folder = std::filesystem::canonical(passed, error);
      if (error) return;
      if (!seen_at(folder)) place(folder, make(S_IFDIR | 0755, Volume::Disk));
      link_if_hidden(passed, folder);
    }
    if (name != ".") passed /= name;
  }
  link_if_hidden(passed, real);
}

InodePtr FileTree::lay_out() {
  InodePtr before = std::exchange(root, import("/", Volume::Disk));
  root->links = 1;
  root->is_of_host = true;
  const auto own_folder = [&](const InodePtr& folder, const std::string& name, mode_t mode, Volume volume) {
    InodePtr made = make(S_IFDIR | mode, volume);
    set_entry(folder, name, made);
    return made;
  };
  const auto host_folder = [&](const std::string& name) {
    const InodePtr found = find(root, name, nullptr);
    return found && found->is_folder() ? found : own_folder(root, name, 0755, Volume::Disk);
  };
  own_folder(root, "data", 0755, Volume::Disk);
  own_folder(root, "tmp", 01777, Volume::Disk);
  own_folder(host_folder("var"), "tmp", 01777, Volume::Disk);
  own_folder(root, "run", 0755, Volume::Memory);
  const InodePtr devices = own_folder(root, "dev", 0755, Volume::MadeUp);
  own_folder(devices, "shm", 01777, Volume::Memory);
  make_up_dev(*this, devices);
  const InodePtr sdk_link = make(S_IFLNK | 0777, Volume::Memory);
  sdk_link->target = path_of_sdk_output;
  place(std::string(sdk_output_directory) + "/sdk.jsonl", sdk_link);
  make_up_etc(*this, kernel_, host_folder("etc"));
  make_up_proc(*this, kernel_, own_folder(root, "proc", 0555, Volume::MadeUp));
  make_up_sys(*this, kernel_, own_folder(root, "sys", 0555, Volume::MadeUp));

  std::string path;
  const auto refusal = [&](const std::string& cause) {
    return std::runtime_error("The machine " + kernel_.setup.name + " cannot have " + path + ": " + cause + ".");
  };
  try {
    for (const std::string& visible : std::set(kernel_.setup.visible.begin(), kernel_.setup.visible.end())) {
      path = visible;
      show_host_path(std::filesystem::absolute(path));
    }
    for (const MachineSetup::File& file : kernel_.setup.files) {
      path = file.path;
      if (!path.starts_with('/')) throw refusal("the path is not absolute");
      std::error_code missing;
      const InodePtr inode = file.from.empty() ? make_text_file(file.text, Volume::Disk)
                                               : import(std::filesystem::canonical(file.from, missing), Volume::Disk);
      if (!inode) throw refusal("there is no file or folder " + file.from);
      inode->mode |= file.text.starts_with("#!") ? 0755 : 0600;
      place(path.substr(0, std::max<std::size_t>(path.find_last_not_of('/') + 1, 1)), inode);
    }
  } catch (const Errno& error) {
    throw refusal(std::generic_category().message(error.number));
  }
  return std::exchange(root, std::move(before));
}

}  // namespace faultline::nodes::os
