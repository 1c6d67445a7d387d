#include "run/seeds/seed_latencies.hpp"

#include <algorithm>

#include "sim/scenario/limits.hpp"

namespace faultline {
namespace {

Duration with_three_digits(Duration time) {
  if (time == PercentileOverSeeds::never) return time;
  Duration::rep unit = 1;
  while (time.count() / unit >= 1000) unit *= 10;
  return Duration{(time.count() + unit / 2) / unit * unit};
}

void add_percentile(const PercentileOverSeeds& part, PercentileOverSeeds& all) {
  for (const auto& [time, runs] : part.runs) {
    all.runs[time].exact += runs.exact;
    all.runs[time].lower_bounds += runs.lower_bounds;
  }
  if (part.worst > all.worst || (part.worst == all.worst && part.seed_of_worst < all.seed_of_worst)) {
    all.worst = part.worst;
    all.seed_of_worst = part.seed_of_worst;
  }
}

/// The fastest run has rank 1. Nothing if the run had no answer.
std::optional<Percentile> run_of_rank(const PercentileOverSeeds& all, std::uint64_t rank) {
  std::uint64_t seen = 0, exact = 0;
  for (const auto& [time, some] : all.runs) {
    seen += some.exact + some.lower_bounds;
    exact += some.exact;
    if (seen >= rank && time != PercentileOverSeeds::never)
      return Percentile{.time = time, .is_lower_bound = exact < rank};
  }
  return {};
}

}  // namespace

std::optional<Percentile> PercentileOverSeeds::median() const {
  std::uint64_t count = 0;
  for (const auto& [time, some] : runs) count += some.exact + some.lower_bounds;
  const auto lower = run_of_rank(*this, (count + 1) / 2), upper = run_of_rank(*this, count / 2 + 1);
  if (!lower || !upper) return {};
  return Percentile{.time = with_three_digits(lower->time + (upper->time - lower->time) / 2),
                    .is_lower_bound = lower->is_lower_bound || upper->is_lower_bound};
}

std::optional<Percentile> PercentileOverSeeds::maximum() const {
  if (runs.empty() || worst == never) return {};
  const auto has_bound = [](const auto& entry) { return entry.second.lower_bounds > 0; };
  return Percentile{.time = worst, .is_lower_bound = std::ranges::any_of(runs, has_bound)};
}

SeedLatencies latencies_of_run(const Measurements& m, std::uint64_t seed) {
  SeedLatencies all{.unmeasured = m.unmeasured};
  for (std::uint32_t kind = 0; kind < m.kinds.size(); ++kind) {
    const auto count = static_cast<std::uint64_t>(std::ranges::count(m.operations, kind, &ClientOperation::kind));
    if (count == 0) continue;
    const Waits waits = waits_for_answers(m, [&](const ClientOperation& o) { return o.kind == kind; });
    OperationOverSeeds& operation = all.operations[m.kinds[kind]];
    operation.answered = waits.arrived;
    operation.unanswered = count - waits.arrived;
    for (const std::string_view quantile : Limits::quantiles) {
      const Percentile& measured = waits.at(quantile);
      PercentileOverSeeds& one = operation.percentiles[std::string(quantile)];
      one.worst = waits.arrived > 0 ? measured.time : PercentileOverSeeds::never;
      one.seed_of_worst = seed;
      PercentileOverSeeds::Runs& runs = one.runs[with_three_digits(one.worst)];
      ++(measured.is_lower_bound ? runs.lower_bounds : runs.exact);
    }
  }
  return all;
}

void add_seed_latencies(const SeedLatencies& part, SeedLatencies& all) {
  all.unmeasured = std::max(all.unmeasured, part.unmeasured);
  for (const auto& [name, operation] : part.operations) {
    OperationOverSeeds& sum = all.operations[name];
    sum.answered += operation.answered;
    sum.unanswered += operation.unanswered;
    for (const auto& [quantile, percentile] : operation.percentiles)
      add_percentile(percentile, sum.percentiles[quantile]);
  }
}

}  // namespace faultline
