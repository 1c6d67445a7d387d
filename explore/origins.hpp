// origins.hpp: how a search found each state first. It needs this only to find the way to a wrong state again.
#pragma once
#include <cstdint>
#include <functional>
#include <vector>
#include "explore/visited.hpp"

namespace faultline {

/// A state was found from state number `parent`, as the result of its event number `event`.
struct Origin {
  std::uint32_t parent, event;
  bool operator==(const Origin&) const = default;
};

/// The origins of states, in the order in which the states were found. Only the newest ones are in memory, and the
/// others in a temporary file. Those that the file cannot take stay in memory.
class Origins {
 public:
  explicit Origins(std::size_t most_in_memory = std::size_t{1} << 20) : most_in_memory_(most_in_memory) {}
  void push(Origin origin) {
    newest_.push_back(origin);
    if (newest_.size() == next_write_) write_out();
  }
  /// Throws std::runtime_error if the file cannot be read. So does for_each_block().
  Origin at(std::uint64_t state) const;
  /// Shows all origins in their order, as `size` bytes at a time.
  void for_each_block(const std::function<void(const void* bytes, std::size_t size)>& use) const;
  std::uint64_t memory() const { return newest_.size() * sizeof(Origin); }

 private:
  void write_out();
  void read(std::uint64_t first, Origin* to, std::size_t count) const;

  std::size_t most_in_memory_, next_write_ = most_in_memory_;
  std::vector<Origin> newest_;
  std::uint64_t in_file_ = 0;
  UniqueFile file_;
};

}  // namespace faultline
