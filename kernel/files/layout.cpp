// The files of a machine at its first start.
#include <algorithm>
#include <filesystem>
#include <set>
#include <stdexcept>
#include <utility>

#include "kernel/channel.hpp"
#include "kernel/files/made_up.hpp"
#include "kernel/files/tree.hpp"
#include "sim/scenario/machines/project_paths.hpp"

namespace faultline::kernel {
namespace {

/// Shows all that the host has in a directory, also in the subdirectories that so far only led to other paths.
void show_host_directory(Inode& directory, const std::string& host_path) {
  if (!directory.host_folder.empty()) return;
  directory.host_folder = host_path;
  directory.is_of_host = true;
  for (const auto& [name, inode] : directory.entries)
    if (inode && inode->is_folder()) show_host_directory(*inode, std::filesystem::path(host_path) / name);
}

}  // namespace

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

void FileTree::make_parents(const std::string& path) {
  for (std::size_t slash = path.find('/', 1); slash != std::string::npos; slash = path.find('/', slash + 1)) {
    const PathEnd above = search(root, path.substr(0, slash), LastLink::Follow, nullptr);
    if (!above.exists()) place(above.folder, above.name, make(S_IFDIR | 0755, Volume::Disk));
  }
}

void FileTree::mount(const std::string& path, const InodePtr& directory) {
  make_parents(path);
  const PathEnd end = search(root, path, LastLink::Follow, nullptr);
  if (!end.has_plain_name()) throw Errno{EINVAL};
  directory->links = 0;
  set_entry(end.folder, end.name, directory);
}

void FileTree::empty_tmpfs() {
  if (tmpfs_.empty()) return;
  lay_out();
  for (const auto& [path, directory] : tmpfs_) {
    try {
      mount(path, directory);
    } catch (const Errno&) {
      continue;  // a program has replaced a directory above it by a file
    }
  }
}

void FileTree::place(const std::string& path, const InodePtr& inode) {
  make_parents(path);
  const PathEnd end = search(root, path, LastLink::Name, nullptr);
  if (end.has_plain_name()) return place(end.folder, end.name, inode);
  if (!inode->is_folder()) throw Errno{EISDIR};
  for (const auto& [name, inner] : list(inode, nullptr)) place(end.inode, name, inner);
}

/// Makes a host path reachable. The hidden directories on the way to it get no other entries.
void FileTree::show_host_path(const std::string& path) {
  std::vector<std::string> visited;
  const std::string resolved = host_.resolve(path, &visited);
  if (resolved.empty() || resolved == "/data") return;
  for (const std::string& step : visited) {
    PathEnd end = search(root, step, LastLink::Name, nullptr);
    if (!end.inode) {
      if (end.folder->volume == Volume::MadeUp || end.folder->entries.contains(end.name)) return;
      end.inode = import_entry(end.folder, end.name, step);
      if (!end.inode) return;
      end.inode->host_folder.clear();
    }
    if (step == resolved && end.inode->is_folder() && end.inode->volume != Volume::MadeUp)
      show_host_directory(*end.inode, step);
  }
}

/// Mounts the directory and its ancestors at `here_on_machines`.
void FileTree::mount_project(const std::string& here) {
  std::vector<std::pair<std::string, std::filesystem::path>> levels;  // the outermost first
  std::filesystem::path on_host = here;
  for (std::filesystem::path fixed = here_on_machines; fixed.has_filename(); fixed = fixed.parent_path()) {
    levels.emplace(levels.begin(), fixed.filename(), on_host);
    on_host = on_host.parent_path();
  }
  InodePtr parent = root;
  for (const auto& [name, directory] : levels) {
    const InodePtr inode = import_entry(parent, name, directory);
    if (!inode || !inode->is_folder()) throw Errno{ENOTDIR};
    inode->mode = S_IFDIR | 0755;
    const std::string real_name = directory.filename();
    if (real_name.empty()) {
      for (const char* const hidden : {"dev", "proc", "sys"}) set_entry(inode, hidden, nullptr);
    } else if (parent != root && real_name != name) {  // "../tests/x" must be the same file as "x"
      const InodePtr link = make(S_IFLNK | 0777, Volume::Disk, number_of_entry(*parent, real_name));
      link->target = name;
      link->is_of_host = true;
      set_entry(parent, real_name, link);
    }
    parent = inode;
  }
  if (kernel_.setup.root == "/") bind_at_host_path(parent, here);
}

/// Like a bind mount. It never covers what the machine has of its own, such as /tmp or /etc.
void FileTree::bind_at_host_path(const InodePtr& directory, const std::string& host_path) {
  InodePtr covered = root;
  for (const auto& name : std::filesystem::path(host_path).relative_path())
    if (covered) covered = find(covered, name.native(), nullptr);
  const auto is_own = [](const auto& entry) { return entry.second && !entry.second->is_of_host; };
  if (!covered || covered->is_private || std::ranges::any_of(covered->entries, is_own)) return;
  parent_of(covered)->entries[covered->name] = directory;
}

InodePtr FileTree::lay_out() {
  std::string path = "the root " + kernel_.setup.root;
  const auto refusal = [&](const std::string& cause) {
    return std::runtime_error("The machine " + kernel_.setup.name + " cannot have " + path + ": " + cause + ".");
  };
  const InodePtr top = import(host_.resolve(kernel_.setup.root), Volume::Disk);
  if (!top || !top->is_folder()) throw refusal("there is no directory " + host_.real_path(kernel_.setup.root));
  InodePtr before = std::exchange(root, top);
  root->mode = S_IFDIR | 0755;
  root->links = 1;
  root->is_of_host = true;
  const auto own_folder = [&](const InodePtr& folder, const std::string& name, mode_t mode, Volume volume) {
    InodePtr made = make(S_IFDIR | mode, volume);
    made->is_private = true;
    set_entry(folder, name, made);
    return made;
  };
  const auto host_folder = [&](const std::string& name) {
    const InodePtr found = find(root, name, nullptr);
    return found && found->is_folder() ? found : own_folder(root, name, 0755, Volume::Disk);
  };
  const bool keeps_image = is_container(kernel_.setup);
  const auto writable_folder = [&](const InodePtr& folder, const std::string& name, mode_t mode, Volume volume) {
    if (!keeps_image || !find(folder, name, nullptr)) own_folder(folder, name, mode, volume);
  };
  writable_folder(root, "data", 0755, Volume::Disk);
  writable_folder(root, "tmp", 01777, Volume::Disk);
  writable_folder(host_folder("var"), "tmp", 01777, Volume::Disk);
  writable_folder(root, "run", 0755, keeps_image ? Volume::Disk : Volume::Memory);
  const InodePtr devices = own_folder(root, "dev", 0755, Volume::MadeUp);
  own_folder(devices, "shm", 01777, Volume::Memory);
  make_up_dev(*this, devices);
  if (kernel_.setup.has_channel) {
    const InodePtr channel = make(S_IFCHR | 0666, Volume::MadeUp);
    channel->device = Device::Channel;
    set_entry(devices, std::filesystem::path(path_of_channel).filename(), channel);
  }
  const InodePtr sdk_link = make(S_IFLNK | 0777, Volume::Memory);
  sdk_link->target = path_of_sdk_output;
  place(std::string(sdk_output_directory) + "/sdk.jsonl", sdk_link);
  make_up_etc(*this, kernel_, host_folder("etc"));
  make_up_proc(*this, kernel_, own_folder(root, "proc", 0555, Volume::MadeUp));
  make_up_sys(*this, kernel_, own_folder(root, "sys", 0555, Volume::MadeUp));
  search_path.mount(own_folder(root, std::string(SearchPath::location.substr(1)), 0555, Volume::MadeUp));

  try {
    for (const std::string& visible : std::set(kernel_.setup.visible.begin(), kernel_.setup.visible.end())) {
      path = visible;
      show_host_path(std::filesystem::absolute(path));
    }
    path = host_.resolve(kernel_.setup.here);
    if (!path.empty()) mount_project(path);
    for (const std::string& directory : std::set(kernel_.setup.tmpfs.begin(), kernel_.setup.tmpfs.end())) {
      path = directory;
      mount(path, tmpfs_[path] = make(S_IFDIR | 01777, Volume::Memory));
      place(std::string(sdk_output_directory) + "/sdk.jsonl", sdk_link);  // which it may have hidden
    }
    for (const MachineSetup::File& file : kernel_.setup.files) {
      path = file.path;
      if (!path.starts_with('/')) throw refusal("the path is not absolute");
      if (path.ends_with('/') && file.from.empty() && file.text.empty()) {  // a directory that must exist
        place(path + ".", make(S_IFDIR | 0755, Volume::Disk));
        continue;
      }
      const InodePtr inode =
          file.from.empty() ? make_text_file(file.text, Volume::Disk) : import(host_.resolve(file.from), Volume::Disk);
      if (!inode) throw refusal("there is no file or directory " + file.from);
      inode->mode |= file.text.starts_with("#!") ? 0755 : 0600;
      place(path.substr(0, std::max<std::size_t>(path.find_last_not_of('/') + 1, 1)), inode);
    }
  } catch (const Errno& error) {
    throw refusal(std::generic_category().message(error.number));
  }
  return std::exchange(root, std::move(before));
}

}  // namespace faultline::kernel
