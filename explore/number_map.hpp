// number_map.hpp: a hash table from 64-bit keys to 32-bit numbers. A search looks into it several times for each event.
#pragma once
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/core/random.hpp"

namespace faultline {

class NumberMap {
 public:
  static constexpr std::uint32_t none = 0xffff'ffff;

  /// The number of the key, or none.
  std::uint32_t find(std::uint64_t key) const { return slots_[place(key)].number; }
  /// The key must not be there yet.
  void add(std::uint64_t key, std::uint32_t number) {
    if (2 * ++count_ > slots_.size()) {
      const std::vector<Slot> old = std::exchange(slots_, std::vector<Slot>(2 * slots_.size()));
      for (const Slot& slot : old)
        if (slot.number != none) slots_[place(slot.key)] = slot;
    }
    slots_[place(key)] = {key, number};
  }
  /// Calls `visit(key, number)` for each entry.
  template <class Visit> void each(const Visit& visit) const {
    for (const Slot& slot : slots_)
      if (slot.number != none) visit(slot.key, slot.number);
  }
  std::uint64_t memory() const { return slots_.size() * sizeof(Slot); }

 private:
  struct Slot {
    std::uint64_t key = 0;
    std::uint32_t number = none;
  };
  /// The place of the key, or the free place at which it belongs.
  std::size_t place(std::uint64_t key) const {
    std::size_t at = mix(key) & (slots_.size() - 1);
    while (slots_[at].number != none && slots_[at].key != key) at = (at + 1) & (slots_.size() - 1);
    return at;
  }
  std::vector<Slot> slots_ = std::vector<Slot>(1 << 10);
  std::size_t count_ = 0;
};

}  // namespace faultline
