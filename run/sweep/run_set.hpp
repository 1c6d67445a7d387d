// run_set.hpp: a set of the numbers of runs. It keeps ranges, so numbers that follow each other need no more memory.
#pragma once
#include <cstdint>
#include <iterator>
#include <map>

namespace faultline {

/// No number may be the greatest std::uint64_t.
class RunSet {
 public:
  /// Returns false if it is there already.
  bool insert(std::uint64_t number) {
    if (contains(number)) return false;
    ++size_;
    std::uint64_t end = number + 1;
    if (const auto next = ends_.find(end); next != ends_.end()) {
      end = next->second;
      ends_.erase(next);
    }
    const auto after = ends_.upper_bound(number);
    if (after != ends_.begin() && std::prev(after)->second == number) std::prev(after)->second = end;
    else ends_.emplace(number, end);
    return true;
  }

  /// The first number from `number` on that is not in the set.
  std::uint64_t first_missing(std::uint64_t number) const {
    const auto after = ends_.upper_bound(number);
    return after != ends_.begin() && std::prev(after)->second > number ? std::prev(after)->second : number;
  }
  bool contains(std::uint64_t number) const { return first_missing(number) != number; }
  std::uint64_t size() const { return size_; }
  /// How many of these numbers the other set lacks.
  std::uint64_t count_missing_in(const RunSet& other) const {
    std::uint64_t count = 0;
    for (const auto& [begin, end] : ends_)
      for (auto number = other.first_missing(begin); number < end; number = other.first_missing(number + 1)) ++count;
    return count;
  }
  std::size_t count_ranges() const { return ends_.size(); }

 private:
  std::map<std::uint64_t, std::uint64_t> ends_;  // by the first number of a range: the number after its last
  std::uint64_t size_ = 0;
};

}  // namespace faultline
