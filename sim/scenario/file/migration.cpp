#include "sim/scenario/file/migration.hpp"

#include <algorithm>

namespace faultline {
namespace {

/// These strings are what the releases stored. They do not follow today's wording.
bool was_saved_by_released_explore(const Scenario& s) {
  return s.about.starts_with("`faultline explore` has found this ") ||
         (!s.schedule.events.empty() && s.name.contains(" violates "));
}

}  // namespace

void migrate_scenario(json_text::Value file, Scenario& s) {
  if (s.expect.verdict == Verdict::Violated) return;
  const auto is_violation = [](const auto& named) { return named.second == Verdict::Violated; };
  if (std::ranges::any_of(s.expect.properties, is_violation)) return;
  if (!file.find("unconfirmed")) s.unconfirmed = was_saved_by_released_explore(s);
}

}  // namespace faultline
