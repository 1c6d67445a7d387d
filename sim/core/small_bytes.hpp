// small_bytes.hpp: immutable bytes that are cheap to copy.
#pragma once
#include <atomic>
#include <cstdint>
#include <cstring>
#include <new>
#include <stdexcept>
#include <string_view>

#include "sim/core/short_text.hpp"

namespace faultline {

/// Up to N bytes are in the object itself. More bytes, at most 4 GiB, are on the heap, and all copies share them. The
/// count of the copies is atomic, so they may be on different threads.
template <std::uint32_t N> class SmallBytes {
 public:
  /// Clears all N bytes, because a copy reads all of them.
  SmallBytes() { std::memset(inline_, 0, N); }
  explicit SmallBytes(std::string_view bytes) : SmallBytes() { fill(bytes); }
  SmallBytes(const SmallBytes& other) noexcept {
    copy_members(other);
    if (is_long()) shared()->owners.fetch_add(1, std::memory_order_relaxed);
  }
  SmallBytes(SmallBytes&& other) noexcept {
    copy_members(other);
    other.size_ = 0;
  }
  SmallBytes& operator=(const SmallBytes& other) noexcept { return *this = SmallBytes(other); }
  SmallBytes& operator=(SmallBytes&& other) noexcept {
    if (this == &other) return *this;
    release();
    copy_members(other);
    other.size_ = 0;
    return *this;
  }
  ~SmallBytes() { release(); }
  /// Replaces the bytes by a copy of `bytes`, which must not be a part of this object.
  void assign(std::string_view bytes) {
    release();
    size_ = 0;
    fill(bytes);
  }

  std::uint32_t size() const { return size_; }
  operator std::string_view() const { return {is_long() ? shared()->bytes() : inline_, size_}; }

  /// Makes room for `size` bytes. The caller must write them at once. The object must be empty before.
  char* allocate(std::size_t size) {
    if (size > N) return allocate_long(size);
    size_ = static_cast<std::uint32_t>(size);
    return inline_;
  }

 private:
  struct Shared {
    std::atomic<std::uint32_t> owners{1};
    char* bytes() { return reinterpret_cast<char*>(this + 1); }
  };
  static_assert(N >= sizeof(Shared*));
  bool is_long() const { return size_ > N; }
  Shared* shared() const {
    Shared* block;
    std::memcpy(&block, inline_, sizeof block);
    return block;
  }
  void fill(std::string_view bytes) { copy_bytes(allocate(bytes.size()), bytes.data(), bytes.size()); }
  // The functions for long bytes are not inline, so that the other functions are small enough to be inlined.
  [[gnu::noinline]] char* allocate_long(std::size_t size) {
    if (size > 0xffff'ffffu) throw std::length_error("a message is over 4 GiB");
    auto* block = new (::operator new(sizeof(Shared) + size)) Shared;
    size_ = static_cast<std::uint32_t>(size);  // after the allocation, because that may throw
    std::memcpy(inline_, &block, sizeof block);
    return block->bytes();
  }
  void release() noexcept {
    if (is_long()) release_long();
  }
  [[gnu::noinline]] void release_long() noexcept {
    if (shared()->owners.fetch_sub(1, std::memory_order_acq_rel) > 1) return;
    shared()->~Shared();
    ::operator delete(shared());
  }
  void copy_members(const SmallBytes& o) noexcept {
    size_ = o.size_;
    std::memcpy(inline_, o.inline_, N);  // a fixed size takes a few instructions and no branch
  }

  std::uint32_t size_ = 0;
  char inline_[N];
};

}  // namespace faultline
