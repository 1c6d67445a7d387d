// longest_queue.hpp: the most events that waited at one process, because it was busy or paused.
#pragma once
#include <optional>

#include "sim/engine/simulator.hpp"

namespace faultline {

struct LongestQueue {
  std::uint64_t events = 0;  ///< without the one that the process was handling
  ProcessId process = nobody;
  Time at{};  ///< the first time at which it was seen so long
};

/// Looks at the queue of a process at each of its records, and at all queues when the run ends.
class QueueWatcher {
 public:
  /// The simulator must live until the run has ended.
  void watch(const Simulator& run) {
    run_ = &run;
    ++simulators_;
  }
  void add(const Record& r) {
    if (simulators_ != 1) return;
    if (r.process != nobody) look_at(r.process, r.at);
    if (r.kind != Kind::End) return;
    for (std::uint32_t p = 0; p < run_->processes(); ++p) look_at(ProcessId{p}, r.at);
  }
  /// Nothing for the replay of a real run, whose queues were not recorded.
  std::optional<LongestQueue> longest() const { return simulators_ == 1 ? std::optional(longest_) : std::nullopt; }

 private:
  void look_at(ProcessId p, Time at) {
    const std::uint64_t events = run_->count_waiting(p);
    if (events > longest_.events) longest_ = {.events = events, .process = p, .at = at};
  }

  const Simulator* run_ = nullptr;
  std::size_t simulators_ = 0;
  LongestQueue longest_;
};

}  // namespace faultline
