// broadcast_table.hpp: the broadcasts of a run, and which processes have delivered them.
//
// A process may broadcast equal messages. The k-th delivery of such a message at a process belongs to its k-th
// broadcast.
#pragma once
#include <vector>

#include "check/shared/key_index.hpp"

namespace faultline {

class BroadcastTable {
 public:
  static constexpr std::uint32_t none = KeyIndex<MessageKey>::none;
  /// One broadcast of a message.
  struct Broadcast {
    Payload message;    ///< empty when all processes have delivered it
    Time at{}, last{};  ///< the time of the broadcast, and of its last delivery so far
    std::uint64_t record = 0;
    std::size_t past = 0;  ///< where its checker keeps the broadcasts that are in its past
    std::uint32_t past_size = 0;
    ProcessId origin{};
    std::uint32_t number = 0;      ///< among the broadcasts of its origin, from 1
    std::uint32_t item = 0;        ///< equal messages of one origin have the same item
    std::uint32_t repetition = 0;  ///< among the broadcasts of its item, from 1
    std::uint32_t deliveries = 0;
    std::uint64_t view = 0;  ///< in view synchrony: that of its sender, and then that of its first delivery
  };

  explicit BroadcastTable(std::uint32_t processes) : processes_(processes) {}

  /// In the order of the calls of add().
  std::vector<Broadcast>& all() { return broadcasts_; }
  const std::vector<Broadcast>& all() const { return broadcasts_; }
  /// Adds a broadcast, and sets its `item` and `repetition`. The caller sets the other fields.
  Broadcast& add(const MessageKey& message) {
    const auto item = items_.insert(message);
    if (item == entries_.size()) {
      entries_.emplace_back();
      delivered_.resize(delivered_.size() + processes_);
    }
    Entry& entry = entries_[item];
    const auto position = static_cast<std::uint32_t>(broadcasts_.size());
    if (entry.broadcasts++ == 0) entry.first = position;
    else entry.more.push_back(position);
    Broadcast& added = broadcasts_.emplace_back();
    added.item = item;
    added.repetition = entry.broadcasts;
    return added;
  }
  /// Returns the item of the message, or `none` if it was never broadcast.
  std::uint32_t find(const MessageKey& message) const { return items_.find(message); }
  std::uint32_t times_broadcast(std::uint32_t item) const { return entries_[item].broadcasts; }
  /// Has the process delivered the item as often as it was broadcast?
  bool has_all(ProcessId p, std::uint32_t item) const { return delivered_[place(item, p)] == times_broadcast(item); }
  bool has(ProcessId p, const Broadcast& u) const { return delivered_[place(u.item, p)] >= u.repetition; }
  /// Counts a delivery, and returns the broadcast that it belongs to. has_all() must be false.
  Broadcast& deliver(ProcessId p, std::uint32_t item) {
    const std::uint32_t before = delivered_[place(item, p)]++;
    return broadcasts_[before == 0 ? entries_[item].first : entries_[item].more[before - 1]];
  }

  /// Removes the broadcasts for which `is_removed` returns true. Of equal messages, these must be the first ones.
  template <class Predicate> void remove_if(const Predicate& is_removed) {
    std::vector<std::pair<MessageKey, Broadcast>> kept;
    std::vector<bool> was_delivered;  // [kept broadcast][process]
    for (const Broadcast& u : broadcasts_) {
      if (is_removed(u)) continue;
      kept.emplace_back(items_.key(u.item), u);
      for (std::uint32_t p = 0; p < processes_; ++p) was_delivered.push_back(has(ProcessId{p}, u));
    }
    items_.clear();
    entries_.clear();
    delivered_.clear();
    broadcasts_.clear();
    auto next = was_delivered.begin();
    for (auto& [message, old] : kept) {
      Broadcast& u = add(message);
      old.item = u.item;
      old.repetition = u.repetition;
      u = std::move(old);
      for (std::uint32_t p = 0; p < processes_; ++p) delivered_[place(u.item, ProcessId{p})] += *next++ ? 1 : 0;
    }
  }

 private:
  /// The positions of all broadcasts of one item. Usually there is only one.
  struct Entry {
    std::uint32_t broadcasts = 0, first = 0;
    std::vector<std::uint32_t> more{};
  };
  std::size_t place(std::uint32_t item, ProcessId p) const { return std::size_t{item} * processes_ + index(p); }

  std::uint32_t processes_;
  KeyIndex<MessageKey> items_;
  std::vector<Entry> entries_;            // by item
  std::vector<std::uint32_t> delivered_;  // [item][process]: number of deliveries
  std::vector<Broadcast> broadcasts_;
};

}  // namespace faultline
