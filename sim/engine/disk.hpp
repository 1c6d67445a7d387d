// disk.hpp: the disk of a process, with its content and its faults.
#pragma once
#include <list>

#include "sim/core/random.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/process/process.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Has the bytes of each module with stable fields, and of each entry of a journal, by path. A store is atomic: it
/// replaces all bytes of a path, or erases the path if there are no new bytes. Only tear() and flip_bits() break this.
class SimulatedDisk {
 public:
  const DiskSnapshot& contents() const { return contents_; }
  /// Does the path have exactly these bytes already?
  bool holds(std::string_view path, std::string_view bytes) const;
  /// Stores the bytes. Returns false if the path has them already.
  bool store(std::string_view path, std::string_view bytes);

  /// Writes only a random part of the new bytes over the old ones, because a crash interrupted the store. With
  /// checksums the old bytes stay.
  void tear(std::string_view path, std::string_view bytes, bool checksums, Draws&);
  /// Flips random bits. Returns how many it flipped, which is 0 if the disk is empty.
  std::uint32_t flip_bits(std::uint32_t count, Draws&);
  void wipe() {
    contents_.clear();
    damaged_.clear();
    cache_.clear();
  }
  /// Does the disk have flipped bits? They are gone if their path was stored again.
  bool is_damaged() const { return !damaged_.empty(); }

  // ---- a disk that acknowledges stores before they are safe
  /// Call this before a store to `path` that a crash loses for the time `unsafe`, because of line `fault` of the plan.
  void keep_in_cache(std::string_view path, Time now, Duration unsafe, FaultLine fault);
  /// Makes all stores safe.
  void flush_cache() { cache_.clear(); }
  /// Takes back the last stores, as far as they are not safe yet. Returns the line of the plan for each of them.
  std::vector<FaultLine> lose_cache(Time now);

 private:
  struct CachedStore {
    Time safe_at;
    std::string path, bytes_before;
    bool was_damaged;
    FaultLine fault;
  };

  DiskSnapshot contents_;
  std::set<std::string> damaged_;  // paths
  std::list<CachedStore> cache_;   // the oldest first; a deque would take memory even if it is empty
};

}  // namespace faultline
