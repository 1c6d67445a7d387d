#include "kernel/files/ext4.hpp"

namespace faultline::kernel {
namespace {

/// Whether the file size reflects change `i`, at least in part.
bool has_size_of_change(const SurvivingFile& file, std::size_t i) {
  const DataChange& change = (*file.inode->unsynced)[i];
  const Survivors& kept = file.survivors;
  return change.new_size != change.old_size &&
         (i < kept.in_journal || (i == kept.in_journal && kept.size != change.old_size));
}

/// The first offset in `range` at which the data of change `i` is missing, or else the end of the range.
std::uint64_t end_of_surviving_data(const Survivors& kept, std::size_t i, ByteRange range) {
  if (i < kept.in_every_sector) return range.end;
  for (std::uint64_t at = range.begin; at < range.end; at = (at / SimulatedDisk::sector + 1) * SimulatedDisk::sector)
    if (kept.in_sector(at) <= i) return at;
  return range.end;
}

/// The number of the last change that the file size reflects, or 0.
std::uint64_t last_surviving_size(const SurvivingFile& file) {
  const std::deque<DataChange>& changes = *file.inode->unsynced;
  for (std::size_t i = changes.size(); i-- > 0;)
    if (has_size_of_change(file, i)) return changes[i].number;
  return 0;
}

// Each of the following functions returns whether it has changed the outcome.

bool drop_uncommitted_sizes(SurvivingFile& file, std::uint64_t first_lost) {
  const std::deque<DataChange>& changes = *file.inode->unsynced;
  for (std::size_t i = 0; i < changes.size(); ++i) {
    if (changes[i].number < first_lost || !has_size_of_change(file, i)) continue;
    file.survivors = Survivors::prefix(*file.inode, i);
    return true;
  }
  return false;
}

bool keep_committed_truncations(SurvivingFile& file, std::uint64_t committed) {
  const std::deque<DataChange>& changes = *file.inode->unsynced;
  for (std::size_t i = changes.size(); i-- > file.survivors.in_journal;) {
    if (!changes[i].is_truncation() || changes[i].number > committed || has_size_of_change(file, i)) continue;
    file.survivors = Survivors::prefix(*file.inode, i + 1);
    return true;
  }
  return false;
}

bool keep_flushed_data(SurvivingFile& file, std::uint64_t committed) {
  const std::deque<DataChange>& changes = *file.inode->unsynced;
  Survivors& kept = file.survivors;
  std::size_t flushed = 0;
  for (std::size_t i = 0; i < changes.size(); ++i)
    if (changes[i].flush && changes[i].flush->number <= committed) flushed = i + 1;
  bool is_whole = flushed <= kept.in_journal;
  std::uint64_t limit = FileBytes::largest;  // a later truncation has removed the data beyond it
  for (std::size_t i = kept.in_journal; is_whole && i-- > 0;) {
    const ByteRange range{changes[i].range.begin, std::min(changes[i].range.end, limit)};
    if (changes[i].shrinks()) limit = std::min(limit, changes[i].new_size);
    else if (i < flushed) is_whole = end_of_surviving_data(kept, i, range) == range.end;
  }
  if (!is_whole) kept = Survivors::prefix(*file.inode, std::max(flushed, kept.in_journal));
  return !is_whole;
}

/// A truncation sets the size whether or not earlier appends were written, so only later appends count.
bool end_at_first_missing_block(SurvivingFile& file) {
  constexpr std::uint64_t block = FileBytes::block;
  const std::deque<DataChange>& changes = *file.inode->unsynced;
  Survivors& kept = file.survivors;
  std::size_t first = kept.in_journal;
  while (first > 0 && !changes[first - 1].is_truncation()) --first;
  for (std::size_t i = first; i < changes.size(); ++i) {
    const DataChange& append = changes[i];
    if (!has_size_of_change(file, i)) continue;
    const std::uint64_t begin = std::max(append.old_size, append.range.begin);
    const std::uint64_t allocated = (changes[first].old_size + block - 1) / block * block;
    const std::uint64_t end =
        end_of_surviving_data(kept, i, {std::max(begin, allocated), std::min(append.new_size, kept.size)});
    if (end == append.new_size) continue;
    const std::uint64_t boundary = end - end % block;
    if (boundary == kept.size) return false;
    kept.size = boundary > begin ? boundary : append.old_size;
    kept.in_journal = i;
    return true;
  }
  return false;
}

}  // namespace

std::string enforce_ext4_rules(std::vector<SurvivingFile>& files, std::uint64_t committed, std::uint64_t first_lost) {
  std::string broken;
  for (SurvivingFile& file : files) {
    if (drop_uncommitted_sizes(file, first_lost)) broken = ext4_journal_rule;
    committed = std::max(committed, last_surviving_size(file));
  }
  for (SurvivingFile& file : files) {
    const std::string data = "writes the data of " + FileTree::path_of(*file.inode);
    if (keep_committed_truncations(file, committed)) broken = ext4_journal_rule;
    if (keep_flushed_data(file, committed)) broken = data + " when it replaces a file (auto_da_alloc)";
    if (end_at_first_missing_block(file)) broken = data + " in blocks before its size (data=ordered)";
  }
  return broken;
}

}  // namespace faultline::kernel
