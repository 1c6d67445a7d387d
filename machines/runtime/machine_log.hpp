// machine_log.hpp: what a line in the log of a machine means: a note of the trace, a mark, an event of the history, a
// forbidden text, that the machine is ready, or a change of the leader.
#pragma once
#include <set>

#include "machines/computer/command_numbers.hpp"
#include "machines/runtime/leader_by_log.hpp"
#include "machines/runtime/long_lines.hpp"
#include "machines/runtime/unhandled_error.hpp"
#include "nodes/last_words.hpp"

namespace faultline {

/// A broken mark counts before its line has ended, because the end may never come. A mark that holds must wait,
/// because it may go on: "faultline-mark sometimes [a]" with " false".
struct EarlyMarks {
  std::set<std::int32_t> streams{};  ///< whose unfinished lines were judged

  /// Takes one of MachineOutput::unfinished. Is it a broken mark that is new?
  bool judges_now(const kernel::MachineOutput::Text&);
  /// Takes a line that has ended. Is it a broken mark for which judges_now() was true?
  bool has_judged(const kernel::MachineOutput::Text&);
};

struct MachineLog {
  /// The command that wrote a line.
  struct Writer {
    nodes::LastWords* last = nullptr;  ///< null if it has ended
    CommandRole role{};
    UnhandledErrorWatch* errors = nullptr;   ///< likewise
    bool begins_write = true;                ///< no other line precedes this one in the same write
    std::optional<std::uint32_t> command{};  ///< as in MachineReport::Ended; nothing if it has ended
  };
  /// Throws std::runtime_error if it cannot fill the placeholders of a text.
  static MachineLog of_machine(const EquipmentOfRun&, ProcessId);

  /// Takes one of MachineOutput::texts.
  void see(Context&, const kernel::MachineOutput::Text&, Writer);
  void see_unfinished(Context&, const kernel::MachineOutput::Text&, Writer);

  LeaderByLog leader{};
  EarlyMarks early_marks{};
  LongLines long_lines{};
  std::string ready{};
  std::vector<std::string> forbidden{};
  bool has_history = false;
  bool has_said_ready = false;  ///< a main command has logged `ready`, or its SDK has said so
  std::vector<std::string> agreed{};
  std::string group{};
  std::optional<MachineRole> exclusive{};
  std::uint64_t ready_lines = 0;  ///< how often it has said so
  std::uint64_t writes = 0;       ///< that have ended a line

 private:
  void note_ready() {
    has_said_ready = true;
    ++ready_lines;
  }
  void see_line(Context&, const kernel::MachineOutput::Text&, Writer);
  void see_line_of_sdk(Context&, const kernel::MachineOutput::Text&, Writer);
  void look_for_rules(Context&, const std::string& line, Writer) const;
  void look_for_texts(Context&, std::string_view line, Writer);
};

}  // namespace faultline
