// survivors.hpp: which unsynced changes of a file survive a power loss.
#pragma once
#include "kernel/files/disk.hpp"

namespace faultline::kernel {

/// Which changes of one file survive. They are counted from 0.
struct Survivors {
  std::uint64_t size = 0;
  std::size_t in_every_sector = 0;
  std::size_t in_some_sector = 0;  ///< no sector has more
  std::size_t in_journal = 0;      ///< the truncations among so many survive
  /// The sectors before this position have `in_some_sector`. Without it, `key` chooses for each unit.
  std::optional<std::uint64_t> torn_at{};
  std::uint64_t key = 0, unit = SimulatedDisk::sector;

  /// Exactly the first `count` changes survive.
  static Survivors prefix(const Inode& file, std::size_t count) {
    const std::uint64_t size = count < file.unsynced->size() ? (*file.unsynced)[count].old_size : file.bytes->size();
    return {.size = size, .in_every_sector = count, .in_some_sector = count, .in_journal = count};
  }

  std::size_t in_sector(std::uint64_t offset) const {
    if (torn_at) return offset < *torn_at ? in_some_sector : in_every_sector;
    Draws draws(Key(key, stream("sector")).of(offset / unit));
    return draws.below(2) == 0 ? in_some_sector : in_every_sector + draws.below(in_some_sector - in_every_sector + 1);
  }
};

struct SurvivingFile {
  InodePtr inode;
  Survivors survivors;
};

}  // namespace faultline::kernel
