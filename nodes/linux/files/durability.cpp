// Which changes a sync makes durable, and which ones become durable without it. The model is ext4 with data=ordered.
#include <utility>

#include "nodes/linux/files/disk.hpp"

namespace faultline::nodes::os {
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
  DataChange part{change.number, change.at, range, change.old_size, new_size};
  for (const auto& [offset, old] : change.old_bytes) {
    const ByteRange common{std::max(offset, range.begin), std::min(offset + old.size(), range.end)};
    if (common.begin < common.end)
      part.old_bytes.push_back({common.begin, old.substr(common.begin - offset, common.size())});
  }
  return part;
}

}  // namespace

void SimulatedDisk::make_durable(const SyncScope& scope, std::uint64_t last) {
  if (const InodePtr& inode = scope.inode) {
    if (!scope.is_for_data || inode->is_folder() || inode->creation_change != 0 || has_new_layout(*inode, last))
      make_names_durable(inode, last);
    return make_range_durable(*inode, scope.range, last);
  }
  for (const auto& entry : std::map(dirty_)) make_data_durable(*entry.second, last);
  for (; !names_.empty() && names_.front().number <= last; names_.pop_front()) commit_names(names_.front());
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
  for (const NameEdit& edit : change.edits) {
    if (!edit.after) continue;
    if (edit.after->creation_change == change.number) edit.after->creation_change = 0;
    edit.after->last_name_change = std::max(edit.after->last_name_change, change.number);
  }
}

/// As in a journal, the last change in the folder, or of a name of the inode, takes all earlier changes along.
void SimulatedDisk::make_names_durable(const InodePtr& synced, std::uint64_t last) {
  const auto is_needed = [&](const NameEdit& edit) {
    return edit.folder == synced || edit.before == synced || edit.after == synced;
  };
  std::uint64_t needed = 0;
  for (const NameChange& change : names_)
    if (change.number <= last && (change.xattrs_of == synced || std::ranges::any_of(change.edits, is_needed)))
      needed = change.number;
  for (; !names_.empty() && names_.front().number <= needed; names_.pop_front()) commit_names(names_.front());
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

}  // namespace faultline::nodes::os
