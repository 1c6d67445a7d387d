// arena.hpp: memory for many small objects that are freed together.
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/core/poison.hpp"

namespace faultline {

/// Gives out memory from large chunks. reset() frees all of it at once and keeps the chunks for the next use, so only
/// the first steps of a run allocate memory. In a build with AddressSanitizer, it is an error to use memory that the
/// arena has not given out since the last reset().
class Arena {
 public:
  Arena() = default;
  Arena(const Arena&) = delete;
  Arena& operator=(const Arena&) = delete;
  ~Arena() {
    for (const Chunk& c : chunks_) unpoison(c.memory.get(), c.size);
  }

  /// Returns `bytes` bytes that are not initialized. Their address is a multiple of `alignment`, a power of two.
  void* allocate(std::size_t bytes, std::size_t alignment = alignof(std::max_align_t)) {
    std::size_t padding = -next_ & (alignment - 1);
    if (padding + bytes >= end_ - next_) {
      next_chunk(bytes + alignment);
      padding = -next_ & (alignment - 1);
    }
    void* const p = reinterpret_cast<void*>(next_ + padding);
    next_ += padding + bytes;
    unpoison(p, bytes);
    return p;
  }

  /// Makes a T. Its destructor never runs.
  template <class T, class... Arguments> T* make(Arguments&&... arguments) {
    static_assert(std::is_trivially_destructible_v<T>, "an arena runs no destructors");
    return ::new (allocate(sizeof(T), alignof(T))) T{std::forward<Arguments>(arguments)...};
  }

  /// Frees everything that was given out. The arena keeps its chunks.
  void reset() {
    for (const Chunk& c : chunks_) poison(c.memory.get(), c.size);
    if (!chunks_.empty()) open(0);
  }

  /// The size of all chunks in bytes.
  std::size_t capacity() const {
    std::size_t sum = 0;
    for (const Chunk& c : chunks_) sum += c.size;
    return sum;
  }

 private:
  struct Chunk {
    std::unique_ptr<std::byte[]> memory;
    std::size_t size;
  };
  static constexpr std::size_t chunk_bytes = 64 * 1024;

  /// Goes on to the next chunk that has at least `bytes` bytes, or makes one. Smaller chunks are not used until
  /// reset().
  [[gnu::noinline]] void next_chunk(std::size_t bytes) {
    while (current_ < chunks_.size() && chunks_[current_].size < bytes) ++current_;
    if (current_ == chunks_.size()) {
      const std::size_t size = std::max(bytes, chunk_bytes);
      chunks_.push_back({std::make_unique_for_overwrite<std::byte[]>(size), size});
      poison(chunks_.back().memory.get(), size);
    }
    open(current_);
  }
  void open(std::size_t chunk_index) {
    const Chunk& chunk = chunks_[chunk_index];
    current_ = chunk_index + 1;
    next_ = reinterpret_cast<std::uintptr_t>(chunk.memory.get());
    end_ = next_ + chunk.size;
  }

  std::vector<Chunk> chunks_;
  std::size_t current_ = 0;            ///< index of the chunk after the one in use
  std::uintptr_t next_ = 0, end_ = 0;  ///< the free part of the chunk in use
};

}  // namespace faultline
