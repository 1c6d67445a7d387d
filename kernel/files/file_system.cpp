#include "kernel/files/file_system.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <climits>
#include <filesystem>
#include <stdexcept>
#include <utility>

#include "kernel/files/open_file.hpp"
#include "kernel/files/parts.hpp"

namespace faultline::kernel {
namespace {

class MappedInode : public FileMapping {
 public:
  MappedInode(SimulatedDisk& disk, InodePtr file, std::string real_path, bool is_shared, std::shared_ptr<void> watch)
      : disk_(disk),
        file_(std::move(file)),
        real_path_(std::move(real_path)),
        is_shared_(is_shared),
        watch_(std::move(watch)) {}

  std::string real_path() const override { return real_path_; }
  std::string path() const override { return FileTree::path_of(*file_); }
  long sync(Call& call, ByteRange range) override { return is_shared_ ? disk_.sync(call, {file_, range, true}) : 0; }

 private:
  SimulatedDisk& disk_;
  InodePtr file_;
  std::string real_path_;
  bool is_shared_;
  std::shared_ptr<void> watch_;
};

/// Visits what the disk has below a folder, as far as it was looked up, in the order of the paths.
void visit_known_inodes(const Inode& folder, const std::function<void(const InodePtr&)>& visit) {
  for (const auto& [name, inode] : folder.entries) {
    if (!inode || inode->volume != Volume::Disk) continue;
    visit(inode);
    visit_known_inodes(*inode, visit);
  }
}

void save_file_of_machine(const FileBytes& bytes, const std::filesystem::path& path, mode_t mode) {
  const int saved = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, (mode & 0777) | 0600);
  if (saved < 0) throw std::filesystem::filesystem_error("cannot save a file", path, {errno, std::generic_category()});
  const std::unique_ptr<const int, void (*)(const int*)> closer(&saved, [](const int* open) { close(*open); });
  try {
    bytes.copy_to(saved);
  } catch (const StoreError& error) {
    throw std::filesystem::filesystem_error("cannot save a file", path, {error.number, std::generic_category()});
  }
}

/// Follows no symbolic link below `target`, because an earlier call may have saved one there.
void save_folder_of_machine(FileTree& tree, const InodePtr& folder, const std::filesystem::path& target,
                            const std::function<void()>& make_target) {
  namespace fs = std::filesystem;
  for (const auto& entry : folder->is_of_host || folder->is_private ? folder->entries : tree.list(folder, nullptr)) {
    const InodePtr& inode = entry.second;
    if (!inode || inode->volume != Volume::Disk) continue;
    const fs::path path = target / entry.first;
    const auto make_room = [&] {
      make_target();
      if (!fs::is_directory(fs::symlink_status(path))) fs::remove(path);
    };
    if (inode->is_folder()) {
      const auto make_folder = [&] {
        make_room();
        fs::create_directory(path);
      };
      if (!inode->is_of_host) make_folder();
      save_folder_of_machine(tree, inode, path, make_folder);
    } else if (!inode->is_of_host && (inode->bytes || inode->is_link())) {
      make_room();
      if (inode->bytes) save_file_of_machine(*inode->bytes, path, inode->mode);
      else fs::create_symlink(inode->target, path);
    }
  }
}

/// Gives `root` the folders of `other` that are not on the disk.
void take_other_volumes(const InodePtr& root, const InodePtr& other) {
  for (const auto& [name, inode] : other->entries) {
    if (!inode || inode->volume == Volume::Disk) continue;
    inode->links = 0;
    FileTree::set_entry(root, name, inode);
  }
}

}  // namespace

FileSystem::FileSystem(Kernel& kernel) : parts_(std::make_unique<Parts>(kernel)) {}

FileSystem::~FileSystem() = default;

const std::string& FileSystem::store() const { return parts_->store.path(); }

std::shared_ptr<Description> FileSystem::open(Process& process, const std::string& path, int flags, mode_t mode) {
  return parts_->open(process, parts_->tree.search(process, path, Parts::last_link_of_open(flags)), flags, mode);
}

