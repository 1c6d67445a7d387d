// handler_call.hpp: counts the calls of handlers, so that a run can stop before a call that is known to crash.
//
// A run is deterministic, so its calls have the same numbers each time. faults/workers/rehearsal.hpp finds out which of
// them crash. Without a HandlerWatch, nothing is counted.
#pragma once
#include <atomic>
#include <string>
#include <string_view>

#include "sim/process/process.hpp"

namespace faultline {

/// Thrown in place of a call of a handler that would end the program, or would not end.
struct HandlerCrash : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class HandlerWatch {
 public:
  /// Another process of the operating system may read these numbers.
  struct Counts {
    std::atomic<std::uint64_t> calls = 0;    ///< that have begun
    std::atomic<std::uint64_t> running = 0;  ///< the number of the call that runs, from 1; 0: none does
  };
  Counts* counts = nullptr;
  std::uint64_t next_crash = 0;  ///< the number of the call for which crash() is called; 0: none

  /// Must throw. `handler` is for example "the handler of Raft for the timer Heartbeat{}".
  virtual void crash(ProcessId, const std::string& handler) = 0;

 protected:
  ~HandlerWatch() = default;
};

/// The watch, or null. While there is one, the program must make only one run at a time.
inline constinit HandlerWatch* handler_watch = nullptr;

/// Lives as long as a handler runs. `describe` returns the words for HandlerWatch::crash().
class HandlerCall {
 public:
  template <class Describe> HandlerCall(const Step& step, const Describe& describe) {
    if (handler_watch) [[unlikely]]
      outer_ = begin(step, describe);
  }
  ~HandlerCall() {
    if (handler_watch) [[unlikely]]
      handler_watch->counts->running = outer_;
  }
  HandlerCall(const HandlerCall&) = delete;

 private:
  /// Returns the number of the call that ran before. It is not inline, so a run without a watch pays only for two
  /// tests.
  template <class Describe>
  [[gnu::cold, gnu::noinline]] static std::uint64_t begin(const Step& step, const Describe& describe) {
    HandlerWatch::Counts& counts = *handler_watch->counts;
    const std::uint64_t number = ++counts.calls;
    if (number == handler_watch->next_crash) handler_watch->crash(step.self, describe());
    return counts.running.exchange(number);
  }

  std::uint64_t outer_ = 0;
};

/// "the handler of Raft for its start", if `event` is "its start".
std::string describe_handler(const Module&, const std::string& event);
/// "Heartbeat{"term":3}"; a long value is cut.
std::string describe_event(const Type&, const void* value);
/// "the message Vote{"term":3} from process 2", or "the timer Heartbeat{}" if it comes from `nobody`.
std::string describe_input(std::uint32_t type, std::string_view body, ProcessId from);
/// The handler that gets these bytes of a message, or of a timer if they come from `nobody`.
std::string describe_handler(const Process&, std::string_view wire, ProcessId from);

/// Process::receive() as a HandlerCall. The other steps of a process count their calls themselves.
inline void receive_watched(Process& process, Step& step, ProcessId from, std::string_view wire) {
  const HandlerCall call(step, [&] { return describe_handler(process, wire, from); });
  process.receive(step, from, wire);
}

}  // namespace faultline
