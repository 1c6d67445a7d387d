// metrics.cpp: the metrics that the protocol defines, as `run` prints them.
#include "explain/html/story/family.hpp"
#include "run/console/measured_text.hpp"

namespace faultline::explain::families {

Chapter tell_metrics(const ToldRun& run) {
  if (run.measured.metrics.empty()) return {};
  StoryLine line = run.line_at(run.log.events.size() - 1, "The protocol's metrics over the whole run:");
  for (const auto& [name, samples] : run.measured.metrics) line.rows.push_back({name, metric_summary(samples)});
  return {.lines = {std::move(line)}};
}

}  // namespace faultline::explain::families
