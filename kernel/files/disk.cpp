#include "kernel/files/disk.hpp"

#include <utility>

#include "kernel/calls/call.hpp"
#include "kernel/core/scheduler.hpp"

namespace faultline::kernel {
namespace {

constexpr std::uint64_t compared_at_once = 1 << 16;

}  // namespace

/// Finds the changes of a mapped file by comparing it with a copy in the store.
class SimulatedDisk::Watch : public Alarm {
 public:
  Watch(SimulatedDisk& disk, InodePtr file) : known(disk.store_), disk_(disk), file_(std::move(file)) {
    known.resize(file_->bytes->size());
    known.move_to_store();
    file_->bytes->copy_to(disk.store_.descriptor(known.stored_name()));
    known.filled = file_->bytes->filled;
    schedule();
  }
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;
  ~Watch() override {
    disk_.watches_.erase(file_->number);
    try {
      record_differences();
    } catch (const std::runtime_error&) {
      disk_.kernel_.note_gap("the host failed while Faultline read a mapped file");
    }
  }

  std::optional<Time> due() const override { return next_; }
  void ring() override {
    record_differences();
    schedule();
  }

  void record_differences() {
    ByteRanges sectors;
    for (const ByteRange extent : file_->bytes->real_extents()) sectors.add(extent.widened(sector));
    for (const ByteRange part : known.filled.within({0, known.size()})) sectors.add(part.widened(sector));  // holes
    for (const ByteRange range : sectors.within({0, FileBytes::largest})) record_differences(range);
  }

  void record_differences(ByteRange range) {
    range = range.widened(sector);
    range.end = std::min(range.end, known.size());
    for (std::uint64_t at = range.begin; at < range.end; at += compared_at_once) {
      const std::uint64_t size = std::min(compared_at_once, range.end - at);
      const std::string now = file_->bytes->read(at, size), before = known.read(at, size);
      if (now == before) continue;
      for (std::uint64_t i = 0; i < size; i += sector) {
        const std::string_view part = std::string_view(now).substr(i, sector);
        if (before.compare(i, sector, part) == 0) continue;
        if (disk_.condition.is_full && !file_->bytes->allocated.contains({at + i, at + i + part.size()}))
          disk_.kernel_.note_gap("a mapping of " + FileTree::path_of(*file_) +
                                 " took space on a full disk, without SIGBUS");
        disk_.record_change(file_, known, {at + i, at + i + part.size()}, known.size());
        known.write(at + i, part);
        file_->bytes->note_written({at + i, at + i + part.size()});
      }
    }
  }

  FileBytes known;  ///< the file with the changes that the disk has noted

