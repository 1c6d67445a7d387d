// run_log.hpp: keeps the events of a run and the states of its processes, for the page that shows them.
#pragma once
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "check/measure/message_names.hpp"
#include "explain/timeline/machine_operations.hpp"
#include "explain/timeline/state_budget.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/machines/stack_event.hpp"
#include "sim/trace/record_index.hpp"

namespace faultline::explain {

/// The state of a process as JSON in ASCII. Of a list with more than 100 elements, only the end is there. If `phase` is
/// not null, it becomes the first enumerator in the state, such as "Candidate".
std::string shown_state(const Process&, std::string* phase = nullptr);

/// Texts by number. Each text is kept once.
class TextTable {
 public:
  std::uint32_t add(const std::string& text);
  const std::vector<std::string>& texts() const { return texts_; }

 private:
  std::vector<std::string> texts_;
  std::unordered_multimap<std::size_t, std::uint32_t> numbers_;  // by the hash of the text
};

class RunLog final : public Sink, public Observer {
 public:
  /// An event of the trace.
  struct Event {
    Time at{};
    Kind kind{};
    ProcessId process = nobody, peer = nobody;  ///< of a message that was lost: its sender and its receiver
    std::size_t cause = no_event;               ///< the event that caused it
    std::uint32_t type = 0, body = 0;           ///< in `types` and in `bodies`; a body is JSON
    std::uint64_t number = 0;                   ///< as in the record
    bool is_routine = false;                    ///< of an acknowledgement, or of a timer with which a machine goes on
    bool is_abridged = false;                   ///< the body was too long, and is a JSON string with its beginning
  };
  static constexpr std::size_t no_event = ~std::size_t{0};

  /// A packet of a machine, without its bytes.
  struct SentPacket {
    std::size_t event = 0;  ///< its Send
    Packet::Kind kind{};
    std::uint16_t from_port = 0, to_port = 0;
    std::uint64_t sequence = 0, size = 0;
  };

  /// A decoded call from one machine to another (machines/rpc/decoder.hpp).
  struct Call {
    ProcessId caller{}, callee{};
    std::string request{}, pattern{};
    Time sent{};
    std::size_t event = 0;           ///< that began the step in which the caller wrote the request
    std::optional<Time> returned{};  ///< when the response reached the caller's machine
    std::size_t event_of_response = no_event;
    std::string response{};
    bool is_error = false;
  };

  struct ThreadStack {
    std::size_t event = 0;  ///< the next one
    Time at{};
    ProcessId process{};
    std::string program;
    int signal = 0;  ///< as in StackEvent
    std::vector<StackFrame> frames;
  };

  /// The state of a process after the step that ended before event `events`, as JSON in ASCII. `text` is the whole
  /// state if `keep` is empty. Otherwise it replaces `drop` characters at position `keep` of the state before.
  struct StateChange {
    std::size_t events = 0;
    ProcessId process{};
    std::optional<std::size_t> keep;
    std::size_t drop = 0;
    std::string text;
  };

  /// The log lacks the state of a process after the steps that ended before event `from`, and before later events
  /// below `until`.
  struct StateGap {
    ProcessId process{};
    std::size_t from = 0, until = no_event;
  };

  /// The time of which a page has all messages and states. Both ends belong to it.
  struct Window {
    Time from{}, to = Time::max();
  };

  /// What a process did from a time on: its phase, such as "Candidate", and the process that it took for the leader.
  struct Role {
    Time from{};
    ProcessId process{};
    std::string phase;  ///< the first enumerator of its state; empty if it is the one with which the process began
    std::optional<ProcessId> leader;
  };

  enum class Scope : std::uint8_t {
    Outline,   ///< faults, crashes and operations, without causes, so that a long run needs little memory
    Events,    ///< one event for each record
    Payloads,  ///< the same, and the bytes for payload_of()
  };

  RunLog() = default;
  /// A log without states, which needs no watch().
  RunLog(const Scenario&, Scope);

