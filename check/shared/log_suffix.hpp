// log_suffix.hpp: lets the checkers of logs and state machines forget old positions (forgetful.hpp).
//
// A process that restarts goes through its log again, from its last snapshot on. So a position can matter until all
// processes have a later snapshot.
#pragma once
#include <algorithm>
#include <vector>

#include "check/forgetful.hpp"

namespace faultline {

/// A vector whose first elements can be forgotten. The others keep their indices.
template <class T> class LogSuffix {
 public:
  /// It begins with one element, which has the index `first`.
  explicit LogSuffix(std::uint64_t first = 0, const T& element = {}) : first_(first), kept_(1, element) {}

  std::uint64_t first() const { return first_; }
  std::uint64_t last() const { return first_ + kept_.size() - 1; }
  std::size_t size() const { return kept_.size(); }
  T& operator[](std::uint64_t i) { return kept_[i - first_]; }
  const T& back() const { return kept_.back(); }
  void push_back(T element) { kept_.push_back(std::move(element)); }
  /// Removes or adds elements at the end. `last` must not be less than first().
  void end_at(std::uint64_t last) { kept_.resize(last - first_ + 1); }
  /// `first` must be between first() and last().
  void forget_before(std::uint64_t first) {
    kept_.erase(kept_.begin(), kept_.begin() + static_cast<std::ptrdiff_t>(first - first_));
    first_ = first;
  }

 private:
  std::uint64_t first_;
  std::vector<T> kept_;  // never empty
};

/// The position of the last snapshot of each process.
class SnapshotPositions {
 public:
  explicit SnapshotPositions(std::uint32_t processes) : positions_(processes, no_part) {}

  /// The process takes part in the log. A process that joins late begins with the snapshot of another one.
  void note_member(ProcessId p) {
    if (positions_[index(p)] == no_part) positions_[index(p)] = 0;
  }
  void note_snapshot(ProcessId p, std::uint64_t position) { positions_[index(p)] = position; }
  /// Returns the last position that may be forgotten, or 0. It is some way before the oldest snapshot, because a crash
  /// may destroy the last snapshot of a process.
  std::uint64_t horizon(const Forgetting& forgetting) const {
    constexpr std::uint64_t margin = 512;
    std::uint64_t oldest = no_part;
    for (std::uint32_t p = 0; p < positions_.size(); ++p)
      if (!forgetting.is_gone(ProcessId{p})) oldest = std::min(oldest, positions_[p]);
    return oldest == no_part || oldest < margin ? 0 : oldest - margin;
  }

 private:
  static constexpr std::uint64_t no_part = ~std::uint64_t{0};
  std::vector<std::uint64_t> positions_;  // by process
};

/// The checker needs a forgotten position to judge `check`. So the property is not ok unless the run is repeated.
inline void note_forgotten_position(Forgetting& forgetting, Tally& tally, std::string_view check) {
  forgetting.note_surprise();
  tally.open(check, Reason::Undecided, [] { return "the checker has discarded a log position that it needs"; });
}

}  // namespace faultline
