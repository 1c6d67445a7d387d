// key_index.hpp: gives keys the numbers 0, 1, 2, ... in the order of their first insertion.
//
// It is a flat hash table without iteration, so that no result can depend on the order of hashes.
#pragma once
#include <xxhash.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/core/short_text.hpp"
#include "sim/process/type.hpp"

namespace faultline {

/// Two processes, a sender and a receiver.
struct PairKey {
  ProcessId from{}, to{};
  bool operator==(const PairKey&) const = default;
  std::uint64_t hash() const { return (std::uint64_t{index(from)} << 32 | index(to)) * 0x9e3779b97f4a7c15u; }
};

/// A message between two processes. Up to 16 bytes are compared, and longer messages by a hash of 128 bits. The chance
/// that two different messages have the same hash is 2^-64 for 2^32 messages.
struct MessageKey : PairKey {
  std::uint32_t type, size;
  std::uint64_t low, high;

  MessageKey(ProcessId from, ProcessId to, const Payload& message)
      : PairKey{from, to},
        type(message.type()),
        size(static_cast<std::uint32_t>(message.bytes().size())) {
    const std::string_view bytes = message.bytes();
    if (size <= 16) {
      const auto [first, last] = Ends::of(bytes);
      low = first;
      high = last;
    } else {
      const auto hash = XXH3_128bits(bytes.data(), bytes.size());
      low = hash.low64;
      high = hash.high64;
    }
  }
  bool operator==(const MessageKey&) const = default;
  std::uint64_t hash() const {
    const auto product = static_cast<unsigned __int128>(low ^ PairKey::hash()) * (high ^ 0xbf58476d1ce4e5b9u);
    return static_cast<std::uint64_t>(product) ^ static_cast<std::uint64_t>(product >> 64);
  }
};

/// At most 2^32 - 2 keys.
template <class Key> class KeyIndex {
 public:
  static constexpr std::uint32_t none = ~std::uint32_t{0};

  std::size_t size() const { return keys_.size(); }
  const Key& key(std::uint32_t number) const { return keys_[number]; }
  std::uint32_t find(const Key& key) const {
    return slots_.empty() ? none : number_in(slots_[place(key, mark_of(key))]);
  }
  /// Returns the number of the key. A new key gets the old size() as its number.
  std::uint32_t insert(const Key& key) {
    if (keys_.size() == room_) grow();
    const auto mark = mark_of(key);
    Slot& slot = slots_[place(key, mark)];
    if (slot == 0) {
      keys_.push_back(key);
      slot = Slot{mark} << 32 | keys_.size();
    }
    return number_in(slot);
  }
  /// Removes all keys, and keeps the memory.
  void clear() {
    keys_.clear();
    std::ranges::fill(slots_, Slot{});
  }

 private:
  /// Half of the hash of a key in the high bits, and its number plus 1 in the low bits. The hash gives its slot, and
  /// tells it from most other keys. A free slot is 0, so that a table is cleared fast.
  using Slot = std::uint64_t;
  static std::uint32_t number_in(Slot slot) { return static_cast<std::uint32_t>(slot) - 1; }
  static std::uint32_t mark_of(const Key& key) { return static_cast<std::uint32_t>(key.hash() >> 32); }

  /// The position of the slot of the key, or of the free slot for it.
  std::size_t place(const Key& key, std::uint32_t mark) const {
    std::size_t at = mark & (slots_.size() - 1);
    while (slots_[at] != 0 && !(slots_[at] >> 32 == mark && keys_[number_in(slots_[at])] == key))
      at = (at + 1) & (slots_.size() - 1);
    return at;
  }
  /// A small table grows faster and stays emptier, because in a short run collisions and growing cost more than memory.
  [[gnu::noinline]] void grow() {
    constexpr std::size_t first_size = 128, small = 1 << 13;
    const std::size_t size = slots_.empty() ? first_size : (slots_.size() < small ? 8 : 2) * slots_.size();
    const auto old = std::exchange(slots_, std::vector<Slot>(size));
    room_ = size / (size <= small ? 4 : 2);
    if (size > first_size) keys_.reserve(room_);
    for (const Slot slot : old) {
      if (slot == 0) continue;
      std::size_t at = slot >> 32 & (size - 1);
      while (slots_[at] != 0) at = (at + 1) & (size - 1);
      slots_[at] = slot;
    }
  }
  std::vector<Key> keys_;
  std::vector<Slot> slots_;  // a hash table with open addressing; its size is a power of two, and at most half is used
  std::size_t room_ = 0;     // for how many keys the table is large enough
};

}  // namespace faultline
