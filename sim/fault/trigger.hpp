// trigger.hpp: an event of the run at which a fault begins or ends. docs/guide/fuzzing.md explains it to users.
//
// Without a delay, a fault begins inside the step of its event. A step gets its input (Receives, Timer, Request,
// Restarts), runs its handlers, stores (Stores, then Leads), and then sends, answers and logs in the order in which the
// handlers asked for it. A crash of the process at the input leaves nothing of the step. At a later event it loses the
// messages that come after the event. A fault of links begins before the network gets the message of Sends, so it can
// hit that message. With a delay of 1 ns the step is complete, unless it takes time.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/fault/target.hpp"

namespace faultline {

enum class TriggerEvent : std::uint8_t {
  Sends,     ///< a message to another process, which is the peer
  Receives,  ///< a message from another process, which is the peer
  Request,   ///< the process gets a request of its client
  Answers,   ///< an indication at a process with an open request; with a type, any indication of that type
  Stores,    ///< a step has changed the stable storage
  Timer,     ///< a timer fires
  Logs,      ///< a module leaves a note in the trace
  Leads,     ///< the process begins to hold itself for the leader
  Crashes,
  Restarts,
  Begins,  ///< another fault begins
  Ends,    ///< another fault ends
  // Only machines have these events, and they stand still at them (docs/guide/machines.md).
  Syncs,    ///< a program begins a sync, and nothing of it is durable yet
  Synced,   ///< the data of a sync are durable, and the program does not know it yet
  Renames,  ///< a program has renamed a file or a folder
  Accepts,  ///< a program has accepted a connection
  // File changes are frequent, so a machine stops at one, and notes it in the trace, only while a trigger awaits it.
  Writes,     ///< a program has written to a file with a syscall
  Truncates,  ///< a program has set another file size, such as with O_TRUNC
  Creates,    ///< a program has created a file, directory or link
  Unlinks,    ///< a program has removed one
  // The same holds for calls to a peer (machines/rpc/call_tap.hpp). Their `text` is a pattern (call_pattern.hpp).
  Calls,    ///< a program has written a request, which has not left its machine yet
  Returns,  ///< the response has arrived, and the program has not read it yet
  Syscall,  ///< a thread is about to make one. Only the one at which a trigger fires is noted (syscall_site.hpp)
};

struct FaultTrigger {
  TriggerEvent event{};
  /// Which events count; empty: all. Sends, Receives, Request, Answers, Timer: the name of a type, as in DropFault.
  /// Begins, Ends: the `name` of a fault, which is required. The other events have none.
  std::string what{};
  /// The processes whose events count, and for Sends and Receives their peers. No RandomTarget. The "leader" is a
  /// process that holds itself for the leader, and a "follower" is a member that does not. An event_target() refers to
  /// the fault `after`, or in Fault::until to the fault itself.
  Target process{}, peer{};
  std::uint64_t nth = 1;         ///< of the events that count, at all processes together
  Duration delay{};              ///< between the event and the beginning or the end of the fault
  std::optional<Time> latest{};  ///< later events do not count; nor do events after the end of the scenario
  std::string after{};           ///< events count only after the fault with this `name` has begun
  std::string text{};            ///< see has_content(): only events whose line, path or JSON has this text
  bool operator==(const FaultTrigger&) const = default;
};

/// The processes that an event names. The events Begins and Ends name those of the other fault. If that fault has no
/// event, they are the first processes of its first and of its second target.
enum class EventRole : std::uint8_t {
  Process,  ///< "event.process"
  Peer,     ///< "event.peer"
  Others,   ///< "event.others": all processes that take part, except for "event.process"
};
/// A target for a fault that has a trigger. It is a RoleTarget.
Target event_target(EventRole);
/// Nothing if the target is no event_target().
std::optional<EventRole> event_role_of(const Target&);

/// The word of scenario files, such as "sends".
std::string_view name_of(TriggerEvent);
constexpr bool is_message_event(TriggerEvent e) { return e == TriggerEvent::Sends || e == TriggerEvent::Receives; }
constexpr bool is_call_event(TriggerEvent e) { return e == TriggerEvent::Calls || e == TriggerEvent::Returns; }
/// Whether a call or syscall is held at the event, so that a fault can change its result.
constexpr bool is_held_event(TriggerEvent e) { return is_call_event(e) || e == TriggerEvent::Syscall; }
constexpr bool has_peer(TriggerEvent e) { return is_message_event(e) || is_call_event(e); }
constexpr bool is_event_of_fault(TriggerEvent e) { return e == TriggerEvent::Begins || e == TriggerEvent::Ends; }
/// Is FaultTrigger::what the name of a type?
constexpr bool has_type(TriggerEvent e) {
  return is_message_event(e) || e == TriggerEvent::Request || e == TriggerEvent::Answers || e == TriggerEvent::Timer;
}
constexpr bool is_event_of_machine(TriggerEvent e) { return e >= TriggerEvent::Syncs; }
constexpr bool is_file_change(TriggerEvent e) { return e >= TriggerEvent::Writes && e <= TriggerEvent::Unlinks; }
constexpr bool has_content(TriggerEvent e) { return has_type(e) || e == TriggerEvent::Logs || is_event_of_machine(e); }
inline constexpr std::size_t number_of_trigger_events = static_cast<std::size_t>(TriggerEvent::Syscall) + 1;

/// "3ms after process 1 sends a Vote for the 2nd time", or "when ..." without a delay.
std::string in_words(const FaultTrigger&);

}  // namespace faultline
