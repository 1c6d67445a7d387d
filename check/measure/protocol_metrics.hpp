// protocol_metrics.hpp: the metrics that ports and algorithms define (EventTraits::metrics), such as hops.
#pragma once
#include <set>

#include "check/measure/measurements.hpp"
#include "sim/engine/observer.hpp"

namespace faultline {

/// Adds the samples of an indication or a report.
void add_metric_samples(const Observation&, Measurements&);

/// With those of its port. The name of a duration ends in "_ms".
std::set<std::string> metrics_defined_by(const Algorithm&);
/// The names of the metrics of all known algorithms.
std::vector<std::string> protocol_metric_names();

/// The mean of the samples if `quantile` is empty, or else one of Limits::quantiles. There must be a sample.
double metric_statistic(std::vector<double> samples, std::string_view quantile);

}  // namespace faultline