InodePtr FileSystem::find_folder(Process& process, const std::string& path) {
  const PathEnd end = parts_->tree.search(parts_->tree.root, path, LastLink::Follow, &process);
  if (!end.exists()) throw Errno{ENOENT};
  if (!end.inode || !end.inode->is_folder()) throw Errno{ENOTDIR};
  end.inode->require(X_OK, &process);
  return end.inode;
}

std::shared_ptr<FileMapping> FileSystem::map(Description& description, bool is_shared, int protection) {
  if ((description.flags & O_PATH) != 0) throw Errno{EBADF};
  const bool writes = is_shared && (protection & PROT_WRITE) != 0;
  if (!description.is_readable() || (writes && !description.is_writable())) throw Errno{EACCES};
  const auto* const opened = dynamic_cast<const OpenFile*>(&description);
  if (!opened) throw Errno{ENODEV};
  const InodePtr& file = opened->inode;
  if (file->device == Device::Zero) return std::make_shared<MappedInode>(parts_->disk, file, "", false, nullptr);
  if (!file->bytes || file->volume == Volume::MadeUp) throw Errno{ENODEV};
  if (writes && (file->seals & (F_SEAL_WRITE | F_SEAL_FUTURE_WRITE)) != 0) throw Errno{EPERM};

  // A shared mapping must show later writes. Only files that a machine shares with the host are not copied for that.
  FileBytes& bytes = *file->bytes;
  if (bytes.host_path().empty() || (is_shared && (file->writers > 0 || !file->is_of_host))) bytes.move_to_store();
  std::shared_ptr<void> watch;
  if (is_shared && description.is_writable()) {
    watch = parts_->disk.watch(file);
  } else if (is_shared && !bytes.host_path().empty()) {
    watch = file->host_mapping.lock();
    if (!watch) watch = std::make_shared<bool>();
    file->host_mapping = watch;
  }
  const std::string& real = bytes.host_path().empty() ? bytes.stored_name() : bytes.host_path();
  parts_->mapped_paths[real] = FileTree::path_of(*file);
  return std::make_shared<MappedInode>(parts_->disk, file, real, is_shared, std::move(watch));
}

std::uint64_t FileSystem::make_socket_file(Process& process, const std::string& path) {
  const PathEnd end = parts_->tree.search(process, path, LastLink::Name);
  if (end.exists()) throw Errno{EADDRINUSE};
  return parts_->create(process, end, S_IFSOCK | (0777 & ~process.umask))->number;
}

std::uint64_t FileSystem::find_socket_file(Process& process, const std::string& path) {
  const PathEnd end = parts_->tree.search(process, path, LastLink::Follow);
  if (!end.exists()) throw Errno{ENOENT};
  if (!end.inode || !S_ISSOCK(end.inode->mode)) throw Errno{ECONNREFUSED};
  end.inode->require(W_OK, &process);
  return end.inode->number;
}

std::string FileSystem::lose_power() {
  std::string sentence = parts_->disk.lose_power();
  take_other_volumes(parts_->tree.root, parts_->tree.lay_out());
  return sentence;
}

void FileSystem::set_disk(const DiskCondition& condition) {
  if (condition.is_full != parts_->disk.condition.is_full) parts_->disk.notice_mapped_changes();
  parts_->disk.condition = condition;
}

void FileSystem::finish_late_syncs() { parts_->disk.finish_late_syncs(); }

bool FileSystem::has_disk_failed() const { return !parts_->disk.failures.empty(); }

std::vector<std::string> FileSystem::disk_failures() const {
  return {parts_->disk.failures.begin(), parts_->disk.failures.end()};
}

void FileSystem::empty_tmpfs() { parts_->tree.empty_tmpfs(); }

void FileSystem::sync_disk() { parts_->disk.sync_at_once(); }

std::uint64_t FileSystem::take_disk_effects() { return std::exchange(parts_->disk.effects, 0); }

