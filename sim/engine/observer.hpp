// observer.hpp: interfaces for code that follows a run, such as checkers and trace files.
#pragma once
#include "sim/process/mark_counts.hpp"
#include "sim/process/process.hpp"
#include "sim/trace/record.hpp"

namespace faultline {

/// A request to a module of a process, or an indication of the module. It is valid only during the call.
struct Observation {
  Time at{};                 ///< simulated time
  std::uint64_t record = 0;  ///< position in the trace of the record that it belongs to
  ProcessId process{};
  const Module* module = nullptr;  ///< its path is the same at all processes
  bool request = false;            ///< true: a request to the module; false: an indication of the module
  const Type* type = nullptr;
  const void* value = nullptr;
  Time due{};  ///< only for requests of the workload: the time at which the request was due
  /// Returns the event if it has type E, and otherwise null.
  template <class E> const E* as() const { return type == &type_of<E> ? static_cast<const E*>(value) : nullptr; }
};

enum class TriggerEvent : std::uint8_t;
struct StackEvent;
struct SyscallEvent;

/// A program of a machine has changed a file on its disk. The path is valid only during the call.
struct FileChange {
  Time at{};
  ProcessId process{};
  TriggerEvent event{};  ///< is_file_change()
  std::string_view path{};
};

/// A machine has written a request to another machine, or has received its response (machines/rpc/decoder.hpp). The
/// texts are valid only during the call.
struct CallEvent {
  Time at{};
  std::uint64_t record = 0;  ///< position in the trace of the event that began the caller's step
  ProcessId caller{}, callee{};
  std::uint64_t id = 0;  ///< unique among the calls of the caller; the same for a request and its response
  bool is_response = false;
  std::string_view request{};   ///< its summary, such as "POST /orders/17"
  std::string_view pattern{};   ///< of its kind, such as "POST /orders/*" (sim/fault/call_pattern.hpp)
  std::string_view response{};  ///< its summary, such as "500 oops"
  bool is_error = false;        ///< of the response
  Duration lease{};             ///< with a response: the longest lease or timeout that its request has set
};

/// A process has completed a step, or has crashed.
struct StateObservation {
  Time at{};
  std::uint64_t record = 0;  ///< position in the trace of the step's cause, or of the crash
  ProcessId process{};
  /// After a crash, what a restart would read from the disk. Other processes' observations still find it unchanged.
  const Process* state = nullptr;
  bool is_up = true;
  const RetiredModules* retired = nullptr;  ///< by the step
};

class Observer {
 public:
  virtual ~Observer() = default;
  virtual void observe(const Observation&) = 0;
  virtual void crash(ProcessId, Time) {}
  virtual void restart(ProcessId, Time) {}
  /// A handler has evaluated a mark, such as `ctx.always`. This is called at once, also if the step then fails.
  virtual void observe_mark(const MarkObservation&) {}
  /// Called for every file change, although the trace contains only those that a trigger awaits.
  virtual void observe_file_change(const FileChange&) {}
  /// The same for every decoded request and response.
  virtual void observe_call(const CallEvent&) {}
  /// The same for every syscall at which a fault could be injected.
  virtual void observe_syscall(const SyscallEvent&) {}
  virtual void observe_stack(const StackEvent&) {}
  /// Asked once, before the run. Only then is observe_state() called.
  virtual bool wants_states() const { return false; }
  virtual void observe_state(const StateObservation&) {}
};

/// Gets the records of a run, in order. The memory that a record points to is valid only during the call.
class Sink {
 public:
  virtual ~Sink() = default;
  virtual void add(const Record&) = 0;
};

}  // namespace faultline
