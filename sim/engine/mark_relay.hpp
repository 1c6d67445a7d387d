// mark_relay.hpp: passes the marks that handlers evaluate on to the observer of the run, with their time.
#pragma once
#include "sim/engine/observer.hpp"
#include "sim/engine/scheduler.hpp"

namespace faultline {

class MarkRelay final : public MarkWatcher {
 public:
  MarkRelay(const Scheduler& scheduler, Observer* observer) : scheduler_(scheduler), observer_(observer) {}

  /// A step makes no record while its handlers run, so the last record is its cause.
  void see_mark(ProcessId self, const MarkSite& site, MarkOutcome outcome) override {
    if (observer_) observer_->observe_mark({scheduler_.now(), scheduler_.records() - 1, self, &site, outcome});
  }

 private:
  const Scheduler& scheduler_;
  Observer* const observer_;
};

}  // namespace faultline
