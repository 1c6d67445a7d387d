#include "explore/running_clocks.hpp"

#include <algorithm>

#include "check/judge/judged_run.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

/// Timer number i of the schedule, counted from its end, fires twice if bit i of `twice` is set.
Scenario with_timers_twice(Scenario s, std::uint32_t twice) {
  std::vector<ScheduledEvent>& events = s.schedule.events;
  for (std::size_t i = events.size(); i-- > 0;) {
    const ScheduledEvent event = events[i];
    if (event.kind != ScheduledEvent::Kind::Timer) continue;
    if (twice % 2 == 1) events.insert(events.begin() + static_cast<std::ptrdiff_t>(i), event);
    twice /= 2;
  }
  return s;
}

/// The run ends with the last event of its schedule.
bool has_with_running_clocks(const Finding& violation, Scenario s, const Deployment& deployment) {
  const auto happens = [](const ScheduledEvent& e) { return e.kind != ScheduledEvent::Kind::Lost; };
  const auto events = static_cast<std::uint64_t>(std::ranges::count_if(s.schedule.events, happens));
  const Time least = s.until;
  s.until = Time{std::chrono::hours(24 * 365)};
  Simulator rehearsal(s, deployment, {.most_events = events, .clocks_run = true});
  rehearsal.run();
  if (rehearsal.failure_code().kind == FailureKind::WrongSchedule) return false;
  s.until = std::max(least, rehearsal.now());
  const JudgedRun run = judged_run(s, deployment, {.clocks_run = true});
  if (violation.check == "READABLE" && run.failure_code.kind == FailureKind::Exception) return true;
  return std::ranges::any_of(run.findings, [&](const Finding& f) {
    return f.check == violation.check && f.mark == violation.mark && f.verdict == Verdict::Violated;
  });
}

}  // namespace

bool happens_with_running_clocks(const Finding& violation, Scenario way, const Scenario& file) {
  constexpr std::ptrdiff_t most_timers = 8;
  way.clocks = file.clocks;
  way.network.base.latency = file.network.base.latency;
  const Deployment deployment = deploy(way);
  const std::ptrdiff_t timers =
      std::ranges::count(way.schedule.events, ScheduledEvent::Kind::Timer, &ScheduledEvent::kind);
  for (std::uint32_t twice = 0; twice < 1U << std::min(timers, most_timers); ++twice)
    if (has_with_running_clocks(violation, with_timers_twice(way, twice), deployment)) return true;
  return false;
}

}  // namespace faultline
