// detection.hpp: how well a failure detector worked: how often it was wrong, and how long it took to notice a crash.
#pragma once
#include <map>

#include "check/measure/measurements.hpp"
#include "sim/engine/observer.hpp"
#include "sim/process/deployment.hpp"

namespace faultline {

/// Records the output of one failure detector of the stack: the outermost module, or else one below it. A process that
/// lies neither suspects nor is suspected.
class SuspicionRecorder {
 public:
  SuspicionRecorder(const Deployment&, std::uint32_t processes);
  void observe(const Observation&);
  /// A detector forgets its suspicions when its process crashes.
  void crash(ProcessId, Time);
  /// Moves the suspicions to the result.
  void finish(Measurements&);

 private:
  const Algorithm* detector_of(ProcessId p) const {
    return index(p) < by_process_.size() ? by_process_[index(p)] : nullptr;
  }

  std::vector<const Algorithm*> by_process_;  // null: it has no detector
  std::vector<SuspectedSpan> suspicions_;
  std::map<std::pair<ProcessId, ProcessId>, std::size_t> open_;  // by who suspects whom
};

bool is_failure_detector(const PortInfo&);

/// The suspicions of one process that began while it was up. A suspicion is wrong until it ends, or until the process
/// really crashes.
struct WronglySuspected {
  ProcessId process{};
  std::uint64_t times = 0;
  std::vector<ProcessId> by{};
  Duration total{}, longest{};
};
/// The process that was suspected most often comes first.
std::vector<WronglySuspected> wrongly_suspected(const Measurements&);
std::uint64_t count_wrong_suspicions(const Measurements&);

/// Who noticed a crash, and when. A process does not count if it was down at the crash, or crashed before it noticed.
/// Nor does it count if its suspicion began before the crash, because then it did not notice anything.
struct CrashDetection {
  DownSpan crash;
  std::uint32_t noticed = 0, missed = 0;  ///< numbers of processes
  Duration first{}, last{};               ///< from the crash until the first and the last of them noticed it
  bool is_detected() const { return noticed > 0 && missed == 0; }
};
/// One for each crash of a process that has a detector, in the order of time.
std::vector<CrashDetection> crash_detections(const Measurements&);
/// The longest time from a crash until all processes had noticed it. Nothing if no crash was detected, or if one was
/// not detected although it lasted longer than this time, or to the end.
std::optional<Duration> longest_detection(const Measurements&);
/// The longest crash that a process had not noticed at its restart. The detection would have taken longer than this.
/// Nothing if there is none, or if a process missed a crash that lasted to the end.
std::optional<Duration> longest_missed_crash(const Measurements&);

}  // namespace faultline
