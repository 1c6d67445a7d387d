// failure_code.hpp: why a run failed, as a code. Two runs with the same code failed in the same way, even if the
// messages of their exceptions differ.
#pragma once
#include <cstdint>
#include <stdexcept>
#include <string>

namespace faultline {

enum class FailureKind : std::uint8_t {
  None,             ///< the run did not fail
  Exception,        ///< a handler threw an exception
  OutOfMemory,      ///< no run ends so, because std::bad_alloc leaves the run (sim/core/lack_of_memory.hpp)
  Nondeterminism,   ///< two copies of a process did different things
  TooManyEvents,    ///< there is no room for more pending events
  TimeStandsStill,  ///< events cause other events without end, and no simulated time passes
  WrongSchedule,    ///< an event of the schedule is not possible
  Crash,            ///< a handler would have ended the program, or would not have ended (HandlerCrash)
};

struct FailureCode {
  FailureKind kind = FailureKind::None;
  std::string exception{};  ///< if a handler threw: the type, such as "std::runtime_error"
  bool operator==(const FailureCode&) const = default;
};
/// Returns "exception-std::runtime_error", "out-of-memory", "nondeterminism", "too-many-events", "time-stands-still",
/// "wrong-schedule" or "crash", and "" for None.
std::string name_of(const FailureCode&);

/// Two copies of a process have handled the same events, and differ.
struct NondeterminismError : std::logic_error {
  using std::logic_error::logic_error;
};

/// The code for an exception that a step of a process threw.
FailureCode code_of(const std::exception&);

}  // namespace faultline
