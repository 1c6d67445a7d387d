// disk.hpp: what is durable, and what a loss of power leaves.
//
// Each change takes effect at once, as in the page cache. The disk notes how to undo it until it is durable. Owners,
// rights and times are always durable. All functions accept inodes of other volumes, and note nothing for them.
#pragma once
#include <set>

#include "kernel/files/tree.hpp"

namespace faultline::kernel {

/// A name and what it leads to. Null is no entry.
struct NameEdit {
  InodePtr folder;
  std::string name;
  InodePtr before, after;
};

/// What a call asks to make durable.
struct SyncScope {
  InodePtr inode{};  ///< null: everything
  ByteRange range{0, FileBytes::largest};
  bool is_for_data = false;  ///< as fdatasync
};

class SimulatedDisk {
 public:
  static constexpr std::uint64_t sector = 512, capacity = std::uint64_t{16} << 30;
  static constexpr std::uint64_t most_memory_for_undoing = 32 << 20;

  SimulatedDisk(Kernel&, Store&);

  DiskCondition condition;
  std::uint64_t effects = 0;  ///< of the condition
  bool has_changed = false;   ///< by a program
  /// See Machine::disk_failures().
  std::set<std::string> failures;
  std::uint64_t failed_calls = 0;                                     ///< by "errors" or "full"
  std::function<bool(const MachineOutput::Event&)> watch_of_changes;  ///< see Machine::watch_file_changes()
  std::string ext4_objection;                                         ///< see Machine::ext4_objection()
  int error_of_next_sync = 0;

  // ---- changes. Those that can fail throw Errno
  /// Returns how many bytes it has written. A full disk takes only those that need no new block.
  std::size_t write(const InodePtr& file, std::uint64_t offset, std::string_view bytes);
  void resize(const InodePtr& file, std::uint64_t size);
  void punch_hole(const InodePtr& file, ByteRange);
  void write_zeros(const InodePtr& file, ByteRange);
  void allocate(const InodePtr& file, ByteRange);
  /// The edits survive a loss of power together, or not at all.
  void change_names(std::vector<NameEdit>);
  /// The journal orders this change among the changes of names.
  void change_xattrs(const InodePtr&, ExtendedAttributes);
  void note_close(Inode& file);
  void require_space(Volume);
  /// As long as the result exists, the disk looks for changes that came through a mapping.
  std::shared_ptr<void> watch(const InodePtr& file);

  // ---- durability
  /// Finishes a call that syncs. It returns `result` or -EIO.
  long sync(Call&, const SyncScope&, long result = 0);
  /// Finishes a call that takes as long as a sync, and makes nothing durable.
  long wait_as_for_sync(Call&);
  /// The writes up to the change `last` stay in the page cache, and no sync saves them (files/failed_sync.cpp).
  void fail_sync(const InodePtr& file, std::uint64_t last = UINT64_MAX, ByteRange synced = {0, FileBytes::largest});
  void sync_at_once(const SyncScope& = {});
  /// Drops the pages of fail_sync() from the page cache, so that reads see what the disk has.
  void evict_unwritten();
  void finish_late_syncs();
  std::string lose_power();  ///< files/power_loss.cpp defines it
  /// Inverts a bit on the disk, so that no loss of power brings the right one back.
  void flip_bit(const InodePtr& file, std::uint64_t offset, int bit);
  void notice_mapped_changes();

 private:
  void note_failed_call(const std::string& fault);
  class Watch;
  struct NameChange {
    std::uint64_t number;
    Time at;
    std::vector<NameEdit> edits;
    InodePtr xattrs_of{};  ///< set for change_xattrs(), which has no edits
    ExtendedAttributes old_xattrs{};
  };
  /// A sync that has returned too early.
  struct LateSync {
    Time due;
    SyncScope scope;
    std::uint64_t last;
  };

  static std::uint64_t memory_for_undoing(const DataChange& change) { return 200 + change.count_old_bytes(); }
  bool fails();
  /// A loss of power has undone this change of these inodes. That is a failure if a late sync has promised it.
  void note_loss(std::uint64_t change, const InodePtr& inode, const InodePtr& folder = nullptr);
  /// Undoes what fail_sync() has left only in the page cache, and adds words about each file to `losses`.
  void lose_unwritten(std::vector<std::string>& losses);
  Duration time_of_sync();
  std::shared_ptr<Watch> watch_of(const Inode&) const;
  /// Call it before the change, with the bytes as they are.
  void record_change(const InodePtr& file, const FileBytes& before, ByteRange, std::uint64_t new_size);
  void touch(Inode&);
  /// Changes the page cache without a DataChange, also for the watch of a mapping.
  void overwrite_unnoticed(Inode& file, std::uint64_t offset, std::string_view bytes);
  void report_change(MachineOutput::Event::Kind, Volume, std::string path);
  void note_flush(Inode& file);
  /// The two halves of lose_power(). They describe each loss in `losses`. lose_names() returns the number of the first
  /// change that it has undone, or UINT64_MAX.
  std::uint64_t lose_names(bool loses_all, std::vector<std::string>& losses);
  void lose_data(bool loses_all, std::uint64_t first_lost_name, std::vector<std::string>& losses);

  // `last` is the number of the last change that becomes durable. files/durability.cpp defines these.
  void make_durable(const SyncScope&, std::uint64_t last);
  void make_data_durable(Inode&, std::uint64_t last);
  void make_range_durable(Inode&, ByteRange, std::uint64_t last);
  void make_names_durable(const SyncScope&, std::uint64_t last);
  /// The number of the last unsynced change in this directory or of this inode's names, or 0.
  std::uint64_t last_name_change_of(const InodePtr&, std::uint64_t last) const;
  bool would_ext4_commit(const SyncScope&, std::uint64_t last) const;
  void note_periodic_ext4_commits();
  void commit_names_up_to(std::uint64_t last);
  /// Commits the chosen changes and the earlier ones that they build on.
  void commit_names_out_of_order(const std::function<bool(const NameChange&)>& is_chosen);
  void commit_names(const NameChange&);
  /// Makes durable what is old, what late syncs have promised, and what takes too much memory.
  void write_back();
  void write_back_largest_files();

  Kernel& kernel_;
  Store& store_;
  Draws& draws_;
  Draws& draws_of_watches_;
  std::uint64_t count_ = 0;        ///< of changes
  std::uint64_t memory_ = 0;       ///< that the changes of data take, in bytes
  std::uint64_t ext4_commit_ = 0;  ///< in every model: ext4's journal would be durable up to this change
  Time next_write_back_{};
  std::map<std::uint64_t, InodePtr> dirty_;  ///< by their numbers: the files with changes that are not durable
  std::map<std::uint64_t, std::weak_ptr<Inode>> with_unwritten_;  ///< the same, with Inode::unwritten
  std::deque<NameChange> names_;
  std::deque<LateSync> late_;
  std::map<std::uint64_t, std::weak_ptr<Watch>> watches_;  ///< by the numbers of the files
};

}  // namespace faultline::kernel
