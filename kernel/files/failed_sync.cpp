// What a failed sync leaves.
//
// Linux marks the pages as clean although it could not write them. Reads still see them, and a later sync succeeds
// without them. Only a later change of such a page brings it to the disk. The size of the file is in the journal.
#include <utility>

#include "kernel/files/disk.hpp"

namespace faultline::kernel {
namespace {

/// Puts these bytes of the file into the part of `page` that they cover.
void lay_over_page(std::string& page, std::uint64_t begin, std::uint64_t offset, std::string_view bytes) {
  const std::uint64_t from = std::max(begin, offset), to = std::min(begin + page.size(), offset + bytes.size());
  if (from < to) page.replace(from - begin, to - from, bytes.substr(from - offset, to - from));
}

/// What the disk has in place of the page at `begin`. `changes` are those of the page, in their order. The truncations
/// up to the change `last` stay.
std::string page_before_changes(const FileBytes& bytes, std::uint64_t begin,
                                const std::vector<const DataChange*>& changes, std::uint64_t last) {
  std::string page = bytes.read(begin, FileBytes::block);
  page.resize(FileBytes::block);
  for (std::size_t i = changes.size(); i-- > 0;) {
    const DataChange& change = *changes[i];
    const std::uint64_t from = std::max(begin, change.range.begin);
    if (change.shrinks() && change.number <= last) {
      page.resize(std::min(page.size(), from - begin));
      continue;
    }
    lay_over_page(page, begin, from, std::string(std::min(change.range.end - from, FileBytes::block), '\0'));
    for (const auto& [offset, old] : change.old_bytes) lay_over_page(page, begin, offset, old);
  }
  return page.substr(0, page.find_last_not_of('\0') + 1);
}

}  // namespace

void SimulatedDisk::fail_sync(const InodePtr& file, std::uint64_t last, ByteRange synced) {
  if (!file->unsynced) return;
  std::map<std::uint64_t, std::vector<const DataChange*>> pages;
  for (const DataChange& change : *file->unsynced) {
    if (change.number > last) break;
    if (change.shrinks()) file->forget_unwritten(change.range);
    if (change.shrinks() || change.range.size() == 0) continue;
    const ByteRange range = change.range.widened(FileBytes::block);
    const std::uint64_t first = std::max(range.begin, synced.widened(FileBytes::block).begin);
    for (std::uint64_t at = first; at < std::min(range.end, synced.end); at += FileBytes::block) pages[at];
  }
  for (const DataChange& change : *file->unsynced) {
    if (change.range.size() == 0) continue;
    const ByteRange range = change.range.widened(FileBytes::block);
    for (auto page = pages.lower_bound(range.begin); page != pages.end() && page->first < range.end; ++page)
      page->second.push_back(&change);
  }
  auto unwritten = std::exchange(file->unwritten, {});
  for (const auto& [begin, changes] : pages)
    unwritten.try_emplace(begin, page_before_changes(*file->bytes, begin, changes, last));
  make_range_durable(*file, synced, last);
  file->unwritten = std::move(unwritten);
  with_unwritten_[file->number] = file;
}

/// A page that was changed again is dirty, and stays.
void SimulatedDisk::evict_unwritten() {
  notice_mapped_changes();
  for (const auto& [_, weak] : with_unwritten_) {
    const InodePtr file = weak.lock();
    if (!file) continue;
    std::erase_if(file->unwritten, [&](const auto& page) {
      const auto touches = [&](const DataChange& change) {
        return change.range.begin < page.first + FileBytes::block && page.first < change.range.end;
      };
      if (file->unsynced && std::ranges::any_of(*file->unsynced, touches)) return false;
      std::string old = page.second;
      old.resize(file->bytes->read(page.first, FileBytes::block).size());
      if (!old.empty()) overwrite_unnoticed(*file, page.first, old);
      return true;
    });
  }
}

void SimulatedDisk::lose_unwritten(std::vector<std::string>& losses) {
  for (const auto& entry : std::exchange(with_unwritten_, {})) {
    const InodePtr file = entry.second.lock();
    if (!file || file->links == 0) continue;
    bool has_lost = false;
    for (auto& [begin, old] : std::exchange(file->unwritten, {})) {
      const std::string cached = file->bytes->read(begin, FileBytes::block);
      old.resize(cached.size());
      if (old == cached) continue;
      file->bytes->write(begin, old);
      has_lost = true;
    }
    if (has_lost) losses.push_back("the data of a failed sync of " + FileTree::path_of(*file));
  }
}

}  // namespace faultline::kernel
