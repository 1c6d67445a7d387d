#include "kernel/files/store.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <system_error>

#include "kernel/files/janitor.hpp"

namespace faultline::kernel {
namespace {

constexpr std::size_t most_real_descriptors = 10;
constexpr std::uint64_t copied_at_once = 1 << 18;
constexpr int flags_of_store = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
/// A store gets this file after it is locked. A folder without it is only removed if it is empty.
constexpr const char* mark_of_store = "store";
/// In the store of the root snapshot: contains the stores of all its descendants.
constexpr const char* stores_of_branches = "/branches";

[[noreturn]] void fail_in_store(const std::string& action) {
  const int error = errno;
  throw StoreError("Faultline cannot " + action + ": " + std::generic_category().message(error) +
                       ". TMPDIR names the directory for the files of machines.",
                   error);
}

/// Follows no link. The mark goes last, so that another process can finish this if the present one is killed.
void remove_store(const std::string& path, int folder) {
  std::error_code error;
  std::filesystem::remove_all(path + stores_of_branches, error);
  for (std::filesystem::directory_iterator at(path, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename();
    if (name != mark_of_store) unlinkat(folder, name.c_str(), 0);
  }
  unlinkat(folder, mark_of_store, 0);
  rmdir(path.c_str());
}

std::string folder_of_stores() {
  const char* const chosen = std::getenv("TMPDIR");
  return std::filesystem::absolute(chosen && *chosen ? chosen : "/tmp");
}

void remove_dead_stores(const std::string& parent) {
  std::error_code error;
  for (std::filesystem::directory_iterator at(parent, error), end; !error && at != end; at.increment(error)) {
    if (!at->path().filename().native().starts_with(Store::prefix)) continue;
    const int folder = open(at->path().c_str(), flags_of_store);
    if (folder < 0) continue;
    struct stat status{};
    const bool is_ours = fstat(folder, &status) == 0 && status.st_uid == geteuid();
    if (is_ours && flock(folder, LOCK_EX | LOCK_NB) == 0) {
      if (faccessat(folder, mark_of_store, F_OK, 0) == 0) remove_store(at->path(), folder);
      else rmdir(at->path().c_str());
    }
    close(folder);
  }
}

/// Returns a descriptor of a new folder, which it locks and marks, or -1 if another process has taken it for abandoned.
int claim_store(const std::string& path) {
  const int folder = open(path.c_str(), flags_of_store);
  if (folder < 0 && errno == ENOENT) return -1;
  if (folder < 0) {
    const int error = errno;
    rmdir(path.c_str());
    errno = error;
    fail_in_store("open " + path);
  }
  if (flock(folder, LOCK_EX | LOCK_NB) == 0 && mknodat(folder, mark_of_store, S_IFREG | 0600, 0) == 0) return folder;
  if (errno != EWOULDBLOCK && errno != ENOENT) return folder;  // such as a file system without locks
  close(folder);
  return -1;
}

void remove_stores_of_dead_owner(const std::vector<std::string>& paths) {
  for (const std::string& path : paths) {
    const int folder = open(path.c_str(), flags_of_store);
    if (folder < 0) continue;
    flock(folder, LOCK_EX);  // a dying process may still hold it
    remove_store(path, folder);
    close(folder);
  }
  Store::remove_abandoned();  // the owner may have died before it announced a store
}

std::shared_ptr<Janitor> janitor_of_stores() {
  thread_local std::weak_ptr<Janitor> current;
  std::shared_ptr<Janitor> janitor = current.lock();
  if (!janitor || janitor->owner() != getpid()) janitor = std::make_shared<Janitor>(remove_stores_of_dead_owner);
  current = janitor;
  return janitor;
}

bool has_only_zeros(std::string_view bytes) {
  return bytes.empty() || (bytes[0] == 0 && bytes.starts_with(bytes.substr(1)));  // as fast as memcmp
}

void write_really(int descriptor, std::uint64_t offset, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = pwrite(descriptor, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) fail_in_store("write a file of a machine");
    bytes.remove_prefix(count);
    offset += count;
  }
}

void resize_really(int descriptor, std::uint64_t size) {
  while (ftruncate(descriptor, static_cast<off_t>(size)) != 0)
    if (errno != EINTR) fail_in_store("change the size of a file of a machine");
}

}  // namespace

void Store::remove_abandoned() { remove_dead_stores(folder_of_stores()); }

Store::Store() : janitor_(janitor_of_stores()) { create_folder(folder_of_stores()); }

void Store::create_folder(const std::string& parent) {
  owner_ = getpid();
  remove_dead_stores(parent);
  while (folder_ < 0) {
    path_ = parent + "/" + std::string(prefix) + "XXXXXX";
    if (!mkdtemp(path_.data())) fail_in_store("create a directory in " + parent);
    if (snapshots_.empty()) janitor_->watch(path_);
    folder_ = claim_store(path_);
  }
  path_ = std::filesystem::canonical(path_);
}

Store::~Store() {
  for (const auto& file : open_) close(file.second);
  if (getpid() == owner_) {
    remove_store(path_, folder_);
    remove_dead_stores(path_.substr(0, path_.rfind('/') + 1));  // their processes may have been dying at the start
  }
  close(folder_);
}

void Store::continue_in_branch() {
  while (!open_.empty()) close_descriptor(open_.front().first);
  close(folder_);
  folder_ = -1;
  snapshots_.push_back(path_);
  const std::string parent = snapshots_.front() + stores_of_branches;
  mkdir(parent.c_str(), 0700);
  create_folder(parent);
}

std::string Store::locate(const std::string& file) const {
  const auto found = depths_.find(file);
  return found == depths_.end() || found->second == snapshots_.size() ? file : snapshots_[found->second] + "/" + file;
}

void Store::copy_from_snapshot(const std::string& name) {
  const std::string original = locate(name);
  if (original == name) return;
  depths_.erase(name);
  FileBytes(*this, original, std::filesystem::file_size(original)).copy_to(descriptor(name));
  close_descriptor(original);
}

std::string Store::name_of(const std::string& path) const {
  const std::string& root = snapshots_.empty() ? path_ : snapshots_.front();
  return path.starts_with(root + "/") ? path.substr(path.rfind('/') + 1) : std::string();
}

std::uint64_t Store::own_bytes() const {
  std::uint64_t bytes = 0;
  struct stat status{};
  for (const auto& [name, depth] : depths_)
    if (depth == snapshots_.size() && fstatat(folder_, name.c_str(), &status, 0) == 0)
      bytes += status.st_blocks * S_BLKSIZE;
  return bytes;
}

void Store::write(const std::string& name, std::uint64_t offset, std::string_view bytes) {
  write_really(descriptor(name), offset, bytes);
}

std::string Store::create() {
  std::string name = std::to_string(++count_);
  descriptor(name);
  return name;
}

void Store::remove(const std::string& name) {
  close_descriptor(name);
  if (getpid() == owner_ && locate(name) == name) unlinkat(folder_, name.c_str(), 0);
  depths_.erase(name);
}

void Store::link(const std::string& name, const std::string& target) const {
  unlinkat(folder_, name.c_str(), 0);
  if (symlinkat(locate(target).c_str(), folder_, name.c_str()) != 0)
    fail_in_store("create a symbolic link in " + path_);
}

void Store::close_descriptor(const std::string& file) {
  const auto found = std::ranges::find_if(open_, [&](const auto& one) { return one.first == file; });
  if (found == open_.end()) return;
  close(found->second);
  open_.erase(found);
}

int Store::descriptor(const std::string& file) {
  if (!snapshots_.empty()) copy_from_snapshot(file);
  const auto found = std::ranges::find_if(open_, [&](const auto& one) { return one.first == file; });
  if (found != open_.end()) {
    std::rotate(found, found + 1, open_.end());
    return open_.back().second;
  }
  const bool is_of_host = file.starts_with('/');
  if (!is_of_host) depths_.emplace(file, snapshots_.size());
  const int flags = O_NOFOLLOW | O_CLOEXEC | (is_of_host ? O_RDONLY | O_NONBLOCK | O_NOCTTY : O_RDWR | O_CREAT);
  if (open_.size() == most_real_descriptors) close_descriptor(open_.front().first);
  for (;;) {
    const int opened = openat(folder_, file.c_str(), flags, 0700);
    if (opened >= 0) return open_.emplace_back(file, opened).second;
    if (errno == EMFILE && open_.size() > 1) close_descriptor(open_.front().first);
    else if (is_of_host && (errno == EACCES || errno == EPERM)) throw Errno{EACCES};
    else if (errno != EINTR) fail_in_store("open " + (is_of_host ? file : "a file of a machine"));
  }
}

void Store::prepare_to_run(const std::string& name) {
  // A child that another thread has just forked may have a copy of the descriptor. The lock lasts as long as that copy.
  const int writing = descriptor(name);
  fchmod(writing, 0700);
  flock(writing, LOCK_EX | LOCK_NB);
  close_descriptor(name);
  const int reading = openat(folder_, name.c_str(), O_RDONLY | O_CLOEXEC);
  if (reading < 0) fail_in_store("open a program of a machine");
  for (int tries = 0; tries < 5000 && flock(reading, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK; ++tries)
    usleep(1000);
  close(reading);
}

HostFileVersion version_of_host_file(const std::string& path) {
  struct stat status{};
  if (lstat(path.c_str(), &status) != 0) return {};
  return {status.st_ino, static_cast<std::uint64_t>(status.st_size), status.st_mtim.tv_sec, status.st_mtim.tv_nsec};
}

FileBytes::FileBytes(Store& store, std::string text) : store_(store), text_(std::move(text)), size_(text_.size()) {
  filled.add({0, size_});
  allocated.add(ByteRange{0, size_}.widened(block));
}

FileBytes::FileBytes(Store& store, std::string host_path, std::uint64_t size)
    : store_(store),
      host_path_(std::move(host_path)),
      size_(size) {
  filled.add({0, size_});
  allocated.add(ByteRange{0, size_}.widened(block));
}

FileBytes::~FileBytes() {
  store_.used -= written_.size();
  if (!name_.empty()) store_.remove(name_);
  drop_runnable_copy();
}

void FileBytes::move_to_store() {
  if (!name_.empty()) return;
  std::string name = store_.create();
  if (size_ > 0) copy_to(store_.descriptor(name));
  name_ = std::move(name);
  host_path_.clear();
  text_.clear();
}

const std::string& FileBytes::runnable_copy(const Patches& patches) {
  if (runnable_.empty()) {
    runnable_ = store_.create();
    copy_to(store_.descriptor(runnable_));
    for (const auto& [offset, bytes] : patches) store_.write(runnable_, offset, bytes);
    store_.prepare_to_run(runnable_);
  }
  return runnable_;
}

void FileBytes::drop_runnable_copy() {
  if (!runnable_.empty()) store_.remove(runnable_);
  runnable_.clear();
}

std::string FileBytes::read(std::uint64_t offset, std::uint64_t most) const {
  if (offset >= size_) return {};
  if (name_.empty() && host_path_.empty()) return text_.substr(offset, most);
  std::string bytes(std::min(most, size_ - offset), '\0');
  for (std::size_t done = 0; done < bytes.size();) {
    const ssize_t count =
        pread(descriptor_for_reading(), &bytes[done], bytes.size() - done, static_cast<off_t>(offset + done));
    if (count == 0) break;
    if (count > 0) done += count;
    else if (errno != EINTR) fail_in_store("read " + (name_.empty() ? host_path_ : "a file of a machine"));
  }
  return bytes;
}

std::vector<ByteRange> FileBytes::real_extents() const {
  if (name_.empty() && host_path_.empty()) return {{0, size_}};
  std::vector<ByteRange> extents;
  const int real = descriptor_for_reading();
  for (std::uint64_t at = 0; at < size_; at = extents.back().end) {
    const off_t begin = lseek(real, static_cast<off_t>(at), SEEK_DATA);
    if (begin < 0 && errno == ENXIO) break;
    const off_t end = begin < 0 ? -1 : lseek(real, begin, SEEK_HOLE);
    if (end <= begin) return {{0, size_}};
    extents.push_back({std::min<std::uint64_t>(begin, size_), std::min<std::uint64_t>(end, size_)});
  }
  return extents;
}

void FileBytes::copy_to(int real_descriptor) const {
  for (const ByteRange extent : real_extents())
    for (std::uint64_t at = extent.begin; at < extent.end; at += copied_at_once) {
      const std::string bytes = read(at, std::min(copied_at_once, extent.end - at));
      if (!has_only_zeros(bytes)) write_really(real_descriptor, at, bytes);  // databases fill new logs with zeros
    }
  resize_really(real_descriptor, size_);
}

void FileBytes::write(std::uint64_t offset, std::string_view bytes) {
  if (bytes.empty()) return;
  move_to_store();
  store_.write(name_, offset, bytes);
  size_ = std::max(size_, offset + bytes.size());
  note_written({offset, offset + bytes.size()});
}

void FileBytes::note_written(ByteRange range) {
  store_.used -= written_.size();
  written_.add(range);
  store_.used += written_.size();
  filled.add(range);
  allocated.add(range.widened(block));
  drop_runnable_copy();
}

void FileBytes::forget(ByteRange range) {
  store_.used -= written_.size();
  written_.remove(range);
  store_.used += written_.size();
  filled.remove(range);
  allocated.remove({(range.begin + block - 1) / block * block, range.end / block * block});
  drop_runnable_copy();
}

void FileBytes::clear(ByteRange range) {
  range.end = std::min(range.end, size_);
  if (range.begin >= range.end) return;
  move_to_store();
  const int mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
  if (fallocate(store_.descriptor(name_), mode, static_cast<off_t>(range.begin), static_cast<off_t>(range.size())) !=
      0) {
    for (const ByteRange part : filled.within(range))
      for (std::uint64_t at = part.begin; at < part.end; at += copied_at_once)
        store_.write(name_, at, std::string(std::min(copied_at_once, part.end - at), '\0'));
  }
  forget(range);
}

void FileBytes::resize(std::uint64_t size) {
  if (size == size_) return;
  if (size < size_) forget({size, largest});
  if (name_.empty()) {
    size_ = std::min(size, size_);
    move_to_store();
  }
  drop_runnable_copy();
  resize_really(store_.descriptor(name_), size);
  size_ = size;
}

}  // namespace faultline::kernel