 private:
  /// A larger file is compared less often, because that takes longer.
  void schedule() {
    const std::uint64_t longest = std::clamp<std::uint64_t>(known.filled.size() / 1024, 500, 10'000);
    next_ = disk_.kernel_.clocks.now + static_cast<int>(1 + disk_.draws_of_watches_.below(longest)) * 1ms;
  }

  SimulatedDisk& disk_;
  InodePtr file_;
  Time next_;
};

SimulatedDisk::SimulatedDisk(Kernel& kernel, Store& store)
    : kernel_(kernel),
      store_(store),
      draws_(kernel.draws(stream("disk of a machine"))),
      draws_of_watches_(kernel.draws(stream("mappings of a machine"))) {}

std::shared_ptr<SimulatedDisk::Watch> SimulatedDisk::watch_of(const Inode& file) const {
  const auto found = watches_.find(file.number);
  return found == watches_.end() ? nullptr : found->second.lock();
}

std::shared_ptr<void> SimulatedDisk::watch(const InodePtr& file) {
  if (file->volume != Volume::Disk) return nullptr;
  std::shared_ptr<Watch> watch = watch_of(*file);
  if (watch) return watch;
  watch = std::make_shared<Watch>(*this, file);
  watches_[file->number] = watch;
  kernel_.add_alarm(watch);
  return watch;
}

void SimulatedDisk::notice_mapped_changes() {
  for (const auto& entry : watches_) entry.second.lock()->record_differences();
}

// ---- changes

void SimulatedDisk::note_failed_call(const std::string& fault) {
  ++effects;
  ++failed_calls;
  failures.insert(fault);
}

bool SimulatedDisk::fails() {
  if (condition.errors == 0 || !draws_.chance(condition.errors)) return false;
  note_failed_call("errors");
  return true;
}

void SimulatedDisk::require_space(Volume volume) {
  if (volume == Volume::Disk && condition.is_full) {
    note_failed_call("full");
    throw Errno{ENOSPC};
  }
  if (store_.used < capacity) return;
  sync_at_once();  // which frees removed files
  if (store_.used < capacity) return;
  kernel_.note_gap("programs have filled the disk, which has " + std::to_string(capacity >> 30) + " GiB");
  throw Errno{ENOSPC};
}

void SimulatedDisk::touch(Inode& inode) {
  inode.modified = inode.changed = to_timespec(kernel_.clocks.read(CLOCK_REALTIME));
}

void SimulatedDisk::report_change(EventKind kind, Volume volume, std::string path) {
  if (volume != Volume::Disk || !watch_of_changes) return;
  MachineOutput::Event event{kind, std::move(path)};
  if (watch_of_changes(event)) kernel_.scheduler->stop_at(kind, std::move(event.text));
}

/// The flush belongs to the latest change of the disk.
void SimulatedDisk::note_flush(Inode& file) {
  if (file.unsynced && !file.unsynced->back().flush) file.unsynced->back().flush = {count_, kernel_.clocks.now};
}

void SimulatedDisk::note_close(Inode& file) {
  if (!std::exchange(file.flushes_on_close, false)) return;
  ++count_;
  note_flush(file);
}

void SimulatedDisk::record_change(const InodePtr& file, const FileBytes& before, ByteRange range,
                                  std::uint64_t new_size) {
  touch(*file);
  if (file->volume != Volume::Disk) return;
  has_changed = true;
  file->is_of_host = false;
  write_back();
  DataChange change{++count_, kernel_.clocks.now, range, before.size(), new_size};
  const std::vector<ByteRange> parts = before.filled.within(range);
  std::uint64_t size = 0;
  for (const ByteRange part : parts) size += part.size();
  if (size > most_memory_for_undoing) {
    file->forget_unwritten(range);
    return make_data_durable(*file, count_);
  }
  for (const ByteRange part : parts) change.old_bytes.push_back({part.begin, before.read(part.begin, part.size())});
  memory_ += memory_for_undoing(change);
  if (!file->unsynced) file->unsynced = std::make_unique<std::deque<DataChange>>();
  file->unsynced->push_back(std::move(change));
  dirty_[file->number] = file;
}

std::size_t SimulatedDisk::write(const InodePtr& file, std::uint64_t offset, std::string_view bytes) {
  ByteRange range{offset, offset + bytes.size()};
  if (file->volume == Volume::Disk && condition.is_full && !file->bytes->allocated.contains(range)) {
    const std::vector<ByteRange> allocated = file->bytes->allocated.within(range);
    if (!allocated.empty() && allocated.front().begin == offset) {
      range = allocated.front();
      bytes = bytes.substr(0, range.size());
      note_failed_call("full");
    }
  }
  if (!file->bytes->allocated.contains(range)) require_space(file->volume);
  if (file->volume == Volume::Disk && fails()) throw Errno{EIO};
  const auto watch = watch_of(*file);
  if (watch) watch->record_differences(range);
  record_change(file, *file->bytes, range, std::max(file->bytes->size(), range.end));
  file->bytes->write(offset, bytes);
  if (watch) watch->known.write(offset, bytes);
  report_change(EventKind::Writes, file->volume, FileTree::path_of(*file));
  return bytes.size();
}

void SimulatedDisk::resize(const InodePtr& file, std::uint64_t size) {
  const std::uint64_t old_size = file->bytes->size();
  if (size == 0) file->flushes_on_close = true;
  if (size == old_size) return touch(*file);
  const ByteRange cut_off{size, std::max(size, old_size)};
  const auto watch = watch_of(*file);
  if (watch && size < old_size) watch->record_differences();
  record_change(file, *file->bytes, cut_off, size);
  file->bytes->resize(size);
  if (watch) watch->known.resize(size);
  report_change(EventKind::Truncates, file->volume, FileTree::path_of(*file));
}

void SimulatedDisk::punch_hole(const InodePtr& file, ByteRange range) {
  const auto watch = watch_of(*file);
  if (watch) watch->record_differences();
  for (const ByteRange part : file->bytes->filled.within(range))
    record_change(file, *file->bytes, part, file->bytes->size());
  file->bytes->clear(range);
  if (watch) watch->known.clear(range);
  report_change(EventKind::Writes, file->volume, FileTree::path_of(*file));
}

void SimulatedDisk::write_zeros(const InodePtr& file, ByteRange range) {
  allocate(file, range);
  punch_hole(file, range);
  file->bytes->allocated.add(range.widened(FileBytes::block));
}

void SimulatedDisk::allocate(const InodePtr& file, ByteRange range) {
  if (!file->bytes->allocated.contains(range)) require_space(file->volume);
  if (range.size() > capacity) throw Errno{ENOSPC};
  file->bytes->allocated.add(range.widened(FileBytes::block));
}

void SimulatedDisk::change_names(std::vector<NameEdit> edits) {
  const bool is_on_disk = edits.front().folder->volume == Volume::Disk;
  if (is_on_disk) {
    write_back();
    ++count_;
  }
  for (const NameEdit& edit : edits)
    if (is_on_disk && edit.after && edit.after->links == 0) edit.after->creation_change = count_;
  for (const NameEdit& edit : edits) {
    FileTree::set_entry(edit.folder, edit.name, edit.after);
    touch(*edit.folder);
    if (edit.before) edit.before->changed = edit.folder->changed;
    if (!edit.after) continue;
    edit.after->changed = edit.folder->changed;
    edit.after->is_of_host = false;
  }
  if (!is_on_disk) return;
  has_changed = true;
  const NameEdit& target = edits.back();
  if (edits.size() == 1) {
    const EventKind kind = target.after ? EventKind::Creates : EventKind::Unlinks;
    report_change(kind, Volume::Disk, FileTree::path_of(PathEnd{target.folder, target.name}));
  } else if (target.before && !edits.front().after) {  // a rename replaces its target
    note_flush(*target.after);
  }
  // Python renames its bytecode caches into place without a sync, and cannot import a torn one. That bug would end most
  // campaigns on Python programs, and hide their own.
  if (edits.size() > 1 && target.after && target.folder->name == python_cache_directory)
    make_data_durable(*target.after, count_);
  names_.push_back({count_, kernel_.clocks.now, std::move(edits)});
}

void SimulatedDisk::change_xattrs(const InodePtr& inode, ExtendedAttributes attributes) {
  inode->xattrs.swap(attributes);
  inode->changed = to_timespec(kernel_.clocks.read(CLOCK_REALTIME));
  if (inode->volume != Volume::Disk) return;
  write_back();
  has_changed = true;
  names_.push_back({++count_, kernel_.clocks.now, {}, inode, std::move(attributes)});
}

void SimulatedDisk::overwrite_unnoticed(Inode& file, std::uint64_t offset, std::string_view bytes) {
  file.bytes->write(offset, bytes);
  if (const auto watch = watch_of(file)) watch->known.write(offset, bytes);
}

void SimulatedDisk::flip_bit(const InodePtr& file, std::uint64_t offset, int bit) {
  failures.insert("rot");
  std::string byte = file->bytes->read(offset, 1);
  byte[0] = static_cast<char>(byte[0] ^ 1 << bit);
  overwrite_unnoticed(*file, offset, byte);
  if (!file->unsynced) return;
  for (DataChange& change : *file->unsynced) {
    for (auto& [begin, bytes] : change.old_bytes)
      if (begin <= offset && offset - begin < bytes.size()) bytes[offset - begin] ^= static_cast<char>(1 << bit);
  }
}

// ---- durability

Duration SimulatedDisk::time_of_sync() {
  if (condition.slow > 1) ++effects;
  return kernel_.setup.sync * condition.slow;
}

long SimulatedDisk::sync(Call& call, const SyncScope& scope, long result) {
  const InodePtr& inode = scope.inode;
  if (inode && inode->volume != Volume::Disk) return result;
  if (!inode) notice_mapped_changes();
  else if (const auto watch = watch_of(*inode)) watch->record_differences();
  const std::string path = inode ? FileTree::path_of(*inode) : "all files";
  kernel_.scheduler->stop_at(EventKind::Syncs, path);
  const int injected = error_of_next_sync;
  return call.delay(time_of_sync(), [this, scope, result, path, injected, last = count_](Call& ended) -> long {
    if (const int error = injected != 0 ? injected : fails() ? EIO : 0; error != 0) {
      if (scope.inode) fail_sync(scope.inode, last, scope.range);
      return ended.number == SYS_sync ? 0 : -error;
    }
    if (condition.forgets > Duration{}) late_.push_back({kernel_.clocks.now + condition.forgets, scope, last});
    else make_durable(scope, last);
    kernel_.scheduler->stop_at(EventKind::Synced, path);
    return result;
  });
}

long SimulatedDisk::wait_as_for_sync(Call& call) {
  return call.delay(time_of_sync(), [this](Call&) -> long { return fails() ? -EIO : 0; });
}

void SimulatedDisk::sync_at_once(const SyncScope& scope) {
  notice_mapped_changes();
  make_durable(scope, count_);
  if (!scope.inode) late_.clear();
}

void SimulatedDisk::finish_late_syncs() {
  for (; !late_.empty(); late_.pop_front()) make_durable(late_.front().scope, late_.front().last);
}

}  // namespace faultline::kernel
