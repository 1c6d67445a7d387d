#include "check/history/workloads/offset_log.hpp"

#include <algorithm>

namespace faultline::history {

void OffsetLog::place(std::int64_t offset, const Value& message, const Report& report) {
  const Value& first_message = message_at_.try_emplace(offset, message).first->second;
  const std::int64_t first_offset = offset_of_.try_emplace(message, offset).first->second;
  report({first_message == message,
          "OFFSET",
          "two-messages",
          "{} was told at {} that log {} has message {} at offset {}, where it had message {}",
          {message, offset, first_message},
          first_message});
  report({first_offset == offset,
          "OFFSET",
          "two-offsets",
          "{} was told at {} that log {} has message {} at offset {}, which it also has at offset {}",
          {message, offset, first_offset},
          message});
}

void OffsetLog::acknowledge(std::uint64_t client, std::int64_t offset, const Value& message, const Report& report) {
  place(offset, message, report);
  if (const auto last = last_offsets_.find(client); last != last_offsets_.end())
    report({last->second < offset,
            "MONOTONIC",
            "send-went-back",
            "{} was told at {} that its message is in log {} at offset {}, after one at offset {}",
            {offset, last->second},
            message_at_.at(last->second)});
  last_offsets_[client] = offset;
}

void OffsetLog::check_polled(std::int64_t from, std::int64_t offset, const Value& message, const Report& report) const {
  report({sent.contains(message),
          "NOCREATE",
          "polled-but-not-sent",
          "{} polled at {}, and log {} returned message {}, which no client had sent there, or which was rejected",
          {message},
          message});
  report({offset >= from,
          "MONOTONIC",
          "poll-went-back",
          "{} polled at {}, and log {} returned offset {}, expected at least {}",
          {offset, from},
          message});
  const auto& [next_offset, next_message] = *message_at_.lower_bound(std::min(from, offset));
  report({next_offset == offset,
          "NOSKIP",
          "skipped",
          "{} polled at {}, and log {} returned offset {} but skipped message {} at offset {}",
          {offset, next_message, next_offset},
          next_message});
}

}  // namespace faultline::history
