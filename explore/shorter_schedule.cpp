#include "explore/shorter_schedule.hpp"

#include <algorithm>

#include "check/judge/expected.hpp"
#include "check/judge/judged_run.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {

void confirm_with_shorter_schedule(Exploration& e) {
  constexpr std::size_t most_runs = 64;
  constexpr std::uint64_t most_events = 100'000;
  if (!e.violation || !e.scenario || e.is_confirmed) return;
  const Scenario whole = *e.scenario;
  const Finding violation = *e.violation;
  const std::vector<ScheduledEvent>& events = whole.schedule.events;
  std::size_t least = 1;
  for (std::size_t i = 0; i < events.size(); ++i)
    if (events[i].kind == ScheduledEvent::Kind::Fault) least = i + 1;
  const auto is_same = [&](const Finding& f) {
    return f.check == violation.check && f.module == violation.module && f.mark == violation.mark &&
           f.verdict == Verdict::Violated;
  };
  for (std::size_t length = least; length < events.size(); length += 1 + events.size() / most_runs) {
    Scenario s = whole;
    s.schedule.events.resize(length);
    const JudgedRun run = judged_run(s, deploy(s), {.most_events = most_events});
    const auto same = std::ranges::find_if(run.findings, is_same);
    if (run.ended == EndReason::Limit) return;  // the other runs would be as long
    if (run.ended == EndReason::Failed || same == run.findings.end()) continue;
    s.expect = expect_violation(deploy(s), same->module, same->check);
    e.violation->text = same->text;
    e.scenario = std::move(s);
    e.is_confirmed = true;
    e.has_shorter_schedule = true;
    return;
  }
}

}  // namespace faultline
