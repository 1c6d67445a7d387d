#include "check/measure/judge_limits.hpp"

#include <algorithm>
#include <limits>

#include "check/statistics.hpp"
#include "sim/engine/workload.hpp"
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

Duration quantile(const Latencies& l, std::string_view name) {
  if (name == "p50") return l.p50;
  if (name == "p90") return l.p90;
  if (name == "p99") return l.p99;
  return name == "p99.9" ? l.p999 : l.max;
}

/// The latencies if each operation without an answer had been answered when its client stopped waiting.
Latencies least_latencies(const Measurements& m, const std::string& kind) {
  std::vector<Duration> waits;
  for (const ClientOperation& o : m.operations)
    if (m.kinds[o.kind] == kind && o.result != OperationResult::Refused)
      waits.push_back(std::min(o.ended, m.end) - o.due);
  return latencies_of(std::move(waits));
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

std::uint64_t count(const OperationSummary& all, std::string_view result) {
  if (result == "succeeded") return all.succeeded;
  if (result == "failed") return all.failed;
  if (result == "refused") return all.refused;
  return result == "unknown" ? all.unknown : all.open;
}

}  // namespace

std::string LimitFinding::sentence() const { return name + " is " + measured + ", expected was " + limit; }

std::string LimitFinding::doubt() const {
  constexpr double acceptable = 0.05;
  if (!holds || !false_pass || *false_pass <= acceptable) return "";
  const auto percent = std::to_string(static_cast<int>(*false_pass * 100 + 0.5));
  return "too few answers to be sure: a system that just misses this limit passes such a run with a probability of " +
         percent + " %";
}

std::vector<LimitFinding> judge_limits(const Limits& limits, const Measurements& m, std::uint64_t never_made) {
  std::vector<LimitFinding> all;
  const std::vector<OperationSummary> kinds = summarize(m);
  for (const auto& [operation, quantiles] : limits.latency) {
    const auto kind = std::ranges::find(kinds, operation, &OperationSummary::kind);
    const bool is_answered = kind != kinds.end() && kind->answered() > 0;
    for (const auto& [name, limit] : quantiles) {
      const std::string place = "latency." + operation + "." + name;
      if (!is_answered) {
        all.push_back(miss(place, limit, "unknown, because no " + operation + " was answered"));
        continue;
      }
      const Duration answered = quantile(kind->latency, name), least = quantile(least_latencies(m, operation), name);
      all.push_back(judge(place, limit, std::max(answered, least)));
      if (least > answered) all.back().measured = "at least " + all.back().measured;
      if (all.back().holds && limit.value >= least && has_backlog(m, never_made, name, limit.value))
        all.back() = miss(place, limit, "unknown, because " + text_of(never_made) + " requests still wait to be made");
      all.back().operations = kind->answered();
      all.back().false_pass = false_pass(m, *kind, name, limit);
    }
  }
  const std::string nothing = "unknown, because clients made no operation";
  const bool is_used = !m.operations.empty();
  const std::size_t of_latency = all.size();
  if (limits.outage) {
    const std::vector<Outage> longest = longest_outages(m, 1);
    const Duration length = longest.empty() ? Duration{} : longest.front().length();
    all.push_back(is_used ? judge("outage", *limits.outage, length) : miss("outage", *limits.outage, nothing));
  }
  const OperationSummary sum = summarize_all(m);
  for (const auto& [result, limit] : limits.operations)
    all.push_back(is_used ? judge(result, limit, count(sum, result)) : miss(result, limit, nothing));
  for (std::size_t i = of_latency; i < all.size(); ++i) all[i].operations = m.operations.size();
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
  return names;
}

}  // namespace faultline
