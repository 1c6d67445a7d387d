#include "faults/search/known_failures.hpp"

#include <algorithm>

#include "faults/shrinking/driver.hpp"
#include "faults/summary/stalls.hpp"
#include "faults/target.hpp"

namespace faultline {
namespace {

bool matches_known_failure(const Failure& failure, const TriedByRun& run, const KnownFailure& known) {
  const auto is_same = [&](const Failure& other) { return other.has_signature_of(failure); };
  if (std::ranges::none_of(known.failures, is_same)) return false;
  if (!failure.cause.empty() || ends_process(failure)) return true;  // a worker that dies reports no faults
  if (!known.failed_syscall.empty() && known.failed_syscall != run.failed_syscall) return false;
  return std::ranges::all_of(known.fault_kinds, [&](std::uint8_t kind) {
    const bool needs_effect = kind != tried_kind_of_stalls;  // the known run may not have stalled either
    return std::ranges::any_of(
        run.plan, [&](const auto& line) { return line.kind == kind && (line.had_effect || !needs_effect); });
  });
}

}  // namespace

KnownFailure reproduce_known_failure(const std::string& file, const Scenario& scenario, const TargetDescription& target,
                                     const std::function<bool()>& goes_on) {
  const std::optional<RealTrial> trial = try_isolated(target, scenario, {}, goes_on);
  if (!trial) return {file};
  KnownFailure known{file, trial->failures};
  for (std::size_t line = 0; line < trial->had_effect.size(); ++line) {
    if (!trial->had_effect[line]) continue;
    known.fault_kinds.push_back(tried_kind_of(scenario.faults[line], scenario));
    if (known.failed_syscall.empty()) known.failed_syscall = failed_syscall_of(scenario.faults[line]);
  }
  if (has_stalls(scenario)) known.fault_kinds.push_back(tried_kind_of_stalls);
  return known;
}

std::set<std::string> remove_known_failures(std::vector<Failure>& failures, const TriedByRun& run,
                                            std::span<const KnownFailure> all) {
  std::set<std::string> files;
  for (const KnownFailure& known : all)
    if (std::erase_if(failures, [&](const Failure& f) { return matches_known_failure(f, run, known); }) > 0)
      files.insert(known.file);
  return files;
}

}  // namespace faultline
