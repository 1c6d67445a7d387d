// offset_log.hpp: the rules for a log with offsets, such as a Kafka partition. The checker of Maelstrom's kafka
// workload and the consistency model "log" share them. Offsets may have gaps, and a poll may miss the newest messages.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <set>

#include "check/history/value.hpp"

namespace faultline::history {

/// One rule, applied to one message of a response.
struct LogFinding {
  bool holds;
  const char* property;
  const char* code;
  const char* text;  ///< has places for the client, the time, the log's key and `values`
  Value::List values;
  Value message{};  ///< that was overwritten, duplicated, skipped or the like
};

class OffsetLog {
 public:
  using Report = std::function<void(const LogFinding&)>;

  /// Call this for each message of a poll.
  void place(std::int64_t offset, const Value& message, const Report&);
  /// Call this for each successful send, in the order of the client's sends.
  void acknowledge(std::uint64_t client, std::int64_t offset, const Value& message, const Report&);
  /// Checks a placed message of a poll that was expected to continue at `from`. Call this at the end of the run,
  /// because a skipped message may be acknowledged later.
  void check_polled(std::int64_t from, std::int64_t offset, const Value& message, const Report&) const;
  /// Whether a message was seen at this offset or a later one.
  bool reaches(std::int64_t offset) const { return message_at_.lower_bound(offset) != message_at_.end(); }

  std::set<Value> sent;  ///< without the messages that were rejected or aborted

 private:
  std::map<std::int64_t, Value> message_at_;            // as first seen
  std::map<Value, std::int64_t> offset_of_;             // likewise
  std::map<std::uint64_t, std::int64_t> last_offsets_;  // by client
};

}  // namespace faultline::history
