#include "explain/timeline/sequence.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "explain/timeline/emphasis.hpp"
#include "explain/timeline/followed_values.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/call_pattern.hpp"

namespace faultline::explain {
namespace {

/// Appends the heaviest and last `most` entries of a topic, and returns their number.
std::size_t add_last_rows(const Timeline& timeline, Topic topic, std::size_t last_event, std::size_t most,
                          std::vector<SequenceRow>& rows) {
  Timeline entries;
  std::ranges::copy_if(timeline, std::back_inserter(entries), [&](const Entry& entry) {
    return entry.topic == topic && entry.event <= last_event && entry.kind.empty();  // calls are followed anyway
  });
  std::ranges::stable_sort(entries, {}, &Entry::weight);
  const std::size_t count = std::min(most, entries.size());
  for (const Entry& entry : std::span(entries).last(count)) rows.push_back({entry});
  return count;
}

/// Cuts a long text so that the first id in it remains.
std::string excerpt_with_id(const std::string& text, const std::vector<std::string>& ids, std::size_t width) {
  std::size_t first = text.size();
  for (const std::string& id : ids) first = std::min(first, text.find(id));
  if (text.size() <= width || first == text.size() || first < width / 2) return printable(shortened(text, width));
  return printable(shortened(text, width / 3) + shortened(text.substr(first), width - width / 3));
}

SequenceRow row_of_step(const FollowedStep& step, const std::vector<std::string>& ids, Time end) {
  using Fate = HitCall::Fate;
  constexpr std::size_t longest_text = 130, longest_response = 80;  // a row takes at most two lines of a terminal
  constexpr Duration slow = std::chrono::milliseconds(500);         // far above a round trip
  SequenceRow row{{step.call ? Topic::Call : Topic::Log, step.event, step.at, step.process,
                   excerpt_with_id(step.text, ids, longest_text)}};
  if (step.times > 1) row.entry.context = fmt::format(" ({} times)", step.times);
  if (!step.call) return row;
  const RunLog::Call& call = *step.call;
  row.callee = call.callee;
  row.has_response = call.returned && *call.returned <= end;
  row.is_failed = !row.has_response || call.is_error || step.fate == Fate::NotRead;
  if (!row.has_response) {
    row.outcome = step.fate == Fate::NotSent ? "not sent" : "no response";
    if (step.fate == Fate::Rejected) row.outcome = "injected error";
    return row;
  }
  row.outcome = step.response.empty() ? "(empty)" : excerpt_with_id(step.response, ids, longest_response);
  if (step.fate == Fate::NotRead) row.outcome += " (never read)";
  else if (const Duration wait = *call.returned - call.sent; wait >= slow && step.times == 1)
    row.outcome += " (after " + story_lines::length(wait) + ")";
  return row;
}

}  // namespace

std::optional<Sequence> build_sequence(const Run& run, const Timeline& timeline) {
  // With up to two faults and the conclusion, a timeline has at most 12 steps. Each further fault may bring its call.
  constexpr std::size_t usual_rows = 11, rows_beside_hits = 7;
  constexpr std::size_t most_faults = 15, most_circumstances = 4, most_of_one_topic = 2;
  if (!run.focus || run.log.calls.empty()) return {};
  const std::size_t last = last_relevant_event(*run.focus, timeline);
  Sequence sequence;
  const std::size_t faults = add_last_rows(timeline, Topic::Fault, last, most_faults, sequence.rows);
  std::size_t circumstances = 0;
  for (const Topic topic :
       {Topic::Failure, Topic::Evidence, Topic::Change, Topic::Assumption, Topic::Preemption, Topic::Stall})
    circumstances += add_last_rows(timeline, topic, last,
                                   std::min(most_of_one_topic, most_circumstances - circumstances), sequence.rows);
  const std::size_t rows = std::max(usual_rows, rows_beside_hits + 2 * faults);
  const auto followed = follow_values(run, rows - faults - circumstances);
  if (!followed || followed->steps.empty()) return {};
  sequence.ids = followed->ids;
  for (const FollowedStep& step : followed->steps) {
    std::erase_if(sequence.rows, [&](const SequenceRow& row) {  // a log line may be both
      return row.entry.topic == Topic::Evidence && row.entry.event == step.event && !step.call;
    });
    sequence.rows.push_back(row_of_step(step, sequence.ids, followed->end));
  }
  std::ranges::stable_sort(sequence.rows, {},
                           [](const SequenceRow& r) { return std::pair(r.entry.at, r.entry.event); });
  return sequence;
}

Entry entry_of_row(const Run& run, const SequenceRow& row) {
  Entry entry = row.entry;
  if (entry.topic == Topic::Log) entry.text.insert(0, run.name(entry.process) + ": ");
  if (entry.topic == Topic::Call)
    entry.text =
        fmt::format("{} calls {}: {} -> {}", run.name(entry.process), run.name(row.callee), entry.text, row.outcome);
  entry.text += std::exchange(entry.context, {});
  return entry;
}

Entry entry_of_call(const Run& run, const RunLog::Call& call, Time end, std::optional<HitCall::Fate> fate) {
  const FollowedStep step{&call, call.event, call.sent, call.caller, call.request, call.response, 1, fate};
  Entry entry = entry_of_row(run, row_of_step(step, {}, end));
  entry.kind = fmt::format("{} {} {} {}", index(call.caller), index(call.callee), call.pattern,
                           call.returned ? pattern_of_call(call.response) : "");
  return entry;
}

}  // namespace faultline::explain
