// machine_summary.hpp: what became of each machine of a run and of its commands, for the report.
#pragma once
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "run/system/machine_state.hpp"
#include "run/trace/machine_words.hpp"
#include "sim/engine/observer.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Needs the records of the run, and the reports of its machines.
class MachineSummarizer {
 public:
  explicit MachineSummarizer(const Scenario&);
  void add(const Record&);
  void observe(const Observation&);
  const std::vector<MachineSummary>& summaries() const { return machines_; }

 private:
  std::vector<MachineSummary> machines_;
};

}  // namespace faultline
