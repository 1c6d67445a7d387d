#include "check/history/workloads/checked_log.hpp"

#include <spdlog/fmt/fmt.h>

#include <limits>

#include "check/history/linearizability/collections.hpp"
#include "sim/core/json.hpp"
#include "sim/core/vocabulary.hpp"

namespace faultline::history {

std::optional<LogEntry> log_entry_of(const Value& value) {
  const auto* pair = value.as<Value::List>();
  const auto* offset = pair && pair->size() == 2 ? pair->front().as<std::int64_t>() : nullptr;
  if (!offset || *offset == std::numeric_limits<std::int64_t>::max()) return {};
  return LogEntry{*offset, pair->back()};
}

bool CheckedLog::add_send(std::size_t operation, const Value& message) {
  if (log_.sent.insert(message).second) return true;
  result_.why = "undecided: " + call_text(all_[operation]) + " repeats a message, but each must be unique";
  return false;
}

void CheckedLog::acknowledge(std::size_t operation, const LogEntry& entry) {
  log_.acknowledge(all_[operation].client, entry.offset, entry.message, reporter(operation));
}

void CheckedLog::place(std::size_t operation, const LogEntry& entry) {
  log_.place(entry.offset, entry.message, reporter(operation));
}

void CheckedLog::check_poll(std::size_t operation, std::int64_t from, const std::vector<LogEntry>& entries) {
  for (const LogEntry& entry : entries) {
    log_.check_polled(from, entry.offset, entry.message, reporter(operation));
    from = entry.offset + 1;
  }
}

void CheckedLog::blame(std::string_view kind, const Value& message, std::size_t operation, const std::string& story) {
  if (blamed_.emplace(kind, message).second) result_.blame_element(kind, message, operation, [&] { return story; });
}

void CheckedLog::blame_malformed(std::size_t operation, const Value& value, const std::string& expected) {
  result_.blame("malformed-record", operation, [&] {
    return call_text(all_[operation]) + " returned " + brief_text(value) + ", expected " + expected;
  });
}

OffsetLog::Report CheckedLog::reporter(std::size_t operation) {
  return [this, operation](const LogFinding& found) {
    if (found.holds) return;
    const Operation& o = all_[operation];
    const bool is_of_run = o.returned.line == 0 && o.returned.at != Moment::untimed;
    const std::string time = is_of_run ? json::to_text(o.returned.at.time_since_epoch()) : to_text(o.returned);
    Value::List values = found.values;
    values.resize(3);  // the most that a text has places for
    blame(found.code, found.message, operation,
          " is inconsistent: " + fmt::format(fmt::runtime(found.text), Vocabulary::current().client(o.client), time,
                                             to_text(key_), brief_text(values[0]), brief_text(values[1]),
                                             brief_text(values[2])));
  };
}

}  // namespace faultline::history