std::uint32_t FileSystem::flip_disk_bits(std::uint32_t count, Draws draws) {
  parts_->disk.notice_mapped_changes();
  // The written bytes of all files are counted through. Each range is found by the count at its end.
  std::map<std::uint64_t, std::pair<InodePtr, ByteRange>> ranges;
  std::set<std::uint64_t> files;
  std::vector<ByteRange> counts_of_files;
  std::uint64_t total = 0;
  visit_known_inodes(*parts_->tree.root, [&](const InodePtr& inode) {
    if (!inode->bytes || !files.insert(inode->number).second) return;
    const std::uint64_t before = total;
    for (const ByteRange range : inode->bytes->written().within({0, FileBytes::largest})) {
      total += range.size();
      ranges[total] = {inode, range};
    }
    if (total > before) counts_of_files.push_back({before, total});
  });
  std::set<std::uint64_t> bits;
  while (bits.size() < std::min<std::uint64_t>(count, total * 8)) {
    // Half of the bits choose a file first, because a small file matters as much as a large one.
    const bool is_by_file = draws.below(2) == 0;
    const ByteRange among = is_by_file ? counts_of_files[draws.below(counts_of_files.size())] : ByteRange{0, total};
    bits.insert(among.begin * 8 + draws.below(among.size() * 8));
  }
  for (const std::uint64_t bit : bits) {
    const auto& [end, place] = *ranges.upper_bound(bit / 8);
    parts_->disk.flip_bit(place.first, place.second.end - (end - bit / 8), static_cast<int>(bit % 8));
  }
  return static_cast<std::uint32_t>(bits.size());
}

bool FileSystem::wipe_disk() {
  parts_->disk.sync_at_once();
  if (!std::exchange(parts_->disk.has_changed, false)) return false;
  // Programs keep the files that they have open, as after a removal.
  const InodePtr old = parts_->tree.root;
  parts_->tree.root = parts_->tree.lay_out();
  take_other_volumes(parts_->tree.root, old);
  for (Process& process : parts_->kernel.processes) {
    try {
      if (process.folder) process.folder = find_folder(process, FileTree::path_of(*process.folder));
    } catch (const Errno&) {
      continue;  // the new disk lacks its current folder
    }
  }
  visit_known_inodes(*old, [](const InodePtr& inode) { inode->links = 0; });
  old->links = 0;
  return true;
}

void FileSystem::save_files(const std::string& folder) const {
  parts_->disk.notice_mapped_changes();
  std::filesystem::create_directories(folder);
  try {
    save_folder_of_machine(parts_->tree, parts_->tree.root, folder, [] {});
  } catch (const Errno&) {
    throw std::runtime_error("Faultline may not read a prepared file of the machine " + parts_->kernel.setup.name +
                             ".");
  }
}

std::optional<std::string> FileSystem::read_file(const std::string& path) const {
  InodePtr inode = parts_->tree.root;
  for (const std::filesystem::path& name : std::filesystem::path(path).relative_path()) {
    const auto entry = inode->entries.find(name.native());
    if (entry == inode->entries.end() || !entry->second) return {};
    inode = entry->second;
  }
  return inode->bytes ? std::optional(inode->bytes->read(0, inode->bytes->size())) : std::nullopt;
}

std::vector<std::string> FileSystem::changed_host_files() const {
  std::vector<std::string> changed;
  std::set<std::string> executed;
  for (const auto& [_, host_path] : parts_->programs) executed.insert(host_path);
  for (const auto& [path, version] : parts_->host_file_versions)
    if ((parts_->mapped_paths.contains(path) || executed.contains(path)) && version_of_host_file(path) != version)
      changed.push_back(path);
  return changed;
}

std::vector<std::string> FileSystem::host_files() const {
  std::vector<std::string> paths;
  std::ranges::set_union(parts_->host_files, parts_->tree.listed_host_folders, std::back_inserter(paths));
  return paths;
}

}  // namespace faultline::kernel
