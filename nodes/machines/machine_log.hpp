// machine_log.hpp: what a line in the log of a machine means: a note of the trace, a mark, or a change of the leader.
#pragma once
#include <set>

#include "nodes/last_words.hpp"
#include "nodes/machines/leader_by_log.hpp"

namespace faultline {

/// A broken mark counts before its line has ended, because the end may never come. A mark that holds must wait,
/// because it may go on: "faultline-mark sometimes [a]" with " false".
struct EarlyMarks {
  std::set<std::int32_t> streams{};  ///< whose unfinished lines were judged

  /// Takes one of MachineOutput::unfinished. Is it a broken mark that is new?
  bool judges_now(const nodes::MachineOutput::Text&);
  /// Takes a line that has ended. Is it a broken mark for which judges_now() was true?
  bool has_judged(const nodes::MachineOutput::Text&);
};

struct MachineLog {
  LeaderByLog leader;
  EarlyMarks early_marks;

  /// `last` is of the command that wrote the line; null if that has ended.
  void see(Context&, const nodes::MachineOutput::Text&, nodes::LastWords* last);
  void see_unfinished(Context&, const nodes::MachineOutput::Text&);
};

}  // namespace faultline
