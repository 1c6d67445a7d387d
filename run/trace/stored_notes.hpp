// stored_notes.hpp: reads Faultline's own notes in a trace as values.
//
// A trace stores a power loss or a stall as a sentence, which enters the digest and is therefore part of the trace
// format. This is the only reader of those sentences for reports, which word their text from the values.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

struct StallNote {
  std::string thread;  ///< such as "a thread of db"
  Duration lasts{};
  std::string place;  ///< such as "before fsync"
  bool is_preemption = false;
};

struct DiskLossNote {
  struct Loss {
    enum class Kind : std::uint8_t { Other, DirectoryEntry, FailedSync };
    Kind kind{};
    std::uint64_t bytes = 0;  ///< 0 unless the note counts them
    std::string description;  ///< such as "the new name /data/wal"
  };
  std::vector<Loss> losses;  ///< all data comes before all directory entries
};

struct UpgradeNote {
  std::uint32_t number = 0;
};

/// It begins like one of the other notes, but has another form. A program can print such a line.
struct MalformedNote {
  std::string text;  ///< without its brackets
  bool is_stall = false;
};

using StoredNote = std::variant<StallNote, DiskLossNote, UpgradeNote, MalformedNote>;

/// Returns nothing for any other note, such as a line of a program's log.
std::optional<StoredNote> read_stored_note(std::string_view note);

/// One of RunFacts::gaps, which reports in JSON store as sentences.
struct StoredGap {
  std::string machine, what;  ///< `machine` may be empty
};
StoredGap read_stored_gap(const std::string& gap);

/// Whether Faultline has written the note, and not a program.
bool is_own_note(std::string_view note);
/// Whether the body of a Crash record says that only the programs have ended, without a power loss.
bool is_kill_cause(std::string_view body);

/// Whether the note names this assertion, without saying that it is true.
bool is_note_of_failed_assertion(std::string_view note, const std::string& name);
/// If the note says that this assertion is false, returns the position of the details that follow.
std::optional<std::size_t> end_of_false_assertion(std::string_view note, const std::string& name);

}  // namespace faultline