  /// Must be called before the run, for each of its simulators. Without it, the log has no states and no roles.
  void watch(const Simulator& run);
  void add(const Record&) override;
  void observe(const Observation&) override {}
  void observe_call(const CallEvent&) override;
  void observe_stack(const StackEvent&) override;
  /// Must be called after the run, to complete `operations`.
  void see(const Judge&);

  /// The first event at process `p` that is not before `at`, if there is one.
  std::optional<std::size_t> event_at(ProcessId p, Time at) const;
  /// The last event up to a position in the trace, or the last of all. The log must have an event.
  std::size_t event_of(std::optional<std::uint64_t> record) const;
  /// The text of a note or failure, or the reason for a crash that no fault caused.
  std::string text_of(std::size_t event) const;
  bool is_kill(std::size_t event) const;
  PayloadView payload_of(std::size_t event) const { return {payloads_.at(event).first, payloads_.at(event).second}; }

  std::vector<Event> events;
  TextTable types, bodies;
  std::vector<StateChange> states;
  std::string linearization = "null";  ///< JSON, see operations.hpp
  std::optional<Time> states_until;    ///< of later states only some are there, see StateBudget
  std::vector<Role> roles;             ///< each change, in the order of their times
  std::vector<SentPacket> packets;
  std::optional<MachineOperations> operations;   ///< if the run has machines, and was watched
  std::vector<StateGap> state_gaps;              ///< those of each process are in order
  std::optional<Window> window;                  ///< set it before the run; the log has no states outside of it
  std::map<std::size_t, MachineRemark> remarks;  ///< by event
  Scope scope = Scope::Events;
  std::vector<Call> calls;                           ///< in the order of their requests
  std::map<std::size_t, std::string> held_syscalls;  ///< at which a trigger has fired, by the event that follows
  std::vector<ThreadStack> stacks;

  /// Call this before the run, if the states of its processes cannot be read.
  void omit_states() { has_states_ = false; }

 private:
  /// What the log knows of a process.
  struct Known {
    std::string state;  // the last one, as text
    std::size_t changes = 0;
    std::string first_phase;
    Role role;  // the last one
    std::uint64_t steps = 0;
    bool is_behind = false;          // `state` is older than the last step
    std::optional<std::size_t> gap;  // in `state_gaps`, if the last one has not ended
  };

  void prepare(const Scenario&);
  void add_to_outline(const Record&);
  void add_content(const Record&, Event&);
  bool add_packet(const Record&, Event&);
  bool add_note_of_machine(const Record&, Event&);
  const Process& process_of(ProcessId) const;
  void end_step(const Record& next);
  void keep_step(std::size_t first);
  std::uint64_t shape_of_step(std::size_t first) const;
  void read_state(Known&, Time, bool is_shown);
  void keep_state(Known&, std::string now);
  void begin_gap(Known&);
  void keep_role(Known&, Time, const std::string& phase, std::optional<ProcessId> leader);

  std::vector<const Simulator*> runs_;  // one, or one for each process
  MessageNames messages_;
  RecordIndex index_;
  std::optional<std::size_t> stepped_;      // the event that began the last step
  std::vector<Known> known_;                // by process
  StateBudget budget_, budget_outside_{0};  // outside of the window, states only give the phases
  bool has_window_begun_ = false;
  std::string last_message_;  // the bytes of the last Send that has content; a broadcast repeats them
  std::uint32_t last_message_type_ = 0;
  std::size_t last_send_ = no_event;
  bool has_states_ = true;
  std::uint64_t records_ = 0;
  std::vector<std::uint64_t> positions_;                                   // of an outline's events in the trace
  std::vector<std::pair<std::uint32_t, std::string>> payloads_;            // by event
  std::map<std::pair<ProcessId, std::uint64_t>, std::size_t> open_calls_;  // in `calls`, by caller and CallEvent::id
};

}  // namespace faultline::explain
