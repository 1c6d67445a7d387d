// machine_event.hpp: syncs, file changes, calls and accepted connections of a machine. They are notes of the trace, and
// no lines of its log.
#pragma once
#include "sim/fault/trigger.hpp"

namespace faultline {

struct MachineEvent {
  TriggerEvent event{};     ///< is_event_of_machine()
  std::string_view text{};  ///< the path; for a rename "OLD to NEW"; for a connection "port 2379"
};

/// The text of a call event, such as "bank: POST /charge".
struct CallEventText {
  std::string_view peer, request;
};
std::string text_of_call_event(const CallEventText&);
/// The result points into `text`.
CallEventText parse_call_event(std::string_view text);

/// Such as "[begins a sync: /data/wal]".
std::string note_of(const MachineEvent&);
/// Nothing if the note of a machine is something else, such as a line of its log. The result points into `note`.
std::optional<MachineEvent> machine_event_in(std::string_view note);
/// Whether a note records that a thread stalls. Notes enter the digest, so their text is part of the trace format.
inline bool is_stall_note(std::string_view note) { return note.starts_with("[a thread of "); }

}  // namespace faultline
