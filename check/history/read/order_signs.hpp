// order_signs.hpp: what the indexes and time stamps of events say about the order of their lines.
#pragma once
#include "check/history/read/event_members.hpp"
#include "check/history/read/event_store.hpp"
#include "check/history/read/records.hpp"

namespace faultline::history {

/// A time under another name than `time` has no known unit and no known clock. So it sorts nothing, like an index.
class OrderSigns {
 public:
  /// Takes the events in the order of the text. `before` is null for the first one.
  void add(const EventMembers&, const RawEvent&, const StoredEvent* before);
  /// Whether each event has an index, above that of the event before.
  bool does_index_ascend() const { return does_index_ascend_; }
  /// Whether an invocation had a stamp. One that only answers have may be a number of the database.
  bool follows_stamps() const { return last_stamp_.has_value(); }
  /// Whether an index or a stamp is below that of the event before.
  bool goes_back() const { return goes_back_.has_value(); }
  /// Only if goes_back().
  void complain(Findings&) const;

 private:
  void follow_index(const edn::Form* index, const RawEvent&, const StoredEvent* before);
  void follow_stamp(const edn::Form* stamp, const RawEvent&);

  std::int64_t last_index_ = 0;
  bool has_index_ = false;  // an invocation had one
  bool does_index_ascend_ = true;
  std::optional<Value> last_stamp_;
  std::optional<TextPlace> goes_back_;
  std::string stamp_name_;  // of the member that has gone back, if that is no index
};

}  // namespace faultline::history
