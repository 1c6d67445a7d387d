// The verdicts of a search.
#include <algorithm>

#include "explore/explore.hpp"

namespace faultline {

std::string_view Exploration::verdict_on(const std::string& check) const {
  if (violation && violation->check == check) return "violated";
  const bool is_liveness = liveness.contains(check);
  const bool is_open = is_liveness && (endless_runs != EndlessRuns::Judged || violation || !no_progress.empty());
  const auto matters = [&](const CoverageGap& gap) { return is_liveness || !gap.is_only_of_liveness; };
  if (!is_complete() || is_open || is_found_by_run || std::ranges::any_of(gaps, matters)) return "inconclusive";
  if (undecided.contains(check)) return "inconclusive";
  if (excused.contains(check)) return "not promised";
  return judged.at(check) > 0 ? "ok" : "not exercised";
}

bool Exploration::is_ok() const {
  const auto is_of_liveness = [this](const auto& entry) { return liveness.contains(entry.first); };
  return !violation && gaps.empty() && no_progress.empty() && std::ranges::all_of(undecided, is_of_liveness) &&
         std::ranges::any_of(judged, [this](const auto& entry) { return verdict_on(entry.first) == "ok"; });
}

}  // namespace faultline
