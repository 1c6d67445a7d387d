#include "check/judge/excuses.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "check/judge/downgrades.hpp"
#include "sim/core/words.hpp"

namespace faultline {

void excuse_violations(std::vector<Finding>& findings, std::span<const RunExcuse> excuses) {
  for (const RunExcuse& excuse : excuses)
    for (Finding& f : findings)
      std::erase_if(f.later, [&](const LaterViolation& later) { return excuse.record <= later.record; });
  apply_downgrades(DowngradeStage::Excuses, findings, {.excuses = excuses});
}

void attach_missing_features(std::vector<Finding>& findings, std::span<const MissingFeature> features) {
  for (Finding& f : findings) {
    if (f.verdict != Verdict::Violated) continue;
    const auto end = std::ranges::upper_bound(features, f.certain_at.value_or(UINT64_MAX), {}, &MissingFeature::record);
    f.preceded_by.assign(std::reverse_iterator(end), features.rend());
  }
}

std::string note_on_missing_features(const Finding& f) {
  constexpr std::size_t most_names = 6;  // about two lines
  std::set<std::string> seen;
  std::vector<std::string> names;
  for (const MissingFeature& feature : f.preceded_by)
    if (seen.insert(feature.name).second && names.size() < most_names)
      names.push_back(feature.name + " (" + feature.machine + ")");
  if (seen.size() > most_names) names.push_back(std::to_string(seen.size() - most_names) + " more");
  return names.empty() ? "" : "before the violation, the simulation did not provide " + enumerate(names);
}

}  // namespace faultline
