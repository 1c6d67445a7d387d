#include "explain/html/story/family.hpp"

#include <algorithm>

#include "explain/timeline/timeline.hpp"

namespace faultline::explain::families {

const PortInfo& ToldRun::port() const { return *loaded.deployment.main()->root().algorithm->port; }

bool ToldRun::has_indication(const Type& type) const {
  return std::ranges::contains(port().indications, type.id, &Type::id);
}

bool ToldRun::has_one_result() const {
  const auto is_broadcast = [](const Type* request) { return request->name.ends_with("::Broadcast"); };
  return port().usage == Usage::Once && std::ranges::none_of(port().requests, is_broadcast);
}

std::vector<ProcessId> ToldRun::honest() const {
  std::vector<ProcessId> all;
  for (std::uint32_t i = 0; i < loaded.scenario.processes.count; ++i)
    if (loaded.deployment.takes_part(ProcessId{i}) && !loaded.deployment.is_liar(ProcessId{i}))
      all.push_back(ProcessId{i});
  return all;
}

bool ToldRun::is_down(ProcessId p, Time at) const {
  const auto covers = [&](const DownSpan& down) { return down.process == p && down.from <= at && at < down.to; };
  return has_crashed(p) && std::ranges::any_of(measured.down_spans, covers);
}

std::vector<std::size_t> ToldRun::events_of(Kind kind) const {
  std::vector<std::size_t> all;
  for (std::size_t i = 0; i < log.events.size(); ++i)
    if (event(i).kind == kind && !loaded.deployment.is_liar(event(i).process)) all.push_back(i);
  return all;
}

std::string_view ToldRun::body(std::size_t position) const { return log.bodies.texts()[event(position).body]; }

std::string ToldRun::name(ProcessId p) const { return names({p}); }

std::string ToldRun::names(const std::vector<ProcessId>& all) const {
  return list_processes(loaded.scenario.processes, result.machine_names, all);
}

StoryLine ToldRun::line_at(std::size_t position, std::string text) const {
  constexpr Duration margin = std::chrono::milliseconds(50);
  const RunLog::Event& e = event(position);
  StoryLine line{.at = e.at,
                 .tone = Tone::Clients,
                 .parts = {{std::move(text)}},
                 .from = e.at - std::min(margin, e.at.time_since_epoch()),
                 .to = std::min(e.at + margin, measured.end),
                 .event = position,
                 .is_needed = true};
  if (e.process != nobody) line.process = e.process;
  return line;
}

void ToldRun::mark(StoryLine& line, Time from, Time to, const std::string& text) const {
  if (to <= from) return;
  const Duration margin = std::max<Duration>((to - from) / 10, std::chrono::milliseconds(2));
  line.from = from - std::min(margin, from.time_since_epoch());
  line.to = std::min(to + margin, measured.end);
  line.span = StorySpan{from, to, text};
}

Chapter tell_families(const ToldRun& run) {
  Chapter all;
  if (run.log.events.empty()) return all;
  for (const auto tell : {tell_replicas, tell_stale_reads, tell_decisions, tell_spreading, tell_suspicions,
                          tell_regions, tell_lookups, tell_metrics, tell_requests, tell_outputs}) {
    Chapter one = tell(run);
    std::ranges::move(one.lines, std::back_inserter(all.lines));
    if (!all.headline.empty()) continue;
    all.headline = std::move(one.headline);
    all.opening = one.opening;
    all.is_before_outage = one.is_before_outage;
  }
  return all;
}

}  // namespace faultline::explain::families
