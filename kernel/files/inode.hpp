// inode.hpp: a file, a folder, a symbolic link or a device of a machine.
#pragma once
#include <deque>
#include <functional>

#include "kernel/core/process.hpp"
#include "kernel/files/store.hpp"

namespace faultline::kernel {

struct Inode;
struct FifoBuffer;  // files/fifo.cpp
class FileWatcher;  // files/fsnotify.hpp
using ExtendedAttributes = std::map<std::string, std::string>;
using InodePtr = std::shared_ptr<Inode>;
using FolderEntries = std::map<std::string, InodePtr, std::less<>>;

/// Programs see each of these as a file system of its own.
enum class Volume : std::uint8_t {
  Disk = 1,
  Memory,  ///< /run, /dev/shm and memfd
  MadeUp,  ///< /dev, /proc and /sys, which programs cannot change
};

/// The major and minor numbers that Linux has for them. Linux lacks Sdk (path_of_sdk_output) and Channel.
enum class Device : std::uint16_t {
  None = 0,
  Null = 0x103,
  Zero = 0x105,
  Full = 0x107,
  Random = 0x108,
  Urandom = 0x109,
  Sdk = 0x1c8,
  Channel = 0x1c9,
  Tty = 0x500,
  Ptmx = 0x502,
  Pts = 0x8800,  ///< the name of the inode is the minor number
  RootDisk = 0xfe00,
};

/// A write or a change of size that is not yet durable, and what undoes it.
struct DataChange {
  struct Bytes {
    std::uint64_t offset;
    std::string bytes;
  };
  std::uint64_t number;  ///< all changes of a disk are counted
  Time at;
  ByteRange range;  ///< that was written or cut off
  std::uint64_t old_size, new_size;
  std::vector<Bytes> old_bytes{};  ///< the rest of the range was a hole
  /// The rename or close at which ext4 would have begun to write back the file up to this change (files/ext4.hpp).
  struct Flush {
    std::uint64_t number;
    Time at;
  };
  std::optional<Flush> flush{};

  bool shrinks() const { return new_size < old_size; }
  bool is_truncation() const { return shrinks() || range.size() == 0; }  ///< to a smaller or larger size
  std::uint64_t count_old_bytes() const {
    std::uint64_t count = 0;
    for (const Bytes& old : old_bytes) count += old.bytes.size();
    return count;
  }
};

struct FileLock {
  bool is_of_flock;  ///< locks of flock and of fcntl do not see each other
  /// The owner is a description, or else a process.
  const Description* description;
  int process;
  ByteRange range;
  bool is_exclusive;

  bool has_owner_of(const FileLock& other) const {
    return is_of_flock == other.is_of_flock && description == other.description && process == other.process;
  }
};

struct Inode {
  std::uint64_t number = 0;
  Volume volume = Volume::Disk;
  mode_t mode = 0;
  std::optional<Owner> owner{};  ///< nothing: the user that commands start with
  std::uint32_t links = 0;
  timespec accessed{}, modified{}, changed{};
  /// The name that it got last.
  std::weak_ptr<Inode> parent{};
  std::string name{};
  bool is_of_host = false;   ///< the host has it at the same path, and no program has changed its bytes or its name
  bool is_linkable = false;  ///< linkat can give it a name although it has none
  std::vector<FileLock> locks{};
  ExtendedAttributes xattrs{};
  std::vector<FileWatcher*> watchers{};
  int openings = 0;  ///< descriptions

  // ---- a folder
  FolderEntries entries{};    ///< null hides a name of the host
  std::string host_folder{};  ///< has the entries that were not yet looked up
  bool is_private = false;    ///< like /tmp: host entries can be looked up in it, but are not listed
  std::function<InodePtr(std::string_view name)> find_entry{};  ///< makes entries that are not listed

  // ---- a regular file
  std::unique_ptr<FileBytes> bytes{};
  int seals = F_SEAL_SEAL;
  bool has_seals = false;
  int writers = 0;                     ///< descriptions
  std::weak_ptr<void> host_mapping{};  ///< exists while a process has a shared mapping of the file of the host

  // ---- for the disk
  std::unique_ptr<std::deque<DataChange>> unsynced{};
  /// By their offsets: what the disk has in place of the pages that a failed sync has left, without zeros at the end.
  std::map<std::uint64_t, std::string> unwritten{};
  std::uint64_t creation_change = 0;   ///< the number of the change that gave it its first name, until that is durable
  std::uint64_t last_name_change = 0;  ///< the number of the last change of its names that survives a loss of power
  bool flushes_on_close = false;       ///< it was truncated to 0 bytes, and not closed since

  // ---- other kinds
  std::string target{};  ///< of a symbolic link
  Device device = Device::None;
  std::weak_ptr<FifoBuffer> fifo{};
  std::weak_ptr<Terminal> terminal{};

  // ---- in /proc
  std::function<FolderEntries(Process& reader)> make_entries{};
  std::function<std::string()> make_text{};
  std::function<void(std::string_view)> take_text{};
  std::weak_ptr<Description> description{};  ///< that a link in /proc/PID/fd leads to
  InodePtr kept_parent{};                    ///< because no folder holds what make_entries() returns

  bool is_folder() const { return S_ISDIR(mode); }
  bool is_link() const { return S_ISLNK(mode); }
  bool is_regular() const { return S_ISREG(mode); }
  /// A change of this range has reached the disk, and with it the whole of each page that it touches.
  void forget_unwritten(ByteRange range) {
    if (range.size() == 0) return;
    unwritten.erase(unwritten.lower_bound(range.widened(FileBytes::block).begin), unwritten.lower_bound(range.end));
  }
  /// Throws Errno{EACCES} unless `user` is root or the owner has these rights, such as R_OK | W_OK. Every user gets the
  /// owner's rights, because an image that was unpacked without root has lost its owners.
  void require(int rights, const Process* user) const {
    const bool overrides = user && user->credentials.has(CAP_DAC_OVERRIDE) && volume != Volume::MadeUp;
    const mode_t of_root = is_folder() || (mode & 0111) != 0 ? S_IRWXU : S_IRUSR | S_IWUSR;
    if ((static_cast<int>((overrides ? of_root : mode) >> 6) & rights) != rights) throw Errno{EACCES};
  }
};

}  // namespace faultline::kernel
