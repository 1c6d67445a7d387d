#include "run/sweep/sweep_results.hpp"

#include <algorithm>
#include <csignal>

#include "run/sweep/values.hpp"

namespace faultline {
namespace {

std::size_t place_of_run_value(std::string_view name) {
  const std::vector<RunValue> values = values_of({});
  return static_cast<std::size_t>(std::ranges::find(values, name, &RunValue::name) - values.begin());
}

bool has_crashed_worker(const SweepRow& row) {
  return row.verdict.starts_with("exit-") ||
         (row.verdict.starts_with("signal-") && row.verdict != "signal-" + std::to_string(SIGKILL));
}

}  // namespace

void SweepTally::add(const SweepRow& row) {
  static const std::size_t skipped = place_of_run_value("skipped_faults"), idle = place_of_run_value("idle_faults");
  static const std::size_t missed = place_of_run_value("never_happened");
  ++verdicts[row.verdict];
  ok_but_unexpected += row.verdict == "ok" && !row.expected;
  with_skipped_fault += row.values.at(skipped) > 0;
  with_idle_fault += row.values.at(idle) > 0;
  has_gone_wrong = has_gone_wrong || row.went_wrong();
  const bool is_open = row.verdict == "inconclusive" && !row.expected;
  if (is_open && (row.values.at(missed) > 0 || row.values.at(skipped) > 0)) has_missed_plan = true;
}

void SweepResults::add(SweepRow row) {
  const std::uint64_t number = sweep_.number_of(row.combination, row.seed);
  if (!runs_.insert(number)) return;
  tallies_[row.combination].add(row);
  const bool is_first = !first_crash_ || number < sweep_.number_of(first_crash_->combination, first_crash_->seed);
  if (is_first && has_crashed_worker(row)) first_crash_ = row;
  if (row.seed - sweep_.first_seed < kept_seeds_) rows_.push_back(std::move(row));
}

const std::vector<SweepRow>& SweepResults::sorted_rows() {
  sort_rows(rows_);
  return rows_;
}

}  // namespace faultline
