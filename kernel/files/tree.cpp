#include "kernel/files/tree.hpp"

#include <unistd.h>

#include <climits>
#include <set>

#include "kernel/files/made_up.hpp"
#include "kernel/files/open_file.hpp"
#include "sim/core/hash.hpp"
#include "sim/scenario/machines/python_bytecode.hpp"

namespace faultline::kernel {
namespace {

constexpr int most_links_in_path = 40;
/// The time of all host files, so that a checkout or `touch` does not change a run. It precedes the simulated clock.
constexpr timespec time_of_host_files{1'600'000'000, 0};

std::string path_below(const std::string& folder, std::string_view name) {
  return (folder == "/" ? folder : folder + "/") + std::string(name);
}

/// Whether this entry of `folder` is the second path of a directory, from FileTree::bind_at_host_path().
bool is_bound_into(const InodePtr& folder, const InodePtr& entry) {
  return entry && entry->is_folder() && entry->parent.lock() != folder;
}

}  // namespace

std::uint64_t FileTree::number_of_entry(const Inode& folder, std::string_view name) {
  return mix(folder.number + hash_of(name)) >> 13 | std::uint64_t{1} << 51;
}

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
  const auto entry = host_path.empty() ? std::nullopt : host_.entry(host_path);
  if (!entry) return nullptr;
  InodePtr inode = make(entry->mode, volume, number ? *number : ++count_);
  inode->accessed = inode->changed = inode->modified = time_of_host_files;
  inode->target = entry->target;
  if (inode->is_regular()) inode->bytes = std::make_unique<FileBytes>(store_, host_.real_path(host_path), entry->size);
  if (entry->is_omitted) omitted_files.insert(host_.real_path(host_path));
  if (inode->is_folder()) {
    inode->host_folder = host_path;
    inode->mode |= S_IRWXU;
  }
  return inode;
}

InodePtr FileTree::import_entry(const InodePtr& folder, const std::string& name, const std::string& host_path) {
  InodePtr inode = import(host_path, folder->volume, number_of_entry(*folder, name));
  if (!inode) return nullptr;
  inode->is_of_host = true;
  set_entry(folder, name, inode);
  return inode;
}

bool FileTree::matches_bytecode_stamp(const FileBytes& source, std::uint32_t stamp) const {
  const auto entry = host_.entry(host_.view_path(source.host_path()));
  if (!entry) return false;
  if (host_.snapshot().empty()) return stamp == static_cast<std::uint32_t>(entry->modified);
  return stamp == snapshot_stamp_of(entry->is_omitted ? omitted_file_text(entry->size) : source.read(0, source.size()));
}

void FileTree::restamp_bytecode(const InodePtr& file) {
  const std::string source_path = source_of_bytecode(host_.view_path(file->bytes->host_path()));
  if (source_path.empty()) return;
  std::string bytecode = file->bytes->read(0, file->bytes->size());
  const auto stamp = bytecode_stamp(bytecode);
  if (!stamp) return;
  const InodePtr source = search(parent_of(file), source_path, LastLink::Follow, nullptr).inode;
  const bool is_valid = source && source->bytes && matches_bytecode_stamp(*source->bytes, *stamp);
  set_bytecode_stamp(bytecode, is_valid ? time_of_host_files.tv_sec : 0);
  file->bytes = std::make_unique<FileBytes>(store_, std::move(bytecode));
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
  if (folder->find_entry) return folder->find_entry(name);
  if (folder->make_entries) {
    const FolderEntries entries = list(folder, reader);
    const auto found = entries.find(name);
    return found == entries.end() ? nullptr : found->second;
  }
  if (folder->host_folder.empty() || name.starts_with(Store::prefix)) return nullptr;
  const bool is_prepared = !folder->is_of_host && folder->host_folder != kernel_.setup.here;
  if (!is_prepared && is_hidden_cache(folder->host_folder, name)) return nullptr;
  const std::string host_path = path_below(folder->host_folder, name);
  InodePtr inode = import_entry(folder, std::string(name), host_path);
  if (!inode) return nullptr;
  inode->is_of_host = folder->is_of_host;
  if (!folder->is_of_host) inode->mode |= S_IRUSR | S_IWUSR;  // a prepared file belongs to the machine
  return inode;
}

FolderEntries FileTree::list(const InodePtr& folder, Process* reader) {
  search_path.note_listing(*folder);
  if (!folder->host_folder.empty() && !folder->is_private) {
    for (const std::string& name : host_.names(folder->host_folder)) find(folder, name, reader);
    listed_host_folders.insert(host_.real_path(folder->host_folder));
    folder->host_folder.clear();
    std::erase_if(folder->entries, [](const auto& entry) { return !entry.second; });
  }
  FolderEntries entries = folder->entries;
  if (folder->is_private)
    std::erase_if(entries, [&](const auto& entry) {
      const InodePtr& inode = entry.second;
      return !inode || is_bound_into(folder, inode) ||
             (inode->is_of_host && inode->number == number_of_entry(*folder, entry.first));
    });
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
  InodePtr bound, above_bound;  // ".." leaves a directory that has two paths by the one that led into it
  for (std::size_t at = path.find_first_not_of('/'); at != std::string_view::npos;) {
    const std::string_view name = path.substr(at, path.find('/', at) - at);
    at = path.find_first_not_of('/', at + name.size());
    if (!end.exists()) throw Errno{ENOENT};
    if (!end.inode || !end.inode->is_folder()) throw Errno{ENOTDIR};
    end.inode->require(X_OK, reader);
    if (name.size() > NAME_MAX) throw Errno{ENAMETOOLONG};
    end.folder = end.inode;
    end.name = name;
    if (name == "..") end.inode = end.folder == bound ? above_bound : parent_of(end.folder);
    else if (name != ".") end.inode = find(end.folder, name, reader);
    if (end.has_plain_name() && is_bound_into(end.folder, end.inode)) {
      bound = end.inode;
      above_bound = end.folder;
    }
    const std::string_view rest = path.substr(name.data() - path.data());
    if (end.folder->find_entry && (!end.inode || name == ".."))
      if (InodePtr real = search_path.directory_behind(*end.folder, rest))
        return search(std::move(real), rest, last, reader, links_left);
    if (!end.inode && reader && end.folder->volume == Volume::MadeUp && !end.folder->find_entry)
      note_failed_lookup(kernel_, *reader, *end.folder, rest);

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

}  // namespace faultline::kernel
