#include "run/sweep/values.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "check/measure/detection.hpp"
#include "check/measure/protocol_metrics.hpp"
#include "check/measure/spread.hpp"
#include "check/measure/waits.hpp"

namespace faultline {

std::string column_name(const RunValue& v) { return v.unit.empty() ? v.name : v.name + "_" + v.unit; }

std::optional<LatencyName> latency_named(std::string_view name) {
  constexpr std::string_view prefix = "latency.";
  if (!name.starts_with(prefix)) return {};
  name.remove_prefix(prefix.size());
  const std::size_t dot = name.find('.');
  if (dot == std::string_view::npos || std::ranges::count(Limits::quantiles, name.substr(dot + 1)) == 0) return {};
  return LatencyName{std::string(name.substr(0, dot)), std::string(name.substr(dot + 1))};
}

std::optional<std::pair<std::string, std::string>> protocol_metric_named(std::string_view name) {
  const std::size_t dot = name.find('.');
  const std::string metric(name.substr(0, dot)), quantile(dot == std::string_view::npos ? "" : name.substr(dot + 1));
  if (dot != std::string_view::npos && quantile != "mean" && std::ranges::count(Limits::quantiles, quantile) == 0)
    return {};
  if (std::ranges::count(protocol_metric_names(), metric) == 0) return {};
  return std::pair(metric, quantile == "mean" ? "" : quantile);
}

namespace {

/// The number of messages of a type that were sent, inside messages of links too.
double count_messages(const RunResult& run, const std::string& type) {
  std::uint64_t sent = 0;
  for (const Traffic& t : run.traffic)
    if (t.message == type || t.message.ends_with("::" + type)) sent += t.sent;
  return static_cast<double>(sent);
}

/// The size of all messages that were sent, in kB.
double traffic_of(const RunResult& run) {
  double bytes = 0;
  for (const Traffic& t : run.traffic) bytes += static_cast<double>(t.bytes);
  return bytes / 1000;
}

constexpr double no_value = std::numeric_limits<double>::quiet_NaN();

double as_value(std::uint64_t n) { return static_cast<double>(n); }
double in_milliseconds(std::optional<Duration> d) {
  return d ? std::chrono::duration<double, std::milli>(*d).count() : no_value;
}

RunValue time_value(const std::string& name, std::optional<Duration> time, const std::string& text) {
  return {name, "ms", in_milliseconds(time), text, Better::Lower};
}

RunValue percentile_value(const std::string& name, const Waits& waits, std::string_view quantile,
                          const std::string& text) {
  if (waits.arrived == 0 || waits.final_outage) return time_value(name, {}, text);
  const Percentile& percentile = waits.at(quantile);
  return {name, "ms", in_milliseconds(percentile.time), text, Better::Lower, percentile.is_lower_bound};
}

/// A metric of the protocol, the latency of one operation, or the number of messages of one type.
RunValue value_on_request(const RunResult& run, const Measurements& m, const std::string& name) {
  if (const auto metric = protocol_metric_named(name)) {
    const auto samples = m.metrics.find(metric->first);
    return {name, "", samples == m.metrics.end() ? no_value : metric_statistic(samples->second, metric->second), ""};
  }
  const auto latency = latency_named(name);
  if (!latency) return {name, "", count_messages(run, name), ""};
  const auto is_chosen = [&](const ClientOperation& o) { return m.kinds[o.kind] == latency->operation; };
  return percentile_value(name, waits_for_answers(m, is_chosen), latency->quantile, "");
}

/// The part of the gets that have missed at least so many puts. A dead store has no value, although it misses none.
RunValue stale_value(const std::string& name, const Measurements& m, std::uint64_t puts, const std::string& text) {
  if (m.missed_puts.empty() || final_outage(m)) return {name, "", no_value, text, Better::Lower};
  const auto stale = std::ranges::count_if(m.missed_puts, [&](std::uint64_t missed) { return missed >= puts; });
  return {name, "", static_cast<double>(stale) / as_value(m.missed_puts.size()), text, Better::Lower};
}

RunValue detection_value(const Measurements& m) {
  const std::optional<Duration> detected = longest_detection(m);
  RunValue value = time_value("detection", detected ? detected : longest_missed_crash(m),
                              "The longest time from a crash until the failure detectors of all processes suspected "
                              "it. A lower bound if the process restarted before that, and no value if it never did.");
  value.is_lower_bound = !detected && !std::isnan(value.value);
  return value;
}

std::uint32_t count_honest(const RunFacts& run) {
  std::uint32_t honest = 0;
  for (std::size_t p = 0; p < run.correct.size(); ++p) honest += run.correct[p] || run.crashed[p];
  return honest;
}

}  // namespace

std::vector<RunValue> values_of(const RunResult& run, const std::vector<std::string>& messages) {
  const Measurements nothing;
  const Measurements& m = run.measured ? *run.measured : nothing;
  const OperationSummary all = summarize_all(m);
  const Waits latency = waits_for_answers(m), delivery = waits_for_deliveries(m);
  const auto outages = longest_outages(m, 1);
  const auto if_used = [&](Duration d) { return m.operations.empty() ? std::nullopt : std::optional(d); };
  const std::uint32_t honest = count_honest(run.facts);
  const std::optional<Time> reached = last_reached(m, honest);
  const std::string of_answers =
      " A request without a response counts until the end of the run. No value if the run ends in an outage.";
  const std::string of_messages = " A message that has not arrived counts until the end of the run.";
  std::vector<RunValue> values{
      percentile_value("latency_p50", latency, "p50", "The median request latency." + of_answers),
      percentile_value("latency_p99", latency, "p99", "The 99th percentile of request latency." + of_answers),
      time_value("outage", if_used(outages.empty() ? Duration{} : outages.front().length()),
                 "The longest time in which clients waited, and none got a response."),
      percentile_value("latency_max", latency, "max", "The longest time that a request took." + of_answers),
      {"succeeded", "", as_value(all.succeeded), "Requests that were executed.", Better::Higher},
      {"failed", "", as_value(all.failed), "Requests that got a response, but were not executed."},
      {"refused", "", as_value(all.refused), "Requests that were not invoked, because the process was down."},
      {"unknown", "", as_value(all.unknown), "Requests whose clients do not know whether they took effect."},
      {"open", "", as_value(all.open + m.undelivered.size()),
       "Requests without a response at the end of the run, and client messages that had not arrived."},
      {"leaderships", "", m.knows_leaders ? as_value(m.leaderships.size()) : no_value,
       "How often a process became leader."},
      time_value("without_leader", longest_time_without_leader(m),
                 "The longest time without a leader, after the first one. A leader does not count while it is paused, "
                 "or cut off from half of the members or more."),
      time_value(
          "downtime", if_used(downtime(m).total),
          "The sum of all outages that lasted longer than expect.downtime_above, which is the same for all rows."),
      {"messages", "", as_value(run.counts.sent), "Messages that were sent."},
      {"between_regions", "", m.between_regions ? as_value(*m.between_regions) : no_value,
       "Messages that were sent from one region to another."},
      {"lost", "", as_value(run.counts.lost + run.counts.cut),
       "Messages that the network lost, or that were dropped at a cut link."},
      {"indications", "", as_value(run.counts.indications), "Indications of the protocol, such as deliveries."},
      {"residue", "", residue(m, honest).value_or(no_value),
       "The fraction of the deliveries that are missing: for one broadcast, the fraction of the processes that it did "
       "not reach; for replicas, the fraction of the updates that they lack. For other protocols, the fraction of the "
       "processes that had no indication.",
       Better::Lower},
      time_value("last_reached", reached ? std::optional(reached->time_since_epoch()) : std::nullopt,
                 "The time at which the last process had its first indication. No value if one was never reached."),
      stale_value("stale", m, 1, "The fraction of the gets that missed at least one earlier put."),
      stale_value("stale_by_2", m, 2, "The fraction of the gets that missed at least two earlier puts."),
      stale_value("stale_by_3", m, 3, "The fraction of the gets that missed at least three earlier puts."),
      {"traffic", "kB", traffic_of(run), "The size of all messages."},
      percentile_value("delivery_p50", delivery, "p50",
                       "The median latency of messages between clients." + of_messages),
      percentile_value("delivery_p99", delivery, "p99",
                       "The 99th percentile of the latency of messages between clients." + of_messages),
      time_value("settled", time_to_settle(m, honest),
                 "The time from the last request to the last indication, in which replicas converge. No value if a "
                 "process lacked an update, a message or a response at the end, or if clients with think time had not "
                 "finished."),
      {"work_between_regions", "",
       m.between_regions ? as_value(*m.between_regions - m.shared_between_regions) : no_value,
       "Messages between regions, without those of shared modules such as failure detectors."},
      {"skipped_faults", "", static_cast<double>(std::ranges::count(run.faults, false, &FaultReport::began)),
       "Faults that never began, because no process matched their target or the run was over."},
      {"wrong_suspicions", "", m.detectors.empty() ? no_value : as_value(count_wrong_suspicions(m)),
       "How often a failure detector began to suspect a process that was up."},
      detection_value(m),
      {"idle_faults", "", as_value(m.idle_faults.size()), "Faults that began, but changed nothing."},
      {"longest_queue", "", run.longest_queue ? as_value(run.longest_queue->events) : no_value,
       "The most messages, timers and requests that waited at one process, because it was busy or paused."},
      {"never_happened", "",
       static_cast<double>(std::ranges::count(run.findings, Reason::NeverHappened, &Finding::reason)),
       "1 if the run is inconclusive because a fault, role or action never took effect, and else 0."},
  };
  for (const std::string& name : messages) values.push_back(value_on_request(run, m, name));
  return values;
}

}  // namespace faultline
