// record.hpp: one record of a run. All records in their order are the trace, and the digest is their hash.
#pragma once
#include <string_view>

#include "sim/core/types.hpp"

namespace faultline {

/// What happened. The numbers are part of the trace format: append, never reorder.
enum class Kind : std::uint8_t {
  Start = 0,        ///< a process began its first step
  Request = 1,      ///< a client asked the outermost module; body = the request; number = nanoseconds between
                    ///< the due time and the request, because the client waited for an earlier answer
  Indication = 2,   ///< the outermost module indicated something; body = the indication
  Send = 3,         ///< `process` sent a message to `peer`; number = how many it had sent before; body = the message
  Deliver = 4,      ///< `process` received a message from `peer`; cause = its Send; body only if it was corrupted;
                    ///< number = 1 if the sender lied, and body is what it said
  Drop = 5,         ///< a message was lost at `process`: at its sender on the way out, or at its receiver; `peer` = the
                    ///< other one; cause = its Send; number = a DropReason
  SetTimer = 6,     ///< number = nanoseconds on the process's own clock; body = the timer's value
  Fire = 7,         ///< a timer fired; cause = its SetTimer
  Crash = 8,        ///< a process lost its volatile state
  Restart = 9,      ///< a process came back with what its disk held
  Pause = 10,       ///< a process stands still, and its input waits
  Resume = 11,      ///< it goes on
  Fault = 12,       ///< a line of the plan took effect; number = its index; body = the fault as resolved, JSON
  Heal = 13,        ///< the effect of a fault ended; number = its index
  Store = 14,       ///< stable state was written and flushed; body = the module's stable bytes
  Unreadable = 15,  ///< a module could not read some bytes and refused them; body = why, text
  Failure = 16,     ///< a handler failed or did not end, and the run stops; body = the error message
  Note = 17,        ///< text that a module left for the reader of the trace; body = text
  Duplicate = 18,   ///< the network made one more copy of a message from `process` to `peer`; cause = its Send
  Skipped = 19,  ///< a request was not made: its process was down, or (number = 1) its client away; body = the request
  End = 20,      ///< the run's end; number = an EndReason
};
inline constexpr std::uint8_t kinds = 21;

/// Why a message was dropped. Withheld: its sender lies, and did not send it. Part of the trace format.
enum class DropReason : std::uint8_t { Loss = 0, Cut = 1, Down = 2, QueueFull = 3, Withheld = 4 };

/// Why a run ended. Part of the trace format.
enum class EndReason : std::uint8_t { Until = 0, Quiescent = 1, Failed = 2, Interrupted = 3, Limit = 4 };

/// The id of a record: its process, and its number among the records of this process, counted from 0. It does not
/// depend on other processes, so a run on several machines has the same ids. Line i of the plan of faults belongs to no
/// process. It has the record {nobody, 2 * i} for its beginning, and {nobody, 2 * i + 1} for its end.
struct RecordId {
  ProcessId process = nobody;
  std::uint64_t number = none;
  static constexpr std::uint64_t none = ~std::uint64_t{0};
  constexpr explicit operator bool() const { return number != none; }
  constexpr auto operator<=>(const RecordId&) const = default;
};

/// The cause of a record that nothing in the run caused.
inline constexpr RecordId no_cause{};

/// One record. `path` and `body` point to memory of the engine, which is valid until Sink::add returns.
struct Record {
  Time at;           ///< simulated time
  RecordId cause{};  ///< an earlier record, if one caused this; the causes form the happens-before order
  Kind kind{};
  ProcessId process{};                    ///< where it happened; `nobody`: the plan of faults, or the end of the run
  ProcessId peer = nobody;                ///< the other process of a Send, Deliver, Drop or Duplicate
  std::uint64_t number = 0;               ///< its meaning depends on the kind, see above
  std::string_view path = {};             ///< the module inside the process, empty for the outermost
  std::uint32_t type = 0;                 ///< id of the type that `body` encodes; 0: text, JSON or nothing
  std::string_view body = {};             ///< canonical bytes of that type
  std::uint64_t serial = RecordId::none;  ///< number of earlier records of `process`; RecordChains::add sets it

  RecordId id() const { return {process, serial}; }
};

/// The sender and the receiver of the message that a Send, Deliver, Drop or Duplicate is about.
inline ProcessId sender_of(const Record& r) {
  const bool at_receiver = r.kind == Kind::Deliver || (r.kind == Kind::Drop && r.cause.process != r.process);
  return at_receiver ? r.peer : r.process;
}
inline ProcessId receiver_of(const Record& r) { return sender_of(r) == r.process ? r.peer : r.process; }

}  // namespace faultline
