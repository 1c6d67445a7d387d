#include "check/measure/protocol_metrics.hpp"

#include <algorithm>
#include <numeric>

namespace faultline {

namespace {

std::string metric_name(const DeclaredEvent& event, std::string_view field) {
  return std::string(field) + (event.is_duration(field) ? "_ms" : "");
}

double sample_of(const json::Value& field) {
  const auto as_number = []<class T>(const T& value) -> double {
    if constexpr (std::is_arithmetic_v<T>) return static_cast<double>(value);
    else if constexpr (std::is_same_v<T, std::string>)
      return std::chrono::duration<double, std::milli>(json::duration_from(value).value_or(Duration{})).count();
    else return 0;
  };
  return std::visit(as_number, field.is);
}

}  // namespace

void add_metric_samples(const Observation& o, Measurements& m) {
  if (o.request) return;
  for (const DeclaredEvent& event : o.module->algorithm().events) {
    if (event.type != o.type || event.metrics.empty()) continue;
    json::Writer text;
    o.type->put(text, o.value);
    const std::optional<json::Value> fields = json::parse(text.out);
    if (!fields) return;
    for (const std::string_view field : event.metrics)
      m.metrics[metric_name(event, field)].push_back(
          sample_of(std::get<json::Object>(fields->is).at(std::string(field))));
  }
}

std::set<std::string> metrics_defined_by(const Algorithm& algorithm) {
  std::set<std::string> names;
  for (const DeclaredEvent& event : algorithm.events)
    for (const std::string_view field : event.metrics) names.insert(metric_name(event, field));
  return names;
}

std::vector<std::string> protocol_metric_names() {
  std::set<std::string> names;
  for (const Algorithm* algorithm : catalog().all_algorithms()) names.merge(metrics_defined_by(*algorithm));
  return {names.begin(), names.end()};
}

double metric_statistic(std::vector<double> samples, std::string_view quantile) {
  if (quantile.empty())
    return std::accumulate(samples.begin(), samples.end(), 0.0) / static_cast<double>(samples.size());
  const std::map<std::string_view, std::size_t> per_mille{
      {"p50", 500}, {"p90", 900}, {"p99", 990}, {"p99.9", 999}, {"max", 1000}};
  const auto nth = samples.begin() + static_cast<std::ptrdiff_t>((samples.size() * per_mille.at(quantile) - 1) / 1000);
  std::ranges::nth_element(samples, nth);
  return *nth;
}

}  // namespace faultline
