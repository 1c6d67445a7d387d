// fact_collector.hpp: collects facts while a run goes on. The judge uses them to decide whether the run kept its
// assumptions.
#pragma once
#include <map>
#include <set>
#include <span>

#include "sim/engine/facts.hpp"
#include "sim/trace/record.hpp"

namespace faultline {

struct Engine;

class FactCollector {
 public:
  explicit FactCollector(std::uint32_t processes);

  RunCounts counts;
  RunFacts known;  ///< the facts that are known so far; `summarize` adds the others at the end

  void note_disturbance(Time now);
  void note_crash(ProcessId, Time now, std::optional<Duration> bound);
  /// Notes the delay of a message that has arrived, or that will arrive if nothing stops it.
  void note_delay(Duration delay, Time sent) {
    last_arrival_ = std::max(last_arrival_, sent + delay);
    if (delay <= known.worst_delay_since_disturbance) return;  // worst_delay is at least as long, so nothing changes
    known.worst_delay = std::max(known.worst_delay, delay);
    if (sent >= known.last_disturbance) known.worst_delay_since_disturbance = delay;
  }
  void note_stall(Duration waited) { known.worst_stall = std::max(known.worst_stall, waited); }
  void note_drop(ProcessId from, ProcessId to, Time sent, DropReason);
  /// Notes that a link has not carried a message, and counts nothing.
  void note_loss(ProcessId from, ProcessId to, Time sent);
  void note_corruption(ProcessId from, ProcessId to, Time sent);
  void note_timer(Duration after);
  bool has_lost_message_of(ProcessId sender) const { return first_loss_.contains(sender); }
  bool has_losses_since_disturbance() const { return !losses_since_disturbance_.empty(); }

  /// Returns the facts of a run that has ended. A run has one part, or one for each process, in the order of their ids.
  static RunFacts summarize(std::span<Engine* const> parts);

 private:
  using Pair = std::pair<ProcessId, ProcessId>;
  void add(const FactCollector& other_part);

  std::set<Pair> losses_, losses_since_disturbance_;
  std::uint64_t sent_before_disturbance_ = 0, lost_before_disturbance_ = 0;
  Time last_arrival_{}, last_old_arrival_{};  // of all messages, and of those sent before the last disturbance
  std::map<ProcessId, Time> first_loss_;      // by sender: when it sent the first message that was lost
};

}  // namespace faultline
