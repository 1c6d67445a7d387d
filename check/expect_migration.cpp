#include "check/expect_migration.hpp"

#include <algorithm>

#include "check/progress.hpp"

namespace faultline {

bool postdates_unversioned_files(const Finding& f) {
  constexpr std::string_view added_properties[] = {"AE1", "CRDT5", "ECS3", "QS3", progress_property.label};
  if (std::ranges::count(added_properties, f.label) > 0) return true;
  // SPREAD of a CRDT existed, but did not yet assume intact disks.
  const bool only_disks_failed = (f.broken_assumptions | Needs::Recovery) == Needs::Recovery;
  return f.label == "CRDT3" && f.reason == Reason::BrokenAssumption && only_disks_failed;
}

}  // namespace faultline
