// Which changes a sync makes durable, and which ones become durable without it.
#include <utility>

#include "kernel/files/ext4.hpp"

namespace faultline::kernel {
namespace {

constexpr Duration age_of_write_back = 30s;
constexpr std::size_t most_unsynced_names = 80'000;

/// Has the file a new size or new blocks? Then even fdatasync commits the journal.
bool has_new_layout(const Inode& file, std::uint64_t last) {
  return file.unsynced && std::ranges::any_of(*file.unsynced, [&](const DataChange& change) {
           return change.number <= last &&
                  (change.new_size != change.old_size || change.count_old_bytes() < change.range.size());
         });
}

DataChange part_of_change(const DataChange& change, ByteRange range, std::uint64_t new_size) {
  DataChange part{change.number, change.at, range, change.old_size, new_size, {}, change.flush};
  for (const auto& [offset, old] : change.old_bytes) {
    const ByteRange common{std::max(offset, range.begin), std::min(offset + old.size(), range.end)};
    if (common.begin < common.end)
      part.old_bytes.push_back({common.begin, old.substr(common.begin - offset, common.size())});
  }
  return part;
}

}  // namespace

void SimulatedDisk::make_durable(const SyncScope& scope, std::uint64_t last) {
  if (would_ext4_commit(scope, last)) ext4_commit_ = std::max(ext4_commit_, last);
  if (const InodePtr& inode = scope.inode) {
    if (!scope.is_for_data || inode->is_folder() || inode->creation_change != 0 || has_new_layout(*inode, last))
      make_names_durable(scope, last);
    return make_range_durable(*inode, scope.range, last);
  }
  for (const auto& entry : std::map(dirty_)) make_data_durable(*entry.second, last);
  commit_names_up_to(last);
}

void SimulatedDisk::make_data_durable(Inode& file, std::uint64_t last) {
  if (!file.unsynced) return;
  for (auto& changes = *file.unsynced; !changes.empty() && changes.front().number <= last; changes.pop_front()) {
    memory_ -= memory_for_undoing(changes.front());
    file.forget_unwritten(changes.front().range);
  }
  if (!file.unsynced->empty()) return;
  file.unsynced.reset();
  dirty_.erase(file.number);
}

/// It saves whole pages, and the size that is needed to read them. A truncation takes all earlier changes along.
void SimulatedDisk::make_range_durable(Inode& file, ByteRange range, std::uint64_t last) {
  if (range.size() == FileBytes::largest || !file.unsynced) return make_data_durable(file, last);
  const ByteRange pages = range.widened(FileBytes::block);
  std::uint64_t truncation = 0, size = 0;
  for (const DataChange& change : *file.unsynced) {
    if (change.number > last) break;
    if (change.shrinks()) truncation = change.number;
    const std::uint64_t needed = change.range.size() == 0 ? change.new_size : std::min(change.new_size, pages.end);
    size = change.shrinks() ? 0 : std::max(size, needed);
  }
  make_data_durable(file, truncation);
  if (!file.unsynced) return;

  std::deque<DataChange>& changes = *file.unsynced;
  const auto add = [&](DataChange change) {
    memory_ += memory_for_undoing(change);
    changes.push_back(std::move(change));
  };
  for (DataChange& change : std::exchange(changes, {})) {
    memory_ -= memory_for_undoing(change);
    if (change.number > last) {
      add(std::move(change));
      continue;
    }
    change.old_size = std::max(change.old_size, size);
    change.new_size = std::max(change.new_size, size);
    const auto [begin, end] = change.range;
    if (begin == end) continue;
    if (end <= pages.begin || pages.end <= begin) {
      add(std::move(change));
      continue;
    }
    file.forget_unwritten({std::max(begin, pages.begin), std::min(end, pages.end)});
    if (begin < pages.begin) add(part_of_change(change, {begin, pages.begin}, change.old_size));
    if (pages.end < end) add(part_of_change(change, {pages.end, end}, change.new_size));
  }
  make_data_durable(file, 0);  // forgets the file if nothing is left
}

void SimulatedDisk::commit_names(const NameChange& change) {
  ext4_commit_ = std::max(ext4_commit_, change.number);
  for (const NameEdit& edit : change.edits) {
    if (!edit.after) continue;
    if (edit.after->creation_change == change.number) edit.after->creation_change = 0;
    edit.after->last_name_change = std::max(edit.after->last_name_change, change.number);
  }
}

void SimulatedDisk::commit_names_up_to(std::uint64_t last) {
  for (; !names_.empty() && names_.front().number <= last; names_.pop_front()) commit_names(names_.front());
}

/// A change builds on earlier changes of the same entry, and a directory's removal on the changes inside it.
/// Directories are moved and removed in order, because they could otherwise form a cycle.
void SimulatedDisk::commit_names_out_of_order(const std::function<bool(const NameChange&)>& is_chosen) {
  std::set<std::pair<std::uint64_t, std::string>> entries;
  std::set<std::uint64_t> removed, with_xattrs;
  bool has_moved_directory = false;
  const auto moves_directory = [](const NameEdit& edit) { return edit.before && edit.before->is_folder(); };
  const auto is_needed = [&](const NameEdit& edit) {
    return entries.contains({edit.folder->number, edit.name}) || removed.contains(edit.folder->number) ||
           (has_moved_directory && moves_directory(edit));
  };
  for (std::deque<NameChange> all = std::exchange(names_, {}); !all.empty(); all.pop_back()) {
    NameChange& change = all.back();
    const bool is_base = change.xattrs_of ? with_xattrs.contains(change.xattrs_of->number)
                                          : std::ranges::any_of(change.edits, is_needed);
    if (!is_base && !is_chosen(change)) {
      names_.push_front(std::move(change));
      continue;
    }
    commit_names(change);
    if (change.xattrs_of) with_xattrs.insert(change.xattrs_of->number);
    else if (const InodePtr& replaced = change.edits.back().before) removed.insert(replaced->number);
    for (const NameEdit& edit : change.edits) entries.emplace(edit.folder->number, edit.name);
    has_moved_directory = has_moved_directory || std::ranges::any_of(change.edits, moves_directory);
  }
}

/// In a journal, a change takes all earlier ones along. fsync(2) promises only the entries of a synced directory.
void SimulatedDisk::make_names_durable(const SyncScope& scope, std::uint64_t last) {
  if (kernel_.setup.disk_model != DiskModel::Posix) return commit_names_up_to(last_name_change_of(scope.inode, last));
  const auto is_synced = [&](const NameChange& change) {
    if (change.number > last) return false;
    if (change.xattrs_of) return change.xattrs_of == scope.inode && !scope.is_for_data;
    return std::ranges::contains(change.edits, scope.inode, &NameEdit::folder);
  };
  if (std::ranges::any_of(names_, is_synced)) commit_names_out_of_order(is_synced);
}

std::uint64_t SimulatedDisk::last_name_change_of(const InodePtr& synced, std::uint64_t last) const {
  const auto is_needed = [&](const NameEdit& edit) {
    return edit.folder == synced || edit.before == synced || edit.after == synced;
  };
  std::uint64_t needed = 0;
  for (const NameChange& change : names_)
    if (change.number <= last && (change.xattrs_of == synced || std::ranges::any_of(change.edits, is_needed)))
      needed = change.number;
  return needed;
}

/// ext4 commits its whole journal if that contains metadata which the sync needs. For fsync, this includes the mtime.
bool SimulatedDisk::would_ext4_commit(const SyncScope& scope, std::uint64_t last) const {
  const InodePtr& inode = scope.inode;
  if (!inode) return true;
  if (scope.is_for_data && !inode->is_folder())
    return inode->creation_change > ext4_commit_ || has_new_layout(*inode, last);
  return inode->unsynced || last_name_change_of(inode, last) > ext4_commit_;
}

void SimulatedDisk::note_periodic_ext4_commits() {
  const auto commit_if_old = [&](const auto& change) {
    if (change.at + ext4_commit_interval <= kernel_.clocks.now) ext4_commit_ = std::max(ext4_commit_, change.number);
  };
  std::ranges::for_each(names_, commit_if_old);
  for (const auto& [number, file] : dirty_)
    for (const DataChange& change : *file->unsynced) {
      commit_if_old(change);
      if (change.flush) commit_if_old(*change.flush);
    }
}

void SimulatedDisk::write_back() {
  const Time now = kernel_.clocks.now;
  for (; !late_.empty() && late_.front().due <= now; late_.pop_front())
    make_durable(late_.front().scope, late_.front().last);
  for (; names_.size() > most_unsynced_names; names_.pop_front()) commit_names(names_.front());
  if (memory_ > most_memory_for_undoing) write_back_largest_files();
  if (now < next_write_back_) return;
  next_write_back_ = now + 1s;

  std::uint64_t last_old = 0;
  const auto find_old = [&](const auto& changes) {
    for (auto at = changes.begin(); at != changes.end() && at->at + age_of_write_back <= now; ++at)
      last_old = std::max(last_old, at->number);
  };
  find_old(names_);
  for (const auto& entry : dirty_) find_old(*entry.second->unsynced);
  if (last_old != 0) make_durable({}, last_old);
}

/// So a file that is overwritten again and again hides no missing sync of another one.
void SimulatedDisk::write_back_largest_files() {
  std::multimap<std::uint64_t, InodePtr, std::greater<>> by_memory;
  for (const auto& [number, file] : dirty_) {
    std::uint64_t memory = 0;
    for (const DataChange& change : *file->unsynced) memory += memory_for_undoing(change);
    by_memory.emplace(memory, file);
  }
  for (const auto& [memory, file] : by_memory)
    while (file->unsynced && memory_ > most_memory_for_undoing / 4 * 3)
      make_data_durable(*file, file->unsynced->front().number);
}

}  // namespace faultline::kernel
