// ranges.hpp: a set of positions in a file.
#pragma once
#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

namespace faultline::kernel {

struct ByteRange {
  std::uint64_t begin = 0, end = 0;  ///< the end does not belong to it
  std::uint64_t size() const { return end - begin; }
  /// The whole units that it touches.
  ByteRange widened(std::uint64_t unit) const { return {begin / unit * unit, (end + unit - 1) / unit * unit}; }
};

class ByteRanges {
 public:
  std::uint64_t size() const { return size_; }

  /// The parts of the set that lie in this range, in their order.
  std::vector<ByteRange> within(ByteRange range) const {
    std::vector<ByteRange> parts;
    if (range.begin >= range.end) return parts;
    for (auto at = begins_.upper_bound(range.begin); at != begins_.end() && at->second < range.end; ++at)
      parts.push_back({std::max(at->second, range.begin), std::min(at->first, range.end)});
    return parts;
  }

  bool contains(ByteRange range) const {
    const auto at = begins_.lower_bound(range.end);
    return at != begins_.end() && at->second <= range.begin;
  }

  void add(ByteRange range) {
    if (range.begin >= range.end) return;
    auto at = begins_.lower_bound(range.begin);
    while (at != begins_.end() && at->second <= range.end) {
      range = {std::min(range.begin, at->second), std::max(range.end, at->first)};
      size_ -= at->first - at->second;
      at = begins_.erase(at);
    }
    begins_[range.end] = range.begin;
    size_ += range.size();
  }

  void remove(ByteRange range) {
    for (const ByteRange part : within(range)) {
      const auto whole = begins_.extract(begins_.lower_bound(part.end));
      if (whole.mapped() < part.begin) begins_[part.begin] = whole.mapped();
      if (part.end < whole.key()) begins_[whole.key()] = part.end;
      size_ -= part.size();
    }
  }

 private:
  std::map<std::uint64_t, std::uint64_t> begins_;  ///< by their ends. No two ranges touch
  std::uint64_t size_ = 0;
};

}  // namespace faultline::kernel
