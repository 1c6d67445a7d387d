// visited.hpp: what a search remembers: the fingerprints of the states that it has visited, and the states that wait.
#pragma once
#include <array>
#include <cstdint>
#include <cstdio>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/codec.hpp"

namespace faultline {

struct FileCloser {
  void operator()(std::FILE* file) const { (void)std::fclose(file); }
};
using UniqueFile = std::unique_ptr<std::FILE, FileCloser>;

/// A file that is written or read from its beginning to its end. Each function throws std::runtime_error if that fails.
class SavedFile {
 public:
  SavedFile(const std::string& path, const char* mode);
  /// `name` stands for the file in messages.
  SavedFile(const std::string& path, const char* mode, std::string name);
  const std::string& path() const { return path_; }
  void write(const void* bytes, std::size_t size);
  void read(void* bytes, std::size_t size);
  template <class T> void write(const T& value) { write(&value, sizeof value); }
  template <class T> void read(T& value) { read(&value, sizeof value); }
  void write_text(std::string_view);
  std::string read_text();
  /// Decodes a text. `missing_fields` are the bytes of the last fields, if an earlier version did not have them.
  template <class T> T read_value(const std::string& missing_fields = {}) {
    T value{};
    check(codec::read(read_text() + missing_fields, value), "a value cannot be decoded");
    return value;
  }
  bool is_at_end();
  /// Throws if what was read is not as it must be. `damage` is a part of the message.
  void check(bool is_right, const char* damage) const;
  void flush();
  /// Call this after the last write, because only now all bytes are in the file.
  void close();

 private:
  [[noreturn]] void fail(const char* what) const;
  const std::string path_;
  UniqueFile file_;
};

/// A set of 64-bit fingerprints. Each takes between 11 and 16 bytes.
///
/// It has 256 tables with open addressing, and each of them grows alone. So it never needs much more memory only
/// because it grows.
class Fingerprints {
 public:
  /// Returns false if it is there already.
  bool insert(std::uint64_t fingerprint);
  /// Call this some time before insert(), so that the processor can fetch the memory.
  /// It must be inlined, because GCC removes the call of a function that only prefetches.
  [[gnu::always_inline]] void prefetch(std::uint64_t fingerprint) const {
    const Table& t = tables_[fingerprint % tables_.size()];
    __builtin_prefetch(t.slots.data() + place(t, fingerprint));
  }
  std::uint64_t size() const;
  std::uint64_t memory() const { return slots_ * sizeof(std::uint64_t); }
  void save(SavedFile&) const;
  void load(SavedFile&);

 private:
  static constexpr std::uint64_t empty = 0;
  static constexpr std::size_t least_slots = 16;
  struct Table {
    std::vector<std::uint64_t> slots = std::vector<std::uint64_t>(least_slots, empty);
    std::size_t count = 0;
  };
  /// The place at which the search for a fingerprint begins. It uses the high bits, and the choice of a table the low
  /// ones.
  static std::size_t place(const Table& t, std::uint64_t fingerprint) {
    return static_cast<std::size_t>((static_cast<unsigned __int128>(fingerprint) * t.slots.size()) >> 64);
  }
  static std::uint64_t& slot_of(Table&, std::uint64_t fingerprint);
  void grow(Table&);

  std::array<Table, 256> tables_;
  std::uint64_t slots_ = least_slots * 256;
};

/// States that wait, first come, first served. If they take too much memory, those in the middle go to a temporary
/// file.
class Frontier {
 public:
  explicit Frontier(std::uint64_t most_memory) : most_memory_(most_memory) {}
  void push(std::string_view state);
  /// Appends the first state to `bytes`, and removes it. There must be one.
  void pop(std::string& bytes);
  std::uint64_t size() const { return size_; }
  std::uint64_t memory() const { return memory_; }
  void save(SavedFile&);
  void load(SavedFile& file) {
    load(file, [](std::string_view) {});
  }
  /// Shows each state to `check`.
  void load(SavedFile&, const std::function<void(std::string_view)>& check);

 private:
  static constexpr std::size_t block_size = 1 << 16;
  struct Block {
    std::string bytes;              // each state after its length
    std::size_t begin = 0;          // of the first state that is still there
    std::optional<long> on_disk{};  // its place in the file, instead of `bytes`
  };
  void write_out(Block&);
  void read_back(Block&);

  const std::uint64_t most_memory_;
  std::deque<Block> blocks_;
  std::uint64_t size_ = 0, memory_ = 0;
  std::shared_ptr<std::FILE> file_;
  std::vector<long> free_;  // places in the file
  long file_end_ = 0;
};

}  // namespace faultline
