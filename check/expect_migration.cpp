#include "check/expect_migration.hpp"

#include <algorithm>
#include <set>

#include "check/default_checks.hpp"
#include "check/progress.hpp"

namespace faultline {

bool postdates_unversioned_files(const Finding& f) {
  constexpr std::string_view added_properties[] = {"AE1", "CRDT5", "ECS3", "QS3", progress_property.label};
  if (std::ranges::contains(added_properties, f.label)) return true;
  // SPREAD of a CRDT existed, but did not yet assume intact disks.
  const bool only_disks_failed = (f.broken_assumptions | Needs::Recovery) == Needs::Recovery;
  return f.label == "CRDT3" && f.reason == Reason::BrokenAssumption && only_disks_failed;
}

std::vector<Finding> without_default_checks(std::span<const Finding> findings) {
  using namespace default_checks;
  std::vector<Finding> earlier(findings.begin(), findings.end());
  for (Finding& f : earlier) {
    if (!f.violation) continue;
    std::set<std::string_view> codes{f.violation->code};
    for (const LaterViolation& later : f.later) codes.insert(later.violation.code);
    const auto remove = [&](std::initializer_list<std::string_view> some) {
      for (const std::string_view code : some) codes.erase(code);
      return codes.empty();
    };
    const bool was_ok = remove({unhandled_error, unreceived});
    if (!remove({keeps_failing, never_healthy, never_serves})) continue;
    f.verdict = was_ok ? Verdict::Ok : Verdict::Inconclusive;
    f.reason = was_ok ? Reason::None : Reason::NoProgress;
  }
  return earlier;
}

}  // namespace faultline
