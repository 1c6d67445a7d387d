// slab.hpp: a pool of objects of one type. Objects are named by small numbers, and their memory is used again.
#pragma once
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "sim/core/poison.hpp"

namespace faultline {

/// Each object keeps its address. Its constructor runs only once. An object that was given back keeps its value, so a
/// caller of take() must set all fields. In a build with AddressSanitizer, it is an error to use an object that is not
/// taken, or to give it back twice.
template <class T> class Slab {
 public:
  using Index = std::uint32_t;

  Slab() = default;
  Slab(const Slab&) = delete;
  Slab& operator=(const Slab&) = delete;
  ~Slab() {
    for (const auto& chunk : chunks_) unpoison(chunk.get(), chunk_size * sizeof(T));
  }

  /// Returns the index of a free object: the one that was given back last, or else a new one (0, 1, 2, ...).
  Index take() {
    Index i;
    if (!free_.empty()) {
      i = free_.back();
      free_.pop_back();
    } else {
      i = used_++;
      if (i / chunk_size == chunks_.size()) grow();
    }
    unpoison(&(*this)[i], sizeof(T));
    return i;
  }

  /// Makes object i free again.
  void give_back(Index i) {
    assert(i < used_ && !poisoned(&(*this)[i]));
    free_.push_back(i);
    poison(&(*this)[i], sizeof(T));
  }

  T& operator[](Index i) { return chunks_[i / chunk_size][i % chunk_size]; }
  const T& operator[](Index i) const { return chunks_[i / chunk_size][i % chunk_size]; }

  /// Was object i ever taken?
  bool has(Index i) const { return i < used_; }

  /// The number of objects that are taken now.
  std::size_t size() const { return used_ - free_.size(); }

  /// Makes all objects free, and keeps the memory. take() begins with 0 again.
  void clear() {
    for (Index i = 0; i < used_; ++i) poison(&(*this)[i], sizeof(T));
    free_.clear();
    used_ = 0;
  }

 private:
  static constexpr Index chunk_size = 128;

  void grow() {
    chunks_.push_back(std::make_unique_for_overwrite<T[]>(chunk_size));
    poison(chunks_.back().get(), chunk_size * sizeof(T));
  }

  std::vector<std::unique_ptr<T[]>> chunks_;
  std::vector<Index> free_;
  Index used_ = 0;  ///< the number of objects that were taken at least once since clear()
};

}  // namespace faultline
