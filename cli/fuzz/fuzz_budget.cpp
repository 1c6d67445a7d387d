#include "cli/fuzz/fuzz_budget.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "explain/summary/report.hpp"
#include "faults/shrinking/shrink.hpp"
#include "faults/summary/call_actions.hpp"
#include "run/console/time_limit.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {

FuzzBudget::FuzzBudget(std::optional<std::uint64_t> runs, std::optional<Duration> time, const RunCost& cost,
                       bool shrinks)
    : runs_(runs),
      time_(time),
      limits_shrinking_(time && shrinks) {
  constexpr std::uint64_t fast_runs = 10'000;
  constexpr std::uint64_t slow_runs = 30;  // most campaigns find the bugs of docs/guide/real_systems.md within these
  if (runs || time) return;
  if (cost.takes_seconds) {
    time_ = std::chrono::minutes(1);
    least_runs_ = slow_runs;
  } else {
    runs_ = fast_runs;
    storms_are_extra_ = true;
  }
}

void FuzzBudget::apply(FuzzOptions& options) const {
  constexpr std::uint64_t unlimited = std::uint64_t{1} << 53;
  options.runs = runs_.value_or(unlimited);
  options.least_runs = least_runs_;
  options.storms_are_extra = storms_are_extra_;
  if (time_) options.time = TimeLimit::left().value_or(std::chrono::duration_cast<std::chrono::milliseconds>(*time_));
  if (limits_shrinking_) options.time_with_failure = *options.time * 3 / 4;
}

void FuzzBudget::apply(ShrinkOptions& options, std::size_t failures_left) {
  const auto left = TimeLimit::left();
  if (!left) return;
  options.time = std::min(options.time, time_for_shrinking(*left / static_cast<std::int64_t>(failures_left)));
  options.least_trials = 0;
}

std::string FuzzBudget::in_words() const {
  if (!time_) return (storms_are_extra_ ? "at least " : "") + counted(*runs_, "run");
  if (least_runs_ == 0) return "runs for " + time_text(*time_);
  return fmt::format("at least {} and {} runs", time_text(*time_), least_runs_);
}

std::string FuzzBudget::estimate(const FuzzReport& report) const {
  if (const std::uint64_t pairs = report.tried.calls.count_pairs(); pairs > 0 && least_runs_ > 0)
    return fmt::format(
        "trying {} of call and fault takes about {}, for at most {} minutes; --for or --runs sets a limit",
        counted(pairs, "pair"), counted(runs_to_try_all_pairs(report.tried.calls), "run"),
        longest_default_call_search.count());
  if (runs_to_try_all_pairs(report.tried.calls) > least_runs_ && least_runs_ > 0)
    return fmt::format(
        "it goes on until each fault was tried at each syscall, for at most {} minutes; --for or --runs sets a limit",
        longest_default_call_search.count());
  const double total = report.first_run_seconds * static_cast<double>(least_runs_);
  if (total <= seconds()) return "";
  return fmt::format("the first run took {} with its boot, so {} runs may take {}; --for or --runs sets a limit",
                     approximate(report.first_run_seconds), least_runs_, approximate(total));
}

std::string FuzzBudget::time_left(const FuzzReport& report) const {
  const std::uint64_t wanted = time_ ? least_runs_ : *runs_;
  const std::uint64_t done = report.runs - (storms_are_extra_ ? report.storms : 0);
  if (report.runs == 0 && wanted > 0) return "";
  double total = seconds();
  if (const auto runs = runs_to_try_all_pairs(report.tried.calls); least_runs_ > 0 && report.runs < runs)
    total = std::clamp(report.seconds * static_cast<double>(runs) / static_cast<double>(report.runs), total,
                       std::chrono::duration<double>(longest_default_call_search).count());
  if (done < wanted) total = std::max(total, report.seconds * static_cast<double>(wanted) / static_cast<double>(done));
  const bool will_slow_down = storms_are_extra_ && report.storms > 0;  // their share grows
  return total > report.seconds
             ? (will_slow_down ? ", at least " : ", ") + approximate(total - report.seconds) + " left"
             : "";
}

std::string FuzzBudget::shrinking_time(const FuzzReport& report) {
  ShrinkOptions options{.least_trials = default_least_trials};
  apply(options, report.bugs.size());
  const double limit = std::max(0.0, std::chrono::duration<double>(options.time).count());
  const double baseline = limit / 2;  // with_failure_rate()
  return approximate(std::max(limit, report.first_run_seconds * static_cast<double>(options.least_trials)) + baseline);
}

}  // namespace faultline::cli
