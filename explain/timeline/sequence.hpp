// sequence.hpp: the short timeline of a failure among services: its faults, and the calls and log lines that carry its
// values. The text timeline and the sequence diagram of the HTML report show the same rows.
#pragma once
#include "explain/timeline/hit_calls.hpp"

namespace faultline::explain {

struct SequenceRow {
  Entry entry;                ///< the text of a call is its request, and that of a log line lacks the machine's name
  ProcessId callee = nobody;  ///< of Topic::Call
  std::string outcome{};      ///< the response, or what happened instead
  bool has_response = false, is_failed = false;
};

struct Sequence {
  std::vector<std::string> ids;   ///< that the rows follow
  std::vector<SequenceRow> rows;  ///< in chronological order, without the violation
};

/// Returns nothing if the run has no focus, or if follow_values() does not apply.
std::optional<Sequence> build_sequence(const Run&, const Timeline&);

/// The row with its whole sentence, such as "worker0 calls bank: POST /7 -> 200".
Entry entry_of_row(const Run&, const SequenceRow&);
/// The same for any call, of which the response counts only until `end`.
Entry entry_of_call(const Run&, const RunLog::Call&, Time end, std::optional<HitCall::Fate> = {});

}  // namespace faultline::explain
