// repetitions.hpp: counts how often the same thing has happened at one process.
#pragma once
#include <cstdint>
#include <vector>

namespace faultline {

/// Numbers equal messages, or equal stores, of one process. The number is a part of the key of their random numbers. So
/// equal messages have different fates, and the fate of a message does not depend on messages with another content.
///
/// This takes 16 to 32 bytes for each different message, or up to 64 if it is roomy. After 2^21 different messages it
/// forgets all of them, and begins a new epoch, so that no number is returned twice.
class Repetitions {
 public:
  /// A table that is `roomy` begins with 8 KiB and grows faster. That saves time, if there are only few tables.
  explicit Repetitions(bool roomy = false) : is_roomy_(roomy) {}

  /// Is the table too large for the fast caches of the processor? Then prefetch() saves time.
  bool is_large() const { return used_ > 4096; }
  /// Says that next() will soon be called with this hash. The table must not be empty.
  void prefetch(std::uint64_t hash) const { __builtin_prefetch(&entries_[(hash >> 32) & (entries_.size() - 1)]); }
  /// A number that no earlier call with this hash has returned.
  std::uint64_t next(std::uint64_t hash) {
    if (2 * used_ >= entries_.size()) make_room();
    const auto fingerprint = static_cast<std::uint32_t>(hash >> 32);
    Entry& entry = find(fingerprint);
    if (entry.count == 0) {
      entry.fingerprint = fingerprint;
      ++used_;
    }
    return epoch_ << 32 | entry.count++;
  }

 private:
  struct Entry {
    std::uint32_t fingerprint = 0;
    std::uint32_t count = 0;  ///< 0: the entry is free
  };
  static constexpr std::size_t fewest = 16, most = 1 << 22;

  /// Returns the entry with this fingerprint, or a free entry for it.
  Entry& find(std::uint32_t fingerprint) {
    std::size_t i = fingerprint;
    for (;; ++i) {
      Entry& entry = entries_[i & (entries_.size() - 1)];
      if (entry.count == 0 || entry.fingerprint == fingerprint) return entry;
    }
  }
  void make_room();

  std::vector<Entry> entries_;  // a hash table with open addressing; its size is a power of two
  std::uint32_t used_ = 0;
  bool is_roomy_;
  std::uint64_t epoch_ = 0;
};

}  // namespace faultline
