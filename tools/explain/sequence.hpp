// sequence.hpp: the short timeline of a failure among services: its faults, and the calls and log lines that carry its
// values. The text timeline and the sequence diagram of the HTML report show the same rows.
#pragma once
#include "tools/explain/timeline.hpp"

namespace faultline::tools::explain {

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

/// Such as "worker0 calls bank: POST /7 -> 200".
std::string sentence_of_row(const Run&, const SequenceRow&);

}  // namespace faultline::tools::explain
