// checked_log.hpp: one log of a history. It applies the rules of OffsetLog, and adds what they find to the verdict.
#pragma once
#include "check/history/workloads/offset_log.hpp"
#include "check/history/workloads/workloads.hpp"

namespace faultline::history {

struct LogEntry {
  std::int64_t offset;
  Value message;
};
/// Nothing unless the value is a pair [offset message].
std::optional<LogEntry> log_entry_of(const Value&);

/// Each `operation` is a place in History::operations.
class CheckedLog {
 public:
  CheckedLog(const History& history, Value key, WorkloadVerdict& result)
      : all_(history.operations),
        key_(std::move(key)),
        result_(result) {}

  /// Call this first, for each send that has not failed. Returns false if the history repeats the message, and so is
  /// undecided.
  bool add_send(std::size_t operation, const Value& message);
  void acknowledge(std::size_t operation, const LogEntry&);
  void place(std::size_t operation, const LogEntry&);
  /// Call this after all entries are placed. `from` is the offset at which the poll had to begin.
  void check_poll(std::size_t operation, std::int64_t from, const std::vector<LogEntry>&);

  /// Counts each message once for each kind of error, however many polls show it.
  void blame(std::string_view kind, const Value& message, std::size_t operation, const std::string& story);
  void blame_malformed(std::size_t operation, const Value&, const std::string& expected);
  bool was_blamed(std::string_view kind, const Value& message) const { return blamed_.contains({kind, message}); }

 private:
  OffsetLog::Report reporter(std::size_t operation);

  const std::vector<Operation>& all_;
  Value key_;
  WorkloadVerdict& result_;
  OffsetLog log_;
  std::set<std::pair<std::string_view, Value>> blamed_;
};

}  // namespace faultline::history
