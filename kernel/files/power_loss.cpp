// What a loss of power leaves of the changes that are not durable.
//
// In every DiskModel, the sizes of a file survive in their order, and each sector has one of the contents that it has
// had since the last sync. Bytes from before a truncation never mix with bytes from after it. Directory changes survive
// in their order, except in the model Posix. ext4.hpp describes what the model Ext4 adds.
#include "kernel/files/ext4.hpp"

namespace faultline::kernel {
namespace {

constexpr std::size_t most_files_in_sentence = 5;

Survivors choose_survivors(const Inode& file, DiskModel model, bool loses_all, Draws& draws) {
  const std::deque<DataChange>& changes = *file.unsynced;
  const std::size_t count = changes.size();
  // The journal has a truncation before a later change of the file's names.
  std::size_t least = 0;
  for (std::size_t i = 0; i < count && model != DiskModel::Posix; ++i)
    if (changes[i].shrinks() && changes[i].number < file.last_name_change) least = i + 1;

  enum class Fate : std::uint8_t { Lost, Kept, Cut, Torn, Reordered, ReorderedWithLastSize };
  const Fate fate = loses_all ? Fate::Lost : static_cast<Fate>(draws.below(6));
  std::size_t cut = least + draws.below(count - least + 1);
  if (fate == Fate::Lost) cut = least;
  if (fate == Fate::Kept || fate == Fate::ReorderedWithLastSize) cut = count;
  if (fate == Fate::Torn && least < count) cut = least + draws.below(count - least);
  Survivors survivors = Survivors::prefix(file, cut);

  if (fate == Fate::Torn && cut < count && !changes[cut].shrinks()) {
    const DataChange& torn = changes[cut];
    const ByteRange sectors = torn.range.widened(SimulatedDisk::sector);
    survivors.in_some_sector = cut + 1;
    survivors.torn_at = sectors.begin + draws.below(sectors.size() / SimulatedDisk::sector) * SimulatedDisk::sector;
    const bool has_new_size = draws.below(2) == 0;
    if (has_new_size) survivors.size = torn.new_size;
    else if (*survivors.torn_at > torn.range.begin) survivors.size = std::max(survivors.size, *survivors.torn_at);
  }
  if (fate == Fate::Reordered || fate == Fate::ReorderedWithLastSize) {
    survivors.in_every_sector = 0;
    while (survivors.in_some_sector < count && !changes[survivors.in_some_sector].shrinks()) ++survivors.in_some_sector;
    survivors.key = draws.next();
    if (draws.below(2) == 0) survivors.unit = FileBytes::block;
  }
  return survivors;
}

void undo_part(FileBytes& bytes, const DataChange& change, ByteRange part) {
  ByteRanges holes;
  holes.add(part);
  for (const auto& [offset, old] : change.old_bytes) {
    const ByteRange common{std::max(offset, part.begin), std::min(offset + old.size(), part.end)};
    if (common.begin >= common.end) continue;
    bytes.write(common.begin, std::string_view(old).substr(common.begin - offset, common.size()));
    holes.remove(common);
  }
  for (const ByteRange hole : holes.within(part)) bytes.clear(hole);
}

struct LostData {
  std::size_t changes = 0;  ///< wholly or in part
  ByteRanges written{};
  bool has_torn_write = false;  ///< a part of one write is there, and another part is not
};

LostData undo_data(Inode& file, const Survivors& survivors) {
  file.bytes->resize(survivors.size);
  std::uint64_t limit = survivors.size;  // behind it, a later truncation has removed what a change did
  LostData lost;
  for (std::size_t i = file.unsynced->size(); i-- > survivors.in_every_sector;) {
    const DataChange& change = (*file.unsynced)[i];
    if (change.shrinks() && i < survivors.in_journal) {
      limit = std::min(limit, change.new_size);
      continue;
    }
    const ByteRange range{change.range.begin, std::min(change.range.end, limit)};
    ByteRanges undone;
    if (i >= survivors.in_some_sector) undone.add(range);
    for (std::uint64_t at = range.begin; i < survivors.in_some_sector && at < range.end;) {
      const std::uint64_t next = (at / SimulatedDisk::sector + 1) * SimulatedDisk::sector;
      if (i >= survivors.in_sector(at)) undone.add({at, std::min(next, range.end)});
      at = next;
    }
    for (const ByteRange part : undone.within(range)) undo_part(*file.bytes, change, part);
    const bool lost_size = i >= survivors.in_journal && change.new_size > std::max(change.old_size, survivors.size);
    if (i >= survivors.in_some_sector || undone.size() > 0 || lost_size) ++lost.changes;
    if (change.shrinks()) continue;
    const bool has_left_bytes = range.begin < range.end && undone.size() < range.size();
    if (has_left_bytes && (undone.size() > 0 || lost_size)) lost.has_torn_write = true;
    for (const ByteRange part : undone.within(range)) lost.written.add(part);
    if (i >= survivors.in_journal) lost.written.add({std::max(change.range.begin, survivors.size), change.range.end});
  }
  return lost;
}

std::string counted_bytes(std::uint64_t count, const std::string& kind = "") {
  return std::to_string(count) + " " + kind + (count == 1 ? "byte" : "bytes");
}

/// What the file has in place of the lost bytes. Empty if it just ends before a whole write.
std::string words_for_remains(const LostData& lost, const FileBytes& bytes) {
  std::uint64_t inside = 0, old = 0;
  for (const ByteRange part : lost.written.within({0, bytes.size()})) {
    inside += part.size();
    for (const ByteRange filled : bytes.filled.within(part)) old += filled.size();
  }
  if (inside == 0 && !lost.has_torn_write) return {};
  std::string text = lost.has_torn_write ? "; a write is torn, and the file now " : "; the file now ";
  if (inside > 0) {
    text += "has ";
    if (inside > old) text += counted_bytes(inside - old, "zero ") + (old > 0 ? " and " : "");
    if (old > 0) text += counted_bytes(old, "old ");
    text += " there";
  }
  if (inside == lost.written.size()) return text;
  return text + (inside > 0 ? " and " : "") + "ends at offset " + std::to_string(bytes.size());
}

/// Such as " (8 bytes from offset 4096 on; the file now has 8 zero bytes there)". Empty if only a size was lost.
std::string words_for_bytes(const LostData& lost, const FileBytes& bytes) {
  if (lost.written.size() == 0) return {};
  const std::uint64_t first = lost.written.within({0, ~std::uint64_t{0}}).front().begin;
  return " (" + counted_bytes(lost.written.size()) + " from offset " + std::to_string(first) + " on" +
         words_for_remains(lost, bytes) + ")";
}

std::string words_for(const std::vector<NameEdit>& edits) {
  const NameEdit& edit = edits.back();
  const char* const what = edits.size() > 1 ? "the rename to " : edit.after ? "the new name " : "the removal of ";
  return what + FileTree::path_of(PathEnd{edit.folder, edit.name});
}

}  // namespace

void SimulatedDisk::note_loss(std::uint64_t change, const InodePtr& inode, const InodePtr& folder) {
  const auto has_promised = [&](const LateSync& late) {
    const InodePtr& synced = late.scope.inode;
    return change <= late.last && (!synced || synced == inode || synced == folder);
  };
  if (std::ranges::none_of(late_, has_promised)) return;
  ++effects;
  failures.insert("forgets");
}

std::uint64_t SimulatedDisk::lose_names(bool loses_all, std::vector<std::string>& losses) {
  const DiskModel model = kernel_.setup.disk_model;
  if (!loses_all && model == DiskModel::Posix) {
    commit_names_out_of_order([this](const NameChange&) { return draws_.below(2) == 0; });
  } else if (!loses_all) {
    const std::size_t kept = draws_.below(2) == 0 ? names_.size() : draws_.below(names_.size() + 1);
    if (kept > 0) commit_names_up_to(names_[kept - 1].number);
  }
  if (model == DiskModel::Ext4) commit_names_up_to(ext4_commit_);

  const std::uint64_t first_lost = names_.empty() ? UINT64_MAX : names_.front().number;
  for (; !names_.empty(); names_.pop_back()) {
    if (const InodePtr& inode = names_.back().xattrs_of) {
      losses.push_back("a change of the extended attributes of " + FileTree::path_of(*inode));
      note_loss(names_.back().number, inode);
      inode->xattrs = std::move(names_.back().old_xattrs);
      continue;
    }
    const std::vector<NameEdit>& edits = names_.back().edits;
    losses.push_back(words_for(edits));
    for (const NameEdit& edit : edits) {
      note_loss(names_.back().number, edit.after, edit.folder);
      FileTree::set_entry(edit.folder, edit.name, edit.before);
    }
  }
  return first_lost;
}

void SimulatedDisk::lose_data(bool loses_all, std::uint64_t first_lost_name, std::vector<std::string>& losses) {
  const DiskModel model = kernel_.setup.disk_model;
  std::vector<SurvivingFile> drawn;
  for (const auto& [number, file] : dirty_)
    if (file->links > 0) drawn.push_back({file, choose_survivors(*file, model, loses_all, draws_)});
  std::vector<SurvivingFile> on_ext4 = drawn;
  const std::string broken_rule = enforce_ext4_rules(on_ext4, ext4_commit_, first_lost_name);
  ext4_objection = model == DiskModel::Ext4 ? "" : broken_rule;

  for (const auto& [file, survivors] : model == DiskModel::Ext4 ? on_ext4 : drawn) {
    const LostData lost = undo_data(*file, survivors);
    for (std::size_t i = 0; i < survivors.in_journal; ++i)
      if (const DataChange& change = (*file->unsynced)[i]; change.shrinks()) file->forget_unwritten(change.range);
    if (lost.changes == 0) continue;
    note_loss((*file->unsynced)[survivors.in_every_sector].number, file);
    const std::size_t count = file->unsynced->size();
    const std::string share =
        count == 1 ? "1 change" : std::to_string(lost.changes) + " of " + std::to_string(count) + " changes";
    losses.push_back(share + " of " + FileTree::path_of(*file) + words_for_bytes(lost, *file->bytes));
  }
  for (const auto& [number, file] : dirty_) file->unsynced.reset();
}

std::string SimulatedDisk::lose_power() {
  notice_mapped_changes();
  for (const LateSync& late : late_)
    if (late.due <= kernel_.clocks.now) make_durable(late.scope, late.last);
  next_write_back_ = {};
  write_back();

  const bool loses_all = draws_.below(3) == 0;
  note_periodic_ext4_commits();
  std::vector<std::string> losses;
  const std::uint64_t first_lost_name = lose_names(loses_all, losses);
  lose_data(loses_all, first_lost_name, losses);
  if (first_lost_name <= ext4_commit_) ext4_objection = ext4_journal_rule;
  lose_unwritten(losses);
  dirty_.clear();
  late_.clear();
  memory_ = 0;

  if (losses.empty()) return {};
  std::ranges::reverse(losses);
  std::string sentence = "the disk lost " + losses[0];
  for (std::size_t i = 1; i < std::min(losses.size(), most_files_in_sentence); ++i) sentence += ", " + losses[i];
  if (losses.size() > most_files_in_sentence)
    sentence += ", and " + std::to_string(losses.size() - most_files_in_sentence) + " more";
  return sentence;
}

}  // namespace faultline::kernel
