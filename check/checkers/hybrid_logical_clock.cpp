// The checker of HLC-NEAR, a property of HybridLogicalClock.
#include "check/shared/stamped_events.hpp"

namespace faultline {
namespace {

/// Judges HLC-NEAR from the clock readings that the processes report.
class HybridClockChecker final : public StampedEventsChecker {
 public:
  explicit HybridClockChecker(std::uint32_t processes)
      : StampedEventsChecker(processes, "HLC-NEAR"),
        readings_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<LogicalClock::Reading>()) readings_[index(o.process)] = e->milliseconds;
    if (events_.forget(forgetting, o.at))
      std::erase_if(latest_, [&](const auto& entry) { return !events_.has(entry.first); });
    const auto number = events_.see<LogicalClock>(o);
    if (!number) return;
    const StampedEvent& event = events_[*number];
    std::uint64_t latest = readings_[index(o.process)];
    if (event.before) latest = std::max(latest, latest_.at(*event.before));
    if (event.sending) latest = std::max(latest, latest_.at(*event.sending));
    latest_.emplace_hint(latest_.end(), *number, latest);

    // The clock may go on by 1 ms whenever it has counted 2^16 events.
    const std::uint64_t carried = events_.size() >> clocks::counter_bits;
    const std::uint64_t physical = event.time.front() >> clocks::counter_bits;
    tally_.judged("HLC-NEAR");
    if (physical >= latest && physical - latest <= carried) return;
    tally_.broken("HLC-NEAR", o.record, [&] {
      return Violation{
          "not-the-latest-reading",
          "{} had an event at {} whose timestamp has {} ms, but the latest clock reading before it is {} ms",
          {o.process, o.at, physical, latest}};
    });
  }

 private:
  std::vector<std::uint64_t> readings_;  // by process: the last one, in ms
  /// By event: the latest reading among it and the events before it, in ms.
  std::map<std::size_t, std::uint64_t> latest_;
};

}  // namespace

void hybrid_logical_clock_checkers() {
  know_checker("HybridLogicalClock", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<HybridClockChecker>(processes);
  });
}

}  // namespace faultline
