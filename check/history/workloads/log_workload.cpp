// A log with offsets: send(message) returns an offset, and poll(offset) returns [offset message] pairs from there on.
// Beyond the rules of OffsetLog, final polls must return every message that was acknowledged or polled before.
// They may come in batches, and an empty one marks the end of the log.
#include "check/history/workloads/workloads.hpp"

#include <algorithm>

#include "check/history/linearizability/collections.hpp"
#include "check/history/workloads/checked_log.hpp"

namespace faultline::history {
namespace {

class LogHistoryCheck {
 public:
  LogHistoryCheck(const History& history, const Value& key, WorkloadVerdict& result)
      : all_(history.operations),
        result_(result),
        log_(history, key, result) {}

  void check(std::vector<std::size_t> operations) {
    for (const std::size_t i : operations)
      if (is_send(i) && all_[i].outcome != Outcome::Failed && !log_.add_send(i, all_[i].argument)) return;
    std::erase_if(operations, [&](std::size_t i) { return all_[i].outcome != Outcome::Returned; });
    std::ranges::sort(operations, {}, [&](std::size_t i) { return all_[i].returned.order; });
    for (const std::size_t i : operations) place(i);
    std::erase_if(operations, [&](std::size_t i) { return is_send(i); });
    for (const std::size_t poll : operations) check_poll(poll);
    result_.judged += finally_read_.size();
    if (finally_read_.size() < first_seen_.size())
      result_.why = "undecided: the polls with :final? true did not reach the end of the log";
  }

 private:
  struct Sighting {
    std::size_t operation;
    std::int64_t offset;
  };

  bool is_send(std::size_t i) const { return all_[i].function == "send"; }

  void place(std::size_t i) {
    constexpr const char* expected = "an offset and a message as integers";
    const Operation& o = all_[i];
    const Value told = is_send(i) ? Value(Value::List(1, Value(Value::List{o.result, o.argument}))) : o.result;
    const auto* list = told.as<Value::List>();
    if (!list) return log_.blame_malformed(i, told, expected);
    for (const Value& item : *list) {
      const auto entry = log_entry_of(item);
      if (!entry || !entry->message.as<std::int64_t>()) return log_.blame_malformed(i, item, expected);
      if (is_send(i)) log_.acknowledge(i, *entry);
      else log_.place(i, *entry);
      entries_[i].push_back(*entry);
      first_seen_.try_emplace(entry->message, Sighting{i, entry->offset});
    }
  }

  void check_poll(std::size_t poll) {
    const std::int64_t from = *all_[poll].argument.as<std::int64_t>();
    log_.check_poll(poll, from, entries_[poll]);
    if (!all_[poll].is_final) return;
    for (const LogEntry& entry : entries_[poll]) finally_read_.insert(entry.message);
    if (all_[poll].result != Value(Value::List{})) return;
    for (const auto& [message, seen] : first_seen_) {
      if (seen.offset < from || !all_[seen.operation].precedes(all_[poll])) continue;
      finally_read_.insert(message);
      log_.blame("lost", message, poll,
                 " is lost: " + call_text(all_[seen.operation]) + " placed it at offset " +
                     std::to_string(seen.offset) + ", but " + call_text(all_[poll]) + " found the end of the log");
    }
  }

  const std::vector<Operation>& all_;
  WorkloadVerdict& result_;
  CheckedLog log_;
  std::map<std::size_t, std::vector<LogEntry>> entries_;  // by operation
  std::map<Value, Sighting> first_seen_;                  // by message
  std::set<Value> finally_read_;                          // the messages that final polls have returned or lost
};

}  // namespace

void check_log(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  const auto takes_integer = [](const Operation& o) { return o.argument.as<std::int64_t>() != nullptr; };
  if (!std::ranges::all_of(history.operations, takes_integer)) return check_kafka(history, result);
  for (const auto& [key, operations] : by_key) LogHistoryCheck(history, key, result).check(operations);
}

}  // namespace faultline::history
