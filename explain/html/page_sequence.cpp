#include "explain/html/page_sequence.hpp"

#include <nlohmann/json.hpp>

#include "explain/timeline/failing_line.hpp"
#include "explain/timeline/sequence.hpp"
#include "explain/timeline/text.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

nlohmann::ordered_json sequence_row_json(const char* kind, const Entry& entry) {
  return {{"kind", kind},
          {"at", entry.at.time_since_epoch().count()},
          {"record", entry.event},
          {"process", entry.process == nobody ? -1 : std::int64_t{index(entry.process)}},
          {"text", entry.text + entry.context}};
}

}  // namespace

nlohmann::ordered_json sequence_json(const Scenario& scenario, const RunResult& result, const RunLog& log) {
  constexpr std::size_t longest_line = 260;  // as in other headlines
  if (log.calls.empty()) return nullptr;
  const Run run{scenario, result, log, first_violation(result, log)};
  const auto sequence = build_sequence(run, build_timeline(run));
  if (!sequence) return nullptr;
  auto rows = nlohmann::ordered_json::array();
  for (const SequenceRow& row : sequence->rows) {
    const Topic topic = row.entry.topic;
    rows.push_back(sequence_row_json(topic == Topic::Call  ? "call"
                                     : topic == Topic::Log ? "line"
                                                           : "fault",
                                     row.entry));
    if (topic == Topic::Call)
      rows.back().update({{"callee", index(row.callee)},
                          {"outcome", row.outcome},
                          {"hasResponse", row.has_response},
                          {"isFailed", row.is_failed}});
  }
  const std::string line = printable(shortened(find_failing_line(run).value().text, longest_line));
  const std::string conclusion = run.focus->check + " is violated" + (line.empty() ? "" : ": " + line);
  rows.push_back(sequence_row_json("violation", run.entry(Topic::Violation, run.focus->event, conclusion)));
  return {{"ids", sequence->ids}, {"headline", line.empty() ? "" : conclusion}, {"rows", std::move(rows)}};
}

}  // namespace faultline::explain
