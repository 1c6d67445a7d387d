// outputs.cpp: the story of a protocol whose clients wait for nothing, such as an election or a group membership: what
// each process had indicated last.
#include <algorithm>

#include "check/measure/detection.hpp"
#include "check/measure/waits.hpp"
#include "explain/html/story/story_lines.hpp"
#include "explain/html/story/values.hpp"
#include "run/console/console.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/live_names.hpp"

namespace faultline::explain::families {

Chapter tell_outputs(const ToldRun& run) {
  const Measurements& m = run.measured;
  const bool has_requests = !m.operations.empty() || !m.deliveries.empty() || !m.undelivered.empty();
  const PortInfo* const service = system_of(run.loaded.scenario).service_port(run.loaded.deployment);
  if (has_requests || is_failure_detector(run.port()) || service == nullptr) return {};
  const std::vector<std::size_t> indications = run.events_of(Kind::Indication);
  if (indications.empty()) return {};
  const std::uint32_t type = run.event(indications.back()).type;
  std::map<ProcessId, std::size_t> last;
  for (const std::size_t event : indications)
    if (run.event(event).type == type && !run.is_down(run.event(event).process, m.end))
      last[run.event(event).process] = event;
  if (last.empty()) return {};
  std::string what(short_name(run.log.types.texts()[type]));
  const std::string_view newest = run.body(indications.back());
  std::vector<Holders> groups = group_by_value(run, last);
  const bool is_agreed = groups.size() == 1 && last.size() > 1;
  if (!is_agreed && bare_value(newest) != short_value(newest) && newest.starts_with('{')) {
    groups = group_by_value(run, last, last_field);  // such as the time of a logical clock
    const std::string_view before = newest.substr(0, newest.size() - last_field(newest).size() - 3);
    what = std::string(before.substr(before.rfind('"') + 1)) + " of " + what;
  }
  const Holders newest_group = std::ranges::max(groups, {}, &Holders::event);
  const std::size_t event = newest_group.event;
  Chapter chapter{.lines = {run.line_at(event, "The last " + what + " at each process that was up:")},
                  .opening = event};
  chapter.lines.back().rows = rows_of(run, groups);
  if (is_agreed)
    chapter.headline = "From " + story_lines::moment(run.event(event).at) + " on, " + counted(last.size(), "process") +
                       " agreed on " + what + " " + newest_group.value + ".";
  else
    chapter.headline = "After " + counted(indications.size(), "indication") + ", the last " + what + " was " +
                       newest_group.value + ".";
  return chapter;
}

}  // namespace faultline::explain::families
