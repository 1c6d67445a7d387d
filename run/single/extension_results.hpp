// extension_results.hpp: what the extensions of `run` return to the core (run/system/modules.hpp).
#pragma once
#include <string>
#include <vector>

#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline {

struct RegressionReport {
  std::string text{};  ///< the end of the text report
  std::string json{};  ///< the field "regression" of the JSON report; empty without real programs
};

/// Records a run, and explains its first violation.
class RunTimeline {
 public:
  virtual ~RunTimeline() = default;
  /// Must get all records of the run.
  virtual Sink& sink() = 0;
  virtual void see(const Judge&) = 0;
  /// Returns the numbered lines, which end with the violations. Also prints the timeline, unless `console` is null.
  virtual std::vector<std::string> explain(const RunResult&, const Console* console) const = 0;
};

}  // namespace faultline
