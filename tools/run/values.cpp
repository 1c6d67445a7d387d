#include "tools/run/values.hpp"

#include <algorithm>
#include <limits>

namespace faultline::tools {

std::string column_name(const RunValue& v) { return v.unit.empty() ? v.name : v.name + "_" + v.unit; }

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

/// The part of the gets that have missed at least so many puts.
double share_of_stale_gets(const Measurements& measured, std::uint64_t puts) {
  const auto stale = std::ranges::count_if(measured.missed_puts, [&](std::uint64_t missed) { return missed >= puts; });
  return static_cast<double>(stale) / static_cast<double>(measured.missed_puts.size());
}

}  // namespace

std::vector<RunValue> values_of(const RunResult& run, const std::vector<std::string>& messages) {
  constexpr double none = std::numeric_limits<double>::quiet_NaN();
  const auto number = [](std::uint64_t n) { return static_cast<double>(n); };
  const auto ms = [](Duration d) { return std::chrono::duration<double, std::milli>(d).count(); };
  const Measurements measured = run.measured.value_or(Measurements{});
  const OperationSummary all = summarize_all(measured);
  const bool has_answers = all.answered() > 0;
  const Latencies& latency = all.latency;
  const bool has_deliveries = !measured.deliveries.empty();
  const Latencies delivery = latencies_of(measured.deliveries);
  const auto outages = longest_outages(measured, 1);
  const auto without_leader = longest_time_without_leader(measured);
  const std::map<ProcessId, Time>& reached = measured.first_indications;
  const auto by_time = [](const auto& a, const auto& b) { return a.second < b.second; };
  const auto last = std::max_element(reached.begin(), reached.end(), by_time);
  std::vector<RunValue> values{
      {"latency_p50", "ms", has_answers ? ms(latency.p50) : none, "Half of the answers took at most so long."},
      {"latency_p99", "ms", has_answers ? ms(latency.p99) : none, "99 % of the answers took at most so long."},
      {"outage", "ms", !outages.empty() ? ms(outages.front().length()) : none,
       "The longest time in which clients waited, and none was answered."},
      {"latency_max", "ms", has_answers ? ms(latency.max) : none, "The longest time that an answer took."},
      {"succeeded", "", number(all.succeeded), "Requests that were carried out."},
      {"failed", "", number(all.failed), "Requests that were answered, but not carried out."},
      {"refused", "", number(all.refused), "Requests that were not made, because the process was down."},
      {"unknown", "", number(all.unknown), "Requests whose clients do not know whether they took effect."},
      {"open", "", number(all.open), "Requests without an answer at the end of the run."},
      {"leaderships", "", measured.knows_leaders ? number(measured.leaderships.size()) : none,
       "How often a process became leader."},
      {"without_leader", "ms", without_leader ? ms(*without_leader) : none,
       "The longest time without a leader, after the first one."},
      {"downtime", "ms", all.answered() > 0 ? ms(downtime(measured).total) : none,
       "All outages that lasted longer than ten usual answers."},
      {"messages", "", number(run.counts.sent), "Messages that were sent."},
      {"between_regions", "", measured.between_regions ? number(*measured.between_regions) : none,
       "Messages that were sent from one region to another."},
      {"lost", "", number(run.counts.lost + run.counts.cut), "Messages that the network lost, or that met a cut link."},
      {"indications", "", number(run.counts.indications), "Indications of the protocol, such as deliveries."},
      {"residue", "", reached.empty() ? none : 1 - number(reached.size()) / number(run.facts.processes),
       "The part of the processes that had no indication."},
      {"last_reached", "ms", reached.empty() ? none : ms(last->second.time_since_epoch()),
       "The time at which the last process had its first indication."},
      {"stale", "", share_of_stale_gets(measured, 1), "The part of the gets that missed at least one earlier put."},
      {"stale_by_2", "", share_of_stale_gets(measured, 2),
       "The part of the gets that missed at least two earlier puts."},
      {"stale_by_3", "", share_of_stale_gets(measured, 3),
       "The part of the gets that missed at least three earlier puts."},
      {"traffic", "kB", traffic_of(run), "The size of all messages."},
      {"delivery_p50", "ms", has_deliveries ? ms(delivery.p50) : none,
       "Half of the messages between clients were on their way for at most so long."},
      {"delivery_p99", "ms", has_deliveries ? ms(delivery.p99) : none,
       "99 % of the messages between clients were on their way for at most so long."},
      {"settled", "ms",
       measured.last_request && measured.last_indication >= measured.last_request
           ? ms(*measured.last_indication - *measured.last_request)
           : none,
       "The time from the last request to the last indication, in which replicas converge."},
      {"work_between_regions", "",
       measured.between_regions ? number(*measured.between_regions - measured.shared_between_regions) : none,
       "Messages between regions, without those of shared modules such as failure detectors."},
      {"skipped_faults", "", static_cast<double>(std::ranges::count(run.faults, false, &FaultReport::began)),
       "Faults that never began, because no process fitted their target or the run was over."},
  };
  for (const std::string& type : messages) values.push_back({type, "", count_messages(run, type), ""});
  return values;
}

}  // namespace faultline::tools
