#include "nodes/linux/files/tree.hpp"

#include <unistd.h>

#include <climits>
#include <filesystem>
#include <set>

#include "nodes/linux/files/open_file.hpp"
#include "sim/core/hash.hpp"

namespace faultline::nodes::os {
namespace {

constexpr int most_links_in_path = 40;

std::string path_below(const std::string& folder, std::string_view name) {
  return (folder == "/" ? folder : folder + "/") + std::string(name);
}

/// It does not depend on other files of the host. It lies above all counted numbers, and a double can hold it.
std::uint64_t number_of_host_inode(const Inode& folder, std::string_view name) {
  return mix(folder.number + hash_of(name)) >> 13 | std::uint64_t{1} << 51;
}

}  // namespace

InodePtr FileTree::make(mode_t mode, Volume volume) { return make(mode, volume, ++count_); }

InodePtr FileTree::make(mode_t mode, Volume volume, std::uint64_t number) {
  auto inode = std::make_shared<Inode>();
  inode->number = number;
  inode->volume = volume;
  inode->mode = mode;
  inode->accessed = inode->modified = inode->changed = now();
  if (S_ISREG(mode)) inode->bytes = std::make_unique<FileBytes>(store_);
  return inode;
}

InodePtr FileTree::make_text_file(std::string text, Volume volume) {
  InodePtr file = make(S_IFREG | (volume == Volume::MadeUp ? 0444 : 0644), volume);
  file->bytes = std::make_unique<FileBytes>(store_, std::move(text));
  return file;
}

InodePtr FileTree::import(const std::string& host_path, Volume volume, std::optional<std::uint64_t> number) {
  struct stat status{};
  if (lstat(host_path.c_str(), &status) != 0) return nullptr;
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode) && !S_ISLNK(status.st_mode)) return nullptr;
  InodePtr inode = make(status.st_mode & (S_IFMT | 0777), volume, number ? *number : ++count_);
  if (inode->is_regular()) {
    inode->bytes = std::make_unique<FileBytes>(store_, host_path, status.st_size);
    inode->modified = {status.st_mtim.tv_sec, 0};  // Python compares it with that in a compiled file
  } else {
    inode->modified = {1'600'000'000, 0};  // the real time of a folder changes with each file in it
  }
  inode->accessed = inode->changed = inode->modified;
  if (inode->is_folder()) {
    inode->host_folder = host_path;
    inode->mode |= S_IRWXU;
  }
  std::error_code error;
  if (inode->is_link()) inode->target = std::filesystem::read_symlink(host_path, error);
  return inode;
}

void FileTree::set_entry(const InodePtr& folder, const std::string& name, const InodePtr& inode) {
  InodePtr& entry = folder->entries[name];
  if (entry) --entry->links;
  entry = inode;
  if (inode) {
    ++inode->links;
    inode->parent = folder;
    inode->name = name;
  } else if (folder->host_folder.empty()) {
    folder->entries.erase(name);
  }
}

InodePtr FileTree::find(const InodePtr& folder, std::string_view name, Process* reader) {
  if (const auto found = folder->entries.find(name); found != folder->entries.end()) return found->second;
  if (folder->make_entries) {
    const FolderEntries entries = list(folder, reader);
    const auto found = entries.find(name);
    return found == entries.end() ? nullptr : found->second;
  }
  if (folder->host_folder.empty() || name.starts_with(Store::prefix)) return nullptr;
  InodePtr inode = import(path_below(folder->host_folder, name), folder->volume, number_of_host_inode(*folder, name));
  if (!inode) return nullptr;
  inode->is_of_host = folder->is_of_host;
  if (!folder->is_of_host) inode->mode |= S_IRUSR | S_IWUSR;  // a prepared file belongs to the machine
  set_entry(folder, std::string(name), inode);
  return inode;
}

FolderEntries FileTree::list(const InodePtr& folder, Process* reader) {
  if (!folder->host_folder.empty()) {
    std::set<std::string> names;
    std::error_code error;
    for (std::filesystem::directory_iterator at(folder->host_folder, error), end; !error && at != end;
         at.increment(error))
      names.insert(at->path().filename());
    for (const std::string& name : names) find(folder, name, reader);
    listed_host_folders.insert(folder->host_folder);
    folder->host_folder.clear();
    std::erase_if(folder->entries, [](const auto& entry) { return !entry.second; });
  }
  FolderEntries entries = folder->entries;
  if (!folder->make_entries || !reader) return entries;
  for (const auto& [name, inode] : folder->make_entries(*reader)) {
    inode->number = folder->number;
    for (const char c : name) inode->number = mix(inode->number + c) >> 33 | 1u << 30;
    inode->links = 1;
    inode->parent = inode->kept_parent = folder;
    inode->name = name;
    entries[name] = inode;
  }
  return entries;
}

InodePtr FileTree::parent_of(const InodePtr& folder) const {
  InodePtr parent = folder->parent.lock();
  return parent ? parent : root;
}

PathEnd FileTree::search(Process& process, std::string_view path, LastLink last) {
  return search(process.folder, path, last, &process);
}

PathEnd FileTree::search(InodePtr start, std::string_view path, LastLink last, Process* reader) {
  if (path.size() >= PATH_MAX) throw Errno{ENAMETOOLONG};
  int links_left = most_links_in_path;
  return search(std::move(start), path, last, reader, links_left);
}

PathEnd FileTree::search(InodePtr start, std::string_view path, LastLink last, Process* reader, int& links_left) {
  if (path.empty()) throw Errno{ENOENT};
  const bool has_slash = path.ends_with('/');
  PathEnd end{.folder = root, .inode = path.starts_with('/') ? root : std::move(start)};
  for (std::size_t at = path.find_first_not_of('/'); at != std::string_view::npos;) {
    const std::string_view name = path.substr(at, path.find('/', at) - at);
    at = path.find_first_not_of('/', at + name.size());
    if (!end.exists()) throw Errno{ENOENT};
    if (!end.inode || !end.inode->is_folder()) throw Errno{ENOTDIR};
    end.inode->require(X_OK);
    if (name.size() > NAME_MAX) throw Errno{ENAMETOOLONG};
    end.folder = end.inode;
    end.name = name;
    if (name == "..") end.inode = parent_of(end.folder);
    else if (name != ".") end.inode = find(end.folder, name, reader);

    const bool follows =
        at != std::string_view::npos || last == LastLink::Follow || (last == LastLink::Keep && has_slash);
    if (!end.inode || !end.inode->is_link() || !follows) continue;
    if (--links_left < 0) throw Errno{ELOOP};
    if (const auto description = end.inode->description.lock()) end = end_at(description);
    else end = search(end.folder, end.inode->target, LastLink::Follow, reader, links_left);
  }
  end.has_slash = end.has_slash || has_slash;
  if (end.has_slash && last != LastLink::Name && end.exists() && !(end.inode && end.inode->is_folder()))
    throw Errno{ENOTDIR};
  return end;
}

std::string FileTree::path_of(const Inode& inode) {
  std::string path = "/" + inode.name;
  for (InodePtr above = inode.parent.lock(); above && !above->name.empty(); above = above->parent.lock())
    path.insert(0, "/" + above->name);
  return path;
}

std::string FileTree::path_of(const PathEnd& end) {
  return end.has_plain_name() ? path_below(path_of(*end.folder), end.name) : path_of(*end.inode);
}

}  // namespace faultline::nodes::os
