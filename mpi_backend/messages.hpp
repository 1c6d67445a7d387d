// messages.hpp: the messages that the ranks of a real run send to each other.
#pragma once
#include "sim/engine/environment.hpp"
#include "sim/trace/record.hpp"

namespace faultline::mpi {

// ---- before the run -----------------------------------------------------------------------------

/// The handshake: each rank sends this to all others. The first three values must be the same at all ranks.
struct Hello {
  std::uint64_t build = 0;
  std::uint64_t scenario = 0;  ///< a hash; 0 if the rank could not read its scenario
  std::uint64_t settings = 0;  ///< a hash of the options that change a run
  std::string machine;         ///< its boot ID; ranks on the same machine share a clock
  std::string wakeup_address;  ///< see event_loop.hpp
};
/// Asks rank 0 for its time.
struct ClockRequest {
  std::uint64_t number = 0;
};
struct ClockReply {
  std::uint64_t number = 0;  ///< of the request
  std::int64_t time = 0;     ///< of rank 0's clock, in nanoseconds
};
/// The sender has compared its clock with that of rank 0, and can begin.
struct Ready {
  std::uint8_t none = 0;
};
/// Rank 0 tells all others when the run begins, and where its recordings are.
struct Start {
  std::int64_t time = 0;  ///< of rank 0's clock, in nanoseconds
  std::string folder;
};

// ---- during the run -----------------------------------------------------------------------------

/// Shows that the sender is alive. Rank 0 also uses the counts to find out that nothing is left to do.
struct Heartbeat {
  bool is_idle = false;                  ///< its processes only wait for messages
  std::uint64_t sent = 0, received = 0;  ///< envelopes
  bool operator==(const Heartbeat&) const = default;
};
/// The status of one of the sender's processes, for a fault whose targets one process cannot resolve alone.
struct StatusReport {
  std::uint64_t fault = 0;  ///< a line of the plan
  ProcessStatus status;
  ProcessId process{};
};
/// The run ends now, at all ranks.
struct Stop {
  EndReason reason{};
};

// ---- after the run ------------------------------------------------------------------------------

/// The recording of the sender is complete.
struct RecordingComplete {
  std::uint8_t none = 0;
};
/// One rank has judged the run. All ranks exit with this code.
struct Judged {
  std::int32_t exit_code = 0;
};

using Message = std::variant<Envelope, Hello, ClockRequest, ClockReply, Ready, Start, Heartbeat, StatusReport,
                             ResolvedTargets, Stop, RecordingComplete, Judged>;

}  // namespace faultline::mpi
