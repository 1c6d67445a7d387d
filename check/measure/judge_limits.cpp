#include "check/measure/judge_limits.hpp"

#include <algorithm>
#include <limits>

#include "check/history/run_rules.hpp"
#include "check/history/workloads/file_models.hpp"
#include "check/measure/detection.hpp"
#include "check/measure/waits.hpp"
#include "check/statistics.hpp"
#include "sim/engine/workload.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/item.hpp"

namespace faultline {
namespace {

/// Microseconds are precise enough for people.
std::string text_of(Duration measured) {
  return milliseconds(std::chrono::round<std::chrono::microseconds>(measured)) + "ms";
}
std::string text_of(std::uint64_t measured) { return std::to_string(measured); }

std::int64_t number_of(Duration d) { return d.count(); }
std::int64_t number_of(std::uint64_t n) { return static_cast<std::int64_t>(n); }

std::int64_t excess_of(Comparison comparison, std::int64_t measured, std::int64_t limit) {
  switch (comparison) {
    case Comparison::Equal:
      return measured > limit ? measured - limit : limit - measured;
    case Comparison::Below:
      return measured - limit + 1;
    case Comparison::AtMost:
      return measured - limit;
    case Comparison::Above:
      return limit - measured + 1;
    case Comparison::AtLeast:
      return limit - measured;
  }
  return 0;
}

template <class T> LimitFinding judge(const std::string& name, const Limit<T>& limit, const T& measured) {
  const std::int64_t excess = excess_of(limit.comparison, number_of(measured), number_of(limit.value));
  return {name, to_text(limit), text_of(measured), excess <= 0, excess};
}

/// The share of answers that may take longer, or 0 for the longest one.
double share_above(std::string_view quantile) {
  if (quantile == "p50") return 0.5;
  if (quantile == "p90") return 0.1;
  if (quantile == "p99") return 0.01;
  return quantile == "p99.9" ? 0.001 : 0;
}

/// See LimitFinding::false_pass. Nothing for a lower limit, and for a limit of the longest latency: one more answer may
/// always take longer.
std::optional<double> false_pass(const Measurements& m, const OperationSummary& kind, std::string_view quantile,
                                 const Limit<Duration>& limit) {
  const double share = share_above(quantile);
  if ((limit.comparison != Comparison::Below && limit.comparison != Comparison::AtMost) || share == 0) return {};
  std::uint64_t longer = 0;
  for (const ClientOperation& o : m.operations)
    if (o.is_answered() && m.kinds[o.kind] == kind.kind)
      longer += excess_of(limit.comparison, o.latency().count(), limit.value.count()) > 0;
  return at_most(longer, kind.answered(), share);
}

/// Nothing was measured, for this reason.
template <class T> LimitFinding miss(const std::string& name, const Limit<T>& limit, const std::string& why) {
  return {name, to_text(limit), why, false, std::numeric_limits<std::int64_t>::max()};
}

/// Are so many requests stuck behind a slow one that they could decide the quantile?
bool has_backlog(const Measurements& m, std::uint64_t never_made, std::string_view quantile, Duration limit) {
  const auto is_slow = [&](const ClientOperation& o) {
    return o.result == OperationResult::Open && m.end - o.due > limit;
  };
  return std::ranges::any_of(m.operations, is_slow) &&
         static_cast<double>(never_made) >
             share_above(quantile) * static_cast<double>(m.operations.size() + never_made);
}

std::uint64_t count(const Measurements& m, std::string_view result) {
  const OperationSummary all = summarize_all(m);
  if (result == "succeeded") return all.succeeded;
  if (result == "failed") return all.failed;
  if (result == "refused") return all.refused;
  return result == "unknown" ? all.unknown : all.open + m.undelivered.size();
}

LimitFinding judge_latency(const Measurements& m, const std::string& operation, const std::string& quantile,
                           const Limit<Duration>& limit, std::uint64_t never_made) {
  const std::string place = "latency." + operation + "." + quantile;
  const std::vector<OperationSummary> kinds = summarize(m);
  const auto kind = std::ranges::find(kinds, operation, &OperationSummary::kind);
  if (kind == kinds.end())
    return miss(place, limit,
                "unknown, because " + (m.unmeasured.empty() ? "no " + operation + " was measured" : m.unmeasured));
  if (kind->answered() == 0) return miss(place, limit, "unknown, because no " + operation + " was answered");
  const Waits waits = waits_for_answers(m, [&](const ClientOperation& o) { return m.kinds[o.kind] == operation; });
  const Percentile& percentile = waits.at(quantile);
  LimitFinding finding = judge(place, limit, percentile.time);
  if (percentile.is_lower_bound) finding.measured = "at least " + finding.measured;
  if (finding.holds && limit.value >= percentile.time) {
    if (has_backlog(m, never_made, quantile, limit.value))
      finding =
          miss(place, limit, "unknown, because " + text_of(never_made) + " requests are still waiting to be issued");
    else if (waits.final_outage)
      finding = miss(place, limit, "unknown, because the run ended in an outage of " + text_of(*waits.final_outage));
  }
  finding.operations = kind->answered();
  finding.false_pass = false_pass(m, *kind, quantile, limit);
  return finding;
}

void judge_detector(const Limits& limits, const Measurements& m, std::vector<LimitFinding>& all) {
  const std::string no_detector = "unknown, because the protocol has no failure detector";
  if (const auto& limit = limits.wrong_suspicions)
    all.push_back(m.detectors.empty() ? miss("wrong_suspicions", *limit, no_detector)
                                      : judge("wrong_suspicions", *limit, count_wrong_suspicions(m)));
  if (!limits.detection) return;
  const std::string why = m.detectors.empty()           ? no_detector
                          : crash_detections(m).empty() ? "unknown, because no process crashed"
                                                        : "unknown, because a crash was not detected by all";
  const auto longest = longest_detection(m);
  all.push_back(longest ? judge("detection", *limits.detection, *longest) : miss("detection", *limits.detection, why));
}

}  // namespace

std::string LimitFinding::sentence() const { return name + " is " + measured + ", expected " + limit; }

std::string LimitFinding::doubt() const {
  constexpr double acceptable = 0.05;
  if (!holds || !false_pass || *false_pass <= acceptable) return "";
  const auto percent = std::to_string(static_cast<int>(*false_pass * 100 + 0.5));
  return "too few responses to be sure: a system that just misses this limit passes such a run with a probability of " +
         percent + " %";
}

std::vector<LimitFinding> judge_limits(const Limits& limits, const Measurements& m, std::uint64_t never_made) {
  std::vector<LimitFinding> all;
  for (const auto& [operation, quantiles] : limits.latency)
    for (const auto& [quantile, limit] : quantiles)
      all.push_back(judge_latency(m, operation, quantile, limit, never_made));
  const std::string nothing =
      "unknown, because " + (m.unmeasured.empty() ? "clients issued no operation" : m.unmeasured);
  const bool is_used = !m.operations.empty();
  const std::size_t of_latency = all.size();
  if (limits.outage) {
    const std::vector<Outage> longest = longest_outages(m, 1);
    const Duration length = longest.empty() ? Duration{} : longest.front().length();
    all.push_back(is_used ? judge("outage", *limits.outage, length) : miss("outage", *limits.outage, nothing));
  }
  if (const auto& limit = limits.downtime)
    all.push_back(is_used ? judge("downtime", *limit, downtime(m).total) : miss("downtime", *limit, nothing));
  const bool has_messages = !m.deliveries.empty() || !m.undelivered.empty();
  for (const auto& [result, limit] : limits.operations) {
    const bool is_counted = is_used || (result == "open" && has_messages);
    all.push_back(is_counted ? judge(result, limit, count(m, result)) : miss(result, limit, nothing));
  }
  for (std::size_t i = of_latency; i < all.size(); ++i) all[i].operations = m.operations.size();
  judge_detector(limits, m, all);
  return all;
}

std::set<std::string> operation_names(const Scenario& scenario, const Deployment& deployment) {
  std::set<std::string> names;
  const auto add = [&](const Type& type) { names.emplace(type.name.substr(type.name.rfind(':') + 1)); };
  for (const WorkPlan& plan : plan_workload(scenario, deployment)) {
    for (const auto& [command, _] : plan.commands) add(*command->type);
    if (!plan.commands.empty()) continue;
    const Payload& item = plan.values.item;
    const Type* spelled = item.empty() ? nullptr : find_type(item.type());
    add(spelled && spelled->id != type_of<Item>.id ? *spelled : *plan.request->type);
  }
  if (const auto model = history::file_model(history::rules_of_run(scenario).model))
    for (const history::Function& function : model->functions) names.emplace(function.name);
  return names;
}

}  // namespace faultline
